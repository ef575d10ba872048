/**
 * Translates and rescales a problem instance. Real runs are substituted into a performance estimation problem (PEP) to
 * test its constraints, and on such an instance they also reveal a wrong dependence on the origin or on units.
 */

import { hypotOf } from '../../../common/arrays.ts';
import type { Oracle } from '../../../model/problems/oracle.ts';
import type { Objective, OperatorName } from '../../../model/problems/problem.ts';
import type { ProblemSetup } from '../../../model/problems/problemSetup.ts';
import { type Interpretation, interpretField } from '../../../model/simulation/setup/interpret.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { pow } from '../../../numerics/pow.ts';
import { stream } from '../../../numerics/random.ts';
import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { type Ask, answers, type OracleQuestion, QUESTIONS, questionsTo } from './oracleQueries.ts';
import { lengthOf, plus, type Real, real, vector } from './reals.ts';

/** The factors by which function values and lengths are multiplied. */
export interface InstanceUnits {
  readonly value: number;
  readonly length: number;
}

/** The relative distance within which a point counts as inside a translated set. */
const FEASIBILITY_TOLERANCE = 1e-9;

/** One sample path of the noise. */
export interface NoisePath {
  readonly seed: number;
  /** Whether the run's own random streams choose the components. */
  readonly sampled: boolean;
  /** The random choices of the path are the digits of this number in base `arity`. There are `calls` of them. */
  readonly path: number;
  readonly arity: number;
  readonly calls: number;
}

/** Thrown if a run needs more stochastic gradients than its path has digits. */
export class TooShort extends Error {}

/** A translated and rescaled instance, on one sample path of its noise. */
export interface Displaced extends Interpretation {
  /** Goes back to the first random choice. */
  restart(): void;
  /** The Polyak step sizes that were computed. */
  readonly lengths: number[];
}

/** Moves the origin of an instance to `origin`, and changes its units. */
export function displaced(
  A: Field,
  setup: ProblemSetup,
  origin: Real,
  units: InstanceUnits,
  path: NoisePath,
): Displaced {
  let callCount = 0;
  const digit = (): number => {
    if (callCount >= path.calls) throw new TooShort();
    return Math.floor(path.path / pow(path.arity, callCount++)) % path.arity;
  };
  const { noise } = setup;
  const additive = noise?.additive && {
    ...noise.additive,
    // A fixed vector with a random sign has the declared variance, and needs only two paths for each call.
    add(out: Float64Array): void {
      const turn = stream(path.seed, 'noise', callCount);
      const sign = 2 * digit() - 1;
      for (const [i, v] of noise.additive!.variance.entries()) out[i] += sign * turn.sign() * Math.sqrt(v);
    },
  };
  const { space, oracle } = interpretField(
    { ...inAnyArithmetic(A, setup), noise: additive ? { ...noise, additive } : noise },
    A,
  );
  const randomness = (name: string, given: unknown): unknown => {
    if (path.sampled || (name === 'sample' && !noise?.sampling)) return given;
    if (name === 'sample') return { index: digit };
    return name === 'inexactGradient' ? stream(path.seed, 'error', callCount++) : given;
  };

  const length = A.of(units.length);
  const value = A.of(units.value);
  const force = A.of(units.value / units.length);
  const toMoved = (x: Vector): Vector => vector(plus(A, origin, length, real(x)));
  const toOriginal = (x: Vector): Vector => vector(real(x).map((xi, i) => A.div(A.sub(xi, origin[i]), length)));
  const changed =
    (of: Readonly<Record<string, Ask>>) =>
    (name: string, { at, step, out, gives }: OracleQuestion): Ask =>
    (...given) => {
      const inside = given.map((arg, i) => {
        if (i === at) return toOriginal(arg as Vector);
        if (i === step) return A.mul(arg as Scalar, A.div(force, length));
        return i === out + 1 ? randomness(name, arg) : arg;
      });
      of[name](...inside);
      const answer = given[out] as Vector;
      if (gives === 'point') space.copy(answer, toMoved(answer));
      else space.scale(answer, force);
    };
  const lengths: number[] = [];
  const moved: Partial<Oracle> = {
    ...answers(QUESTIONS, changed(oracle as never)),
    value: (x) => A.mul(value, oracle.value(toOriginal(x))),
    componentValue: (i, x) => A.mul(value, oracle.componentValue(i, toOriginal(x))),
    lossValue: (t, x) => A.mul(value, oracle.lossValue(t, toOriginal(x))),
    bestLoss: (rounds) => A.mul(value, oracle.bestLoss(rounds)),
    proximalValue(x) {
      const here = toOriginal(x);
      const h = oracle.proximalValue(here);
      if (Number.isFinite(A.toNumber(h))) return A.mul(value, h);
      const near = space.zeros();
      oracle.prox(here, A.of(1), near);
      const size = Math.max(lengthOf(A, real(here)), hypotOf(setup.problem!.start));
      return lengthOf(A, plus(A, real(here), A.of(-1), real(near))) < FEASIBILITY_TOLERANCE * size ? A.of(0) : h;
    },
    exactLineSearch: (x, direction) => A.mul(length, oracle.exactLineSearch(toOriginal(x), direction)),
    polyakStep(x, g, factor) {
      const step = A.mul(value, oracle.polyakStep(toOriginal(x), g, factor));
      lengths.push(A.toNumber(step));
      return step;
    },
    operator: (symbol: OperatorName) =>
      answers(questionsTo(symbol), changed(oracle.operator(symbol) as never)) as never,
  };
  return {
    space,
    oracle: Object.assign(Object.create(oracle), moved),
    A,
    vectorFrom: (x) => toMoved(vector(x.map(A.of))),
    reveal: (a) => a,
    restart: () => void (callCount = 0),
    lengths,
  };
}

/** Makes functions that exist only in float64 usable in another arithmetic, at float64 accuracy. */
export function inAnyArithmetic(A: Field, setup: ProblemSetup): ProblemSetup {
  const wide = (f: Objective): Objective => {
    if (f.inArithmetic) return f;
    const floats = f.float64(plainKernels);
    const at = (x: readonly Scalar[]): Float64Array => plainKernels.copyIn(x.map(A.toNumber));
    return {
      ...f,
      inArithmetic: () => ({
        value: (x) => A.of(floats.value(at(x))),
        gradient(x, out) {
          const g = plainKernels.copyIn(out.map(() => 0));
          floats.gradient(at(x), g);
          g.forEach((gi, i) => (out[i] = A.of(gi)));
        },
      }),
    };
  };
  const { problem } = setup;
  return {
    ...setup,
    problem: problem && {
      ...problem,
      objective: problem.objective && wide(problem.objective),
      components: problem.components?.map(wide),
    },
  };
}
