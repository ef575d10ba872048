/**
 * Repeats some test cases from other initial points, so that a scenario's own start cannot hide a hypothesis.
 *
 * Every scenario on the simplex starts at the uniform point, from which exponentiated gradient has a regret of the
 * order log d. The assumption `simplex(R)` allows any feasible start, and from one near a vertex that bound is false.
 *
 * A start is reflected at the minimizer, or turned around it. Both keep its distance, for which the scenario's numbers
 * are safe from overflow. If that leaves the feasible set, the start goes almost to its boundary instead. An assumption
 * that is about the start, such as `sublevel-radius(R)`, is lost by the move. The test case is then left out, unless
 * the other properties imply it.
 */

import { hypotOf } from '../../../common/arrays.ts';
import { InstanceError } from '../../../common/errors.ts';
import { hash, type Stream, stream } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { Problem } from '../../problems/problem.ts';
import type { Effort } from '../effort.ts';
import type { LabeledTestCase } from '../run/testRunner.ts';
import { buildSetup, factsOf } from '../setup/buildSetup.ts';
import { withHypothesesAsRanges } from '../setup/hypotheses.ts';
import { isFeasible } from '../setup/movedStart.ts';
import { requirementsOf } from '../setup/registry.ts';
import type { ComposedInstance, TestCase } from '../setup/testCase.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';
import { admissible } from './admissibility.ts';
import { chooseParameters } from './generateTestCase.ts';

/** The number of the theorem's examples that are moved in both ways. They are where its bounds have no room. */
const EXAMPLES = 2;
/** One random test case in so many is moved. A user's theorem has fewer examples, and gets more. */
const ONE_IN = { handbook: 6, user: 2 };
/** The factor by which a start is farther out before it is projected, if its reflection is not feasible. */
const FAR = 8;
/** The part of the way to the boundary of the feasible set that a start goes. On it, rounding decides feasibility. */
const REACH = 63 / 64;

export const MOVES = ['reflected', 'turned'] as const;
type Move = (typeof MOVES)[number];

/** Returns copies of some entries of a pool with another initial point, which satisfy the theorem's hypotheses. */
export function withMovedStarts(
  underTest: TheoremUnderTest,
  pool: readonly LabeledTestCase[],
  seed: number,
  { isOfUser }: Effort,
): LabeledTestCase[] {
  const examples = pool.filter(({ origin }) => origin === 'tight').slice(0, EXAMPLES);
  const drawn = pool
    .filter(({ origin }) => origin === 'drawn')
    .filter((_, i) => i % (isOfUser ? ONE_IN.user : ONE_IN.handbook) === 0);
  const planned = [
    ...examples.flatMap((entry) => MOVES.map((move) => ({ entry, move }))),
    ...drawn.map((entry, i) => ({ entry, move: MOVES[(i + 1) % MOVES.length] })),
  ];
  return planned.flatMap(({ entry, move }, i): LabeledTestCase[] => {
    const testCase = movedTestCase(underTest, entry.testCase, move, hash(seed, 'start', i));
    return testCase ? [{ testCase, scenario: entry.scenario, origin: 'drawn' }] : [];
  });
}

function movedTestCase(
  underTest: TheoremUnderTest,
  original: TestCase,
  move: Move,
  seed: number,
): TestCase | undefined {
  const instance = withMovedStart(underTest, original.instance, move, seed);
  if (!instance) return undefined;
  if (admissible(withHypothesesAsRanges(underTest), { ...original, instance })) return { ...original, instance };
  const parameters = chooseParameters(underTest, instance, seed, {});
  return parameters && { instance, parameters };
}

/**
 * Returns an instance with another initial point, or undefined if that loses an assumption of the theorem.
 *
 * @param stretch - Multiplies the distance from the minimizer.
 */
export function withMovedStart(
  underTest: TheoremUnderTest,
  original: ComposedInstance,
  move: Move,
  seed: number,
  stretch = 1,
): ComposedInstance | undefined {
  const { id, library, theorem, mentioned } = underTest;
  // A theorem on its own function draws the start from its range.
  if (theorem.problem || theorem.computation) return undefined;
  const { problem } = buildSetup(underTest, original);
  // A constant that belongs to no assumption may be one of the start, and so may a value that the test case sets.
  const hasOwnConstant = Object.keys(problem?.extraConstants ?? {}).some((symbol) => mentioned.has(symbol));
  if (!problem || problem.line || hasOwnConstant || original.overrides) return undefined;
  const initialPoint = movedPoint(problem, move, stream('start', seed), stretch);
  if (initialPoint.every((x, i) => x === problem.start[i])) return undefined;
  const instance = { ...original, initialPoint };
  try {
    const facts = factsOf(library, buildSetup(underTest, instance));
    const required = requirementsOf(library, theorem, `theorem ${id}`);
    return required.every(({ requirement }) => requirement.fact in facts) ? instance : undefined;
  } catch (error) {
    if (error instanceof InstanceError) return undefined;
    throw error;
  }
}

function movedPoint(problem: Problem, move: Move, random: Stream, stretch: number): number[] {
  const { start, minimizer, proximal } = problem;
  const center = minimizer ?? start.map(() => 0);
  const offset = start.map((x, i) => stretch * (x - center[i]));
  const direction = offset.map(() => random.normal());
  const along = (factor: number): number[] =>
    center.map((x, i) => x + (factor * (hypotOf(offset) || stretch) * direction[i]) / hypotOf(direction));
  const point = move === 'reflected' ? center.map((x, i) => x - offset[i]) : along(1);
  if (isFeasible(problem, point)) return point;
  // The projection of a distant point lies on a small face of the set, such as a vertex.
  const target = along(move === 'reflected' ? FAR : 1) as unknown as Scalar[];
  proximal!.prox(floatField, [...target], floatField.of(1), target);
  return start.map((x, i) => x + REACH * (floatField.toNumber(target[i]) - x));
}
