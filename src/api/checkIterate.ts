/**
 * The use case `checkIterate`: tests whether a point that the user's own solver computed satisfies a theorem's bound.
 *
 * The theorem's method is replaced by one that replays the user's iterates. Everything that the user did not supply,
 * such as a momentum vector, is "withheld": a placeholder throws `Withheld` if a claim reads it.
 */

import { InstanceError, UnsupportedError } from '../common/errors.js';
import { formatOf } from '../diagnostics/optimizers/floatPrecision.js';
import { comparisonRecords } from '../simulation/comparisonRecords.js';
import { claimStatement } from '../simulation/describe.js';
import { effortOf } from '../simulation/effort.js';
import {
  buildSetup,
  claimFormulas,
  type TestCase,
  type TheoremUnderTest,
  theoremUnderTest,
} from '../simulation/experiment.js';
import type { Measure } from '../simulation/measure.js';
import type { Method, Step, Views } from '../simulation/method.js';
import { catchUnsupported, TestRunner } from '../simulation/testRunner.js';
import type { Claim } from '../simulation/theorem.js';
import { claimNumber } from '../simulation/userTestCase.js';
import { decide } from '../testing/confirm.js';
import { describeCase } from '../testing/describeTestCase.js';
import type { CaseDescription, Outcome } from '../testing/verdict.js';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.js';
import { expectDimension, type ProblemReference } from './problems.js';
import { expectDeterministicSetting, testCaseOn } from './testProblems.js';
import { measuresIn, observeKnown, WITHHELD, WITHHELD_VECTOR, Withheld } from './withheldIterates.js';

/** The problem and the iterates that {@link checkIterate} tests. */
export interface CheckIterateOptions extends UserDefinitions {
  /** A result of `testProblems` or `draw`. */
  readonly problem: ProblemReference & { readonly set?: Readonly<Record<string, number>> };
  /** The number of iterations that the solver made. */
  readonly k: number;
  /** The last iterates in order, ending with x_k. A claim about a minimum or an average needs all of x_1, ..., x_k. */
  readonly iterates: readonly (readonly number[])[];
  /** Values of the parameters that the theorem does not prescribe, and of T. Default: those of the problem. */
  readonly set?: Readonly<Record<string, number>>;
  /** The index of the claim. Default: every claim that can be evaluated from the iterates. */
  readonly claimIndex?: number;
}

/** Both sides of one claim at the user's iterate. */
export interface IterateComparison {
  readonly index: number;
  readonly statement: string;
  readonly verdict: Outcome;
  readonly measured: number;
  readonly bound: number;
  /** Set if an iterate or a side of the claim is not finite. */
  readonly reason?: string;
}

/** The result of {@link checkIterate}: the verdict, and both sides of each claim. */
export interface IterateCheck {
  readonly schema: 'boundlab/iterate@1';
  readonly id: string;
  readonly k: number;
  /** For this problem and iteration only. `violated` also if an iterate is not finite. */
  readonly verdict: Outcome;
  readonly claims: readonly IterateComparison[];
  readonly instance: unknown;
  readonly description: CaseDescription;
}

/**
 * Compares both sides of a theorem's claims at the k-th iterate of an implementation. An excess that rounding can explain is not
 * a violation; iterates in float32 get the allowance of that format.
 *
 * @throws {@link InstanceError} if the problem violates the hypotheses, or no claim can be evaluated at k.
 * @example
 * const [problem] = testProblems('momentum/nesterov-convex', { count: 1 });
 * const iterates = runMethod(nesterov({ eta: 1 / problem.constants.L }), oracles(problem).gradient, problem.start, 20);
 * checkIterate('momentum/nesterov-convex', { problem, k: 20, iterates: [iterates[20]] }).verdict; // 'holds'
 */
export function checkIterate(theorem: TheoremInput, options: CheckIterateOptions): IterateCheck {
  const loaded = resolveTheorem(theorem, options, ['problem', 'k', 'iterates', 'set', 'claimIndex']);
  const underTest = theoremUnderTest(loaded.id, loaded.theorem, loaded.library);
  const { problem, k, iterates = [], claimIndex } = options;
  if (!problem || !(iterates.length > 0 && iterates.length <= k + 1))
    throw new InstanceError({ where: 'options', problem: 'give `problem`, `k`, and from 1 to k + 1 iterates' });
  const set = { ...problem.set, ...options.set };
  expectDeterministicSetting(underTest, set);
  const testCase = testCaseOn(underTest, problem, { T: k, ...set });
  if (k > testCase.parameters.T)
    throw new InstanceError({ where: 'k', expected: `at most the horizon T = ${set.T}`, received: String(k) });
  for (const x of iterates) expectDimension(x, buildSetup(underTest, testCase.instance).objective!.dim);
  const selected = claimIndex === undefined ? underTest.theorem.claims : [claimNumber(underTest, claimIndex)];
  const results = selected
    .filter(({ expected }) => expected === 'holds' || claimIndex !== undefined)
    .map((claim) => catchUnsupported(() => compareAt(underTest, claim, testCase, k, iterates)));
  const claims = results.filter((result): result is IterateComparison => !(result instanceof UnsupportedError));
  if (claims.length === 0)
    throw new InstanceError({
      where: `theorem ${underTest.id}`,
      problem: (results[0] as UnsupportedError | undefined)?.reason ?? 'the theorem has only known false claims',
    });
  const verdict = (['violated', 'inconclusive'] as const).find((bad) => claims.some((claim) => claim.verdict === bad));
  return {
    schema: 'boundlab/iterate@1',
    ...{ id: underTest.id, k, verdict: verdict ?? 'holds', claims },
    instance: testCase.instance,
    description: describeCase(underTest, testCase),
  };
}

/**
 * Compares both sides of one claim at iteration k.
 *
 * @throws {@link UnsupportedError} if the claim cannot be evaluated from these iterates.
 */
function compareAt(
  { id, theorem, library }: TheoremUnderTest,
  claim: Claim,
  testCase: TestCase,
  k: number,
  iterates: CheckIterateOptions['iterates'],
): IterateComparison {
  const statement = claimStatement(claim);
  const header = { index: theorem.claims.indexOf(claim), statement };
  if (claim.quantifier.kind !== 'every-run') throw new UnsupportedError(`"${statement}" is not about a single iterate`);
  if (!iterates.every((x) => x.every(Number.isFinite)))
    return {
      ...header,
      verdict: 'violated',
      measured: Number.NaN,
      bound: Number.NaN,
      reason: 'the iterate is not finite',
    };
  const first = k + 1 - iterates.length;
  const method = recordedMethod(theorem.method!, first, iterates);
  const runnerWith = (measures: readonly Measure[]): TestRunner =>
    new TestRunner(theoremUnderTest(id, { ...theorem, method, measures, claims: [claim] }, library), 1, effortOf({}));
  const entry = { testCase, scenario: 'iterates', origin: 'case' } as const;
  const rowsAtK = (runner: TestRunner) =>
    comparisonRecords(runner, claim, entry, { run: 0, mode: 'every-run', step: k });
  const measures = measuresIn(theorem, claimFormulas(claim));
  const isKnown = (step: number): boolean => step === 0 || step >= first;
  try {
    rowsAtK(
      runnerWith(
        measures.map((measure) => ({
          ...measure,
          start: (view) => observeKnown(measure, view, isKnown),
          startWithRounding: undefined,
        })),
      ),
    );
  } catch (error) {
    if (!(error instanceof Withheld)) throw error;
    const needs = first > 1 ? 'earlier iterates; pass all of x_1, ..., x_k' : 'variables of the method other than x';
    throw new UnsupportedError(`"${statement}" depends on ${needs}`);
  }
  const runner = runnerWith(measures);
  const records = rowsAtK(runner).sort((a, b) => b.comparison.ratio - a.comparison.ratio);
  if (records.length === 0) throw new UnsupportedError(`"${statement}" does not apply at k = ${k}`);
  const suspects = records.filter(({ comparison }) => ['violated', 'undefined'].includes(comparison.outcome));
  const decision = suspects.length > 0 ? decide(runner, claim, suspects, 'every-run') : undefined;
  const { left: measured, right: bound } = (suspects[0] ?? records[0]).comparison;
  // With finite sides, an undecided excess is of the size of the rounding errors.
  if (decision?.outcome === 'unknown' && !Number.isFinite(measured - bound))
    return { ...header, verdict: 'inconclusive', measured, bound, reason: decision.reason };
  return { ...header, verdict: decision?.outcome === 'violated' ? 'violated' : 'holds', measured, bound };
}

/** A method that visits the given iterates from iteration `first` on, and withholds the other variables of the original. */
function recordedMethod(original: Method, first: number, iterates: CheckIterateOptions['iterates']): Method {
  const { title, latex, parameters } = original;
  // `spacing` is the relative rounding error of the iterates. If they all fit a shorter format than float64, that of
  // float32 is assumed. A coarser one is not, since a float64 solver can return round numbers too.
  const spacing = formatOf(iterates.flat()) ? 2 ** -23 : Number.EPSILON;
  return {
    ...{ title, latex, parameters },
    outside: { spacing: () => spacing, together: () => undefined },
    init(context, values) {
      const { name, coordinates } = context.space;
      if (name !== 'float64') throw new UnsupportedError('the iterates are known to float64 accuracy only');
      const started = original.init(context, values);
      const views = new Proxy(typeof started === 'function' ? {} : started.views, {
        get: (all, name: string) => withhold(all[name]),
      });
      const step: Step = (x, k) => {
        const next = iterates[k + 1 - first];
        if (next) coordinates.write(x, next.map(coordinates.field.of));
      };
      return { step, views };
    },
  };
}

function withhold(view: Views[string] | undefined): Views[string] | undefined {
  if (Array.isArray(view)) return view.map(withhold) as Views[string];
  return view && (typeof view === 'function' ? WITHHELD : WITHHELD_VECTOR);
}
