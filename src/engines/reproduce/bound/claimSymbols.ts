/**
 * Says what each name in a displayed claim stands for. It follows the author's text, since the IR has lost some names.
 */

import { ownValue } from '../../../common/records.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { standardSymbol } from '../../../language/ir/symbolTable.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { LIBRARY_MEASURES } from '../../../model/reader/subjects/libraryQuantities.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import {
  claimStatement,
  inEngineSymbols,
  parameterText,
  writtenText,
} from '../../../model/simulation/text/describe.ts';

/** The reader gives these counts their standard meaning, even if a theorem limits them like parameters. */
const COUNTS = ['k', 'T', 'n', 'd'];

const listWords = (text: string): string[] => text.match(/\p{L}[\p{L}\d]*/gu) ?? [];

/** Returns a line such as 'start = 2*Delta/(eta*k)' or 'eta: step size' for each name in a claim and in these lines. */
export function defineSymbols(underTest: TheoremUnderTest, claim: Claim): string[] {
  const { theorem } = underTest;
  const names = new Set(listWords(claimStatement(claim)));
  const lines: string[] = [];
  for (const name of names) {
    const [symbol] = Object.keys(inEngineSymbols(theorem, { [name]: 0 }));
    const equation = findEquation(theorem, symbol);
    const description = describeSymbol(underTest, claim, symbol);
    if (equation ?? description) lines.push(equation ?? `${name}: ${description}`);
    for (const word of listWords(equation ?? '')) names.add(word);
  }
  return lines;
}

function findEquation(theorem: Theorem, symbol: string): string | undefined {
  const { definitions, parameters, notation } = theorem;
  const text = (formula: Expr): string => writtenText(theorem, formulaText(formula, notation));
  const lines = ownValue(definitions, symbol)?.map(
    ({ target, value }) => `${text(target)} ${value.op === 'draw' ? '~' : '='} ${text(value)}`,
  );
  const rule = ownValue(parameters, symbol);
  return lines?.join(', ') ?? (rule?.kind === 'formula' ? parameterText(symbol, rule, notation) : undefined);
}

/** Returns the standard meaning of a symbol. A parameter of a user, such as `rho` or `beta`, has none. */
function standardMeaning({ id, theorem, library }: TheoremUnderTest, symbol: string): string | undefined {
  const isDeclared = Object.hasOwn(theorem.parameters, symbol) && !COUNTS.includes(symbol);
  return isDeclared && library.userTheorems?.includes(id) ? undefined : standardSymbol(symbol, {})?.description;
}

/** Describes a symbol. Its standard meaning comes last: under `pl(mu)`, mu is not the strong convexity. */
function describeSymbol(underTest: TheoremUnderTest, claim: Claim, symbol: string): string | undefined {
  const { symbolInfo, measures, assumptions, method, parameters } = underTest.theorem;
  const given = ownValue(symbolInfo, symbol)?.description;
  const titleOf = (name: string) =>
    (measures.find((measure) => measure.symbol === name) ?? LIBRARY_MEASURES.get(name))?.title;
  const atStart = symbol.endsWith('0') && titleOf(symbol.slice(0, -1));
  const assumption = [...assumptions, ...claim.assumes].find(({ symbols }) => symbols.includes(symbol));
  const variable = method?.checked?.variables.find(
    ({ name, role }) => name === symbol && (role === 'state' || role === 'local'),
  );
  const descriptions = [
    // In a theorem about data, a parameter without a description has its name as a placeholder.
    given === symbol ? 'parameter' : given,
    assumption && `constant of ${assumption.text}`,
    variable && (variable.symbol === 'x' ? 'iterate' : 'variable of the method'),
    titleOf(symbol),
    atStart && `initial ${atStart}`,
    standardMeaning(underTest, symbol),
    Object.hasOwn(parameters, symbol) && 'parameter',
  ];
  return descriptions.find((description) => typeof description === 'string');
}
