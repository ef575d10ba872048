/**
 * The oracle of the symbolic run that formulates a performance estimation problem.
 *
 * Each new gradient is a new basis vector of the Gram matrix, and each new function value a new scalar variable. A
 * `GramVector` is a symbolic vector: its coefficient of x*, followed by its coefficients in that basis. Steps such as a
 * line search add constraints of their own.
 */

import { MissingOracleError, UnsupportedError } from '../../../common/errors.ts';
import { type Oracle, oracleOf } from '../../../model/problems/oracle.ts';
import type {
  Evaluated,
  SumToMinimize,
  SymbolicProblem,
  WeightedFunction,
} from '../../../model/problems/oracleDefinition.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Condition } from '../classes/functionClass.ts';
import { type Functions, type Summand, summandsOf, termGradient, termValue } from '../functions/functions.ts';
import { ImplicitSteps } from '../functions/implicitSteps.ts';
import { NoNoise } from '../functions/noNoise.ts';
import type { UnknownFunction } from '../functions/unknownFunction.ts';
import { Affine, comparable, inside, LineStep, numberOf, simple } from './affine.ts';
import { asGramVector, direction, type GramSpace } from './gramSpace.ts';
import { accumulate, type GramVector, minus, same, times } from './gramVector.ts';

export interface GramOracle extends Oracle {
  /** The constraints that the steps impose, in addition to the interpolation conditions. */
  readonly imposed: readonly Condition[];
  /** The reasons why the worst case is only an upper bound. */
  readonly relaxations: ReadonlySet<string>;
}

const DESCRIPTIONS: Readonly<Record<string, string>> = {
  f: 'objective of one function',
  h: 'proximal part',
  A: 'operator A',
  B: 'operator B',
  T: 'operator T',
};

const scalarOf = (a: Affine): Scalar => simple(a) as unknown as Scalar;

const asDirection = (g: readonly number[]): GramVector => [0, ...g];

/**
 * Returns the symbolic oracle of some functions. A repeated query has the same result.
 *
 * @param isAttained - Whether x* is a minimizer, so that f* = 0.
 */
export function gramOracle(space: GramSpace, functions: Functions, isAttained = false): GramOracle {
  const { f, h, components, constrained, operators, proximable, noise, inexact, losses, stored } = functions;
  const imposed: Condition[] = [];
  const relaxations = new Set<string>();
  const steps = new ImplicitSteps(space);
  const summands = summandsOf(functions);
  const put = (out: Vector, x: readonly number[]): void => space.copy(out, x as unknown as Vector);
  const gradientAt = (x: GramVector, sum = summands): GramVector => {
    const total: GramVector = [];
    for (const summand of sum) accumulate(total, summand.weight, termGradient(summand, x));
    return total;
  };
  const valueAt = (x: GramVector, sum = summands): Affine => {
    const total = new Affine();
    for (const summand of sum) total.plus(summand.weight, termValue(summand, x));
    return total;
  };
  const answeringSum = (sum: readonly Summand[]): Evaluated => ({
    value: (x) => scalarOf(valueAt(asGramVector(x), sum)),
    gradient: (x, out) => put(out, asDirection(gradientAt(asGramVector(x), sum))),
  });
  const answering = (part: UnknownFunction): Evaluated => answeringSum([{ part, weight: 1 }]);
  const sumNamed = (symbol: string): readonly Summand[] | undefined => {
    const part = { f, h, ...operators }[symbol];
    return part ? [{ part, weight: 1 }] : functions.namedSums[symbol];
  };
  /** Returns the terms of a function of which the method takes an implicit step. */
  const proximalTerms = (symbol: string): readonly Summand[] => {
    const sum = named(symbol);
    if (sum.some(({ map }) => map))
      throw new UnsupportedError(`it takes a proximal step of ${symbol}, which is composed with a linear map`);
    return sum;
  };
  const named = (symbol: string): readonly Summand[] => {
    const sum = sumNamed(symbol);
    if (!sum) throw new MissingOracleError(`there is no ${DESCRIPTIONS[symbol] ?? `function ${symbol}`}`);
    return sum;
  };
  /** Expands the terms of an objective into one term for each unknown function. */
  const summandsIn = (terms: readonly WeightedFunction[]): readonly Summand[] => {
    const weights = new Map<UnknownFunction, number>();
    for (const { name: symbol, index, by } of terms) {
      const factor = numberOf(by, 'a minimizer of a function times');
      for (const { part, weight } of termsOf(symbol, index))
        weights.set(part, (weights.get(part) ?? 0) + factor * weight);
    }
    const sum = [...weights].flatMap(([part, weight]) => (weight === 0 ? [] : { part, weight }));
    if (sum.some(({ part, weight }) => weight < 0 || part.chosen.conditions.nonConvex))
      relaxations.add('the minimizer of a possibly nonconvex sum is modeled only as a stationary point');
    return sum;
  };
  const termsOf = (symbol: string, index: number | undefined): readonly Summand[] => {
    if (index === undefined) return proximalTerms(symbol);
    const part = symbol === 'l' ? losses?.round(index) : components[index];
    if (!part) throw new UnsupportedError(`there is no function ${symbol} with an index`);
    return [{ part, weight: 1 }];
  };
  /** Imposes that the gradient at a point is orthogonal to some directions. */
  const stationary = (at: GramVector, directions: readonly (readonly number[])[], name: string): void => {
    const slope = gradientAt(at);
    for (const u of directions) imposed.push({ form: new Affine().plusInner(1, slope, u), is: '=', name });
  };

  space.onLineStep = (from, to, along) => {
    relaxations.add('an exact line search is modeled only by its first-order optimality condition');
    stationary(to, [along.slice(1), minus(to, from).slice(1)], 'exact line search');
  };

  const unknowns: SymbolicProblem = {
    space,
    objective:
      summands.length > 0
        ? {
            value: (x) => scalarOf(valueAt(asGramVector(x))),
            gradient: (x, out) => put(out, asDirection(gradientAt(asGramVector(x)))),
          }
        : undefined,
    components:
      components.length > 0
        ? {
            count: components.length,
            value: (i, x) => answering(components[i]).value(x),
            gradient: (i, x, out) => answering(components[i]).gradient(x, out),
          }
        : undefined,
    sample:
      noise &&
      ((x, out, stream) => {
        if (noise === 'sampled') return answering(components[stream.index(components.length)]).gradient(x, out);
        if (noise instanceof NoNoise) return put(out, asDirection(gradientAt(asGramVector(x))));
        relaxations.add(noise.relaxation);
        put(out, asDirection(noise.answer(asGramVector(x), gradientAt, space, imposed)));
      }),
    inexact:
      inexact && ((x, out) => put(out, asDirection(inexact.answer(gradientAt(asGramVector(x)), space, imposed)))),
    minimum: isAttained ? space.scalar.of(0) : undefined,
    knows: (symbol) => sumNamed(symbol) !== undefined,
    constrained,
    proximable,
    of: (symbol) => answeringSum(named(symbol)),
    implicit(of, x, step, out) {
      const length = numberOf(step, 'a proximal step that depends on');
      const sum = of.flatMap(proximalTerms);
      put(
        out,
        steps.take(
          asGramVector(x),
          sum.map(({ part, weight }) => ({ part, weight: length * weight })),
        ),
      );
    },
    argmin({ terms, slope, center, pull }: SumToMinimize, out) {
      const sum = summandsIn(terms);
      if (sum.length === 0) throw new UnsupportedError('it minimizes a sum that contains no function');
      if (!center) return put(out, steps.balance(slope ? asGramVector(slope) : [], sum));
      const strength = numberOf(pull!, 'a proximal step that depends on');
      const from = [...asGramVector(center)];
      if (slope) accumulate(from, -1 / strength, asGramVector(slope));
      put(
        out,
        steps.take(
          from,
          sum.map(({ part, weight }) => ({ part, weight: weight / strength })),
        ),
      );
    },
    any(is, out) {
      const vector = is === 'point' ? space.freshPoint() : space.fresh();
      if (is === 'point') functions.arbitraryPoints.push(vector);
      put(out, vector);
    },
    suppose(lesser, is, greater) {
      const [a, b] = comparable(inside(lesser), inside(greater));
      imposed.push({ form: new Affine().plus(1, a).plus(-1, b), is, name: 'condition on chosen vectors' });
    },
    opposing(slope, out) {
      const [{ part: set }] = named('h');
      const inward = times(-1, direction(asGramVector(slope), 'a linear minimization'));
      const existing = set.points.find((other) => same(other.g, inward));
      const corner = existing?.x ?? space.freshStep().slice(1);
      if (!existing) set.answer(corner, inward);
      put(out, [1, ...corner]);
    },
    blocks:
      space.blocks > 1
        ? { count: space.blocks, part: (x, i, out) => put(out, space.part(asGramVector(x), i)) }
        : undefined,
    stored:
      stored &&
      ((i, out) => {
        stored[i] ??= space.freshPoint();
        put(out, stored[i]);
      }),
    losses: losses && {
      round: (t) => answering(losses.round(t)),
      best: (rounds) => scalarOf(losses.best(rounds)),
    },
    lineStep(x, along) {
      direction(asGramVector(along), 'a line search');
      return new LineStep(asGramVector(x).slice(), asGramVector(along).slice()) as unknown as Scalar;
    },
    polyakStep(x, g, factor) {
      if (!f || h) throw new UnsupportedError('it takes a Polyak step on a sum of functions');
      const { curvature } = f.chosen.conditions;
      const times = numberOf(factor, 'a Polyak step with a factor that depends on');
      const from = { g: asGramVector(g).slice(1), factor: times, gap: valueAt(asGramVector(x)), curvature };
      return space.scalar.of(functions.polyak.length(asGramVector(x), from, imposed));
    },
    stationaryPoint(x, directions, out) {
      relaxations.add('a subspace search is modeled only by its first-order optimality condition');
      const end = space.freshPoint();
      const along = directions.map((u) => direction(asGramVector(u), 'a direction of a search'));
      stationary(end, [...along, minus(end, asGramVector(x)).slice(1)], 'search over a subspace');
      put(out, end);
    },
  };
  return Object.assign(oracleOf('worstCase', unknowns), { imposed, relaxations });
}
