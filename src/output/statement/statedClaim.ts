/** Puts together the one presentation of a claim, in LaTeX. The page renders it as HTML, and notebooks as Markdown. */

import { DEFAULT_NOTATION } from '../../language/check/prelude.js';
import { conjuncts } from '../../language/ir/traverse.js';
import { nameLatex } from '../../language/print/latexLayout.js';
import type { Claim } from '../../model/definitions/claim.js';
import { standingOf } from '../../model/definitions/standing.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import { Typesetter } from '../../model/simulation/claimLatex.js';
import { conditionsBeyondRanges, isOfFamily } from '../../model/simulation/hypotheses.js';
import type { Library } from '../../model/simulation/registry.js';
import { type DisplayedClaim, displayedClaim } from './displayedClaim.js';
import { prose } from './prose.js';
import { type SentencePart, sentenceOf } from './sentence.js';
import { unexplained } from './symbols.js';
import { parameterLatex } from './typeset.js';

export interface StatedClaim {
  /** The assumptions in words, the update rule and its parameters. */
  readonly sentence: readonly SentencePart[];
  readonly displayed: DisplayedClaim;
  /** The symbols that the sentence does not introduce. */
  readonly explained: readonly string[];
}

export function statedClaim(theorem: Theorem, claim: Claim, library: Library): StatedClaim {
  const { claims, setting } = theorem;
  // The setting is stated only for the first claims, since later ones may concern another method or network.
  const isFirst = claim === claims[0] || claim === claims.find(({ expected }) => expected === 'holds');
  const sentence = sentenceOf(theorem, claim, library, isFirst ? setting : undefined);
  const displayed = displayedClaim(theorem, claim);
  return { sentence, displayed, explained: unexplained(theorem, claim, displayed, sentence) };
}

/** Typesets the parameters with their ranges or formulas, and the conditions among them. */
export function parameterHypotheses(theorem: Theorem): string[] {
  const typesetter = new Typesetter(theorem);
  return [
    ...Object.entries(theorem.parameters)
      .filter(([name]) => !isOfFamily(theorem, name))
      .map(([name, rule]) => parameterLatex(typesetter.symbol(name), rule, typesetter.formula)),
    ...(theorem.horizonHypothesis ? [horizonLatex(theorem.horizonHypothesis, theorem.notation)] : []),
    ...conditionsBeyondRanges(theorem).flatMap(conjuncts).map(typesetter.formula),
  ];
}

function horizonLatex([low, high]: readonly [number, number], { horizon } = DEFAULT_NOTATION): string {
  const T = nameLatex(horizon);
  if (low === high) return `${T} = ${low}`;
  return Number.isFinite(high) ? `${low} \\le ${T} \\le ${high}` : `${T} \\ge ${low}`;
}

/** Says where a claim comes from, as in 'published in Drori, Teboulle 2014, Theorem 3.1 (seen: arXiv v1)'. */
export function standingText(claim: Pick<Claim, 'standing' | 'proof'>, { works }: Library): string | undefined {
  const standing = standingOf(claim, works);
  if (standing?.kind === 'derived') return `derived by us${claim.proof ? ' and proved by machine' : ''}`;
  return standing && prose(standing.text).replace(/\.$/, '');
}
