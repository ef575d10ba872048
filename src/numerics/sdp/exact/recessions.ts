/** Finds recession directions of rank one of an SDP. */

import { compared, exactly, isZero, plus, type Rational, ratio, times, toNumber, ZERO } from '../../exact/rational.ts';
import { findFaces } from '../faces.ts';
import { range, toRow } from '../row.ts';
import type { ExactForm, ExactProgram } from './exactProgram.ts';

/** The nonzero entries of a vector, by index. */
export type SparseVector = ReadonlyMap<number, Rational>;

const HALF = ratio(1n, 2n);

/**
 * Returns vectors e such that G + t e e^T stays feasible for all t >= 0 and the objective does not decrease. An example
 * is a common shift of all gradients on a bounded set. Every dual point then has e^T S e <= 0, and so S e = 0. The
 * vectors are found in float64 and verified exactly.
 *
 * @param mayBeActive - Whether a constraint may have a nonzero multiplier.
 * @param candidates - Further vectors to verify, which the caller knows from the structure of the problem.
 */
export function recessions(
  program: ExactProgram,
  mayBeActive: (k: number) => boolean,
  candidates: readonly SparseVector[],
): SparseVector[] {
  const { order, objective, constraints } = program;
  const growing = constraints.filter((_, k) => mayBeActive(k));
  const homogeneous = ({ gram }: ExactForm, equality: boolean, sign = 1): ReturnType<typeof toRow> =>
    toRow(
      { constant: 0, free: [], gram: gram.map(([i, j, value]) => [i, j, sign * toNumber(value)] as const) },
      equality,
      -1,
      order,
    );
  const rows = [...growing.map(({ form, is }) => homogeneous(form, is === '=')), homogeneous(objective, false, -1)];
  const emptyForm = { constant: 0, gram: [], free: [] };
  const { relations } = findFaces(
    { order, free: 0, objective: emptyForm, constraints: [] },
    toRow(emptyForm, false, -1, order),
    rows,
  );
  const bound = new Set(relations.map(({ pivot }) => pivot));
  const found = range(order)
    .filter((i) => !bound.has(i))
    .map((i) => {
      const e = new Map([[i, 1]]);
      for (const { pivot, by } of [...relations].reverse()) {
        const entry = by.reduce((sum, [j, value]) => sum + value * (e.get(j) ?? 0), 0);
        if (entry !== 0) e.set(pivot, entry);
      }
      return new Map([...e].map(([j, entry]) => [j, exactly(entry)] as const));
    });
  return [...found, ...candidates].filter(
    (e) =>
      compared(along(objective, e), ZERO) >= 0 &&
      growing.every(({ form, is }) => {
        const growth = along(form, e);
        return is === '=' ? isZero(growth) : compared(growth, ZERO) <= 0;
      }),
  );
}

/** e^T A e, A the symmetric matrix of a form. */
export function along(form: ExactForm, e: SparseVector): Rational {
  return [...applied(form, e)].reduce((sum, [i, value]) => plus(sum, times(value, e.get(i) ?? ZERO)), ZERO);
}

/** A e. */
export function applied({ gram }: ExactForm, e: SparseVector): SparseVector {
  const image = new Map<number, Rational>();
  const gather = (i: number, j: number, value: Rational): void => {
    const entry = e.get(j);
    if (entry) image.set(i, plus(image.get(i) ?? ZERO, times(value, entry)));
  };
  for (const [i, j, value] of gram) {
    if (i === j) gather(i, i, value);
    else {
      gather(i, j, times(HALF, value));
      gather(j, i, times(HALF, value));
    }
  }
  return image;
}
