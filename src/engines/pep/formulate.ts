/**
 * Formulates the performance estimation problem (PEP) of a claim as a semidefinite program (SDP).
 *
 * Take x_1 = x_0 - ∇f(x_0)/L on smooth convex functions, and `gap <= L*D^2/(4*k + 2)`, with horizon 1 and L = D = 1.
 * `pose` runs the method on lists of coefficients in a basis, which gains a vector with each new gradient. With x* = 0
 * and f* = 0, the basis is (x_0, g_0, g_1), and the points at which f was queried are
 *
 *     name    point            gradient           value
 *     f*      []               []                 0
 *     f1      x_0 = [1]        g_0 = [0, 1]       F_0
 *     f2      x_1 = [1, -1]    g_1 = [0, 0, 1]    F_1
 *
 * The variables of the SDP are the 3 x 3 Gram matrix of the basis, and F_0 and F_1. It maximizes F_1 subject to the
 * initial condition, and to one interpolation condition for each of the 6 ordered pairs of points:
 *
 *     start     |x_0|^2 - 1 <= 0
 *     f*, f1    F_0 - <x_0, g_0> + |g_0|^2/2 <= 0
 *     f1, f2    F_1 - F_0 + |g_0|^2/2 + |g_1|^2/2 <= 0          and four more
 *
 * Each left side is a "form": an affine function of the variables. `pose` returns this `sdp`, unsolved, and the right
 * side of the claim as `bound` = 1/6. With horizon N, the Gram matrix has order N + 2, and there are
 * (N + 2)*(N + 1) + 1 constraints.
 *
 * With the coordinates of the vectors as variables, the problem would be nonconvex, and would depend on the dimension.
 * In the inner products it is linear, and every positive semidefinite matrix is a Gram matrix in some dimension.
 */

import { append } from '../../common/arrays.ts';
import { UnsupportedError } from '../../common/errors.ts';
import type { Method } from '../../model/definitions/method.ts';
import type { Oracle } from '../../model/problems/oracle.ts';
import type { Problem } from '../../model/problems/problem.ts';
import { trajectory } from '../../model/simulation/run/trajectory.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { linearMethod } from '../identification/linearMethod.ts';
import type { Condition } from './classes/functionClass.ts';
import { expectFeasibleQueries } from './functions/feasibleQueries.ts';
import { allFunctions, dropUnusedPoints, type Functions } from './functions/functions.ts';
import { functionsOf } from './functions/functionsOf.ts';
import { type Balanced, minimize, settle, varianceAtMinimizer } from './functions/minimum.ts';
import { pinnedValues } from './functions/pinnedValues.ts';
import { SUM_RELAXATION, sumConditions } from './functions/sumConditions.ts';
import type { UnknownFunction } from './functions/unknownFunction.ts';
import { COMPARATOR } from './functions/unknownLosses.ts';
import { gramField } from './gram/affine.ts';
import { type GramOracle, gramOracle } from './gram/gramOracle.ts';
import { type GramProgram, gramProgram } from './gram/gramProgram.ts';
import { type GramSpace, gramSpace } from './gram/gramSpace.ts';
import type { GramVector } from './gram/gramVector.ts';
import { type AffineProgram, compared, divided } from './gram/homogeneous.ts';
import { expectFew, withinMemory } from './gram/memory.ts';
import { tiltable } from './gram/tilt.ts';
import type { Run } from './query/claimSides.ts';
import { expectBoundedByMoments, type Goal, goalOf } from './query/goal.ts';
import { expectNoOffset, withOffset } from './query/offset.ts';
import { type ReadQuestion, readQuestion, type WorstCaseQuery } from './query/query.ts';
import { startConditions, startOf } from './query/starts.ts';
import type { Symbols } from './query/symbols.ts';

/** Wraps the symbolic oracle, in order to observe a run. It receives the space, the oracle and the initial point. */
export type Listener = (space: GramSpace, oracle: GramOracle, start: GramVector, functions: Functions) => Oracle;

/** A worst case as a semidefinite program. */
export interface FormulatedPep extends Omit<Goal, 'objective' | 'extra' | 'unit'>, GramProgram {
  readonly claim: number;
  readonly symbols: Symbols;
  /** Evaluates both sides of the claim at these symbols, on a run in any arithmetic. */
  readonly sides: ReadQuestion['sides'];
  /** The titles of the function classes, starting with the objective's. */
  readonly classes: readonly string[];
  /** Why the value is only an upper bound on the worst case. It is missing if the value is exact. */
  readonly relaxed?: string;
  readonly functions: Functions;
  /** The coefficients of x_0. */
  readonly start: GramVector;
  /**
   * The number of orthogonal blocks of coordinates. Inner products across blocks are 0, whatever the Gram matrix
   * contains.
   */
  readonly blocks: number;
  /** The functions whose gradient at x* is taken to be zero, because a linear term can be moved to another function. */
  readonly tilted: readonly Balanced[];
  /** The index of the scalar by which all variables are multiplied, if the problem was homogenized. */
  readonly scale?: number;
}

/**
 * Runs a theorem's method on symbolic vectors, and returns the SDP that maximizes the left side of a claim.
 *
 * @throws {@link UnsupportedError} with the reason, if the claim has no PEP formulation.
 * @throws {@link InstanceError} if the horizon or a symbol is out of range.
 */
export function pose(
  underTest: TheoremUnderTest,
  query: WorstCaseQuery,
  listen: Listener = (_space, oracle) => oracle,
): FormulatedPep {
  const { horizon, most: sizeLimit = Number.POSITIVE_INFINITY } = query;
  const question = readQuestion(underTest, query);
  const { symbols, units } = question;
  const problem = declareProblem(question, query);
  const { space, start, functions, oracle } = problem;

  // Run the method, and turn the sides of the claim into the objective and the bound.
  const sides = runSymbolically(problem, question, listen, sizeLimit);
  expectFeasibleQueries(functions, question.premises);
  expectNoOffset(underTest.theorem, sides, () =>
    runSymbolically(declareProblem(question, query), question, (_, plain) => withOffset(plain), sizeLimit, 1),
  );
  const goal = goalOf(question.is, sides, question.isSize, space, query.term);
  expectBoundedByMoments(underTest.theorem.claims[question.claim], goal, functions);
  const { objective, unit, left, least, squared, measuredRight } = goal;
  const goalForms = unit ? [objective, unit] : [objective];

  // The constraints other than interpolation determine which points must be interpolated.
  const initial = initialConditions(problem, question, goal);
  const unknownFunctions = allFunctions(functions);
  const mapConditions = functions.maps.flatMap((map) => [...map.conditions()]);
  const imposed = [...initial, ...goal.extra, ...oracle.imposed, ...mapConditions];
  dropUnusedPoints(unknownFunctions, [...goalForms, ...formsOf(imposed)]);

  // There is an interpolation condition for each pair of points, so the size is checked before they are built.
  const finiteSum = sumConditions(functions, space, problem.hasSolution);
  const pairCount = unknownFunctions.reduce((total, { points }) => total + points.length ** 2, finiteSum.pairs);
  expectFew(underTest.id, horizon, pairCount, sizeLimit);
  const interpolation = interpolationConditions(problem, unknownFunctions, finiteSum.conditions);
  const conditions = [...imposed, ...withinMemory(underTest.id, horizon, pairCount, interpolation)];
  const namedFunctions = unknownFunctions.filter((func) => func.symbol in functions.namedSums);
  append(conditions, pinnedValues(namedFunctions, [...goalForms, ...formsOf(conditions)]));

  // If the right side depends on the run too, the objective is the difference of the sides, or their ratio.
  const unnormalized = { objective, conditions };
  const difference = measuredRight === 'difference' ? compared(unnormalized, units) : undefined;
  const program: AffineProgram = unit ? divided(unnormalized, unit, space, units) : (difference ?? unnormalized);

  // A gradient at x* can be set to zero if moving a linear term between two functions changes no form.
  const programForms = [program.objective, ...formsOf(program.conditions)];
  const candidates = space.blocks === 1 ? problem.balanced : [];
  const tilted = candidates.filter(({ part, by }) => tiltable(programForms, unknownFunctions, part, by));

  // Note why the value may be only an upper bound, and scale the forms into an SDP.
  const classRelaxations = unknownFunctions.flatMap(({ chosen }) => chosen.of.relaxed ?? []);
  const relaxations = [...oracle.relaxations, ...classRelaxations];
  if (finiteSum.conditions.length > 0) relaxations.push(SUM_RELAXATION);
  const { sdp, position, heights } = gramProgram(program, space, tilted, units);
  return {
    sdp,
    position,
    heights,
    left,
    least,
    squared,
    measuredRight,
    terms: goal.terms,
    bound: goal.bound + (least ? -1 : 1) * (difference?.added ?? 0),
    scale: program.scale,
    claim: question.claim,
    symbols,
    sides: question.sides,
    classes: classTitles(unknownFunctions, Object.keys(functions.namedSums).length > 0),
    relaxed: relaxations.length > 0 ? relaxations.join('; ') : undefined,
    functions,
    start,
    blocks: space.blocks,
    tilted,
  };
}

const formsOf = (conditions: readonly Condition[]) => conditions.map(({ form }) => form);

/** The unknown functions of a PEP, with their oracle and the initial point. */
interface SymbolicProblem extends Pick<FormulatedPep, 'functions' | 'start'> {
  readonly space: GramSpace;
  readonly oracle: GramOracle;
  /** Whether x* exists: a minimizer, a zero of an operator, or a fixed point. */
  readonly hasSolution: boolean;
  /** The functions whose gradient at x* is canceled by that of another function. */
  readonly balanced: readonly Balanced[];
}

/** Declares x_0, the functions of the assumed classes, and the optimality condition at x*. */
function declareProblem({ premises, units, polyak }: ReadQuestion, query: WorstCaseQuery): SymbolicProblem {
  const space = gramSpace(premises.blocks, units);
  const start = space.freshPoint();
  const functions = functionsOf(premises, space, polyak, query.silent);
  const hasOperatorSolution = premises.implies('zero') || premises.implies('fixed-point');
  if (hasOperatorSolution) settle(functions, space);
  const hasMinimizer = !hasOperatorSolution && (premises.implies('minimizer') || premises.implies('composite'));
  const balanced = hasMinimizer ? minimize(functions, space, premises.implies('interpolation')) : [];
  const oracle = gramOracle(space, functions, hasMinimizer);
  // Evaluating the indicator function h at a point constrains that point to be feasible.
  if (functions.constrained) for (const x of [start, COMPARATOR]) functions.h?.valueAt(x);
  return { space, start, functions, oracle, balanced, hasSolution: hasOperatorSolution || hasMinimizer };
}

/**
 * The sample paths of a random method share one PEP, and each adds constraints on the noise of all earlier ones. With
 * this many for each allowed interpolation condition, the remaining paths are not run, since that alone can take
 * minutes.
 */
const MOST_IMPOSED = 50;

/** Runs the method on symbolic vectors, and returns both sides of the claim. */
function runSymbolically(
  symbolic: SymbolicProblem,
  question: ReadQuestion,
  listen: Listener,
  sizeLimit: number,
  minimum = 0,
) {
  const { space, start, functions, oracle, hasSolution } = symbolic;
  const problem: Problem = { dim: 1, start, minimizer: hasSolution ? [1] : undefined, minimum, facts: {} };
  const interpretation = {
    space,
    oracle: listen(space, oracle, start, functions),
    A: gramField,
    vectorFrom: asVector,
    reveal: <T>(a: T): T => a,
  };
  const initialValues = question.isStartMeasured ? startOf(functions, start) : {};
  let identified: Method | undefined;
  const run: Run = (plan, scope, streams) => {
    if (oracle.imposed.length > MOST_IMPOSED * sizeLimit) throw new UnsupportedError('the PEP is too large');
    const method = plan.method.external ? (identified ??= linearMethod(plan.method)) : plan.method;
    return trajectory({ ...plan, method }, problem, scope, interpretation, streams);
  };
  return question.sides(gramField, run, initialValues);
}

/**
 * Returns conditions such as |x_0 - x*| <= D. Throws an UnsupportedError if nothing limits the scale of the problem.
 */
function initialConditions({ functions, start }: SymbolicProblem, question: ReadQuestion, goal: Goal): Condition[] {
  const { symbols, usedSymbols, premises, isStartMeasured } = question;
  const conditions = isStartMeasured ? [] : startConditions(usedSymbols, symbols, functions, start);
  const variance = premises.constant('variance-at-minimizer');
  if (variance !== undefined) conditions.push(varianceAtMinimizer(functions, variance));
  const isBounded = ['lipschitz', 'bounded-set', 'feasible-radius'].some((fact) => premises.implies(fact));
  if (conditions.length === 0 && goal.measuredRight === 'none' && goal.bound !== 0 && !isBounded)
    throw new UnsupportedError(
      'the bound has no initial condition, such as D, Delta or a value at the previous iteration',
    );
  return conditions;
}

/** Returns the distinct titles of the classes, with the names of their functions if the theorem names any. */
function classTitles(unknownFunctions: readonly UnknownFunction[], hasNames: boolean): readonly string[] {
  const titles = [...new Set(unknownFunctions.map(({ chosen: { of } }) => of.title))];
  if (!hasNames) return titles;
  const symbolsOf = (title: string): readonly string[] =>
    unknownFunctions.flatMap(({ chosen: { of }, symbol }) => (of.title === title ? symbol : []));
  return titles.map((title) => `${title} ${symbolsOf(title).join(', ')}`);
}

/**
 * Yields the interpolation conditions and the other constraints. A lower bound on a function is added if it is not
 * implied.
 */
function* interpolationConditions(
  { functions, hasSolution }: SymbolicProblem,
  unknownFunctions: readonly UnknownFunction[],
  others: Iterable<Condition>,
): Generator<Condition> {
  for (const func of unknownFunctions) {
    const isWholeObjective = func === functions.f && !functions.h;
    const needsLowerBound = isWholeObjective && (!hasSolution || func.chosen.conditions.nonConvex === true);
    yield* func.conditions(needsLowerBound);
  }
  yield* others;
}

/** Converts the coordinates of a point, which are its coefficients here, to a vector of the Gram space. */
const asVector = (coordinates: readonly number[]) => [...coordinates] as never;
