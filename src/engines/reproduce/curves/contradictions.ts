/** Tests the assumptions that a user declares for a function, at iterates of the runs on it. */

import { formatNumber } from '../../../common/layout.ts';
import { testAssumption } from '../../../model/simulation/cases/validateScenario.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { impliedProperties, requirementsOf } from '../../../model/simulation/setup/registry.ts';
import { stream } from '../../../numerics/random.ts';
import type { RunPlan } from '../plan/planRun.ts';
import type { SampledRuns } from './sampleRuns.ts';

/** The facts that the user does not declare. */
const BY_CONSTRUCTION = [
  'unbiased',
  'uniform-sampling',
  'finite-sum',
  'constrained',
  'bounded-set',
  'linearly-minimizable',
];

/** Returns a description of each declared assumption that is false, by its name. Finding none is not a proof. */
export function findContradictions(all: readonly Pick<SampledRuns, 'plan' | 'visited'>[]): Map<string, string> {
  const found = new Map<string, string>();
  // An expectation takes hundreds of mini-batches, so the noise is tested along one run.
  const noisy = all.find(({ plan }) => plan.testCase.instance.noise);
  for (const runs of all) {
    const { underTest, testCase } = runs.plan;
    const { problem, noise } = buildSetup(underTest, testCase.instance);
    const testPoints = runs.visited.filter((x) => x.every(Number.isFinite));
    const setup = { problem: { ...problem!, testPoints }, noise };
    // The constants of added noise are certified.
    const facts = { ...problem!.facts, ...(runs === noisy && noise!.float64 && noise!.facts) };
    for (const [fact, values] of Object.entries(facts)) {
      if (BY_CONSTRUCTION.includes(fact)) continue;
      const [property, target = ''] = fact.split('@');
      const assumption = underTest.library.assumptions[property];
      if (found.has(fact) || !testAssumption(assumption, setup, values, stream('declared', fact), target)) continue;
      const constants = values.map((value, i) => `${assumption.constants![i].symbol} = ${formatNumber(value)}`);
      const conditions = assumption.holds?.map(({ text }) => text).join(' and ');
      const name = constants.length > 0 ? `${fact} with ${constants.join(', ')}` : fact;
      found.set(fact, conditions ? `${name}: ${conditions} is false at its iterates` : name);
    }
  }
  return found;
}

/** Describes the contradictions, if the assumptions of a theorem do not follow from the remaining declarations. */
export function explainContradictions({ underTest, testCase }: RunPlan, found: ReadonlyMap<string, string>) {
  if (found.size === 0) return undefined;
  const { id, theorem, library } = underTest;
  const { problem, noise } = buildSetup(underTest, testCase.instance);
  const remaining = Object.keys({ ...problem!.facts, ...noise?.facts }).filter((fact) => !found.has(fact));
  const implied = impliedProperties(library, remaining);
  if (requirementsOf(library, theorem, id).every(({ requirement }) => implied.has(requirement.fact))) return undefined;
  return `a run contradicts your assumption ${[...found.values()].join('; ')}`;
}
