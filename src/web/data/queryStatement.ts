/** Writes a user's query as a LaTeX theorem, in the same way as a theorem of the handbook. */

import { Typesetter } from '../../model/simulation/claimLatex.js';
import { conditionsBeyondRanges } from '../../model/simulation/hypotheses.js';
import type { TheoremUnderTest } from '../../model/simulation/prepareTestCase.js';
import { statedClaim } from '../../output/statement/statedClaim.js';
import { descriptionOf } from '../../output/statement/symbols.js';
import { citedLatex, symbolGlossary } from './cited.js';
import { typesetText } from './typesetText.js';

/** Returns the LaTeX, and HTML that explains the symbols that the user did not introduce. */
export function queryStatement({ theorem, library, id }: TheoremUnderTest): { latex: string; glossary: string } {
  const [claim] = theorem.claims;
  const { sentence, displayed, explained: symbols } = statedClaim(theorem, claim, library);
  const explained = symbols.filter((name) => descriptionOf(name, theorem));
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
