/** The use case `show`: the statement of a theorem, with a few of its worst cases. */

import { maxOf } from '../common/arrays.ts';
import { type Control, reporter } from '../common/control.ts';
import { BoundlabError } from '../common/errors.ts';
import { mathText } from '../common/mathText.ts';
import { WORK_PER_SECOND, withBudget } from '../common/work.ts';
import { testDraw } from '../engines/check/testDraw.ts';
import { isQuestion } from '../engines/inference/unknown.ts';
import { previewWorstCases, type WorstCasePreview } from '../engines/pep/evidence.ts';
import { runLine } from '../engines/testing/confirm/counterexample.ts';
import type { Citation } from '../model/definitions/reference.ts';
import type { DeclaredCase } from '../model/definitions/theorem.ts';
import { type Tier, tierOf } from '../model/library/loadTheorem.ts';
import { caseEntries } from '../model/simulation/cases/testCasePool.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../model/simulation/setup/theoremUnderTest.ts';
import { claimStatement, quantifierText } from '../model/simulation/text/describe.ts';
import { type Statement, statementOf } from '../model/simulation/text/statementData.ts';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.ts';

/** The result of {@link show}: a theorem's statement, assumptions and sources as plain data. */
export interface TheoremDescription extends Omit<Statement, 'claims' | 'sources' | 'tightCases'>, WorstCasePreview {
  readonly schema: 'boundlab/show@2';
  /** Missing for a theorem outside the handbook. */
  readonly tier?: Tier;
  /** The method and the claims as they were understood, with all indices and initial values written out. */
  readonly reading: readonly string[];
  /** `quantifierText` is a phrase such as 'in expectation'. */
  readonly claims: readonly (Statement['claims'][number] & { readonly quantifierText: string })[];
  readonly sources: readonly (Omit<Citation, 'work'> & { readonly reference?: Citation['work'] })[];
  /** The theorem's examples. They need not attain a bound. */
  readonly tightCases: readonly (Statement['tightCases'][number] & ExampleRun)[];
}

interface ExampleRun {
  /** The command that runs the example. */
  readonly command: string;
  /** The largest measured/bound among the true inequalities. It is missing if a short run does not determine it. */
  readonly ratio?: number;
}

const WORK_PER_EXAMPLE = 0.05 * WORK_PER_SECOND;

/** Measures how close an example comes to a bound. Showing a theorem never starts an external program. */
function measureExample(underTest: TheoremUnderTest, example: DeclaredCase): number | undefined {
  const { theorem } = underTest;
  if (isQuestion(theorem) || theorem.method?.external) return undefined;
  try {
    const [entry] = caseEntries(underTest, [example]);
    const results = withBudget(WORK_PER_EXAMPLE, () => testDraw(underTest, 1, entry)).value;
    const ratios = results
      .filter(({ claim }) => theorem.claims[claim].is !== '=')
      .flatMap(({ tallies }) => [...tallies.values()].map(({ maxRatio }) => maxRatio));
    const largest = maxOf(ratios);
    return largest > 0 && Number.isFinite(largest) ? largest : undefined;
  } catch (error) {
    // `check` reports an example that cannot be run.
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

/** Returns the statement of a theorem, and its claims as they were written. Unlike {@link show}, it solves no PEP. */
export function statement(
  input: TheoremInput,
  options: UserDefinitions = {},
): Statement & { statements: string[]; reading: readonly string[] } {
  const { id, theorem, library } = resolveTheorem(input, options, []);
  return {
    ...statementOf(id, theorem, library),
    statements: theorem.claims.map(claimStatement),
    reading: theorem.reading(),
  };
}

/**
 * Describes a theorem: its claims, assumptions, method and sources, and its worst cases after a few iterations.
 *
 * @throws {@link DefinitionError} if the id is not in the handbook.
 * @example
 * show('gd/pl-linear').assumptions.map(({ text }) => text);
 */
export function show<Id extends string>(
  input: TheoremInput<Id>,
  options: UserDefinitions = {},
  control?: Control,
): TheoremDescription {
  const { id, theorem, library, displayName } = resolveTheorem(input, options, []);
  const statement = statementOf(id, theorem, library);
  const underTest = theoremUnderTest(id, theorem, library);
  reporter(control)('worst case (PEP)');
  return {
    schema: 'boundlab/show@2',
    ...statement,
    summary: statement.summary && mathText(statement.summary),
    tier: tierOf(theorem),
    reading: theorem.reading(),
    claims: statement.claims.map((claim, i) => ({
      ...claim,
      quantifierText: quantifierText(theorem.claims[i].quantifier, theorem.notation),
    })),
    sources: statement.sources.map(({ work, ...citation }) => ({ ...citation, reference: work })),
    tightCases: statement.tightCases.map((testCase, i) => ({
      ...testCase,
      command: runLine(displayName, testCase),
      ratio: measureExample(underTest, theorem.tight[i]),
    })),
    ...(isQuestion(theorem)
      ? { worstCases: [], whyNoWorstCases: 'the theorem has a ?, which `boundlab ask` answers' }
      : previewWorstCases(underTest)),
  };
}
