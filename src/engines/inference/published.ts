/** Compares the bound that a theorem states with the worst cases that `ask` has computed for it. */

import { maxOf } from '../../common/arrays.ts';
import { BoundlabError, UnsupportedError } from '../../common/errors.ts';
import { confirmedVerdict } from '../pep/compareWithBound.ts';
import type { Symbols } from '../pep/query/symbols.ts';
import { worstCase } from '../pep/worstCase.ts';
import type { Answer, PublishedBound } from './answer.ts';
import { printed } from './answer.ts';
import type { Question } from './query.ts';
import { EQUAL } from './values.ts';

/** At most this many sample points are searched for a counterexample. */
const MAX_CANDIDATES = 3;

/** Adds the field `published` to the answer about a claim that has no `?`. */
export function comparePublished(question: Question, answer: Answer, displayName?: string): Answer {
  const { published: bound, underTest, claim } = question;
  if (bound === undefined || answer.values.length === 0) return answer;
  const values = [...answer.values, ...(answer.numbers ?? [])];
  const candidates = values.filter(({ exceedsBound }) => exceedsBound).sort((a, b) => a.k - b.k);
  let counterexample: PublishedBound['counterexample'];
  // Not every k is sampled, so the first violation may come earlier.
  for (const { k: last, at } of candidates.slice(0, MAX_CANDIDATES))
    for (let k = 1; k <= last; k++) counterexample ??= findCounterexample(question, at, k, displayName);
  const ratios = answer.values.map(({ slack }) => slack!);
  const verdict = counterexample ? 'violated' : candidates.length > 0 ? 'inconclusive' : 'holds';
  const tight = verdict === 'holds' && ratios.every((ratio) => Math.abs(ratio - 1) <= EQUAL);
  const { expected } = underTest.theorem.claims[claim];
  return {
    ...answer,
    published: {
      bound: printed(bound, question),
      slack: maxOf(ratios),
      verdict,
      expected,
      tight,
      counterexample,
    },
  };
}

function findCounterexample(
  { underTest, claim }: Question,
  at: Symbols,
  k: number,
  displayName?: string,
): PublishedBound['counterexample'] {
  try {
    const worst = worstCase(underTest, { horizon: k, claim, symbols: at }, { construct: true, displayName });
    if (confirmedVerdict(worst) !== 'violated') return undefined;
    const { simulated, replay } = worst.worstFunction!;
    return { k, at, measured: simulated, bound: worst.bound, replay };
  } catch (error) {
    // The claim may not apply to this k.
    if (error instanceof UnsupportedError || error instanceof BoundlabError) return undefined;
    throw error;
  }
}
