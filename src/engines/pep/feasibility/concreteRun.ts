/**
 * Answers the oracle queries of a performance estimation problem (PEP) on a concrete problem instance. This is part of
 * the test that real runs satisfy the PEP's constraints (`embed.ts`).
 *
 * The instance is translated and rescaled first (`displaced.ts`). A `Real` is a vector given by its coordinates, and a
 * sample path is one outcome of all the noise in a run.
 */

import { maxOf } from '../../../common/arrays.ts';
import { UnsupportedError } from '../../../common/errors.ts';
import type { Oracle } from '../../../model/problems/oracle.ts';
import type { OperatorName } from '../../../model/problems/problem.ts';
import type { ProblemSetup } from '../../../model/problems/problemSetup.ts';
import { pow } from '../../../numerics/pow.ts';
import { stream } from '../../../numerics/random.ts';
import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { UnknownFunction } from '../functions/unknownFunction.ts';
import { type Displaced, displaced, type InstanceUnits, type NoisePath } from './displaced.ts';
import { plus, type Real, real, vector } from './reals.ts';

/** The largest number of sample paths of noise that the PEP models by its moments. */
const PATHS = 256;

/**
 * A concrete instance in the form that the PEP's variables need. If the PEP models noise by its moments, all sample
 * paths run at once: a vector is the concatenation of its values on the paths, and an inner product is their mean.
 */
export class ConcreteRun {
  readonly paths: readonly Displaced[];
  readonly start: Real;
  /** The minimizer x*, or an arbitrary point if there is none. */
  readonly reference: Real;
  readonly A: Field;
  readonly setup: ProblemSetup;
  readonly units: InstanceUnits;

  constructor(
    A: Field,
    setup: ProblemSetup,
    units: InstanceUnits,
    plan: Pick<NoisePath, 'seed' | 'sampled' | 'calls'>,
    /** Whether only the first path is run. */
    isProbe = false,
  ) {
    this.A = A;
    this.setup = setup;
    this.units = units;
    const { noise } = setup;
    const problem = setup.problem!;
    if (problem.losses) throw new UnsupportedError('the best decision in hindsight is not available as a point');
    const random = stream(plan.seed, 'origin');
    const far = maxOf(problem.start.map((x, i) => Math.abs(x - (problem.minimizer?.[i] ?? 0)))) || 1;
    const origin = problem.start.map(() => A.of(far * units.length * (1 + random.uniform())));
    const arity = noise?.sampling ? problem.components!.length : 2;
    const count = !plan.sampled && (noise?.additive || noise?.sampling) ? pow(arity, plan.calls) : 1;
    if (count > PATHS) throw new UnsupportedError(`there are more than ${PATHS} sample paths`);
    this.paths = Array.from({ length: isProbe ? 1 : count }, (_, path) =>
      displaced(A, setup, origin, units, { ...plan, path, arity }),
    );
    this.start = this.spread(problem.start);
    this.reference = this.spread(problem.minimizer ?? problem.start.map(() => far * random.normal()));
  }

  private spread(x: readonly number[]): Real {
    return this.paths.flatMap((path) => [...real(path.vectorFrom(x))]);
  }

  /** Returns a function that selects the part of a vector for one path. */
  private on(path: number): (x: Real) => Vector {
    const { dim } = this.setup.problem!;
    return (x) => vector(x.slice(path * dim, (path + 1) * dim));
  }

  /** Calls an oracle on every path, and returns the vector that it writes. */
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

  /**
   * Returns a (sub)gradient of one of the PEP's functions, or the value of an operator. For a map T it returns x -
   * T(x).
   */
  gradient({ symbol }: UnknownFunction, x: Real): Real {
    const { A, units } = this;
    const short = A.of((2 ** -80 * units.length ** 2) / units.value);
    const answer = this.ask((oracle, out, at) => {
      const here = at(x);
      if (symbol === 'f') oracle.gradient(here, out);
      // The minimum-norm subgradient is the limit of short proximal steps.
      else if (symbol === 'h') oracle.prox(here, short, out);
      else if (symbol.startsWith('f')) oracle.component(indexIn(symbol), here, out);
      else oracle.operator(symbol as OperatorName).apply(here, out);
    });
    if (symbol === 'T') return plus(A, x, A.of(-1), answer);
    return symbol === 'h' ? plus(A, x, A.of(-1), answer).map((d) => A.div(d, short)) : answer;
  }

  /** Returns a function value relative to that at x*, or to the infimum, as the PEP measures it. */
  value(of: UnknownFunction, x: Real): Scalar {
    const { A, units } = this;
    const { minimum } = this.setup.problem!;
    const fromInfimum = minimum !== undefined && !of.points.some(({ name }) => name === `${of.symbol}*`);
    return A.sub(this.height(of, x), fromInfimum ? A.of(minimum * units.value) : this.height(of, this.reference));
  }

  private height({ symbol }: UnknownFunction, x: Real): Scalar {
    return this.mean((oracle, at) => {
      if (symbol === 'f') return oracle.value(at(x));
      return symbol === 'h' ? oracle.proximalValue(at(x)) : oracle.componentValue(indexIn(symbol), at(x));
    });
  }
}

const indexIn = (symbol: string): number => Number(/\[(\d+)\]/.exec(symbol)?.[1]) - 1;
