/**
 * Evaluates TypeScript that a client sent, inside the sandboxed process.
 *
 * No bundler sees the source: a bundler reads files, and would run outside the sandbox and its memory limit. The source
 * becomes the body of a function, in which JavaScript has no way to import anything but the `require` that it is given.
 */
import { resolve } from 'node:path';
import { compileFunction } from 'node:vm';
import { transform } from 'sucrase';
import { DefinitionError } from '../../common/errors.js';
import { moduleError } from '../moduleError.js';
import { PURE_MODULES } from '../pureModules.js';

/**
 * Parses a module.
 *
 * @param path - The file name to show in errors; it is not read.
 * @returns A function that runs the module and returns its exports.
 * @throws {@link DefinitionError} for a syntax error.
 */
export function compileUntrusted(path: string, source: string): () => Record<string, unknown> {
  const run = compileModule(path, source);
  return () => {
    const exports = {};
    run(exports, requireModule);
    return exports;
  };
}

function compileModule(path: string, source: string): ReturnType<typeof compileFunction> {
  try {
    // Sucrase keeps line numbers, so errors need no source map.
    const { code } = transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true });
    return compileFunction(code, ['exports', 'require'], { filename: resolve(path) });
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof RangeError)) throw error;
    const line = (error as { loc?: { line: number } }).loc?.line;
    if (line === undefined) throw moduleError({ where: path, text: error.message });
    throw moduleError({ where: `${path}:${line}`, text: error.message, line: source.split('\n')[line - 1] });
  }
}

function requireModule(specifier: string): object {
  const module = PURE_MODULES.get(specifier);
  if (!module)
    throw new DefinitionError({
      where: 'import',
      problem: `cannot import "${specifier}"`,
      advice: `A theorem sent to the server cannot read files or load other code. It can import ${[...PURE_MODULES.keys()].join(', ')}.`,
    });
  // As in an ES module, using a name that is not exported is an error rather than `undefined`.
  return new Proxy(
    { ...module, __esModule: true },
    {
      get(exports, name) {
        if (typeof name === 'symbol' || name === 'then' || name in exports) return Reflect.get(exports, name);
        throw new SyntaxError(`The requested module '${specifier}' does not provide an export named '${name}'`);
      },
    },
  );
}
