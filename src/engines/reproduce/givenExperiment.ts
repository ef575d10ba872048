/**
 * Joins the runs that were planned on a given problem into an experiment, which is then run and fitted like any other.
 */

import { soleSymbol, symbolic } from '../../language/ir/formula.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import type { LoadedTheorem } from '../../model/simulation/setup/registry.ts';
import { theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { explainContradictions, findContradictions } from './curves/contradictions.ts';
import { type PlannedJob, resolutionOf, whyInconclusive } from './curves/runCurves.ts';
import { RunMonitor } from './curves/sampleRuns.ts';
import { evaluateValues } from './curves/standaloneMethod.ts';
import { type Case, type Experiment, type GivenExperiment, NO_BOUND } from './experiment/experiment.ts';
import { findAblation } from './plan/declaredExperiment.ts';

export interface ChangedExperiment extends GivenExperiment {
  /** The plan of the last point. */
  readonly last: PlannedJob;
  /** What the option `tune` has selected: for the legend, for the setting, and the values at an end of their range. */
  readonly tuned?: { readonly label?: string; readonly setting: string; readonly caveat: string | null };
  /** After the runs: describes an assumption of the user's function that is false at their iterates. */
  findContradiction(): string | undefined;
  /** After the runs: whether the method has never called the oracle of this part of the problem. */
  ignores(part: string): boolean;
}

type Heading = Pick<Experiment, 'spec' | 'swept' | 'values' | 'where' | 'law'>;

const OUTSIDE = 'a network is outside the hypotheses';
const ORACLES: Readonly<Record<string, 'sample' | 'prox' | 'network'>> = {
  batch: 'sample',
  noise: 'sample',
  penalty: 'prox',
  network: 'network',
};

/**
 * Builds the experiment from the planned runs.
 *
 * @param jobs - One for each value, or one for all values of k.
 * @param loaded - Missing for a method without a theorem.
 */
export function joinPoints(jobs: readonly PlannedJob[], heading: Heading, loaded?: LoadedTheorem): ChangedExperiment {
  const last = jobs.at(-1)!;
  const { shared, parts } = last;
  const bounded = jobs.find(({ plan }) => plan.claim && !plan.toGap)?.plan.claim;
  const claim = bounded ?? shared.claim ?? { ...NO_BOUND, left: symbolic(shared.measure!.symbol) };
  const monitors = jobs.map((job) => new RunMonitor(job));
  const cases = jobs.map((job, i) => ({ ...caseOf(job, claim), monitor: monitors[i] }));
  const underTest = cases.at(-1)!.underTest!;
  const original = loaded ? theoremUnderTest(loaded.id, loaded.theorem, loaded.library) : underTest;
  const isEstimated = parts.source === 'pilot run' || last.isApproximate;
  const accuracy = resolutionOf(shared.measure?.symbol ?? soleSymbol(claim.left) ?? '', parts.accuracy) || 0;
  return {
    ...heading,
    kind: 'given',
    last,
    original,
    claim,
    underTest,
    ablation: findAblation(original.theorem, heading.spec.without, heading.where),
    given: {
      isEstimated,
      accuracy,
      isSplit: parts.shards !== undefined,
      whyInconclusive: whyInconclusive(last),
      kappa: last.on.constants.L / last.on.constants.mu || Number.POSITIVE_INFINITY,
      remedy: parts.remedy,
    },
    casesAt: (value) => [cases.at(heading.swept === 'k' ? -1 : heading.values.indexOf(value))!],
    ignores: (part) => part in ORACLES && monitors.every(({ meter }) => !meter.calls[ORACLES[part]]),
    findContradiction() {
      const runs = jobs.map(({ plan }, i) => ({ plan, visited: monitors[i].visited }));
      const isDeclared = parts.source === 'function' && bounded !== undefined;
      return isDeclared ? explainContradictions(last.plan, findContradictions(runs)) : undefined;
    },
  };
}

function caseOf({ plan, parts, shared, standalone, on }: PlannedJob, claim: Claim): Case {
  const { id, theorem, library } = plan.underTest;
  const isOutside = theorem.training !== undefined && parts.source === 'pilot run';
  const hasBound = plan.claim === claim && !isOutside;
  const ofMeasure = shared.measure && { ...shared.measure, symbol: soleSymbol(claim.left)! };
  const measures = hasBound || !ofMeasure ? theorem.measures : [ofMeasure];
  const claims = [hasBound ? claim : { ...NO_BOUND, left: claim.left }];
  const reason = isOutside ? OUTSIDE : (plan.reason ?? (plan.toGap ? 'the theorem bounds the distance instead' : ''));
  const underTest = theoremUnderTest(id, { ...theorem, measures, claims }, library);
  return {
    ...plan.testCase,
    underTest,
    hasSplitRows: plan.hasSplitRows,
    ...(standalone && { methodValues: evaluateValues(standalone, { ...on.constants, ...plan.testCase.parameters }) }),
    ...(!hasBound && { whyNoBound: reason }),
  };
}
