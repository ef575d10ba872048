/**
 * The oracles of an unknown problem. Each answer is a new symbolic vector or number, unless the same query was made
 * before or the assumptions determine it. Where a function has several subgradients, its gradient is any fixed choice.
 */

import type { Assumptions } from './assumptions.ts';
import { type Fraction, fraction, MINUS_ONE, ONE, type ProofField, reject, ZERO } from './field.ts';
import {
  CONSTANT,
  type Form,
  freeIndices,
  type Index,
  levelOf,
  NOTHING,
  type Origin,
  type ProofVector,
  type Space,
  STORED,
  single,
} from './space.ts';

/** The assumptions under which a function has one gradient at each point, or an operator one value. */
const SINGLE_VALUED = ['smooth', 'coordinate-smooth', 'lipschitz-operator', 'cocoercive', 'nonexpansive', 'skew'];

/** A subgradient that an implicit step or the optimality of x* provides. The operand is the point. */
interface Subgradient extends Origin {
  readonly value: ProofVector;
}

/**
 * Functions have the names 'f', 'each' for the components of f, 'h', 'l 0' for the loss of a round, and 'A', 'B' or
 * 'T' for an operator, whose gradient is its value.
 */
export class ProofProblem {
  /** x*, or the origin if the problem has no solution. All points are written relative to it. */
  readonly center: ProofVector;
  readonly hasSolution: boolean;
  readonly subgradients: Subgradient[] = [];
  private readonly field: ProofField;
  private readonly has: Assumptions['has'];
  private readonly space: Space;
  private readonly assumptions: Assumptions;
  private readonly constantOf: (fact: string) => Fraction;

  /** @param constantOf - Returns the first constant of an assumption. */
  constructor(
    space: Space,
    assumptions: Assumptions,
    constantOf: (fact: string) => Fraction,
    hasSecondOperator: boolean,
  ) {
    this.space = space;
    this.assumptions = assumptions;
    this.constantOf = constantOf;
    this.field = space.field;
    const has = (this.has = assumptions.has);
    this.hasSolution = assumptions.hasSolution;
    const center = (this.center = this.hasSolution ? space.vector('x*') : NOTHING);
    const balance = (first: string, second?: string): void => {
      const value = second ? space.vector(`${first} at x*`) : NOTHING;
      this.subgradients.push({ name: first, operands: [center], value });
      if (second) this.subgradients.push({ name: second, operands: [center], value: space.scale(value, MINUS_ONE) });
    };
    if (has('online-losses') && ['minimizer', 'composite', 'zero'].some(has)) reject('an online problem has no x*');
    if (has('composite') ? has('smooth') || has('convex') : has('minimizer'))
      balance('f', has('composite') ? 'h' : undefined);
    if (has('zero') && !has('splittable')) balance('A', hasSecondOperator ? 'B' : undefined);
    if (assumptions.hasFixedPoint) this.subgradients.push({ name: 'T', operands: [center], value: center });
  }

  isSingleValued(name: string): boolean {
    return SINGLE_VALUED.some((property) => this.has(name === 'f' ? property : `${property}@${name}`));
  }

  /** Applies a function of stored tables to a vector that may depend on one index. */
  private entrywise(
    point: ProofVector,
    index: Index | undefined,
    at: (point: ProofVector, isTable: boolean) => ProofVector,
  ): ProofVector {
    const [over, stored] = this.asTable(point, index);
    return over ? this.space.reindex(at(stored, true), STORED, over) : at(point, false);
  }

  private asTable(point: ProofVector, index?: Index): [over: Index | undefined, stored: ProofVector] {
    const free = freeIndices(point);
    const over = index ?? free[0];
    if (free.some((index) => index !== over)) reject('an oracle is queried at a point that depends on another index');
    const stored = over ? this.space.reindex(point, over, STORED) : point;
    if (over?.level && levelOf(stored) >= over.level)
      reject('a component is queried at a point that depends on its draw');
    return [over, stored];
  }

  /** Returns an unknown vector, or table, that is a function of some others. */
  unknown(name: string, operands: readonly ProofVector[], isTable: boolean, details = {}): ProofVector {
    const mean = this.space.vector(name, operands, details);
    return isTable ? this.space.add(mean, this.space.deviation(name, operands, details)) : mean;
  }

  /** The Hessian of f, if it is a known multiple of the identity. */
  private get curvature(): Fraction | undefined {
    if (this.has('falling') && !this.hasSolution) return this.field.multiply(MINUS_ONE, this.constantOf('falling'));
    return this.has('isotropic') && this.has('minimizer') && !this.has('composite')
      ? this.constantOf('isotropic')
      : undefined;
  }

  /** @param isAny - Whether any subgradient will do. One that the run has provided is then preferred. */
  gradient(name: string, at: ProofVector, index?: Index, isAny = false): ProofVector {
    const { space, curvature } = this;
    if (name === 'f' && curvature) return space.scale(space.subtract(at, this.center), curvature);
    return this.entrywise(at, index, (point, isTable) => {
      const provided = (isAny || this.isSingleValued(name)) && space.find(this.subgradients, name, [point]);
      if (provided) return provided.value;
      if (name === 'h' && !this.isSingleValued(name)) reject('h is not known to have a subgradient at this point');
      if (name === 'each' && freeIndices(point).length === 0) {
        if (this.has('interpolation') && this.hasSolution && space.equals(point, this.center)) return NOTHING;
        return space.add(this.gradient('f', point), space.deviation('gradient of each', [point]));
      }
      // The gradients of a quadratic lie in the range of its Hessian.
      const isFeasible = name === 'f' && !isTable && this.assumptions.conditions.has('range-interpolation');
      const value = this.unknown(`gradient of ${name}`, [point], isTable, { isFeasible });
      return name === 'T' ? space.subtract(point, value) : value;
    });
  }

  /** f* is the minimum of f + h in a composite problem, and otherwise the infimum of f. */
  get minimum(): Form {
    if (!this.assumptions.hasMinimum) reject('the theorem uses f*, but does not assume it exists');
    return this.space.number('f*');
  }

  value(name: string, at: ProofVector, index?: Index): Form {
    const { space, curvature, center, has } = this;
    const [, point] = this.asTable(at, index);
    if (name === 'each' && freeIndices(point).length === 0) return this.value('f', point);
    // Without `composite`, the proximal step of f + h is that of f.
    if (name === 'h' && !has('convex@h'))
      return has('proximable') ? NOTHING : reject('the theorem uses h, but does not assume a composite problem');
    const isOfObjective = name === 'f' || name === 'each';
    const atCenter = (of: string): Form => (of === 'h' && has('feasible-set') ? NOTHING : space.number(`${of} at x*`));
    const base = !isOfObjective
      ? atCenter(name)
      : has('falling') && curvature
        ? NOTHING
        : space.subtract(space.number('f*'), has('composite') ? atCenter('h') : NOTHING);
    const offset = space.subtract(point, center);
    if (name === 'f' && curvature)
      return space.add(base, space.inner(offset, offset), this.field.multiply(curvature, fraction(1, 2)));
    const isAtCenter = offset.size === 0 && (name === 'f' ? this.assumptions.isAttained : this.hasSolution);
    const isInSet = name === 'h' && has('feasible-set') && this.isFeasible(point);
    // Outside its domain h stands for a large finite number, at which all inequalities about it still hold.
    return isAtCenter || isInSet ? base : space.add(base, space.number(`value of ${name}`, [point]));
  }

  /** Returns the proximal step or the resolvent: the p with `from - p` in `step` times the subdifferential at p. */
  prox(name: string, from: ProofVector, step: Fraction, index?: Index): ProofVector {
    const { space, field, curvature, has } = this;
    if (field.sign(step) !== 'positive') reject('the step size of a proximal step is not known to be positive');
    if (name === 'h' && has('feasible-set')) return this.project(from);
    if (name === 'T' || (name === 'h' && !has('composite'))) reject(`the problem has no proximal step of ${name}`);
    if (name === 'f' && curvature) {
      const shrink =
        field.inverse(field.add(ONE, field.multiply(step, curvature))) ?? reject('a proximal step may not exist');
      return space.add(this.center, space.subtract(from, this.center), shrink);
    }
    return this.entrywise(from, index, (point, isTable) => {
      const value = this.unknown(`subgradient of ${name}`, [point, single(NUMBER, step)], isTable);
      return this.provide(name, space.subtract(point, space.scale(value, step)), value);
    });
  }

  private provide(name: string, point: ProofVector, value: ProofVector): ProofVector {
    if (!this.space.find(this.subgradients, name, [point])) this.subgradients.push({ name, operands: [point], value });
    return point;
  }

  project(from: ProofVector): ProofVector {
    const point = this.feasiblePoint('projection', from);
    return this.provide('h', point, this.space.subtract(from, point));
  }

  linearMinimizer(direction: ProofVector): ProofVector {
    return this.provide('h', this.feasiblePoint('vertex', direction), this.space.scale(direction, MINUS_ONE));
  }

  private feasiblePoint(name: string, operand: ProofVector): ProofVector {
    if (!this.has('feasible-set') || !this.hasSolution)
      reject('the theorem does not assume a feasible set with a solution');
    if (freeIndices(operand).length > 0) reject(`the ${name} of a table is not modeled`);
    return this.space.add(this.center, this.space.vector(name, [operand], { isFeasible: true }));
  }

  /**
   * Tests whether a point is a convex combination of feasible points. In a least-squares problem without constraints,
   * the feasible set is x* plus the range of the Hessian, and any combination will do.
   */
  isFeasible(point: ProofVector): boolean {
    const offset = [...this.space.subtract(point, this.center)];
    if (!this.hasSolution || !offset.every(([basis]) => basis.isFeasible)) return false;
    if (this.assumptions.conditions.has('range-interpolation')) return true;
    const total = offset.reduce((sum, [, weight]) => this.field.add(sum, weight), ZERO);
    const weights = [this.field.subtract(ONE, total), ...offset.map(([, weight]) => weight)];
    return this.has('feasible-set') && weights.every((weight) => this.field.sign(weight));
  }

  /**
   * Returns the error of a random answer, such as a stochastic gradient minus the gradient.
   *
   * @param level - The number of the draw that it depends on.
   * @param worker - With an index, each worker has its own independent error.
   * @param isNoise - Whether its conditional expectation is 0.
   * @param variance - The expectation of its squared norm, if that is known.
   */
  error(
    level: number,
    name: string,
    at: ProofVector,
    worker: Index | undefined,
    isNoise: boolean,
    variance?: Form,
  ): ProofVector {
    const { space, field } = this;
    const draw = `${name} ${level}`;
    if (worker?.level !== undefined) reject('a random oracle has a random subscript');
    if (!worker && freeIndices(at).length > 0) reject('the workers share one random draw');
    const [, point] = this.asTable(at, worker);
    if (levelOf(point) >= level) reject('a sample is used at a point that depends on the same sample');
    if (!worker) return space.vector(draw, [point], { level, isNoise, square: variance });
    // The mean of n independent errors has 1/n of their variance, and the deviations from it have the rest.
    const operands = [point, single(NUMBER, worker.count)];
    const inverseCount = field.inverse(worker.count)!;
    const mean = space.vector(`mean of ${draw}`, operands, {
      level,
      isNoise,
      square: variance && space.scale(variance, inverseCount),
    });
    const square = isNoise ? space.scale(space.inner(mean, mean), field.subtract(worker.count, ONE)) : undefined;
    return space.add(mean, space.reindex(space.deviation(draw, operands, { level, isNoise, square }), STORED, worker));
  }

  /** Returns the variance of a stochastic gradient, if the assumptions determine it. */
  sampleVariance(at: ProofVector): Form | undefined {
    if (this.has('additive-noise')) return single(CONSTANT, this.constantOf('additive-noise'));
    if (!this.has('uniform-sampling') || !this.has('finite-sum') || freeIndices(at).length > 0) return undefined;
    const deviation = this.space.subtract(this.gradient('each', at, STORED), this.gradient('f', at));
    return this.space.inner(deviation, deviation);
  }
}

/** A basis vector that only carries the numbers among the operands of an origin. */
export const NUMBER = { name: 'number', operands: [], level: 0 };
