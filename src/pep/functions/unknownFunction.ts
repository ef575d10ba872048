import { type Condition, conditionsOf, type InterpolationPoint } from '../classes/functionClass.js';
import type { Chosen } from '../classes/index.js';
import { Affine } from '../gram/affine.js';
import { accumulate, type GramRow, sameAs } from '../gram/gramRow.js';
import { type GramSpace, point } from '../gram/gramSpace.js';
import { Parabola } from './quadraticPart.js';

const ZERO: readonly number[] = [];

/** A function, or an operator, of a class that nothing is known of but what it answered: the points it was asked about. */
export class UnknownFunction {
  readonly points: InterpolationPoint[] = [];
  private readonly chosenByOracle = new Set<InterpolationPoint>();

  constructor(
    readonly letter: string,
    readonly chosen: Chosen,
    private readonly space: GramSpace,
  ) {}

  /**
   * The oracle's answer at a point; the same at the same point. Where a class has several subgradients at a point, one that a
   * proximal step ended with, or that balances others at x*, need not be the one that the oracle gives.
   */
  at(x: GramRow): InterpolationPoint {
    const here = this.here(x);
    const known = here.find((one) => !this.chosen.conditions.setValued || this.chosenByOracle.has(one));
    if (known) return known;
    const place = point(x, this.letter);
    const g = this.unknown(place);
    if (this.parabola) accumulate(g, 1, this.parabola.gradientAt(place));
    const found = this.answer(place, g, here[0]?.f);
    this.chosenByOracle.add(found);
    return found;
  }

  /** Its value at a point, for which any subgradient there does: of a set 0 is one. */
  valueAt(x: GramRow): Affine {
    const [known] = this.here(x);
    return (known ?? (this.chosen.conditions.isSet ? this.answer(point(x, this.letter), ZERO) : this.at(x))).f;
  }

  /** Gives it a gradient at a point, which it has there from now on. */
  settle(x: readonly number[], g: readonly number[]): void {
    this.chosenByOracle.add(this.answer(x, g));
  }

  private here(x: GramRow): InterpolationPoint[] {
    const isHere = sameAs(point(x, `${this.letter} at an iterate`));
    return this.points.filter((known) => isHere(known.x));
  }

  /** The parabola beyond which the function is unknown, where its class says so. */
  get parabola(): Parabola | undefined {
    const { beyond } = this.chosen.conditions;
    return !beyond || this.points.length === 0 ? undefined : new Parabola(beyond.mu, this.points[0]);
  }

  /**
   * An unknown (sub)gradient, beyond that of the parabola if there is one, or value of an operator; of a map T what is asked for is
   * x - T x.
   *
   * @param x     where it is asked for, or where the step begins that leads there along it
   * @param step  length of that step
   */
  unknown(x: readonly number[], step?: number): GramRow {
    const rest = this.chosen.conditions.beyond?.rest ?? 0;
    const reach = this.parabola?.reach(x);
    const fresh = reach
      ? this.space.fresh(reach * Math.min(rest, 1 / Math.abs(step || 0)))
      : this.letter === 'T' || step !== undefined
        ? this.space.freshStep(step)
        : this.space.fresh();
    return fresh.slice(1);
  }

  /** What it answered at x*, the point of reference, if it was asked there. */
  get solution(): InterpolationPoint | undefined {
    return this.points.find(({ x }) => x.every((coefficient) => coefficient === 0));
  }

  /** An unknown (sub)gradient that differs from a known one by about so much. */
  unknownNear(known: InterpolationPoint, size: number): GramRow {
    const g = this.space.fresh(size).slice(1);
    accumulate(g, 1, known.g);
    return g;
  }

  /** An answer with a given (sub)gradient. */
  answer(x: readonly number[], g: readonly number[], f = this.value(x), name?: string): InterpolationPoint {
    const found: InterpolationPoint = { name: name ?? `${this.letter}${this.points.length}`, x, g, f };
    this.points.push(found);
    return found;
  }

  private value(x: readonly number[]): Affine {
    if (this.chosen.of.operators) return new Affine();
    const value = this.space.freshValue();
    return this.parabola ? value.plus(1, this.parabola.valueAt(x)) : value;
  }

  /**
   * Forgets answers that nothing else speaks of, such as values read at a start that the claim does not mention. A class
   * whose conditions suffice has a function that goes on through such a point, whatever the others are.
   *
   * @param spoken  the basis vectors and function values that the claim, or another function's answers, speak of
   */
  forget(spoken: { readonly basis: ReadonlySet<number>; readonly values: ReadonlySet<number> }): void {
    if (this.chosen.of.relaxed || this.space.blocks > 1) return;
    const idle = ({ x, g, f }: InterpolationPoint): boolean => {
      const [value] = f.free.keys();
      const own = g.length - 1;
      if (value === undefined || !g[own]) return false;
      if (spoken.values.has(value) || spoken.basis.has(own) || x[own]) return false;
      return this.points.every((other) => other.g === g || !(other.x[own] || other.g[own] || other.f.free.has(value)));
    };
    for (let i = this.points.length - 1; i >= 0; i--) if (idle(this.points[i])) this.points.splice(i, 1);
  }

  /** Fixes its value at x*, the point of reference, to 0, with a subgradient there. */
  minimizedAt(g: readonly number[] = ZERO): void {
    this.answer(ZERO, g, new Affine(), `${this.letter}*`);
  }

  *conditions(bounded: boolean): Generator<Condition> {
    yield* conditionsOf(this.chosen.conditions, this.points, bounded, (size) => this.space.fresh(size).slice(1));
  }
}
