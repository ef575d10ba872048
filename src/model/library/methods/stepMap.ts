/**
 * Linearizes one iteration of a method on a quadratic, for claims about its spectral radius and stationary
 * distribution.
 *
 * The state z is the iterate, followed by the other vectors that the method stores, such as its momentum. A running
 * method exposes those vectors by name as its `views`, where 'x-' is the previous x.
 */

import { DefinitionError } from '../../../common/errors.ts';
import { COUNTER } from '../../../language/ir/build.ts';
import { allStatements, expressionsOf, offsetFrom, references, timeOf } from '../../../language/ir/traverse.ts';
import type { Streams } from '../../../numerics/random.ts';
import { matrices, type SquareMatrix } from '../../../numerics/spaces/matrices.ts';
import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Method } from '../../definitions/method.ts';
import type { Views } from '../../definitions/methodContext.ts';
import type { Machine } from '../../definitions/subject.ts';
import type { Oracle } from '../../problems/oracle.ts';
import { viewName } from '../../simulation/compile/updateRule.ts';

/** One step of a method on a quadratic, z -> matrix z + offset. @experimental */
export interface AffineMap {
  readonly matrix: SquareMatrix;
  readonly offset: readonly Scalar[];
  /** Returns the fixed point of the map. */
  fixedPoint(): Scalar[];
  /** The initial state. */
  readonly first: readonly Scalar[];
  /**
   * Returns, for each gradient call of an iteration, the change of z if the first coordinate of that gradient grows by
   * 1.
   */
  noise(): Scalar[][];
  /** Returns the index in z at which a state variable begins. */
  positionOf(name: string): number;
}

/** The columns are read from states of this size, so that the rounding error of the offset is negligible. */
const PROBE_SIZE = 2 ** 40;
/** The map is read at the first of these iterations, and must agree with the method at all of them. */
const TESTED_ITERATIONS = [0, 1, 1000];
/** The allowed difference between an iteration and its map, relative to the size of the terms. */
const TOLERANCE = 1e-8;

/**
 * Computes the affine map of one iteration of a linear method, by running it from zero and from unit states. The state
 * is the iterate followed by the named variables, which must include everything that the method stores.
 *
 * @experimental
 * @param stateNames - The names of the state variables, or 'all' for all those of the update rule.
 * @param start - The initial point.
 * @throws {@link DefinitionError} if the iteration is not affine, or changes with k.
 */
export function stepMap(
  { space, oracle, vectorFrom }: Machine,
  { A, streams, dim }: { A: Field; streams: Streams; dim: number },
  method: Method,
  parameters: Readonly<Record<string, unknown>>,
  stateNames: readonly string[] | 'all' = [],
  start: readonly number[] = new Array<number>(dim).fill(0),
): AffineMap {
  const { subtract, identity, solve } = matrices(A);
  const x = vectorFrom(start);
  let callCount = 0;
  let perturbedCall = -1;
  const unitVector = vectorFrom(new Array<number>(dim).fill(0).with(0, 1));
  const perturbed =
    (gradient: Oracle['sample']): Oracle['sample'] =>
    (at, out, stream) => {
      gradient(at, out, stream);
      if (callCount++ === perturbedCall) space.subtractScaled(out, A.of(-1), unitVector);
    };
  const componentSample: Oracle['componentSample'] = (i, at, out, stream) =>
    perturbed(() => oracle.componentSample(i, at, out, stream))(at, out, stream);
  // A sample that several gradients share counts as one call, and perturbs all of them.
  const newSample: Oracle['newSample'] = () => {
    const sample = oracle.newSample();
    let isPerturbed = false;
    return {
      value: sample.value,
      draw(stream) {
        sample.draw(stream);
        isPerturbed = callCount++ === perturbedCall;
      },
      gradient(at, out) {
        sample.gradient(at, out);
        if (isPerturbed) space.addScaled(out, A.of(1), unitVector);
      },
      component(i, at, out) {
        sample.component(i, at, out);
        if (isPerturbed) space.addScaled(out, A.of(1), unitVector);
      },
    };
  };
  const perturbedOracle: Oracle = Object.create(oracle, {
    gradient: { value: perturbed(oracle.gradient) },
    sample: { value: perturbed(oracle.sample) },
    componentSample: { value: componentSample },
    newSample: { value: newSample },
  });
  const started = method.init(
    { space, oracle: perturbedOracle, start: vectorFrom(start), streams },
    parameters as never,
  );
  const { step, views } = typeof started === 'function' ? { step: started, views: {} } : started;
  const names = stateNames === 'all' ? stateVariables(method, views) : stateNames;
  const parts = [x, ...names.map((name) => views[name] as Vector | readonly Vector[])];
  // A step may reorder the vectors of a list.
  const state = () => parts.flat() as Vector[];
  const read = (): Scalar[] => state().flatMap((vector) => space.coordinates.read(vector));
  const first = read();
  const image = (z: readonly number[], k = 0): Scalar[] => {
    state().forEach((vector, block) => space.copy(vector, vectorFrom(z.slice(block * dim, (block + 1) * dim))));
    callCount = 0;
    step(x, k);
    return read();
  };
  const zero = first.map(() => 0);
  const offset = image(zero);
  const columns = offset.map((_, unit) =>
    image(zero.with(unit, PROBE_SIZE)).map((value, i) => A.div(A.sub(value, offset[i]), A.of(PROBE_SIZE))),
  );
  const matrix = offset.map((_, i) => columns.map((column) => column[i]));
  const probe = zero.map((_, i) => Math.sin(1 + i));
  const isMapped = (value: Scalar, i: number): boolean => {
    const terms = [A.toNumber(offset[i]), ...matrix[i].map((entry, j) => A.toNumber(entry) * probe[j])];
    const residual = terms.reduce((left, term) => left - term, A.toNumber(value));
    return !(Math.abs(residual) > TOLERANCE * terms.reduce((size, term) => size + Math.abs(term), 1));
  };
  const failedAt = TESTED_ITERATIONS.find((k) => !image(probe, k).every(isMapped));
  if (failedAt !== undefined)
    throw new DefinitionError({
      where: 'claim',
      problem: `a long-run claim needs the same affine map in every iteration, but this method has ${failedAt === 0 ? 'a random or non-affine step' : 'steps that change with k'}`,
      advice: "Assume 'quadratic' and use constant parameters, or state a bound after k steps.",
    });
  return {
    matrix,
    offset,
    fixedPoint: () => solve(subtract(identity(offset.length), matrix), offset),
    first,
    noise: () => {
      image(zero);
      const all = Array.from({ length: callCount }, (_, i) => {
        perturbedCall = i;
        return image(zero).map((value, j) => A.sub(value, offset[j]));
      });
      perturbedCall = -1;
      return all;
    },
    positionOf: (name) => dim * parts.slice(0, ['x', ...names].indexOf(name)).flat().length,
  };
}

/** Returns the names of the vectors, other than the iterate, that an iteration takes over from earlier ones. */
function stateVariables({ checked }: Method, views: Views): string[] {
  const isVector = (name: string): boolean => name !== 'x' && typeof views[name] !== 'function';
  if (!checked) return Object.keys(views).filter(isVector);
  const uses = allStatements(checked.statements).flatMap(expressionsOf).flatMap(references);
  const ages = uses.flatMap((use) =>
    use.variable.role === 'state'
      ? { name: viewName(use.variable), age: -(offsetFrom(timeOf(use)!, COUNTER) ?? 1) }
      : [],
  );
  // x_{k-2} needs x_{k-1} and x_k as well.
  const names = ages.flatMap(({ name, age }) =>
    Array.from({ length: Math.max(0, age + 1) }, (_, i) => name + '-'.repeat(i)),
  );
  return [...new Set(names)].filter(isVector).toSorted((a, b) => Number(a.endsWith('-')) - Number(b.endsWith('-')));
}
