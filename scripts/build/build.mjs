/** `npm run build [TARGET...]`: builds the given targets of targets.mjs, by default the program. */
import { build, TARGETS } from './targets.mjs';

const names = process.argv.slice(2);
if (!names.every((name) => Object.hasOwn(TARGETS, name))) {
  console.error(`usage: npm run build [${Object.keys(TARGETS).join('|')}]...`);
  process.exit(2);
}
await build(names.length > 0 ? names : ['program']);
