/** Collects the flags of `analyze` and `--data` that describe a data file and its loss. */

import { DATA_OPTIONS, type DataOptions, type DataWithLoss } from '../../api/data.ts';
import { readDataFile } from '../../api/node/dataFile.ts';
import type { Control } from '../../common/control.ts';
import { stderr } from '../terminal/streams.ts';
import { UsageError } from '../terminal/usage.ts';

export function dataOptions(flags: DataOptions): DataOptions {
  const given = Object.entries(flags).filter(([name]) => DATA_OPTIONS.includes(name));
  // The parser sets `intercept` to true unless --no-intercept is given.
  return { ...(Object.fromEntries(given) as DataOptions), intercept: flags.intercept ? undefined : flags.intercept };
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
