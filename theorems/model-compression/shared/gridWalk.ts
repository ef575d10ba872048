import { countWork } from 'boundlab/internal';
import { addScaled, outcomes, sum, tabulate } from 'boundlab/math';

/** The counted work of one move. The reachable points can multiply, so a caller must be able to interrupt the walk. */
const WORK_PER_MOVE = 100;

type Point = readonly number[];
/** Of one coordinate: by how many cells it moves at least, and the probability that it moves by `further` more. */
type Move = { readonly least: number; readonly further: number; readonly chance: number };

/**
 * Computes the exact distribution of a random walk with independent coordinates on the grid through `start`. Returns,
 * for k = 1, ..., T, the expected mean of a quantity over the first k points.
 */
export function gridWalk(
  start: Point,
  spacing: number,
  T: number,
  at: (x: Point) => { readonly quantity: number; readonly moves: readonly Move[] },
): number[] {
  const choices = outcomes([0, 1], start.length);
  let law = [{ cells: start.map(() => 0), chance: 1 }];
  const means: number[] = [];
  return tabulate(T, (k) => {
    countWork(WORK_PER_MOVE * law.length * choices.length);
    const next = new Map<number | string, (typeof law)[number]>();
    const quantities = law.map(({ cells, chance }) => {
      const { quantity, moves } = at(addScaled(start, spacing, cells));
      for (const taken of k < T - 1 ? choices : []) {
        const both = moves.reduce((all, move, i) => all * (taken[i] ? move.chance : 1 - move.chance), chance);
        if (!(both > 0)) continue;
        const to = moves.map(({ least, further }, i) => cells[i] + least + taken[i] * further);
        // Texts of numbers are slow to make and to look up.
        const key = to.length === 1 ? to[0] : to.join();
        const known = next.get(key);
        if (known) known.chance += both;
        else next.set(key, { cells: to, chance: both });
      }
      return chance * quantity;
    });
    law = [...next.values()];
    means.push(sum(quantities));
    return sum(means) / (k + 1);
  });
}
