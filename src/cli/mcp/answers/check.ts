import { check as judge } from '../../../api/check.js';
import { sidesText } from '../../../api/format/counterexample.js';
import { STAGES, type Stage } from '../../../simulation/theorem.js';
import type { Verdict } from '../../../testing/verdict.js';
import type { Questions } from '../protocol.js';
import { named, short } from './named.js';

/** A theorem judged, with what refutes it or how far the evidence goes. */
export async function check({ seed, ...asked }: Questions['check']): Promise<Readonly<Record<string, unknown>>> {
  const { theorem, own } = await named(asked);
  const verdict = judge(theorem, { ...own, seed });
  return { id: verdict.id, ...evidence(verdict) };
}

/** A verdict in short: the outcome, what it is worth, each claim, and the instance that refutes. */
export function evidence(verdict: Verdict): Readonly<Record<string, unknown>> {
  const { claims, stages, stageReasons, counterexample } = verdict;
  const open = STAGES.filter((stage) => stages[stage] === 'violated' || stages[stage] === 'inconclusive');
  return {
    verdict: verdict.verdict,
    means: meaning(verdict),
    claims: claims.map(({ statement, verdict: outcome, expected, tightness, reason, vacuous }) => ({
      claim: statement,
      verdict: outcome,
      ...(expected === 'violated' ? { expected: 'violated: a claim that is published, or told, and false' } : {}),
      largestRatio: short(tightness),
      reason,
      ...(vacuous ? { vacuous: `never below ${vacuous}, known before the first step` } : {}),
    })),
    ...(counterexample ? { counterexample: refuting(counterexample) } : {}),
    evidence: STAGES.filter((stage) => stages[stage] === 'holds'),
    ...(open.length > 0 && verdict.verdict !== 'violated'
      ? { open: Object.fromEntries(open.map((stage) => [stage, stageReasons[stage] ?? stages[stage]])) }
      : {}),
  };
}

function refuting(found: NonNullable<Verdict['counterexample']>): object {
  const { claim, scenario, instance, params, at, digits, replay } = found;
  return { claim, ...sidesText(found), at, scenario, params, instance, digits, replay };
}

const PLACES: readonly (readonly [Stage, string])[] = [
  ['search', 'an adversarial search'],
  ['worstCase', 'exact worst cases at a few horizons'],
];

/** What a verdict is worth, so that nobody has to guess. */
function meaning({ verdict, expected, stages, scenarios, claims }: Verdict): string {
  if (verdict === 'violated')
    return `False${expected === 'violated' ? ', as is known' : ''}: the counterexample satisfies every assumption and breaks the claim.`;
  if (verdict === 'inconclusive')
    return `Not decided: ${claims.find((claim) => claim.verdict === 'inconclusive')?.reason ?? 'see the claims'}.`;
  if (stages.proof === 'holds') return 'True: proved for every k and every value of the parameters.';
  const comparisons = scenarios.reduce((sum, scenario) => sum + scenario.comparisons, 0);
  const others = PLACES.flatMap(([stage, what]) => (stages[stage] === 'holds' ? [what] : []));
  return `Not refuted by ${[`${comparisons} comparisons on ${scenarios.length} families of problems`, ...others].join(', ')}. That is evidence, no proof: \`prove\` looks for one.`;
}
