/**
 * Proves that a problem of one variable satisfies a theorem's assumptions with its fitted constants, at all points of
 * the line. Each cell in which the interval arithmetic does not decide an inequality is split.
 */

import { append } from '../../../common/arrays.ts';
import { type Enclosure, Enclosures, UNDECIDED } from '../../../numerics/enclosures.ts';
import type { LineCondition, LineRelation, Place } from '../../problems/conditions/onLine.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import { requirementsOf } from '../setup/registry.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';
import { type Cell, coveringCells, halves, sectors } from './cells.ts';
import { conditionsOnLine, isOnSet } from './conditions.ts';
import { EnclosedProblem } from './enclosedProblem.ts';

/** The limit on the cells of one condition. */
const MAX_CELLS = 12_000;
const MAX_SECTORS = 2;

/** A fact that was disproved, or that could not be proved. */
export interface Doubt {
  readonly fact: string;
  readonly isFalse: boolean;
}

type Truth = 'true' | 'false' | 'undecided';

/** A counterexample is audited several times, and a proof can take a second. */
const results = new WeakMap<object, Doubt | undefined>();

/** Returns undefined if all fitted facts are proved. Those that a scenario declares hold by its construction. */
export function verifyConstants(underTest: TheoremUnderTest, setup: ProblemSetup): Doubt | undefined {
  return results.getOrInsertComputed(setup, () => firstDoubt(underTest, setup));
}

function firstDoubt({ library, theorem, id }: TheoremUnderTest, setup: ProblemSetup): Doubt | undefined {
  const problem = new EnclosedProblem(setup);
  const declared = { ...setup.problem!.facts, ...setup.noise?.facts };
  for (const need of requirementsOf(library, theorem, `theorem ${id}`, 'all')) {
    const { fact } = need.requirement;
    const constants = setup.written?.[fact];
    if (!constants || declared[fact]?.length === 0) continue;
    for (const condition of conditionsOnLine(need)!) {
      const truth = verifyCondition(problem, condition, constants, isOnSet(need));
      if (truth !== 'true') return { fact, isFalse: truth === 'false' };
    }
  }
  return undefined;
}

export function verifyCondition(
  problem: EnclosedProblem,
  condition: LineCondition,
  constants: readonly number[],
  onSet: boolean,
): Truth {
  let count = 0;
  const test = (cell: Cell): Tested => {
    count++;
    const A = new Enclosures(cell.isLarge);
    const places = condition.places(problem.on(cell, A), cell.points as never, constants.map(A.of) as never);
    return { cell, truth: allOf(places, (place) => truthAt(condition, place, A)), needsSectors: A.lacksLeadingTerm };
  };
  const pieces = problem.pieces.filter((piece) => !onSet || problem.isFeasible(piece));
  // The list grows while it is read, so large cells come first, where a failure shows soonest.
  const tested = coveringCells(pieces, condition.pointCount).map(test);
  for (const entry of tested) {
    if (entry.truth === 'true') continue;
    if (entry.truth === 'false' || count > MAX_CELLS || condition.pointCount === 0) return entry.truth;
    append(tested, split(entry, test));
  }
  return 'true';
}

interface Tested {
  readonly cell: Cell;
  readonly truth: Truth;
  readonly needsSectors: boolean;
}

/** Splitting the variables in turn would take very many cells along an edge, so the split that decides more wins. */
function split({ cell, needsSectors }: Tested, test: (cell: Cell) => Tested): Tested[] {
  if (cell.points.length === 1) return halves(cell, 0).map(test);
  if (needsSectors && cell.sectors < MAX_SECTORS && cell.isLarge[0] === cell.isLarge[1]) return sectors(cell).map(test);
  const decided = (parts: readonly Tested[]): number => parts.filter(({ truth }) => truth !== 'undecided').length;
  const inTurn = halves(cell, cell.depth % 2).map(test);
  if (decided(inTurn) > 0) return inTurn;
  const other = halves(cell, 1 - (cell.depth % 2)).map(test);
  return decided(other) > 0 ? other : inTurn;
}

function allOf<Item>(items: readonly Item[], truthOf: (item: Item) => Truth): Truth {
  const truths = items.map(truthOf);
  return truths.includes('false') ? 'false' : truths.includes('undecided') ? 'undecided' : 'true';
}

function unlessUndecided<Value>(compute: () => Value): Value | undefined {
  try {
    return compute();
  } catch (error) {
    if (error === UNDECIDED) return undefined;
    throw error;
  }
}

function truthAt(condition: LineCondition, place: Place, A: Enclosures): Truth {
  const applies = unlessUndecided(() => condition.applies(place));
  if (applies === false) return 'true';
  const truth = allOf(
    condition.relations,
    (relation) => unlessUndecided(() => truthOf(relation, place, A)) ?? 'undecided',
  );
  return truth === 'false' && !applies ? 'undecided' : truth;
}

function truthOf({ is, slack }: LineRelation, place: Place, A: Enclosures): Truth {
  const difference = slack(place) as unknown as Enclosure;
  const [low, high] = A.signs(difference);
  if (high < 0 || (is === '=' && low > 0)) return 'false';
  if (is === '<') return A.compare(difference, []) > 0 ? 'true' : 'false';
  return (is === '=' ? difference.length === 0 : low >= 0) ? 'true' : 'undecided';
}
