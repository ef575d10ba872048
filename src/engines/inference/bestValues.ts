/**
 * Finds the value of a constant parameter that minimizes the worst case, for a question such as `eta = ?`.
 *
 * Each worst case is the value of a performance estimation problem (PEP). The best values at several points and
 * horizons are the observations to which `ask` then fits a formula.
 */

import { literal } from '../../language/ir/build.ts';
import { operation } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { UNKNOWN } from '../../language/ir/solve.ts';
import { withParameters } from '../../model/definitions/applyChange.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { minimize } from '../pep/minimize.ts';
import type { Symbols } from '../pep/query/symbols.ts';
import type { ResultCache } from './cache.ts';
import { type Question, questionOf, unitOfUnknown } from './query.ts';
import { SampleSpace } from './samplePoints.ts';
import { hasChoice, type OpenParameter } from './unknown.ts';
import { CachedValues, type MissingValue, type Observation, unsolved, type ValueSource } from './values.ts';

/** The accuracy of the minimizer, as a fraction of the range. It is reached only if the worst case has a kink there. */
const RESOLUTION = 1e-8;
/** Each value takes about fifty PEPs, so long horizons are left out. */
const MAX_HORIZON = 8;

/** Returns a source of the best constant value of a parameter for each horizon. */
export const bestValues = (question: Question, cache: ResultCache): ValueSource =>
  new CachedValues(question, cache, bestValue, MAX_HORIZON);

function bestValue(
  { underTest, claim, parameter = '' }: Question,
  symbols: Symbols,
  k: number,
): Observation | MissingValue {
  const { best, worst, edge } = minimize(underTest, { horizon: k, claim, symbols }, parameter, RESOLUTION);
  if (edge) return { reason: `the best ${parameter} lies at the ${edge} end of the search range` };
  return worst.status === 'solved' ? { k, at: symbols, value: best } : unsolved(worst);
}

/** No constant step size above this multiple of its natural unit improves a method. */
const MAX_MULTIPLE = 4;

/**
 * Returns the question for the best values of some parameters. Each is searched up to a multiple of its natural unit,
 * such as 4/L or 4*D/G.
 */
export function parameterQuestion(original: TheoremUnderTest, index: number, open: readonly OpenParameter[]): Question {
  const names = open.map(({ name }) => name);
  const within = (highOf: (parameter: string) => Expr): TheoremUnderTest => {
    const range = {
      kind: 'range',
      low: literal(0),
      open: { low: true, high: false },
      scale: 'linear',
      isInteger: false,
    } as const;
    const ranges = Object.fromEntries(names.map((name) => [name, { ...range, high: highOf(name) }]));
    const { id, theorem, library } = original;
    return questionOf(theoremUnderTest(id, withParameters(theorem, ranges), library), index).underTest;
  };
  const underTest = within(() => literal(MAX_MULTIPLE));
  const { units } = new SampleSpace(underTest, underTest.theorem.claims[index], { unknowns: names });
  const highOf = (parameter: string): Expr => {
    const unit = unitOfUnknown({ underTest, claim: index, right: UNKNOWN, parameter }, units);
    return unit ? operation('multiply', MAX_MULTIPLE, unit) : literal(MAX_MULTIPLE);
  };
  return {
    underTest: within(highOf),
    claim: index,
    right: UNKNOWN,
    parameter: names[0],
    ...(hasChoice(original.theorem) && { chosen: open }),
  };
}

/** Returns the theorem with a formula for a parameter. */
export function withParameter(
  { id, theorem, library }: TheoremUnderTest,
  parameter: string,
  formula: Expr,
): TheoremUnderTest {
  const parameters = { [parameter]: { kind: 'formula', formula } as const };
  return theoremUnderTest(id, withParameters(theorem, parameters), library);
}
