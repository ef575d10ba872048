import { plainKernels } from '../../numerics/kernels.js';
import { stream } from '../../numerics/random.js';
import type { Field, Scalar, Vector } from '../../numerics/spaces/space.js';
import type { Objective, OperatorLetter } from '../../problems/problem.js';
import type { World } from '../../problems/problemSetup.js';
import { type Interpretation, interpretField } from '../../simulation/interpret.js';
import type { Oracle } from '../../simulation/method.js';
import { type Ask, answers, type OracleQuestion, QUESTIONS, questionsTo } from './oracleQueries.js';
import { lengthOf, plus, type Real, real, vector } from './reals.js';

/** What the units of an instance are in those of the run. */
export interface InstanceUnits {
  readonly value: number;
  readonly length: number;
}

/** How far points may lie beside a set that was moved, relative to their place. */
const BESIDE = 1e-9;

/** What one sample path of the noise does. */
export interface NoisePath {
  readonly seed: number;
  /** Whether components are drawn by the streams of the run, and not here. */
  readonly sampled: boolean;
  /** Its own draws: digits to the base `arity`, of which there are `calls`. */
  readonly path: number;
  readonly arity: number;
  readonly calls: number;
}

/** More stochastic gradients are asked for than a path has digits. */
export class TooShort extends Error {}

/** An instance with its origin elsewhere and in other units, on one sample path of its noise. */
export interface Displaced extends Interpretation {
  /** Goes back to the first draw. */
  restart(): void;
  /** Lengths of its Polyak steps. */
  readonly lengths: number[];
}

/** So that nothing is special about 0, nor about 1. */
export function displaced(A: Field, world: World, origin: Real, units: InstanceUnits, path: NoisePath): Displaced {
  let asked = 0;
  const digit = (): number => {
    if (asked >= path.calls) throw new TooShort();
    return Math.floor(path.path / path.arity ** asked++) % path.arity;
  };
  const { noise } = world;
  const additive = noise?.additive && {
    ...noise.additive,
    // A vector of the declared variance with a random sign: few paths, and all moments that the program speaks of.
    add(draw: (i: number, value: number) => void): void {
      const turn = stream(path.seed, 'noise', asked);
      const sign = 2 * digit() - 1;
      noise.additive!.variance.forEach((v, i) => draw(i, sign * turn.sign() * Math.sqrt(v)));
    },
  };
  const { space, oracle } = interpretField(
    { ...everywhere(A, world), noise: additive ? { ...noise, additive } : noise },
    A,
  );
  const drawn = (name: string, given: unknown): unknown => {
    if (path.sampled || (name === 'sample' && !noise?.sampling)) return given;
    if (name === 'sample') return { index: digit };
    return name === 'inexactGradient' ? stream(path.seed, 'error', asked++) : given;
  };

  const [length, value, force] = [units.length, units.value, units.value / units.length].map(A.of);
  const placed = (x: Vector): Vector => vector(plus(A, origin, length, real(x)));
  const before = (x: Vector): Vector => vector(real(x).map((xi, i) => A.div(A.sub(xi, origin[i]), length)));
  const changed =
    (of: Readonly<Record<string, Ask>>) =>
    (name: string, { at, step, out, gives }: OracleQuestion): Ask =>
    (...given) => {
      const inside = given.map((one, i) => {
        if (i === at) return before(one as Vector);
        if (i === step) return A.mul(one as Scalar, A.div(force, length));
        return i === out + 1 ? drawn(name, one) : one;
      });
      of[name](...inside);
      const answer = given[out] as Vector;
      if (gives === 'point') space.copy(answer, placed(answer));
      else space.scale(answer, force);
    };
  const lengths: number[] = [];
  const moved: Partial<Oracle> = {
    ...answers(QUESTIONS, changed(oracle as never)),
    value: (x) => A.mul(value, oracle.value(before(x))),
    componentValue: (i, x) => A.mul(value, oracle.componentValue(i, before(x))),
    lossValue: (t, x) => A.mul(value, oracle.lossValue(t, before(x))),
    bestLoss: (rounds) => A.mul(value, oracle.bestLoss(rounds)),
    proximalValue(x) {
      const here = before(x);
      const h = oracle.proximalValue(here);
      if (Number.isFinite(A.toNumber(h))) return A.mul(value, h);
      const near = space.zeros();
      oracle.prox(here, A.of(1), near);
      const size = Math.max(lengthOf(A, real(here)), Math.hypot(...world.objective!.start));
      return lengthOf(A, plus(A, real(here), A.of(-1), real(near))) < BESIDE * size ? A.of(0) : h;
    },
    exactLineSearch: (x, direction) => A.mul(length, oracle.exactLineSearch(before(x), direction)),
    polyakStep(x, g, factor) {
      const step = A.mul(value, oracle.polyakStep(before(x), g, factor));
      lengths.push(A.toNumber(step));
      return step;
    },
    operator: (letter: OperatorLetter) =>
      answers(questionsTo(letter), changed(oracle.operator(letter) as never)) as never,
  };
  return {
    space,
    oracle: Object.assign(Object.create(oracle), moved),
    A,
    place: (x) => placed(vector(x.map(A.of))),
    reveal: (a) => a,
    restart: () => void (asked = 0),
    lengths,
  };
}

/** Functions that are known to float64 accuracy only are taken as they are. */
export function everywhere(A: Field, world: World): World {
  const wide = (f: Objective): Objective => {
    if (f.over) return f;
    const floats = f.float64(plainKernels);
    const at = (x: readonly Scalar[]): Float64Array => plainKernels.place(x.map(A.toNumber));
    return {
      ...f,
      over: () => ({
        value: (x) => A.of(floats.value(at(x))),
        gradient(x, out) {
          const g = plainKernels.place(out.map(() => 0));
          floats.gradient(at(x), g);
          g.forEach((gi, i) => (out[i] = A.of(gi)));
        },
      }),
    };
  };
  const { objective: problem } = world;
  return {
    ...world,
    objective: problem && {
      ...problem,
      objective: problem.objective && wide(problem.objective),
      components: problem.components?.map(wide),
    },
  };
}
