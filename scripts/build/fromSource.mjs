/** Lets Node run the TypeScript sources without a build: `node --import ./scripts/build/fromSource.mjs script.ts`. */
import { registerHooks } from 'node:module';
import { load, resolve } from './sourceHooks.mjs';

registerHooks({ load, resolve });
process.setSourceMapsEnabled(true);
