/** Reads the built files from which the HTML reports are assembled. */

import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { FileError, systemReason } from '../../common/fileError.ts';

/** @throws FileError if the file has not been built. */
export function readAsset(name: string): Buffer {
  const url = new URL(`../report/${name}`, import.meta.url);
  try {
    return readFileSync(url);
  } catch (error) {
    throw new FileError({
      where: fileURLToPath(url),
      problem: `cannot read this file of the page: ${systemReason(error)}`,
      advice: 'Run `npm run build`.',
    });
  }
}

export const readTextAsset = (name: string): string => readAsset(name).toString('utf8');

/** Returns the file of a handbook theorem. A clone has it, but the npm package does not. */
export function readTheoremSource(id: string): string | undefined {
  const url = new URL(`../../theorems/${id}.ts`, import.meta.url);
  return existsSync(url) ? readFileSync(url, 'utf8') : undefined;
}
