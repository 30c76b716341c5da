/** The library and its dependencies take 4 MB of an installation. `npm run build` bundles this file with the used part. */
export { Header, Parser } from 'tar';
