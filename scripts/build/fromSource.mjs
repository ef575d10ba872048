/** Lets Node run the TypeScript sources without a build: `node --import ./scripts/build/fromSource.mjs script.ts`. */
import { register } from 'node:module';

register('./sourceHooks.mjs', import.meta.url);
process.setSourceMapsEnabled(true);
