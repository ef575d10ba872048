/**
 * An unknown function in a performance estimation problem, represented by its interpolation points.
 *
 * Each point has a position, a gradient and a value. Vectors are lists of coefficients in the basis of the Gram matrix,
 * and a new gradient is a new basis vector. For some strongly convex classes a known quadratic part, the minorant, is
 * split off, and the new variables describe only the remainder (`quadraticPart.ts`).
 */

import { type Condition, conditionsOf, type InterpolationPoint } from '../classes/functionClass.ts';
import type { Chosen } from '../classes/index.ts';
import { Affine } from '../gram/affine.ts';
import { type GramSpace, point } from '../gram/gramSpace.ts';
import { accumulate, type GramVector, sameAs } from '../gram/gramVector.ts';
import { QuadraticMinorant } from './quadraticPart.ts';

const ZERO: readonly number[] = [];

/** A function or an operator of which only the class and the results of its queries are known. */
export class UnknownFunction {
  readonly points: InterpolationPoint[] = [];
  private readonly chosenByOracle = new Set<InterpolationPoint>();
  readonly symbol: string;
  readonly chosen: Chosen;
  private readonly space: GramSpace;

  constructor(symbol: string, chosen: Chosen, space: GramSpace) {
    this.symbol = symbol;
    this.chosen = chosen;
    this.space = space;
  }

  /**
   * Returns the oracle's result at a point, which is the same for a repeated query. In a nonsmooth class, it may differ
   * from the subgradient that a proximal step or the optimality condition has put there.
   */
  at(x: GramVector): InterpolationPoint {
    const here = this.here(x);
    const existing = here.find((point) => !this.chosen.conditions.setValued || this.chosenByOracle.has(point));
    if (existing) return existing;
    const coefficients = point(x, this.symbol);
    const g = this.unknown(coefficients);
    if (this.minorant) accumulate(g, 1, this.minorant.gradientAt(coefficients));
    const found = this.answer(coefficients, g, here[0]?.f);
    this.chosenByOracle.add(found);
    return found;
  }

  /** Returns the value at a point. Any subgradient will do there, and for an indicator function 0 is one. */
  valueAt(x: GramVector): Affine {
    const [existing] = this.here(x);
    return (existing ?? (this.chosen.conditions.isSet ? this.answer(point(x, this.symbol), ZERO) : this.at(x))).f;
  }

  /** Sets the gradient that the oracle returns at a point. */
  settle(x: readonly number[], g: readonly number[]): void {
    this.chosenByOracle.add(this.answer(x, g));
  }

  private here(x: GramVector): InterpolationPoint[] {
    const isHere = sameAs(point(x, `${this.symbol} at an iterate`));
    return this.points.filter((existing) => isHere(existing.x));
  }

  /** The quadratic part that is subtracted from the function, if its class has one. */
  get minorant(): QuadraticMinorant | undefined {
    const { shift: beyond } = this.chosen.conditions;
    return !beyond || this.points.length === 0 ? undefined : new QuadraticMinorant(beyond.mu, this.points[0]);
  }

  /**
   * Returns a new (sub)gradient of the remainder, or a new value of an operator. For a map T it stands for x - T(x).
   *
   * @param x - The query point, or the start of the implicit step that leads to it.
   * @param step - The size of that step.
   */
  unknown(x: readonly number[], step?: number): GramVector {
    const rest = this.chosen.conditions.shift?.rest ?? 0;
    const reach = this.minorant?.reach(x);
    const fresh = reach
      ? this.space.fresh(reach * Math.min(rest, 1 / Math.abs(step || 0)))
      : this.symbol === 'T' || step !== undefined
        ? this.space.freshStep(step)
        : this.space.fresh();
    return fresh.slice(1);
  }

  /** The interpolation point at x*, if there is one. */
  get solution(): InterpolationPoint | undefined {
    return this.points.find(({ x }) => x.every((coefficient) => coefficient === 0));
  }

  /** Returns a new (sub)gradient that differs from an existing one by about `size`. */
  unknownNear(existing: InterpolationPoint, size: number): GramVector {
    const g = this.space.fresh(size).slice(1);
    accumulate(g, 1, existing.g);
    return g;
  }

  /** Adds an interpolation point with a given (sub)gradient. */
  answer(x: readonly number[], g: readonly number[], f = this.value(x), name?: string): InterpolationPoint {
    const found: InterpolationPoint = { name: name ?? `${this.symbol}${this.points.length}`, x, g, f };
    this.points.push(found);
    return found;
  }

  private value(x: readonly number[]): Affine {
    if (this.chosen.of.operators) return new Affine();
    const value = this.space.freshValue();
    return this.minorant ? value.plus(1, this.minorant.valueAt(x)) : value;
  }

  /**
   * Removes the points that nothing depends on, such as an initial value that the claim does not use. If the conditions
   * of the class are sufficient, a function through the other points extends to them.
   *
   * @param usedSymbols - The basis vectors and function values that the claim or another function uses.
   */
  dropUnused(usedSymbols: { readonly basis: ReadonlySet<number>; readonly values: ReadonlySet<number> }): void {
    if (this.chosen.of.relaxed || this.space.blocks > 1) return;
    const idle = ({ x, g, f }: InterpolationPoint): boolean => {
      const [value] = f.free.keys();
      const own = g.length - 1;
      if (value === undefined || !g[own]) return false;
      if (usedSymbols.values.has(value) || usedSymbols.basis.has(own) || x[own]) return false;
      return this.points.every((other) => other.g === g || !(other.x[own] || other.g[own] || other.f.free.has(value)));
    };
    for (let i = this.points.length - 1; i >= 0; i--) if (idle(this.points[i])) this.points.splice(i, 1);
  }

  /** Adds the point x* with the value 0 and a given subgradient. */
  minimizedAt(g: readonly number[] = ZERO): void {
    this.answer(ZERO, g, new Affine(), `${this.symbol}*`);
  }

  *conditions(bounded: boolean): Generator<Condition> {
    yield* conditionsOf(this.chosen.conditions, this.points, bounded, (size) => this.space.fresh(size).slice(1));
  }
}
