/** Reads the data file of `analyze` and `--data`, and collects the flags that describe its loss. */

import { readFileSync, statSync } from 'node:fs';
import type { DataInput, DataOptions, DataWithLoss } from '../api/data.js';
import type { Control } from '../common/control.js';
import { stderr } from './streams.js';
import { FileError, systemReason, UsageError } from './usage.js';

/** A longer text does not fit into a string. */
const MAX_BYTES = 500e6;

/** Decodes UTF-8, or UTF-16 as PowerShell writes it. */
export const decodeText = (bytes: Uint8Array): string =>
  new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8').decode(bytes);

export function readDataFile(path: string): DataInput {
  try {
    if (statSync(path).size <= MAX_BYTES) return { name: path, text: decodeText(readFileSync(path)) };
  } catch (error) {
    throw new FileError({ where: path, problem: `cannot read the file: ${systemReason(error)}` });
  }
  throw new FileError({
    where: path,
    problem: `the file is larger than ${MAX_BYTES / 1e6} MB, which is the limit`,
    advice: 'Analyze a part of the rows, or write the numbers with fewer digits.',
  });
}

export function dataOptions({
  loss,
  ridge,
  standardize,
  intercept,
  huberThreshold,
  label,
  weights,
  dropMissing,
  numbers,
  categories,
  identifiers,
}: DataOptions): DataOptions {
  // The parser sets `intercept` to true unless --no-intercept is given.
  return {
    loss,
    ridge,
    standardize,
    intercept: intercept ? undefined : intercept,
    huberThreshold,
    label,
    weights,
    dropMissing,
    numbers,
    categories,
    identifiers,
  };
}

/** Turns `--data FILE` and the flags of its loss into the option `data` of a use case. */
export function dataProblem(flags: DataOptions & { readonly data?: string }): DataWithLoss | undefined {
  const options = dataOptions(flags);
  if (flags.data !== undefined) return { input: readDataFile(flags.data), ...options };
  if (Object.values(options).every((value) => value === undefined)) return undefined;
  throw new UsageError({
    where: '--data',
    problem: 'the flags that describe a loss require a data file',
    advice: 'Add --data FILE.',
  });
}

/** Prints each new progress message on standard error, once the work has taken more than two seconds. */
export function dataProgress({ quiet }: { readonly quiet?: boolean }): Control {
  const started = performance.now();
  let last = '';
  return {
    onProgress({ message }) {
      if (quiet || message === last || performance.now() - started < 2000) return;
      last = message;
      stderr().write(`${message}\n`);
    },
  };
}
