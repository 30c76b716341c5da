/**
 * Importing the library loads hundreds of modules, one for each type of the API. `npm run build` bundles this file
 * with only the modules that KubeConfig needs.
 */
export { KubeConfig } from '@kubernetes/client-node';
