/**
 * Compiles the inner loop of the SDP solver, `src/numerics/sdp/iterations`, from AssemblyScript to WebAssembly. This
 * takes several seconds, so it is skipped if the sources have not changed.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const folder = fileURLToPath(new URL('../../src/numerics/sdp/iterations', import.meta.url));
const target = `${folder}.generated.ts`;

/** The compiler expects .ts files. They are stored as .as, so that the TypeScript tools ignore them. */
const sources = Object.fromEntries(
  readdirSync(folder).map((name) => [name.replace(/\.as$/, '.ts'), readFileSync(join(folder, name), 'utf8')]),
);
/** The stub runtime has no garbage collector. None is needed, because the memory is reset for each SDP. */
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
    `/** The solver's WebAssembly module in base64. Hash of the sources: ${digest}. */
export const iterations: string = '${Buffer.from(binary).toString('base64')}';
`,
  );
}
