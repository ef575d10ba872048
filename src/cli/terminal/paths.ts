/** The places where a path becomes text, or text becomes a path, and where Windows differs. */

import { existsSync, statSync } from 'node:fs';
import { glob } from 'node:fs/promises';
import { isAbsolute, relative, sep } from 'node:path';
import { isTheoremFile } from './usage.ts';

/** Writes a path with slashes, which every system accepts and no shell treats specially. */
export const withSlashes = (path: string): string => path.replaceAll(sep, '/');

/**
 * Returns the path from a folder to a file below it, or undefined if the file is elsewhere, such as on another drive.
 */
export function pathBelow(folder: string, file: string): string | undefined {
  const path = relative(folder, file);
  return isAbsolute(path) || path.split(sep)[0] === '..' ? undefined : withSlashes(path);
}

/**
 * Expands an argument such as `bounds/*.ts`, which the shells of Windows leave to the program. Only `*`, `**` and
 * braces after them are special, so a folder may be called `draft (2)`. A pattern without a match is returned as it is.
 */
export async function expandFilePattern(argument: string): Promise<string[]> {
  // The extension may be a choice, as in *.{ts,js}.
  const withFirstChoice = argument.replace(/\{([^,{}]*)[^{}]*\}$/, '$1');
  if (!argument.includes('*') || !isTheoremFile(withFirstChoice) || existsSync(argument)) return [argument];

  const path = withSlashes(argument);
  const folder = path.slice(0, path.lastIndexOf('/', path.indexOf('*')) + 1);
  const pattern = path.slice(folder.length).replace(/[?[(]/g, '[$&]');
  const entries = await Array.fromAsync(glob(pattern, { cwd: folder || '.', exclude: ['**/node_modules'] }));
  const files = entries
    .map((entry) => folder + withSlashes(entry))
    .filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile());
  return files.length > 0 ? files.sort() : [argument];
}
