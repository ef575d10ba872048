/** Compiles the folders of AssemblyScript in `src/numerics` to WebAssembly. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

// The cast hides the package from TypeScript. It may not be installed, and its types would replace those of `console`.
const { main } = await import('assemblyscript/asc' as string);

const NUMERICS = fileURLToPath(new URL('../../src/numerics', import.meta.url));

/** The stub runtime has no garbage collector. None is needed, because no module frees a part of its memory. */
const OPTIONS = ['--optimizeLevel', '2', '--runtime', 'stub', '--enable', 'simd', '--noAssert', '--use', 'abort='];

/** The compiler expects .ts files. They are stored as .as, so that the TypeScript tools ignore them. */
function readFile(name: string): string | null {
  const path = join(NUMERICS, name.replace(/\.ts$/, '.as'));
  return existsSync(path) ? readFileSync(path, 'utf8') : null;
}

async function compile(folder: string, ...options: string[]) {
  let binary: Uint8Array | undefined;
  const { error, stderr } = await main([`${folder}/index.ts`, '--outFile', 'binary', ...OPTIONS, ...options], {
    readFile,
    writeFile: (_name: string, bytes: Uint8Array | string) => {
      binary = bytes as Uint8Array;
    },
  });
  if (error) throw new Error(stderr.toString());
  const source = `/** The WebAssembly module of ${folder} in base64. \`npm run build wasm\` writes this file. */
export const ${basename(folder)}: string = '${binary!.toBase64()}';
`;
  return { target: join(NUMERICS, `${folder}.wasm.ts`), source };
}

export const modules = [await compile('sdp/iterations'), await compile('rows', '--importMemory')];
