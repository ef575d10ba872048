/** Typesets a user's query in the same way as a theorem of the handbook. */

import { mathml } from '../../common/mathml.js';
import type { TheoremUnderTest } from '../../simulation/experiment.js';
import type { QueryStatement } from '../session/askProtocol.js';
import { citedLatex, symbolGlossary } from './cited.js';
import { displayedClaim } from './displayedClaim.js';
import { sentenceOf } from './sentence.js';
import { descriptionOf, unexplained } from './symbols.js';
import { typesetText } from './typesetText.js';

/** Returns the sentence, the formula, the explanation of symbols and the LaTeX of a query. */
export function queryStatement({
  theorem,
  library,
  id,
}: TheoremUnderTest): Pick<QueryStatement, 'sentence' | 'terms' | 'here' | 'latex'> {
  const [claim] = theorem.claims;
  const displayed = displayedClaim(theorem, claim);
  const sentence = sentenceOf(theorem, claim, library);
  const explained = unexplained(theorem, claim, displayed, sentence).filter((name) => descriptionOf(name, theorem));
  return {
    sentence: sentence.map(({ text }) => typesetText(text)).join(''),
    terms: displayed.terms.map(({ latex }) => mathml(latex, { display: true })),
    here: typesetText(symbolGlossary(explained, theorem)),
    latex: citedLatex(id, theorem, claim, { sentence, displayed, explained, library }),
  };
}
