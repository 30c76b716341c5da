/** The last step of `npm run generate`: adds new public names to the promises. */
import { writeFileSync } from 'node:fs';
import { promisesFile, readPromises, surfaceOf } from './surface.ts';

const lines = new Set([...readPromises(), ...(await surfaceOf())]);
writeFileSync(promisesFile, `${[...lines].toSorted().join('\n')}\n`);
