/** Exact facial reduction of the dual SDP, which must precede the rounding of a dual point to rationals. */

import { append } from '../../../common/arrays.ts';
import { isZero, minus, over, type Rational, times, ZERO } from '../../exact/rational.ts';
import type { ExactProgram } from './exactProgram.ts';
import { along, applied, recessions, type SparseVector } from './recessions.ts';

/** sum over k of coefficient_k lambda_k = right */
export interface Equation {
  readonly coefficients: ReadonlyMap<number, Rational>;
  readonly right: Rational;
}

/** Properties that all dual feasible points have. */
export interface DualFace {
  /** The multipliers that are always 0. */
  readonly zero: ReadonlySet<number>;
  /** The rows of the slack matrix that are always 0. */
  readonly rows: ReadonlySet<number>;
  /** Equations that always hold, and that must be restored after rounding. */
  readonly equations: readonly Equation[];
}

/**
 * Finds a face of the dual cone that contains all feasible points, by repeating three rules:
 *
 * 1. If a diagonal entry of the slack matrix S is a sum of nonpositive terms, these terms and its row are 0.
 * 2. If nonnegative multipliers with coefficients of one sign add up to 0, each of them is 0.
 * 3. If e e^T is a recession direction of G, then S e = 0.
 *
 * @param candidates - Vectors that may be such an e.
 */
export function dualFace(program: ExactProgram, candidates: readonly SparseVector[] = []): DualFace {
  const { order, free, objective, constraints } = program;
  const zero = new Set<number>();
  const rows = new Set<number>();
  const entries = new Map<number, Equation>();
  const key = (i: number, j: number): number => Math.max(i, j) * order + Math.min(i, j);
  const collect = (position: number, k: number, value: Rational): void => {
    const entry = entries.get(position) ?? { coefficients: new Map(), right: ZERO };
    if (k < 0) entries.set(position, { ...entry, right: value });
    else (entry.coefficients as Map<number, Rational>).set(k, value);
    entries.set(position, entries.get(position) ?? entry);
  };
  const scalars = order * order;
  for (const [k, form] of [[-1, objective] as const, ...constraints.map(({ form }, k) => [k, form] as const)]) {
    for (const [i, j, value] of form.gram) if (!isZero(value)) collect(key(i, j), k, value);
    for (const [index, value] of form.free) if (!isZero(value)) collect(scalars + index, k, value);
  }

  const nonzeroTerms = ({ coefficients }: Equation): [number, Rational][] =>
    [...coefficients].filter(([k]) => !zero.has(k));
  /** Returns the sign that all terms have, if there is one. */
  const signOf = (terms: readonly [number, Rational][]): -1 | 1 | undefined => {
    const signs = new Set(terms.map(([k, value]) => (constraints[k].is === '=' ? 0 : value.numerator < 0n ? -1 : 1)));
    const [sign] = signs;
    return signs.size === 1 && sign !== 0 ? (sign as -1 | 1) : undefined;
  };
  const required: Equation[] = Array.from({ length: free }, (_, index) => entries.get(scalars + index)).filter(
    (equation) => equation !== undefined,
  );
  /** Returns the equations e^T S e = 0 and S e = 0. */
  const vanishing = (e: SparseVector): Equation[] => {
    const images = constraints.map(({ form }) => applied(form, e));
    const own = applied(objective, e);
    const entry = (i: number): Equation => ({
      coefficients: new Map(images.flatMap((image, k) => (isZero(image.get(i) ?? ZERO) ? [] : [[k, image.get(i)!]]))),
      right: own.get(i) ?? ZERO,
    });
    const terms = constraints.map(({ form }, k) => [k, along(form, e)] as const);
    const quadratic = {
      coefficients: new Map(terms.filter(([, value]) => !isZero(value))),
      right: along(objective, e),
    };
    return [quadratic, ...Array.from({ length: order }, (_, i) => entry(i))];
  };
  const visited = new Set<string>();
  let hasChanged = true;
  const findZeroRows = (): void => {
    for (let i = 0; i < order; i++) {
      if (rows.has(i)) continue;
      const diagonal = entries.get(key(i, i)) ?? { coefficients: new Map(), right: ZERO };
      const terms = nonzeroTerms(diagonal);
      // S_ii = sum of the terms - right
      if (diagonal.right.numerator < 0n || !(terms.length === 0 || signOf(terms) === -1)) continue;
      rows.add(i);
      for (let j = 0; j < order; j++) required.push(entries.get(key(i, j)) ?? { coefficients: new Map(), right: ZERO });
      hasChanged = true;
    }
  };
  const findZeroMultipliers = (equations: readonly Equation[]): void => {
    for (const equation of equations) {
      const terms = nonzeroTerms(equation);
      if (!isZero(equation.right) || terms.length === 0) continue;
      if (terms.length > 1 && signOf(terms) === undefined) continue;
      for (const [k] of terms) zero.add(k);
      hasChanged = true;
    }
  };
  const findRecessions = (): void => {
    for (const e of recessions(program, (k) => !zero.has(k), candidates)) {
      const name = [...e.keys()].join();
      if (visited.has(name) || (e.size === 1 && rows.has([...e.keys()][0]))) continue;
      visited.add(name);
      append(required, vanishing(e));
      hasChanged = true;
    }
  };
  while (hasChanged) {
    hasChanged = false;
    findZeroRows();
    findZeroMultipliers(required);
    if (!hasChanged && visited.size > 0)
      findZeroMultipliers(
        echelon(required.map((equation) => ({ coefficients: new Map(nonzeroTerms(equation)), right: equation.right }))),
      );
    if (!hasChanged) findRecessions();
  }
  const equations = required.map((equation) => ({
    coefficients: new Map(nonzeroTerms(equation)),
    right: equation.right,
  }));
  return {
    zero,
    rows,
    equations: equations.filter(({ coefficients, right }) => coefficients.size > 0 || !isZero(right)),
  };
}

/** Returns the row echelon form of the equations. */
function echelon(equations: readonly Equation[]): Equation[] {
  const done: { readonly pivot: number; readonly equation: Equation }[] = [];
  for (const given of equations) {
    const coefficients = new Map(given.coefficients);
    let { right } = given;
    for (const { pivot, equation } of done) {
      const factor = coefficients.get(pivot);
      if (factor === undefined) continue;
      for (const [k, value] of equation.coefficients) {
        const rest = minus(coefficients.get(k) ?? ZERO, times(factor, value));
        if (isZero(rest)) coefficients.delete(k);
        else coefficients.set(k, rest);
      }
      right = minus(right, times(factor, equation.right));
    }
    const [first] = coefficients;
    if (first === undefined) continue;
    const [pivot, scale] = first;
    const scaled = new Map([...coefficients].map(([k, value]) => [k, over(value, scale)]));
    done.push({ pivot, equation: { coefficients: scaled, right: over(right, scale) } });
  }
  return done.map(({ equation }) => equation);
}
