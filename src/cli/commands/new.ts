/** The `new` command: creates a theorem, method, assumption or scenario file from a template. */

import { existsSync, readFileSync } from 'node:fs';
import { newFile } from '../../api/newFile.ts';
import { shellPath } from '../../common/shell.ts';
import { writeNew } from '../files/files.ts';
import { stdout } from '../terminal/streams.ts';
import { EXIT } from '../terminal/usage.ts';

const readTemplate = (kind: string): string =>
  readFileSync(new URL(`../cli/templates/${kind}.ts`, import.meta.url), 'utf8');

/** The result of `new --json`. */
export interface NewOutput {
  /** The file that was written. */
  readonly path: string;
}

interface NewOptions {
  readonly json?: boolean;
  readonly example?: string;
}

/** Writes a starter file. It never overwrites a file. */
export async function create([kind, name, path]: string[], { json, example }: NewOptions): Promise<number> {
  const file = newFile({ kind, name, path, example }, { readTemplate, exists: existsSync });
  writeNew(file.path, file.text);
  const output: NewOutput = { path: file.path };
  stdout().write(
    `${json ? JSON.stringify(output) : `Wrote ${file.path}. Next: boundlab check ${shellPath(file.path)}`}\n`,
  );
  return EXIT.passed;
}
