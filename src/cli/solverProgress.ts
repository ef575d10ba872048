import type { SolvingWatch } from '../pep/worstCase.js';
import { stderr } from './streams.js';

/** How many iterations a program takes. */
const USUAL = [20, 200] as const;
/** Iterations that tell how long others take. */
const FIRST = 3;
/** Seconds that nothing is said of what takes no longer. */
const PATIENCE = 3;
/** Seconds between two lines that say how far it is; on a terminal one line is kept up to date. */
const EVERY = { line: 10, terminal: 1 };

export interface ToldSolving {
  readonly watch: SolvingWatch;
  /** Clears what a terminal shows. */
  stop(): void;
}

/**
 * Says on stderr what a long worst case costs, before it takes long, and then how far it is.
 *
 * @param now  clock in milliseconds
 */
export function tellSolving(quiet = false, now: () => number = () => performance.now()): ToldSolving {
  const out = stderr();
  let program = '';
  let began = now();
  let iterations = 0;
  let told: number | undefined;
  const say = (text: string): void => {
    out.write(out.isTTY ? `\r\u001b[K${text.slice(0, (out.columns ?? 80) - 1)}` : `${text}\n`);
    told = now();
  };
  const watch: SolvingWatch = {
    posed({ order, constraints }) {
      program = `${order} unknown vectors, ${constraints.length} conditions`;
      [began, iterations] = [now(), 0];
    },
    iterated() {
      if (quiet) return;
      iterations++;
      const seconds = (now() - began) / 1000;
      const each = seconds / iterations;
      if (told === undefined) {
        // The first ones are slow: the compiler has not seen them yet.
        const isLong = iterations >= FIRST && USUAL[0] * each > PATIENCE;
        if (!isLong && seconds < PATIENCE) return;
        const [least, most] = USUAL.map((count) => Number((count * each).toPrecision(1)));
        say(`${program}: about ${least} to ${most} s, which Ctrl-C ends`);
      } else if (now() - told > 1000 * (out.isTTY ? EVERY.terminal : EVERY.line))
        say(`${program}: iteration ${iterations} after ${seconds.toFixed(0)} s`);
    },
  };
  return {
    watch,
    stop() {
      if (told !== undefined && out.isTTY) out.write('\r\u001b[K');
      told = undefined;
    },
  };
}
