/** Writes a user's query as a LaTeX theorem, in the same way as a theorem of the handbook. */

import { Typesetter } from '../../model/simulation/claimLatex.js';
import { conditionsBeyondRanges } from '../../model/simulation/hypotheses.js';
import type { TheoremUnderTest } from '../../model/simulation/prepareTestCase.js';
import { citedLatex, symbolGlossary } from './cited.js';
import { displayedClaim } from './displayedClaim.js';
import { sentenceOf } from './sentence.js';
import { descriptionOf, unexplained } from './symbols.js';
import { typesetText } from './typesetText.js';

/** Returns the LaTeX, and HTML that explains the symbols that the user did not introduce. */
export function queryStatement({ theorem, library, id }: TheoremUnderTest): { latex: string; glossary: string } {
  const [claim] = theorem.claims;
  const displayed = displayedClaim(theorem, claim);
  const sentence = sentenceOf(theorem, claim, library);
  const explained = unexplained(theorem, claim, displayed, sentence).filter((name) => descriptionOf(name, theorem));
  const typesetter = new Typesetter(theorem);
  const when = [
    ...displayed.when,
    ...conditionsBeyondRanges(theorem).map((condition) => typesetter.formula(condition)),
  ];
  return {
    latex: citedLatex(id, theorem, claim, { sentence, displayed: { ...displayed, when }, explained, library }),
    glossary: typesetText(symbolGlossary(explained, theorem)),
  };
}
