/** Lets Node run the TypeScript sources without a build: `node --import ./scripts/build/fromSource.mjs script.ts`. */
import module from 'node:module';

// Node.js 26 deprecates `register`, and Node.js 20 lacks its successor.
if (Number.parseInt(process.versions.node, 10) >= 26) module.registerHooks(await import('./sourceHooks.mjs'));
else module.register('./sourceHooks.mjs', import.meta.url);
process.setSourceMapsEnabled(true);
