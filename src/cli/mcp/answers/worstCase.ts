import { worstCase as solve } from '../../../api/handbook.js';
import { UnsupportedError } from '../../../common/errors.js';
import { verdictOf } from '../../../pep/evidence.js';
import type { WorstCase } from '../../../pep/worstCase.js';
import type { Questions } from '../protocol.js';
import { named, short } from './named.js';

/** The exact worst case after some steps, beside the bound. */
export async function worstCase(asked: Questions['worst_case']): Promise<Readonly<Record<string, unknown>>> {
  const { steps, set, claim } = asked;
  const { theorem, own } = await named(asked);
  try {
    return shown(solve(theorem, { ...own, horizon: steps, symbols: set, claim }));
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
    return { known: 'nothing', why: `there is no exact analysis: ${error.message}`, hint: '`check` tries the claim.' };
  }
}

function shown(found: WorstCase): Readonly<Record<string, unknown>> {
  const { id, claim, horizon, symbols, value, bound, boundOverWorst, classes, relaxed, reason, worstFunction } = found;
  return {
    id,
    claim,
    steps: horizon,
    over: classes.join(' + '),
    with: Object.fromEntries(Object.entries(symbols).map(([name, x]) => [name, short(x)])),
    worst: short(value),
    known: standing(found),
    bound: short(bound),
    boundOverWorst: short(boundOverWorst),
    // The solver's bracket alone refutes nothing: a run must show it.
    claimAtThisPoint: found.says === 'exact' || verdictOf(found) === 'holds' ? verdictOf(found) : 'inconclusive',
    ...(relaxed && found.says !== 'exact' ? { onlyAnUpperLimit: relaxed } : {}),
    ...(reason ? { reason } : {}),
    ...(worstFunction ? { worstFunction: functionOf(worstFunction) } : { whyNoFunction: found.whyNoFunction }),
  };
}

function standing({ says, limit, worstFunction }: WorstCase): string {
  const sentences: Record<WorstCase['says'], string> = {
    exact: 'exactly: a run attains what bounds it',
    'at most': `at most ${short(limit)}; no run is known that attains it`,
    'at least': `at least ${short(worstFunction?.simulated)}; nothing bounds it from the other side`,
    contradiction: 'not at all: a run and the solver contradict each other, please report it',
    unknown: 'not at all',
  };
  return sentences[says];
}

function functionOf({ scenario, dimension, simulated, replay }: NonNullable<WorstCase['worstFunction']>): object {
  return { scenario, dimension, measured: short(simulated), replay };
}
