/** Copies the bundle of mathjs to `dist`, from where the reference evaluator loads it on demand. */
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const source = createRequire(import.meta.url).resolve('mathjs/lib/browser/math.js');
const target = new URL('../../dist/reference/math.cjs', import.meta.url);

// A running program may be reading the file.
if (!existsSync(target) || !readFileSync(target).equals(readFileSync(source))) {
  cpSync(source, target);
  cpSync(`${source}.LICENSE.txt`, new URL('math.js.LICENSE.txt', target));
}
