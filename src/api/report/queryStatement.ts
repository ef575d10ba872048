import type { Subject } from '../../simulation/experiment.js';
import type { AskedStatement } from '../interactive/askProtocol.js';
import { citedLatex, lettersText } from './cited.js';
import { writtenClaim } from './displayedClaim.js';
import { mathml } from './mathml.js';
import { sentenceOf } from './sentence.js';
import { unexplained, wordsOf } from './symbols.js';
import { typesetText } from './typesetText.js';

/** A question, or its answer, as the page prints a theorem. */
export function askedStatement({
  theorem,
  library,
  id,
}: Subject): Pick<AskedStatement, 'sentence' | 'terms' | 'here' | 'latex'> {
  const [claim] = theorem.claims;
  const written = writtenClaim(theorem, claim);
  const sentence = sentenceOf(theorem, claim, library);
  const explained = unexplained(theorem, claim, written, sentence).filter((name) => wordsOf(name, theorem));
  return {
    sentence: sentence.map(({ text }) => typesetText(text)).join(''),
    terms: written.terms.map(({ latex }) => mathml(latex, { display: true })),
    here: typesetText(lettersText(explained, theorem)),
    latex: citedLatex(id, theorem, claim, { sentence, written, explained, library }),
  };
}
