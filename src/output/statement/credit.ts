/** Says whose claim it is and what supports it, for the page, the terminal, the notebooks and every copy. */

import type { Claim, WorstCaseClaim } from '../../model/definitions/claim.ts';
import { citation } from '../../model/definitions/reference.ts';
import { isCited, standingOf } from '../../model/definitions/standing.ts';
import { idOf } from '../../model/library/loadTheorem.ts';
import { prose } from './prose.ts';
import type { Stated } from './typesetTheorem.ts';

export interface Credit {
  /** Only a claim that is published, proved by machine or derived in writing is a theorem. */
  readonly kind: 'Theorem' | 'Conjecture' | 'False claim';
  /** The origin and the support, as in 'Drori, Teboulle 2014, Theorem 3.1; proved by machine'. */
  readonly text: string;
  /**
   * The same with the version that was seen and any remark, as in 'published in Drori, Teboulle 2014, Theorem 3.1
   * (seen: arXiv v1); proved by machine'. It is undefined if nothing is known beyond what the statement shows.
   */
  readonly inFull?: string;
}

/** What a check has found against a claim. */
export type Objection = 'refuted' | 'proof rejected';

export function creditOf(stated: Stated, claim: Claim | WorstCaseClaim, objection?: Objection): Credit {
  const { theorem, library } = stated;
  const cite = (source: string): string => prose(citation(source, library.works).short);
  if ('expected' in claim && claim.expected === 'violated') {
    const source = (claim.summary ?? '').replace(/^published: /, '');
    return { kind: 'False claim', text: source.startsWith('folklore') ? 'folklore' : `stated in ${cite(source)}` };
  }
  if (objection === 'refuted') return { kind: 'False claim', text: REFUTED, inFull: REFUTED };
  const { standing } = claim;
  const support = supportOf(claim, objection);
  const sentence = (text: string): string => prose(text).replace(/\.$/, '');
  if (isCited(standing)) {
    const source = cite(standing.source);
    const published = standing.seen ? source : `attributed to ${source}`;
    const origin = standing.differs ? `ours, extends ${source}` : published;
    const fullOrigin = sentence(standingOf({ standing }, library.works)!.text);
    return { kind: 'Theorem', text: `${origin}; ${support}`, inFull: `${fullOrigin}; ${support}` };
  }
  const sources = theorem.sources.map(cite).join('; ');
  // The author of a theorem outside the handbook is unknown.
  const origin = idOf(theorem) === undefined ? sources && `after ${sources}` : `ours${sources && `, after ${sources}`}`;
  const text = [origin, support].filter(Boolean).join('; ');
  const remark = standing?.kind === 'conjectured' && standing.remark;
  const isKnown = standing !== undefined || text !== UNPROVED;
  return {
    kind: support === UNPROVED ? 'Conjecture' : 'Theorem',
    text,
    inFull: isKnown ? text + (remark ? `: ${sentence(remark)}` : '') : undefined,
  };
}

const REFUTED = 'refuted by a counterexample';
const UNPROVED = 'not proved';

/** A cited claim without a proof here has one in its source. */
function supportOf(claim: Claim | WorstCaseClaim, objection?: Objection): string {
  if ('proof' in claim && claim.proof !== undefined && !objection) return 'proved by machine';
  if (isCited(claim.standing)) return 'no machine proof';
  return claim.standing?.kind === 'derived' ? 'derived in writing' : UNPROVED;
}
