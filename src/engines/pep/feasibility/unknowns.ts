/**
 * Recovers the values that the variables of a performance estimation problem (PEP) have in a real run of the method.
 *
 * The variables are basis vectors and function values. Each Gram vector of the run, with its concrete value, is a
 * linear equation for the basis vectors.
 */

import { maxOf } from '../../../common/arrays.ts';
import { UnsupportedError } from '../../../common/errors.ts';
import type { FormulatedPep } from '../formulate.ts';
import { allFunctions } from '../functions/functions.ts';
import type { Affine } from '../gram/affine.ts';
import type { ConcreteRun } from './concreteRun.ts';
import { lengthOf, plus, type Real } from './reals.ts';

/** A reason why a run is not feasible for an SDP. */
export interface Infeasibility {
  /** The violated constraint, or the vector that differs from its Gram vector. */
  readonly constraint: string;
  /** The size of the violation, relative to the terms that are added. */
  readonly violation: number;
}

interface Equation {
  /** The coefficients, starting with that of x*. */
  readonly coefficients: readonly number[];
  readonly is: Real;
  readonly what: string;
}

/**
 * Solves for the basis vectors, given the concrete vector that each Gram vector stands for.
 *
 * With several blocks of coordinates, basis vector i lies in block i modulo their number, as in the Gram space.
 */
export class RecoveredUnknowns {
  readonly basis = new Map<number, Real>();
  /** For each basis vector, the size of the terms that it was computed from, which bounds its rounding error. */
  readonly sizes = new Map<number, number>();
  readonly values = new Map<number, number>();
  /** The same for function values. */
  readonly heights = new Map<number, number>();
  private readonly equations: Equation[] = [];
  private readonly zero: Real;
  readonly concrete: ConcreteRun;
  private readonly blocks: number;

  constructor(concrete: ConcreteRun, blocks: number) {
    this.concrete = concrete;
    this.blocks = blocks;
    this.zero = concrete.start.map(() => concrete.A.of(0));
  }

  /**
   * Records the concrete value of a Gram vector. If exactly one of its basis vectors is unknown, that determines it.
   */
  learn(coefficients: readonly number[], is: Real, what: string): void {
    this.equations.push({ coefficients: [...coefficients], is, what });
    this.solve(coefficients.slice(1), this.relative(coefficients, is));
  }

  /** Returns the concrete value of a Gram vector, if it is determined. */
  vectorOf(coefficients: readonly number[]): Real | undefined {
    const { A, reference } = this.concrete;
    if (this.isKnown(coefficients.slice(1)))
      return plus(A, this.along(coefficients.slice(1)), A.of(coefficients[0] ?? 0), reference);
    return this.equations.find((equation) => sameCoefficients(equation.coefficients, coefficients))?.is;
  }

  isKnown(coefficients: readonly number[]): boolean {
    return coefficients.every((a, i) => a === 0 || this.basis.has(i));
  }

  along(coefficients: readonly number[], skip = -1): Real {
    const { A } = this.concrete;
    return coefficients.reduce<Real>(
      (sum, a, i) => (a === 0 || i === skip ? sum : plus(A, sum, A.of(a), this.basis.get(i)!)),
      this.zero,
    );
  }

  /** Returns the total size of the terms of a Gram vector. */
  extent(coefficients: readonly number[], skip = -1): number {
    return coefficients.reduce(
      (sum, a, i) => (a === 0 || i === skip ? sum : sum + Math.abs(a) * (this.sizes.get(i) ?? 0)),
      0,
    );
  }

  /**
   * Evaluates the exact gradients at the query points, and solves for the basis vectors that these determine. The
   * result of a noisy oracle alone does not separate gradient and noise.
   */
  separate({ functions }: Pick<FormulatedPep, 'functions'>): void {
    const points = allFunctions(functions).flatMap((of) => of.points.map((point) => ({ of, ...point })));
    for (let more = true; more;) {
      more = this.equations.some(({ coefficients, is }) =>
        this.solve(coefficients.slice(1), this.relative(coefficients, is)),
      );
      for (const point of more ? [] : points) {
        const at = this.isKnown(point.g) ? undefined : this.vectorOf([1, ...point.x]);
        // At a nonsmooth minimizer, the oracle may return another subgradient than the one that balances the other
        // functions.
        if (at && point.of.chosen.conditions.setValued && point.name === `${point.of.symbol}*`)
          throw new UnsupportedError('the instance does not determine the subgradient that makes x* a minimizer');
        if (at && this.solve(point.g, this.concrete.gradient(point.of, at))) {
          more = true;
          break;
        }
      }
    }
  }

  /** Evaluates the remaining gradients and function values at the query points. */
  complete({ functions }: FormulatedPep): void {
    const { A, paths } = this.concrete;
    this.separate({ functions });
    // After convergence the gradients are rounding errors, whose scale is that of the function's largest gradient.
    for (const of of allFunctions(functions)) {
      const steepest = Math.max(0, maxOf(of.points.map(({ g }) => (this.isKnown(g) ? lengthOf(A, this.along(g)) : 0))));
      for (const point of of.points) {
        point.g.forEach((a, i) => {
          if (a !== 0 && this.basis.has(i)) this.sizes.set(i, Math.max(this.sizes.get(i)!, steepest / Math.abs(a)));
        });
        for (const [m, factor] of point.f.free) {
          if (this.values.has(m)) continue;
          this.heights.set(m, (steepest * this.extent(point.x)) / paths.length);
          const at = this.vectorOf([1, ...point.x]);
          if (at) this.values.set(m, (A.toNumber(this.concrete.value(of, at)) - this.read(point.f)) / factor);
        }
      }
    }
  }

  /** Evaluates a form. Variables that are still unknown count as 0. */
  read(form: Affine): number {
    let value = form.constant;
    for (const [i, j, weight] of form.entries()) {
      const u = this.basis.get(i);
      const v = this.basis.get(j);
      if (u && v) value += weight * this.concrete.dot(u, v);
    }
    for (const [m, weight] of form.free) value += weight * (this.values.get(m) ?? 0);
    return value;
  }

  /** Evaluates the gradient at x* of each function whose other gradients are expressed relative to it. */
  begin({ functions }: Pick<FormulatedPep, 'functions'>): void {
    const { reference } = this.concrete;
    for (const of of allFunctions(functions)) {
      const [first] = of.points;
      if (of.minorant && first.name === `${of.symbol}*` && !this.isKnown(first.g))
        this.solve(first.g, this.concrete.gradient(of, reference));
    }
  }

  /** Returns the Gram vector that differs most from its concrete vector. */
  worst(): Infeasibility {
    const { A, reference } = this.concrete;
    let worst: Infeasibility = { constraint: '', violation: 0 };
    for (const { coefficients, is, what } of this.equations) {
      const rest = coefficients.slice(1);
      if (!this.isKnown(rest)) continue;
      const size = this.extent(rest) + lengthOf(A, is) + Math.abs(coefficients[0] ?? 0) * lengthOf(A, reference);
      const violation = lengthOf(A, plus(A, this.relative(coefficients, is), A.of(-1), this.along(rest))) / (size || 1);
      if (violation > worst.violation)
        worst = { constraint: `${what} differs from its row of the Gram factor`, violation };
    }
    return worst;
  }

  private relative(coefficients: readonly number[], is: Real): Real {
    const { A, reference } = this.concrete;
    return coefficients[0] ? plus(A, is, A.of(-coefficients[0]), reference) : is;
  }

  /** Solves coefficients . basis = is in each block where exactly one basis vector is unknown. */
  private solve(coefficients: readonly number[], is: Real): boolean {
    const { A } = this.concrete;
    let solved = false;
    for (let block = 0; block < this.blocks; block++) {
      const own = coefficients.map((a, i) => (i % this.blocks === block ? a : 0));
      const missing = own.flatMap((a, i) => (a !== 0 && !this.basis.has(i) ? [i] : []));
      if (missing.length !== 1) continue;
      const [i] = missing;
      const part = this.blocks === 1 ? is : is.map((xj, j) => (j % this.blocks === block ? xj : A.of(0)));
      const rest = plus(A, part, A.of(-1), this.along(own, i));
      this.basis.set(
        i,
        rest.map((xj) => A.div(xj, A.of(own[i]))),
      );
      this.sizes.set(i, (lengthOf(A, is) + this.extent(own, i)) / Math.abs(own[i]));
      solved = true;
    }
    return solved;
  }
}

function sameCoefficients(x: readonly number[], y: readonly number[]): boolean {
  return Array.from({ length: Math.max(x.length, y.length) }, (_, i) => (x[i] ?? 0) === (y[i] ?? 0)).every(Boolean);
}
