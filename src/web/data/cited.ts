/** Writes a claim as a LaTeX theorem environment that a reader can copy. */

import type { Claim } from '../../model/definitions/claim.js';
import { citation } from '../../model/definitions/reference.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import { Typesetter } from '../../model/simulation/claimLatex.js';
import type { Library } from '../../model/simulation/registry.js';
import type { DisplayedClaim } from '../../output/statement/displayedClaim.js';
import type { SentencePart } from '../../output/statement/sentence.js';
import { descriptionOf } from '../../output/statement/symbols.js';

/** Returns a theorem environment with the hypotheses, the sources and an explanation of the remaining symbols. */
export function citedLatex(
  id: string,
  theorem: Theorem,
  { expected, standing }: Claim,
  { sentence, displayed, explained, library }: Cited,
): string {
  const published = standing?.kind === 'published' ? standing : undefined;
  const sources = published ? [published.source] : theorem.sources;
  const from = sources.map((source) => citation(source, library.works).text).join('; ');
  const name = expected === 'violated' ? 'Claim, which is false' : 'Theorem';
  const here = symbolGlossary(explained, theorem);
  const conditions = displayed.when.length > 0 ? ` \\quad \\text{when } ${displayed.when.join(',\\ ')}` : '';
  return [
    `% ${name}: ${theorem.title} (boundlab, ${id})`,
    `\\begin{theorem}[${published?.differs ? 'extends ' : ''}${from.replaceAll(/[[\]]/g, '')}]`,
    sentence
      .map(({ text }) => text)
      .join('')
      .trim(),
    `\\[ ${displayed.latex}${conditions}. \\]`,
    ...(here.length > 0 ? [`Here ${here}.`] : []),
    '\\end{theorem}',
  ].join('\n');
}

/** '$D$: distance from the start to the minimizer; ...' */
export function symbolGlossary(names: readonly string[], theorem: Theorem): string {
  const typesetter = new Typesetter(theorem);
  return names.map((name) => `$${typesetter.symbol(name)}$: ${descriptionOf(name, theorem)}`).join('; ');
}

interface Cited {
  readonly sentence: readonly SentencePart[];
  readonly displayed: DisplayedClaim;
  /** Names that the sentence does not introduce. */
  readonly explained: readonly string[];
  readonly library: Library;
}
