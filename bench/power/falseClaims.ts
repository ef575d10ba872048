/**
 * Measures the power of the search: `npm run bench -- false-claims [CHECKOUT...] [SEED...] [NAME...]`. It fails if a
 * claim is lost: no seed refutes it, although another checkout does or it is not listed in `NOT_REFUTED`.
 */
import { readCheckouts, theoremSource, timedCheck } from '../shared/checkouts.ts';
import { table } from '../shared/table.ts';
import { HARD_FALSE_CLAIMS, NOT_REFUTED } from './hardFalseClaims.ts';

export function falseClaimsBench(args: readonly string[]): string {
  const { checkouts, words } = readCheckouts(args);
  const numbers = words.filter((word) => /^\d+$/.test(word));
  const names = words.filter((word) => !numbers.includes(word));
  const seeds = numbers.length > 0 ? numbers : ['1'];
  const rows = Object.entries(HARD_FALSE_CLAIMS)
    .filter(([name]) => names.length === 0 || names.some((word) => name.includes(word)))
    .map(([name, spec]) => {
      const runs = checkouts.map((checkout) =>
        seeds.map((seed) => timedCheck(checkout, theoremSource(spec), '--seed', seed)),
      );
      const [isRefuted, ...others] = runs.map((all) => all.some(({ result }) => result === 'violated'));
      const isLost = !isRefuted && (others.includes(true) || !NOT_REFUTED.includes(name));
      if (isLost) process.exitCode = 1;
      const cells = runs.flatMap((all) => [
        all.map(({ result }) => result).join(', '),
        (all.reduce((sum, { seconds }) => sum + seconds, 0) / all.length).toFixed(1),
      ]);
      return [isLost ? `${name} (LOST)` : name, ...cells];
    });
  const head = checkouts.flatMap((checkout, i) => [i === 0 ? 'verdict' : checkout, 'processor seconds']);
  return table(['false claim', ...head], rows);
}
