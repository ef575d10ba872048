/**
 * Defines an experiment, which shows that the rate of a theorem really occurs.
 *
 * An experiment sweeps one variable, such as the iteration k or the condition number, over several decades. Each value
 * is a point. The slope of the measured curve is then compared with the slope of the bound. There are three kinds:
 *
 *     kind        who chooses the problem and the sweep                    built by
 *     declared    a row of the survey, or the author of the theorem        declaredExperiment.ts
 *     planned     boundlab, from the assumptions and the bound             plan.ts
 *     given       the caller of `reproduce`, for example with a data set   givenExperiment.ts
 */

import { BoundlabError, UnsupportedError } from '../../../common/errors.ts';
import { literal } from '../../../language/ir/build.ts';
import { dimension, sameDimension } from '../../../language/ir/dimension.ts';
import { keysOfMeasure } from '../../../language/ir/formula.ts';
import { standardSymbol } from '../../../language/ir/symbolTable.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { CellClaim } from '../../../model/definitions/surveyPosition.ts';
import type { Ablation, DeclaredCase, Theorem } from '../../../model/definitions/theorem.ts';
import type { ExperimentSpec } from '../../../model/reader/fields/experimentSpec.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { pow } from '../../../numerics/pow.ts';
import { hasLinearRate } from '../bound/boundDecay.ts';
import type { CostMeter } from './cost.ts';
import type { Point } from './statistics.ts';

export type Experiment = DeclaredExperiment | PlannedExperiment | GivenExperiment;

/** What every experiment has. */
interface ExperimentBase {
  /** The labels of the axes, and what is measured at each point. */
  readonly spec: Partial<ExperimentSpec>;
  /** The location for error messages. */
  readonly where: string;
  /** The complete theorem. */
  readonly original: TheoremUnderTest;
  /** The theorem, reduced to the demonstrated claim and the measures that this claim needs. */
  readonly underTest: TheoremUnderTest;
  readonly claim: Claim;
  /** The name of the swept variable, and its values. */
  readonly swept: string;
  readonly values: readonly number[];
  /** Returns the test cases at one value, of which the hardest counts. In a sweep over k, the value is the horizon. */
  readonly casesAt: (value: number) => readonly Case[];
  /** A variant of the method that must exceed the bound. The field `without` names it. */
  readonly ablation?: Ablation;
  /** Set if no exponent describes the curve. */
  readonly law?: CellClaim['law'];
}

export interface DeclaredExperiment extends ExperimentBase {
  readonly kind: 'declared';
  /**
   * True for an experiment of the survey. The tests of the repository validate its constants, and show that the method
   * attains the rate of the bound on its problem.
   */
  readonly isAudited: boolean;
  /** True for a scaling cell of the survey, whose exponent must equal that of the bound. */
  readonly isScaling: boolean;
  /** Returns one point as it is written, so that its formulas can be evaluated on another problem. */
  readonly declaredAt: (value: number) => DeclaredCase;
}

export interface PlannedExperiment extends ExperimentBase {
  readonly kind: 'planned';
  /** A further value, for the case that lower-order terms of the bound still matter at the last one. */
  readonly next?: number;
  /** Whether `stepsTo` counts gradients instead of iterations, because the length of an epoch is tuned. */
  readonly countsGradients?: boolean;
}

export interface GivenExperiment extends ExperimentBase {
  readonly kind: 'given';
  readonly given: GivenProblem;
  readonly stoppingRule?: StoppingRule;
}

/** Ends a sweep early. It receives the points so far, and returns how many to keep, or undefined to go on. */
export type StoppingRule = (points: readonly Point[]) => number | undefined;

/** The properties of a given problem that limit the conclusions. */
export interface GivenProblem {
  /** Why an excess over the bound says nothing against the theorem. */
  readonly whyInconclusive?: string;
  /** Whether the constants or the measured values are only estimates, so that the bound is not tested. */
  readonly isEstimated: boolean;
  /** Below this value, the left side shows the error of a computed optimum. */
  readonly accuracy: number;
  /** Whether the components are workers, and not rows. */
  readonly isSplit: boolean;
  /** L/mu. It is infinite if the problem has no such constants. */
  readonly kappa: number;
  /** The option that is most likely to improve `kappa`. */
  readonly remedy?: string;
  /** The most iterations of a run whose length the user has not chosen. */
  readonly budget?: number;
}

/** The test case at one point. The optional fields are set on a given problem. */
export interface Case extends TestCase {
  /** The theorem with the problem and the values of this point, in place of that of the experiment. */
  readonly underTest?: TheoremUnderTest;
  /** Why the bound does not apply at this point. */
  readonly whyNoBound?: string;
  /** Set if the workers of a control must be given their own rows too. */
  readonly hasSplitRows?: boolean;
  /** The parameters of a method without a theorem. */
  readonly methodValues?: Readonly<Record<string, number>>;
  /** Counts the cost of the method's runs. */
  readonly monitor?: { readonly meter: CostMeter; watch(theorem: Theorem): Theorem };
}

/** No experiment fits a claim. The message is the reason. */
export class NoExperiment extends UnsupportedError {}

/** Stands for the claim of a curve without a bound. Only its left side is used. */
export const NO_BOUND: Claim = {
  left: literal(0),
  is: '<=',
  right: literal(0),
  assumes: [],
  quantifier: { kind: 'in-expectation' },
  expected: 'holds',
  nonNegative: false,
};

/** The fewest points to which a slope is fitted. */
export const FEWEST_POINTS = 4;

/** The number of runs at each point, unless an experiment declares another. */
export const DEFAULT_RUNS = 4;

/** Whether the experiment is one of the survey, whose problem the tests of the repository have checked. */
export const isAudited = (experiment: Experiment): boolean => experiment.kind === 'declared' && experiment.isAudited;

export const isScaling = (experiment: Experiment): boolean => experiment.kind === 'declared' && experiment.isScaling;

/** Whether the swept variable counts iterations. */
export const sweepsIterations = ({ swept }: Pick<Experiment, 'swept'>): boolean => swept === 'k' || swept === 'T';

/**
 * Whether all points come from one run. In a theorem about data, k is an input, so each point has its own test case.
 */
export const observesOneRun = ({ kind }: Theorem, swept: string): boolean => swept === 'k' && kind !== 'data';

/** Returns the theorem with the problem of one point. */
export const underTestOf = ({ underTest }: Pick<Experiment, 'underTest'>, testCase: Case): TheoremUnderTest =>
  testCase.underTest ?? underTest;

/** Whether the fit is a factor per iteration, and not an exponent: in one run, under a geometric bound. */
export const showsLinearRate = ({ claim, swept }: Pick<Experiment, 'claim' | 'swept'>): boolean =>
  swept === 'k' && hasLinearRate(claim);

export const isOfRuns = ({ quantifier }: Claim): boolean =>
  ['every-run', 'in-expectation', 'with-probability'].includes(quantifier.kind);

export const isUpperBound = (claim: Claim): boolean => claim.is === '<=' && isOfRuns(claim);

/** Whether a claim is a lower bound on every run, as in a counterexample. No slope is then fitted. */
export const isLowerBound = ({ is, quantifier }: Claim): boolean => is === '>=' && quantifier.kind === 'every-run';

/** Whether the bound has a value that could be exceeded. A claim with O(...) has only a slope. */
export const hasExplicitBound = ({ original, claim }: Experiment): boolean => original.theorem.claims.includes(claim);

/** Whether a symbol has the unit of 1/L. */
export const isStepSize = ({ symbolInfo }: Theorem, name: string): boolean =>
  sameDimension(dimension(standardSymbol(name, symbolInfo)?.unit ?? '1'), dimension('X^2/F'));

/**
 * Reduces a theorem to one claim. The measures of other claims are dropped, because one that evaluates f at every
 * iteration can dominate the cost.
 */
export function reduceToClaim({ id, theorem, library }: TheoremUnderTest, claim: Claim): TheoremUnderTest {
  const single: Theorem = {
    ...theorem,
    assumptions: [...theorem.assumptions, ...claim.assumes],
    claims: [claim],
  };
  const { mentioned } = theoremUnderTest(id, single, library);
  const measures = theorem.measures.filter(({ symbol }) => keysOfMeasure(symbol).some((key) => mentioned.has(key)));
  return theoremUnderTest(id, { ...single, measures }, library);
}

/** Returns a geometric progression from `first` to `last`. If both are integers, so are the distinct values. */
export function logSpaced(first: number, last: number, count: number): number[] {
  const values = Array.from({ length: count }, (_, i) =>
    i === count - 1 ? last : first * pow(last / first, i / (count - 1)),
  );
  return Number.isInteger(first) && Number.isInteger(last) ? [...new Set(values.map(Math.round))] : values;
}

/** Returns undefined if a computation rejects its input with a {@link BoundlabError}. */
export function unlessRejected<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

export function describeFailedCondition({ claim, swept }: Experiment, value: number): string {
  const condition = claim.when ? `: ${formulaText(claim.when, claim.notation)}` : '';
  return `the condition of the claim fails at ${swept} = ${Number(value.toPrecision(6))}${condition}`;
}
