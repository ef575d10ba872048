/** The timed program of bench/handbook/index.ts, which checks all theorems in a process of its own. */

import { setV8Flags } from '../../src/api/node/jitFlags.ts';
import { check } from '../../src/engines/check/check.ts';
import { library } from '../../test/support/library.ts';

export interface Job {
  /** The number of copies of each theorem. Each copy has its own id, and so its own random instances. */
  readonly copies: number;
}

export interface Measured {
  /** Processor seconds by theorem, the mean of its copies. */
  readonly seconds: Readonly<Record<string, number>>;
  /** The processor seconds of the process, including its start. */
  readonly total: number;
  readonly unexpected: readonly string[];
  readonly megabytes: number;
}

function clock(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

function measure({ copies }: Job): Measured {
  const seconds: Record<string, number> = {};
  const unexpected: string[] = [];
  for (let copy = 1; copy <= copies; copy++)
    for (const [id, theorem] of Object.entries(library.theorems)) {
      const name = copy === 1 ? id : `${id}-${copy}`;
      const from = clock();
      const { verdict, expected, stages } = check(name, theorem, library);
      seconds[id] = (seconds[id] ?? 0) + (clock() - from) / copies;
      const sound = Object.values(stages).every((stage) => stage === 'holds' || stage === 'not-applicable');
      if (verdict !== expected || !sound) unexpected.push(name);
    }
  return { seconds, total: clock(), unexpected, megabytes: process.resourceUsage().maxRSS / 1024 };
}

setV8Flags();
console.log(JSON.stringify(measure(JSON.parse(process.argv[2]) as Job)));
