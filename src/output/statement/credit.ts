/** Says whose claim it is, in the same words wherever a source is named. */

import type { Claim, WorstCaseClaim } from '../../model/definitions/claim.ts';
import { citation } from '../../model/definitions/reference.ts';
import { isCited, standingOf } from '../../model/definitions/standing.ts';
import { idOf } from '../../model/library/loadTheorem.ts';
import { prose } from './prose.ts';
import type { Stated } from './typesetTheorem.ts';

export interface Credit {
  /** Only a claim that is published, proved by machine or derived in writing is a theorem. */
  readonly kind: 'Theorem' | 'Conjecture' | 'False claim';
  /** For example 'Drori, Teboulle 2014, Theorem 3.1', or 'ours, after Zhou and others 2018; proved by machine'. */
  readonly text: string;
}

/** @param isRefuted - Whether a check has found a counterexample. */
export function creditOf(
  { theorem, library: { works } }: Stated,
  claim: Claim | WorstCaseClaim,
  isRefuted = false,
): Credit {
  const cite = (source: string): string => prose(citation(source, works).short);
  const standing = standingOf(claim, works);
  if ('expected' in claim && claim.expected === 'violated') {
    const source = (claim.summary ?? '').replace(/^published: /, '');
    return { kind: 'False claim', text: source.startsWith('folklore') ? 'folklore' : `stated in ${cite(source)}` };
  }
  if (isRefuted) return { kind: 'False claim', text: 'refuted by a counterexample' };
  if (isCited(standing)) {
    const source = cite(standing.source);
    const published = standing.seen ? source : `attributed to ${source}`;
    return { kind: 'Theorem', text: standing.differs ? `ours, extends ${source}` : published };
  }
  const sources = theorem.sources.map(cite).join('; ');
  // The author of a theorem outside the handbook is unknown.
  const origin = idOf(theorem) === undefined ? sources && `after ${sources}` : `ours${sources && `, after ${sources}`}`;
  const isProved = 'proof' in claim && claim.proof !== undefined;
  const support = isProved ? 'proved by machine' : standing?.kind === 'derived' ? 'derived in writing' : 'not proved';
  return {
    kind: support === 'not proved' ? 'Conjecture' : 'Theorem',
    text: [origin, support].filter(Boolean).join('; '),
  };
}

/** Adds what was compared and proved, as in 'published in Drori, Teboulle 2014, Theorem 3.1 (seen: arXiv v1)'. */
export function standingText(stated: Stated, claim: Claim | WorstCaseClaim): string | undefined {
  if ('expected' in claim && claim.expected === 'violated') return undefined;
  const standing = standingOf(claim, stated.library.works);
  if (isCited(standing)) return prose(standing.text).replace(/\.$/, '');
  if (!standing && idOf(stated.theorem) === undefined && stated.theorem.sources.length === 0) return undefined;
  const remark = claim.standing?.kind === 'conjectured' && claim.standing.remark;
  return creditOf(stated, claim).text + (remark ? `: ${prose(remark).replace(/\.$/, '')}` : '');
}
