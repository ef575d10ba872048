/** Describes the worst case that a formulated PEP stands for, as its certificate states it. */

import { formulaText } from '../../../language/print/formula.ts';
import { claimNumber } from '../../../model/simulation/cases/userTestCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import type { FormulatedPep } from '../formulate.ts';
import { readClaim } from '../query/readClaim.ts';
import { STARTS } from '../query/symbols.ts';
import type { CertificateStatement } from './certificate.ts';

/**
 * The convention on subgradients that a certificate states: each point has one subgradient, which is fixed in advance.
 */
const SUBGRADIENT = 'the same one whenever a point is asked about; after a proximal step, that of the step';
const CONDITIONS: Readonly<Record<string, string>> = {
  [STARTS[0]]: 'norm(x_0 - x*) <= D',
  [STARTS[1]]: 'f(x_0) - f* <= Delta',
};

/** Returns the statement of the certificate for a PEP. */
export function statementOf(
  underTest: TheoremUnderTest,
  { claim, symbols, classes, least, squared, measuredRight, functions, bound }: FormulatedPep,
): CertificateStatement {
  const stated = claimNumber(underTest, claim);
  const left = formulaText(stated.left);
  const right = formulaText(stated.right);
  const symbolsIn = readClaim(underTest, stated).usedSymbols;
  const sides = { none: left, ratio: `(${left}) / (${right})`, difference: `(${left}) - (${right}) + ${bound}` };
  return {
    id: underTest.id,
    claim,
    horizon: symbols.T,
    symbols,
    classes,
    terms: Math.max(1, functions.components.length),
    subgradient: SUBGRADIENT,
    start: [
      // If the PEP is normalized by the whole bound, D and Delta have no values.
      ...STARTS.filter((symbol) => symbolsIn.has(symbol) && symbol in symbols).map((symbol) => CONDITIONS[symbol]),
      ...(measuredRight === 'ratio' ? [`${right} <= 1`] : []),
    ],
    left: sides[measuredRight],
    bounds: squared ? 'left squared' : least ? 'minus left' : 'left',
  };
}
