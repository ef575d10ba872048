/**
 * Hooks of Node's own loader by which tests import the source as it stands.
 *
 * Vite's runner would turn every imported name into a getter, which makes the engine up to twice as slow, and tsx gives every
 * closure a name when it is made.
 */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transform } from 'esbuild';
import { leafText } from './leaves.mjs';

const ROOT = new URL('../../', import.meta.url);
const TYPESCRIPT = /\.(tsx?)(\?.*)?$/;
const tsconfigRaw = readFileSync(new URL('tsconfig.json', ROOT), 'utf8');

export function resolve(specifier, context, next) {
  const { parentURL = '' } = context;
  if (!TYPESCRIPT.test(parentURL)) return next(specifier, context);
  // Inside the repository the words of the language are their source: the handbook is written in them.
  if (specifier === 'boundlab') return { url: new URL('src/api/publicExports.ts', ROOT).href, shortCircuit: true };
  if (specifier.startsWith('.') && specifier.endsWith('.js'))
    for (const ending of ['.ts', '.tsx']) {
      const url = new URL(specifier.replace(/\.js$/, ending), parentURL);
      if (existsSync(url)) return { url: url.href, shortCircuit: true };
    }
  return next(specifier, context);
}

export async function load(url, context, next) {
  const ending = TYPESCRIPT.exec(url)?.[1];
  if (!ending) return next(url, context);
  const path = fileURLToPath(url);
  const text = (await leafText(path)) ?? readFileSync(path, 'utf8');
  const { code } = await transform(text, { loader: ending, sourcefile: path, sourcemap: 'inline', tsconfigRaw });
  return { format: 'module', source: code, shortCircuit: true };
}
