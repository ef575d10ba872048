/**
 * Compiles the iterations of the solver of semidefinite programs, `src/numerics/sdp/iterations`, and writes their bytes beside that
 * folder. It takes seconds, and is done only where the sources have changed.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const folder = fileURLToPath(new URL('../numerics/sdp/iterations', import.meta.url));
const target = `${folder}.generated.ts`;

/** The compiler wants its sources to be called .ts, which the tools of TypeScript would take for theirs. */
const sources = Object.fromEntries(
  readdirSync(folder).map((name) => [name.replace(/\.as$/, '.ts'), readFileSync(join(folder, name), 'utf8')]),
);
/** No collector: the memory is emptied for each program. */
const options = ['--optimizeLevel', '2', '--runtime', 'stub', '--enable', 'simd', '--noAssert', '--use', 'abort='];
const { version } = createRequire(import.meta.url)('assemblyscript/package.json');
const digest = createHash('sha256').update(JSON.stringify({ sources, options, version })).digest('hex');

if (!existsSync(target) || !readFileSync(target, 'utf8').includes(digest)) {
  const { main } = await import('assemblyscript/asc');
  let binary;
  const { error, stderr } = await main(['index.ts', '--outFile', 'binary', ...options], {
    readFile: (name) => sources[name] ?? null,
    writeFile: (_, bytes) => (binary = bytes),
  });
  if (error) throw new Error(stderr.toString());
  writeFileSync(
    target,
    `/** The folder of this name as WebAssembly, in base 64. Of ${digest}. */
export const iterations: string = '${Buffer.from(binary).toString('base64')}';
`,
  );
}
