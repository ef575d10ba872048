/**
 * Tests an assumption on a function that a theorem defines, and estimates its constant by a search for the worst
 * points.
 */

import { hypotOf } from '../../../common/arrays.ts';
import { reference, variable } from '../../../language/ir/build.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { isApply, isQuery, references, rewrite, subexpressions } from '../../../language/ir/traverse.ts';
import { pow } from '../../../numerics/pow.ts';
import { stream } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Assumption } from '../../problems/assumption.ts';
import { DenseCompiler, Evaluation } from '../../simulation/dense/evaluator.ts';

type Point = readonly number[];

export interface ExplicitFunction {
  readonly dimension: number;
  readonly minimum?: number;
  readonly minimizer?: Point;
  value(x: Point): number;
  gradient(x: Point): Point;
}

/** The constants with which no counterexample was found, or the reason why there are none. */
export type Estimate = { readonly constants: readonly number[] } | { readonly problem: string };

/**
 * The region of a search: points lie within `radius` of the minimizer (or of 0), and differ by at least `separation`
 * times their size.
 */
interface Region {
  readonly radius: number;
  readonly separation: number;
}

/** A constant that doubles from the first region to the second is taken to be unbounded. */
const REGIONS: readonly Region[] = [
  { radius: 1e2, separation: 1e-3 },
  { radius: 1e4, separation: 1e-4 },
];

/** The search draws SAMPLES random points, and improves the best REFINED of them by MOVES random steps each. */
const SAMPLES = 150;
const REFINED = 3;
const MOVES = 120;

/** Differences of function values below this fraction of the values are rounding. */
const ROUNDING = 1e-9;

/** An estimate is rounded to this many digits, in the safe direction. */
const DIGITS = 5;

/**
 * An estimate is no certificate: the search can miss the worst points.
 *
 * @example
 * estimate(smooth, { dimension: 1, value: ([x]) => x ** 2, gradient: ([x]) => [2 * x] }); // { constants: [2] }
 */
export function estimate({ holds = [], constants = [] }: Assumption, f: ExplicitFunction): Estimate {
  const inequality = holds.length === 1 && !holds[0].when && constants.length <= 1 ? holds[0].holds : undefined;
  const test =
    inequality && isApply(inequality, '<=', '>=') ? new Inequality(inequality, f, constants[0]?.symbol) : undefined;
  if (!test?.isSupported) return { problem: 'it cannot be tested on this function' };
  if (constants.length === 0) {
    const { score, points } = test.worst(REGIONS[0], (at) => test.excess(at, 0));
    return score > 0
      ? { problem: `it is false at ${points.map((x) => `[${x.map((v) => v.toPrecision(3))}]`).join(' and ')}` }
      : { constants: [] };
  }
  const sign = constants[0].is === 'upper' ? 1 : -1;
  const [near, far] = REGIONS.map((region) => sign * test.worst(region, (at) => sign * test.root(at)).score);
  const isBounded = near > 0 && far > 0 && pow(far / near, sign) < 2;
  if (!isBounded) return { problem: `it holds for no positive ${constants[0].symbol}` };
  const unit = pow(10, Math.floor(Math.log10(near)) + 1 - DIGITS);
  return { constants: [Number((sign * Math.ceil((sign * near) / unit - 1e-4) * unit).toPrecision(DIGITS))] };
}

/** An inequality about points of one function, with at most one constant. */
class Inequality {
  readonly isSupported: boolean;
  private readonly compiler = new DenseCompiler(floatField);
  private readonly points: readonly Variable[];
  private readonly calls = new Map<Variable, (evaluation: Evaluation) => number | Point>();
  private readonly sides: readonly ((evaluation: Evaluation) => unknown)[];
  /** The sum of the absolute function values in the last evaluation. */
  private magnitude = 0;
  private readonly f: ExplicitFunction;

  constructor(inequality: Expr, f: ExplicitFunction, constant?: string) {
    this.f = f;
    const free = [...new Set(references(inequality).map((use) => use.variable))].filter(
      ({ name }) => name !== constant,
    );
    const isKnown = (part: Expr): boolean =>
      part.op !== 'oracle' ||
      (isQuery(part, 'value', 'gradient') && part.indexCount === 0) ||
      (isQuery(part, 'minimum') && f.minimum !== undefined) ||
      (isQuery(part, 'minimizer') && f.minimizer !== undefined);
    this.points = free;
    this.isSupported = free.every(({ type }) => type.kind === 'vector') && subexpressions(inequality).every(isKnown);
    const ordered = isApply(inequality, '<=') ? inequality.args : inequality.args.toReversed();
    this.sides = this.isSupported ? ordered.map((side) => this.compile(side)) : [];
  }

  /** Returns by how much the inequality fails, beyond rounding. */
  excess(points: readonly Point[], constant: number): number {
    const [lesser, greater] = this.evaluate(points, constant);
    return lesser - greater - ROUNDING * (this.magnitude + Math.abs(lesser) + Math.abs(greater));
  }

  /**
   * Returns the constant with which both sides are equal. It is NaN unless they are affine in it, and differ by more
   * than rounding.
   */
  root(points: readonly Point[]): number {
    const residualAt = (constant: number): number =>
      this.evaluate(points, constant).reduce((lesser, greater) => lesser - greater);
    const a = residualAt(1);
    const b = residualAt(2);
    const c = residualAt(3);
    const slope = b - a;
    const isAffine = Math.abs(c - b - slope) <= 1e-6 * Math.abs(slope);
    return isAffine && Math.abs(slope) > ROUNDING * this.magnitude ? 1 - a / slope : Number.NaN;
  }

  /** Maximizes a score over the points, by random sampling and then random steps of decreasing length. */
  worst({ radius, separation }: Region, scoreOf: (points: readonly Point[]) => number) {
    const random = stream('estimate');
    const center = this.f.minimizer ?? new Array<number>(this.f.dimension).fill(0);
    const around = (x: Point, length: number): Point => x.map((entry) => entry + length * random.normal());
    const distance = (x: Point, y: Point): number => hypotOf(x.map((entry, i) => entry - y[i]));
    const scored = (points: readonly Point[]) => {
      const [first, ...others] = points;
      const least = separation * Math.max(1, hypotOf(first));
      const isInside =
        points.every((x) => distance(x, center) <= radius) && others.every((x) => distance(x, first) >= least);
      const score = isInside ? scoreOf(points) : Number.NaN;
      return { points, score: Number.isFinite(score) ? score : -Infinity };
    };
    const scale = (): number => separation * pow(radius / separation, random.uniform());
    const samples = Array.from({ length: SAMPLES }, () => {
      const first = around(center, scale());
      return scored(this.points.map((_, i) => (i === 0 ? first : around(first, scale()))));
    });
    const byScore = (a: { score: number }, b: { score: number }): number => b.score - a.score || 0;
    const refined = samples
      .sort(byScore)
      .slice(0, REFINED)
      .map((start) => {
        let best = start;
        let length = 0.3 * distance(start.points[0], center);
        for (let move = 0; move < MOVES; move++) {
          // The points move together in every second step, so that close ones can travel.
          const shift = around(
            center.map(() => 0),
            length,
          );
          const next = scored(
            best.points.map((x) => (move % 2 ? around(x, length) : x.map((entry, i) => entry + shift[i]))),
          );
          length *= next.score > best.score ? 1.5 : 0.85;
          if (next.score > best.score) best = next;
        }
        return best;
      });
    return refined.sort(byScore)[0];
  }

  private evaluate(points: readonly Point[], constant: number): number[] {
    this.magnitude = 0;
    const evaluation: Evaluation = new Evaluation(
      (of) => (this.calls.get(of)?.(evaluation) ?? points[this.points.indexOf(of)] ?? constant) as never,
    );
    return this.sides.map((side) => side(evaluation) as number);
  }

  /** Each call of the function becomes a variable. */
  private compile(expr: Expr): (evaluation: Evaluation) => unknown {
    const withVariables = rewrite(expr, (part) => {
      if (part.op !== 'oracle') return undefined;
      const result = variable(part.query, 'argument', { type: part.type });
      const argument = part.args[0] && this.compile(part.args[0]);
      this.calls.set(result, (evaluation) => {
        if (part.query === 'minimizer') return this.f.minimizer!;
        if (part.query === 'gradient') return this.f.gradient(argument(evaluation) as Point);
        const value = argument ? this.f.value(argument(evaluation) as Point) : this.f.minimum!;
        this.magnitude += Math.abs(value);
        return value;
      });
      return reference(result);
    });
    return this.compiler.compile(withVariables);
  }
}
