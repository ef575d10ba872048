/**
 * Formulates the performance estimation problem (PEP) of a claim as a semidefinite program (SDP).
 *
 * The method runs on symbolic vectors, which are lists of coefficients in a basis that gains a vector with each oracle
 * call. The variables are the Gram matrix of that basis and the function values, and a form is an affine function of
 * them. The constraints are the interpolation conditions of the function classes and the initial condition.
 */

import { UnsupportedError } from '../../common/errors.js';
import type { Oracle } from '../../model/problems/oracle.js';
import type { Problem } from '../../model/problems/problem.js';
import type { TheoremUnderTest } from '../../model/simulation/prepareTestCase.js';
import { trajectory } from '../../model/simulation/trajectory.js';
import type { Condition } from './classes/functionClass.js';
import { allFunctions, dropUnusedPoints, type Functions } from './functions/functions.js';
import { functionsOf } from './functions/functionsOf.js';
import { type Balanced, minimize, settle, varianceAtMinimizer } from './functions/minimum.js';
import { pinnedValues } from './functions/pinnedValues.js';
import { SUM_RELAXATION, sumConditions } from './functions/sumConditions.js';
import type { UnknownFunction } from './functions/unknownFunction.js';
import { COMPARATOR } from './functions/unknownLosses.js';
import { gramField } from './gram/affine.js';
import { type GramOracle, gramOracle } from './gram/gramOracle.js';
import { type GramProgram, gramProgram } from './gram/gramProgram.js';
import { type GramSpace, gramSpace } from './gram/gramSpace.js';
import type { GramVector } from './gram/gramVector.js';
import { type AffineProgram, compared, divided } from './gram/homogeneous.js';
import { expectFew, withinMemory } from './gram/memory.js';
import { tiltable } from './gram/tilt.js';
import type { Run } from './query/claimSides.js';
import { expectBoundedByMoments, type Goal, goalOf } from './query/goal.js';
import { type ReadQuestion, readQuestion, type WorstCaseQuery } from './query/query.js';
import { startConditions, startOf } from './query/starts.js';
import type { Symbols } from './query/symbols.js';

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
  const { id } = underTest;
  const { horizon, most = Number.POSITIVE_INFINITY, silent } = query;
  const question = readQuestion(underTest, query);
  const { symbols, premises, units, usedSymbols, isStartMeasured: isMeasured } = question;
  const space = gramSpace(premises.blocks, units);
  const start = space.freshPoint();
  const functions = functionsOf(premises, space, question.polyak, silent);
  const solved = premises.implies('zero') || premises.implies('fixed-point');
  if (solved) settle(functions, space);
  const attained = solved || premises.implies('minimizer') || premises.implies('composite');
  const balanced = attained && !solved ? minimize(functions, space, premises.implies('interpolation')) : [];
  const oracle = gramOracle(space, functions, attained && !solved);
  if (functions.constrained) for (const x of [start, COMPARATOR]) functions.h?.valueAt(x);

  const problem: Problem = { dim: 1, start, minimizer: attained ? [1] : undefined, minimum: 0, facts: {} };
  const interpretation = {
    space,
    oracle: listen(space, oracle, start, functions),
    A: gramField,
    vectorFrom: asVector,
    reveal: <T>(a: T): T => a,
  };
  const measured = isMeasured ? startOf(functions, start) : {};
  const run: Run = (plan, scope, streams) => trajectory(plan, problem, scope, interpretation, streams);
  const sides = question.sides(gramField, run, measured);
  const goal = goalOf(question.is, sides, question.isSize, space, query.term);

  expectBoundedByMoments(underTest.theorem.claims[question.claim], goal, functions);
  const { objective, extra, unit, left, least, squared, measuredRight } = goal;
  const started = isMeasured ? [] : startConditions(usedSymbols, symbols, functions, start);
  const variance = premises.constant('variance-at-minimizer');
  if (variance !== undefined) started.push(varianceAtMinimizer(functions, variance));
  const bounded = ['lipschitz', 'bounded-set', 'feasible-radius'].some((fact) => premises.implies(fact));
  if (started.length === 0 && measuredRight === 'none' && goal.bound !== 0 && !bounded)
    throw new UnsupportedError(
      'the bound has no initial condition, such as D, Delta or a value at the previous iteration',
    );

  const unknownFunctions = allFunctions(functions);
  const ofMaps = functions.maps.flatMap((map) => [...map.conditions()]);
  const imposed = [...started, ...extra, ...oracle.imposed, ...ofMaps];
  dropUnusedPoints(unknownFunctions, [objective, ...(unit ? [unit] : []), ...imposed.map(({ form }) => form)]);
  const ofSum = sumConditions(functions, space, attained);
  const pairs = unknownFunctions.reduce((total, { points }) => total + points.length ** 2, ofSum.pairs);
  expectFew(id, horizon, pairs, most);
  const floored = (func: UnknownFunction): boolean =>
    func === functions.f && !functions.h && (!attained || func.chosen.conditions.nonConvex === true);
  const all = {
    objective,
    conditions: [
      ...imposed,
      ...withinMemory(id, horizon, pairs, conditionsOn(unknownFunctions, ofSum.conditions, floored)),
    ],
  };
  const named = unknownFunctions.filter((func) => func.symbol in functions.namedSums);
  const forms = [objective, ...(unit ? [unit] : []), ...all.conditions.map(({ form }) => form)];
  all.conditions.push(...pinnedValues(named, forms));
  const difference = measuredRight === 'difference' ? compared(all, units) : undefined;
  const program: AffineProgram = unit ? divided(all, unit, space, units) : (difference ?? all);
  const formulatedForms = [program.objective, ...program.conditions.map(({ form }) => form)];
  const tilts = space.blocks === 1 ? balanced : [];
  const tilted = tilts.filter(({ part, by }) => tiltable(formulatedForms, unknownFunctions, part, by));
  const relaxed = [...oracle.relaxations, ...unknownFunctions.flatMap(({ chosen: { of } }) => of.relaxed ?? [])];
  if (ofSum.conditions.length > 0) relaxed.push(SUM_RELAXATION);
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
    classes: classesOf(unknownFunctions, Object.keys(functions.namedSums).length > 0),
    relaxed: relaxed.length > 0 ? relaxed.join('; ') : undefined,
    functions,
    start,
    blocks: space.blocks,
    tilted,
  };
}

/** Returns the distinct titles of the classes, with the names of their functions if the theorem names any. */
function classesOf(unknownFunctions: readonly UnknownFunction[], hasNames: boolean): readonly string[] {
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
function* conditionsOn(
  unknownFunctions: readonly UnknownFunction[],
  others: Iterable<Condition>,
  floored: (func: UnknownFunction) => boolean,
): Generator<Condition> {
  for (const func of unknownFunctions) yield* func.conditions(floored(func));
  yield* others;
}

/** Converts the coordinates of a point, which are its coefficients here, to a vector of the Gram space. */
const asVector = (coordinates: readonly number[]) => [...coordinates] as never;
