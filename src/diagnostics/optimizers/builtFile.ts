/** Locates the files that the build writes for running external optimizers. */
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

/**
 * Returns the path of a file in `dist/outside`.
 * The path is resolved through the package, because the bundler may put the caller in `dist` or in `dist/chunks`.
 */
export function builtFile(name: 'thread.js' | 'adapter.py'): string {
  return join(dirname(createRequire(import.meta.url).resolve('boundlab/external')), 'outside', name);
}
