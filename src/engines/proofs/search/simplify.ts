/**
 * Makes a proof short enough to be read. The solver returns a point in the middle of all solutions, in which every
 * coefficient is a dense polynomial with long numbers. So equations are added to the program while a solution remains:
 *
 *     solver                   w = 0.4117*(1 - b)^2 + 0.7342*b*(1 - b)
 *     w = 0                    has no solution, so the inequality is needed
 *     no term in b^2           w = 0.3871*(1 - b)
 *     a simple number          w = (1 - b)/2
 */

import { maxOf, minOf } from '../../../common/arrays.ts';
import * as P from '../../../numerics/exact/polynomial.ts';
import * as Q from '../../../numerics/exact/rational.ts';
import type { Combination, ConeProblem, Unknown } from '../../../numerics/sdp/blocks/feasibility.ts';
import type { Factor } from './forms.ts';
import type { Coefficient, Layout, Program } from './program.ts';

/** A polynomial of the proof. It maps each monomial in the coordinates to its coefficient in terms of the unknowns. */
type Unknowns = ReadonlyMap<bigint, Combination>;

/** Smaller parts of a value are taken for rounding errors of the solver. */
const NOISE = 1e-7;

/** By how much a number may change when it is replaced by a simple fraction, in the order of the attempts. */
const TOLERANCES = [0.3, 0.06, 0.01];

/** Expands a polynomial in the Bernstein basis into monomials, with the number that the written proof has in front. */
function expand(layout: Layout, coefficients: readonly Coefficient[], { number }: Factor): Unknowns {
  const monomials = new Map<bigint, Map<Unknown, Q.Rational>>();
  const front = Q.ratio(number.numerator.get(0n) ?? 1n, number.integer);
  for (const { exponents, degrees, weight, hypothesis, unknown } of coefficients) {
    if (typeof unknown !== 'number' && unknown.order === 0) continue;
    const basis = layout
      .basisPowers(exponents, degrees)
      .reduce((product, [p, exponent]) => P.multiply(product, P.power(p, exponent)), hypothesis ?? P.constant(1n));
    for (const [monomial, integer] of basis) {
      const value = Q.times(Q.times(weight, front), Q.ratio(integer, 1n));
      monomials.getOrInsertComputed(monomial, () => new Map()).set(unknown, value);
    }
  }
  return monomials;
}

/** Returns the fraction with the smallest denominator, or numerator, within a relative tolerance. */
function simpleFraction(value: number, tolerance: number): Q.Rational | undefined {
  const size = Math.abs(value);
  const isSmall = size < 1;
  const target = isSmall ? 1 / size : size;
  for (let below = 1; below <= 64 && target < 1e6; below++) {
    const above = Math.round(target * below);
    if (Math.abs(above / below - target) > tolerance * target) continue;
    const sign = BigInt(Math.sign(value));
    return isSmall ? Q.ratio(sign * BigInt(below), BigInt(above)) : Q.ratio(sign * BigInt(above), BigInt(below));
  }
  return undefined;
}

/** Returns a - ratio*b. */
function difference(a: Combination, b: Combination, ratio: Q.Rational): Combination {
  const result = new Map(a);
  for (const [unknown, weight] of b)
    result.set(unknown, Q.plus(result.get(unknown) ?? Q.ZERO, Q.negated(Q.times(ratio, weight))));
  return new Map([...result].filter(([, weight]) => !Q.isZero(weight)));
}

class Simplifier {
  /** The coefficients of the Lyapunov function, and the multipliers of the inequalities that a reader sees. */
  private readonly terms: (() => Unknowns)[];
  private readonly multipliers: (() => Unknowns)[];
  private readonly problem: ConeProblem;
  private readonly hasWorkLeft: () => boolean;

  constructor(program: Program, problem: ConeProblem, hasWorkLeft: () => boolean) {
    this.problem = problem;
    this.hasWorkLeft = hasWorkLeft;
    const [step] = program.layouts;
    this.terms = program.lyapunov.flatMap((powers, i) =>
      powers.map((coefficients) => () => expand(step, coefficients, program.forms.terms[i].factor)),
    );
    this.multipliers = program.layouts.flatMap((layout) =>
      layout.inequalities
        .filter(({ of }) => of.name !== undefined && !of.isRemainder)
        .map(
          ({ of }) =>
            () =>
              expand(layout, program.multipliers.get(of)!, of.factor),
        ),
    );
  }

  private allows(equations: readonly Combination[]): boolean {
    return this.hasWorkLeft() && this.problem.tryEquations(equations);
  }

  /** Lists the monomials of a polynomial whose coefficients are not 0 in the current solution. */
  private support(polynomial: Unknowns): bigint[] {
    const sizes = [...polynomial.values()].map((coefficient) => Math.abs(this.problem.estimate(coefficient)));
    const least = NOISE * Math.max(maxOf(sizes), 1e-3);
    return [...polynomial.keys()].filter((_, i) => sizes[i] > least);
  }

  /** Tries to remove the monomials that pass a test. Those that are 0 already need no solver. */
  private removes(polynomial: Unknowns, test: (monomial: bigint) => boolean): boolean {
    if (!this.support(polynomial).some(test)) return true;
    return this.allows([...polynomial].flatMap(([monomial, sum]) => (test(monomial) ? [sum] : [])));
  }

  dropTerms(): void {
    for (const polynomial of [...this.terms.toReversed(), ...this.multipliers.toReversed()])
      this.removes(polynomial(), () => true);
  }

  /** Finds the lowest degree in each coordinate by bisection. */
  lowerDegrees(): void {
    for (const polynomial of [...this.terms, ...this.multipliers])
      for (const index of new Set(this.support(polynomial()).flatMap((monomial) => P.variablesOf(P.term(monomial))))) {
        const exponents = this.support(polynomial()).map((monomial) => P.exponentOf(monomial, index));
        let low = minOf(exponents);
        let high = maxOf(exponents);
        while (low < high) {
          const degree = (low + high) >> 1;
          if (this.removes(polynomial(), (monomial) => P.exponentOf(monomial, index) > degree)) high = degree;
          else low = degree + 1;
        }
      }
  }

  /** A solution may be multiplied by any positive number, so each number is rounded relative to the first one. */
  roundNumbers(): void {
    const { problem } = this;
    const numbers = [...this.terms, ...this.multipliers].flatMap((polynomial) => {
      const all = polynomial();
      return this.support(all).map((monomial) => all.get(monomial)!);
    });
    const [unit, ...others] = numbers;
    for (const number of others) {
      const ratio = problem.estimate(number) / problem.estimate(unit);
      if (simpleFraction(ratio, NOISE)) continue;
      const fractions = new Map(
        TOLERANCES.flatMap((tolerance) => simpleFraction(ratio, tolerance) ?? []).map((q) => [
          `${q.numerator}/${q.denominator}`,
          q,
        ]),
      );
      [...fractions.values()].some((fraction) => this.allows([difference(number, unit, fraction)]));
    }
  }
}

/**
 * Restricts a solved program to its simple solutions.
 *
 * @param hasWorkLeft - Asked before each attempt.
 */
export function simplify(program: Program, problem: ConeProblem, hasWorkLeft: () => boolean): void {
  const simplifier = new Simplifier(program, problem, hasWorkLeft);
  simplifier.dropTerms();
  simplifier.lowerDegrees();
  simplifier.roundNumbers();
}
