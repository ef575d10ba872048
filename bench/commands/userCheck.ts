/** Times `boundlab check FILE` on theorems as users write them: `npm run bench -- user-theorems [CHECKOUT...]`. */
import { readCheckouts, theoremSource, timedCheck } from '../shared/checkouts.ts';
import { table } from '../shared/table.ts';
import { FALSE_THEOREMS, TRUE_THEOREMS } from './userTheorems.ts';

export function userCheckBench(args: readonly string[]): string {
  const { checkouts } = readCheckouts(args);
  const rows = Object.entries({ ...TRUE_THEOREMS, ...FALSE_THEOREMS }).map(([name, spec]) => [
    name,
    ...checkouts.flatMap((checkout) => {
      const { result, wallSeconds, seconds } = timedCheck(checkout, theoremSource(spec));
      return [result, wallSeconds.toFixed(1), seconds.toFixed(1)];
    }),
  ]);
  const head = checkouts.flatMap((checkout, i) => [i === 0 ? 'result' : checkout, 'wall seconds', 'processor seconds']);
  return table(['theorem', ...head], rows);
}
