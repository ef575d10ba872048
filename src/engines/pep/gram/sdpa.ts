/** Exports a semidefinite program (SDP) in the SDPA format, which other solvers read. */

import type { LinearForm, Sdp } from '../../../numerics/sdp/sdp.ts';

/** A constraint <A, G> + slacks + function values + constant = 0, or the objective. */
interface Row {
  readonly gram: Map<number, number>;
  /** The coefficients of the slacks, and then those of the function values. */
  readonly scalars: Map<number, number>;
  constant: number;
}

/**
 * Writes an SDP as max <F_0, Y> subject to <F_k, Y> = c_k and Y >= 0, so that the optimum that another solver reports
 * is its value. Y has the block G, and a diagonal block with a slack for each inequality. The free scalars are
 * eliminated: splitting them would leave the dual without an interior, which stalls solvers. A constant in the
 * objective becomes a diagonal entry that is fixed at 1.
 *
 * @see Fujisawa, Fukuda, Kojima, Nakata, Nakata and Yamashita, SDPA User's Manual.
 */
export function toSdpa({ order, free, objective, constraints }: Sdp, title = ''): string {
  const slacks = constraints.filter(({ is }) => is === '<=').length;
  let slack = 0;
  const rows = constraints.map(({ form, is }) => rowOf(form, order, slacks, is === '<=' ? slack++ : undefined));
  const goal = rowOf(objective, order, slacks);
  const left = eliminate(goal, rows, slacks, free);
  const scalars = slacks + left.length;
  const signed = [
    ...Array.from({ length: slacks }, (_, i) => [i, 1] as const),
    ...left.flatMap((m) => [[m, 1] as const, [m, -1] as const]),
  ];
  const positions = new Map<number, [place: number, sign: number][]>();
  signed.forEach(([scalar, sign], i) => positions.getOrInsert(scalar, []).push([i + 1, sign]));
  if (goal.constant !== 0) {
    positions.set(scalars + free, [[signed.length + 1, 1]]);
    rows.push({ gram: new Map(), scalars: new Map([[scalars + free, 1]]), constant: -1 });
    goal.scalars.set(scalars + free, goal.constant);
  }
  const diagonal = signed.length + (goal.constant === 0 ? 0 : 1);
  const blocks = [...(order > 0 ? [order] : []), ...(diagonal > 0 ? [-diagonal] : [])];
  const entries = [goal, ...rows].flatMap((row, matrix) => [
    ...[...row.gram].map(([key, value]) => {
      const i = Math.floor(key / order);
      const j = key % order;
      return `${matrix} 1 ${i + 1} ${j + 1} ${i === j ? value : value / 2}`;
    }),
    ...[...row.scalars].flatMap(([scalar, value]) =>
      positions
        .get(scalar)!
        .map(([position, sign]) => `${matrix} ${blocks.length} ${position} ${position} ${sign * value}`),
    ),
  ]);
  return `${[
    ...(title ? [`"${title}`] : []),
    '"max <F_0, Y> subject to <F_k, Y> = c_k, Y >= 0: the optimum is the value of the worst case, with no change of sign',
    `"Y: ${order > 0 ? `G of order ${order}; ` : ''}on a diagonal ${slacks} slacks of inequalities${goal.constant === 0 ? '' : ', and 1 for a constant'}; ` +
      `${free - left.length} function values are eliminated, ${left.length} are differences (+, -)`,
    `${rows.length}`,
    `${blocks.length}`,
    blocks.join(' '),
    rows.map(({ constant }) => -constant).join(' '),
    ...entries,
  ].join('\n')}\n`;
}

function rowOf({ constant, gram, free }: LinearForm, order: number, slacks: number, slack?: number): Row {
  const row: Row = { gram: new Map(), scalars: new Map(), constant };
  for (const [i, j, value] of gram) add(row.gram, Math.min(i, j) * order + Math.max(i, j), value);
  for (const [m, value] of free) add(row.scalars, slacks + m, value);
  if (slack !== undefined) row.scalars.set(slack, 1);
  return row;
}

/** Eliminates the free scalars by Gaussian elimination, removes the pivot rows, and returns the scalars that remain. */
function eliminate(goal: Row, rows: Row[], slacks: number, free: number): number[] {
  const left: number[] = [];
  for (let scalar = slacks; scalar < slacks + free; scalar++) {
    const using = [goal, ...rows].filter((row) => row.scalars.has(scalar));
    if (using.length === 0) continue;
    // The shortest row causes the least fill-in.
    const [pivot] = using.filter((row) => row !== goal).sort((a, b) => lengthOf(a) - lengthOf(b));
    if (!pivot) {
      left.push(scalar);
      continue;
    }
    rows.splice(rows.indexOf(pivot), 1);
    for (const row of using) {
      if (row === pivot) continue;
      const factor = -row.scalars.get(scalar)! / pivot.scalars.get(scalar)!;
      for (const [key, value] of pivot.gram) add(row.gram, key, factor * value);
      for (const [key, value] of pivot.scalars) add(row.scalars, key, factor * value);
      row.scalars.delete(scalar);
      row.constant += factor * pivot.constant;
    }
  }
  return left;
}

const lengthOf = ({ gram, scalars }: Row): number => gram.size + scalars.size;

function add(terms: Map<number, number>, key: number, value: number): void {
  const sum = (terms.get(key) ?? 0) + value;
  if (sum === 0) terms.delete(key);
  else terms.set(key, sum);
}
