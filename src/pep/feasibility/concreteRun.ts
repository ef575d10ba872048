import { UnsupportedError } from '../../common/errors.js';
import { stream } from '../../numerics/random.js';
import type { Field, Scalar, Vector } from '../../numerics/spaces/space.js';
import type { OperatorLetter } from '../../problems/problem.js';
import type { World } from '../../problems/problemSetup.js';
import type { Oracle } from '../../simulation/method.js';
import type { UnknownFunction } from '../functions/unknownFunction.js';
import { type Displaced, displaced, type InstanceUnits, type NoisePath } from './displaced.js';
import { plus, type Real, real, vector } from './reals.js';

/** Most sample paths of noise that a program knows by its moments only. */
const PATHS = 256;

/**
 * An instance as the unknowns of a program see it. Where the program knows noise by its moments, all sample paths at once: a
 * vector is then those of the paths one after the other, and an inner product the mean of theirs.
 */
export class Reality {
  readonly paths: readonly Displaced[];
  readonly start: Real;
  /** x*; any point where the program has none. */
  readonly reference: Real;

  constructor(
    readonly A: Field,
    readonly world: World,
    readonly units: InstanceUnits,
    plan: Pick<NoisePath, 'seed' | 'sampled' | 'calls'>,
    /** Whether there is only the first path. */
    isProbe = false,
  ) {
    const { noise } = world;
    const problem = world.objective!;
    if (problem.losses) throw new UnsupportedError('the best decision in hindsight is not available as a point');
    const random = stream(plan.seed, 'origin');
    const far = Math.max(...problem.start.map((x, i) => Math.abs(x - (problem.minimizer?.[i] ?? 0)))) || 1;
    const origin = problem.start.map(() => A.of(far * units.length * (1 + random.uniform())));
    const arity = noise?.sampling ? problem.components!.length : 2;
    const count = !plan.sampled && (noise?.additive || noise?.sampling) ? arity ** plan.calls : 1;
    if (count > PATHS) throw new UnsupportedError(`there are more than ${PATHS} sample paths`);
    this.paths = Array.from({ length: isProbe ? 1 : count }, (_, path) =>
      displaced(A, world, origin, units, { ...plan, path, arity }),
    );
    this.start = this.spread(problem.start);
    this.reference = this.spread(problem.minimizer ?? problem.start.map(() => far * random.normal()));
  }

  private spread(x: readonly number[]): Real {
    return this.paths.flatMap((path) => [...real(path.place(x))]);
  }

  /** What lies on one path. */
  private on(path: number): (x: Real) => Vector {
    const { dim } = this.world.objective!;
    return (x) => vector(x.slice(path * dim, (path + 1) * dim));
  }

  /** A vector that the oracle writes. */
  ask(write: (oracle: Oracle, out: Vector, at: (x: Real) => Vector) => void): Real {
    return this.paths.flatMap(({ space, oracle }, path) => {
      const out = space.zeros();
      write(oracle, out, this.on(path));
      return [...real(out)];
    });
  }

  mean(read: (oracle: Oracle, at: (x: Real) => Vector) => Scalar): Scalar {
    const { A } = this;
    const sum = this.paths.reduce((all, { oracle }, path) => A.add(all, read(oracle, this.on(path))), A.of(0));
    return A.div(sum, A.of(this.paths.length));
  }

  dot(x: Real, y: Real): number {
    const { A } = this;
    return A.toNumber(x.reduce((all, xi, i) => A.add(all, A.mul(xi, y[i])), A.of(0))) / this.paths.length;
  }

  /** The (sub)gradient of a function of the program, or the value of an operator, at a point; of a map T, x - T x. */
  gradient({ letter }: UnknownFunction, x: Real): Real {
    const { A, units } = this;
    const short = A.of((2 ** -80 * units.length ** 2) / units.value);
    const answer = this.ask((oracle, out, at) => {
      const here = at(x);
      if (letter === 'f') oracle.gradient(here, out);
      // The shortest subgradient, as the limit of short proximal steps.
      else if (letter === 'h') oracle.prox(here, short, out);
      else if (letter.startsWith('f')) oracle.component(indexIn(letter), here, out);
      else oracle.operator(letter as OperatorLetter).apply(here, out);
    });
    if (letter === 'T') return plus(A, x, A.of(-1), answer);
    return letter === 'h' ? plus(A, x, A.of(-1), answer).map((d) => A.div(d, short)) : answer;
  }

  /** A value as the program counts it: from that at x*, or from the infimum. */
  value(of: UnknownFunction, x: Real): Scalar {
    const { A, units } = this;
    const { minimum } = this.world.objective!;
    const fromInfimum = minimum !== undefined && !of.points.some(({ name }) => name === `${of.letter}*`);
    return A.sub(this.height(of, x), fromInfimum ? A.of(minimum * units.value) : this.height(of, this.reference));
  }

  private height({ letter }: UnknownFunction, x: Real): Scalar {
    return this.mean((oracle, at) => {
      if (letter === 'f') return oracle.value(at(x));
      return letter === 'h' ? oracle.proximalValue(at(x)) : oracle.componentValue(indexIn(letter), at(x));
    });
  }
}

const indexIn = (letter: string): number => Number(/\[(\d+)\]/.exec(letter)?.[1]) - 1;
