/**
 * Explains the symbols of a claim that the sentence before its formula (sentence.ts) does not introduce. A measure is a
 * symbol for a quantity observed in a run, such as `gap`.
 */

import { freeSymbols, keysOfMeasure } from '../../language/ir/formula.js';
import { standardSymbol } from '../../language/ir/symbolTable.js';
import type { Claim } from '../../model/definitions/claim.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import type { Requirement } from '../../model/problems/assumption.js';
import { Typesetter } from '../../model/simulation/claimLatex.js';
import { isOfFamily } from '../../model/simulation/hypotheses.js';
import type { DisplayedClaim } from './displayedClaim.js';
import { prose } from './prose.js';
import type { SentencePart } from './sentence.js';
import { parameterLatex } from './typeset.js';

/** Matches the LaTeX of a symbol that is a formula, and so needs no explanation. */
const SELF_EXPLANATORY = /\\sum|\\nabla|\\operatorname|\\\||f\(/;

/** Returns the symbols of a claim and of its parameters that still need an explanation. */
export function unexplained(
  theorem: Theorem,
  claim: Claim,
  { names }: DisplayedClaim,
  sentence: readonly SentencePart[],
): string[] {
  const { parameters, method, iterated } = theorem;
  const chosen = sentence.flatMap(({ drops = '' }) => (Object.hasOwn(parameters, drops) ? [drops] : []));
  const assumed = [...theorem.assumptions, ...claim.assumes].flatMap(({ symbols }) => symbols);
  const introduced = new Set([...chosen, ...assumed, ...(method || iterated ? ['k'] : [])]);
  const inParameters = chosen.flatMap((name) => {
    const rule = parameters[name];
    return rule.kind === 'formula' ? freeSymbols(rule.formula) : [];
  });
  const typesetter = new Typesetter(theorem);
  const isFormula = (name: string): boolean => SELF_EXPLANATORY.test(typesetter.symbol(name));
  // The author's order is kept, since a description may refer to the one before it.
  const order = Object.keys(theorem.symbolInfo);
  const rankOf = (name: string): number => (order.includes(name) ? order.indexOf(name) : order.length);
  return [...new Set([...names, ...inParameters])]
    .filter((name) => !introduced.has(name) && !isOfFamily(theorem, name) && !isFormula(name))
    .sort((a, b) => rankOf(a) - rankOf(b));
}

interface ExplainedSymbol {
  readonly symbol: string;
  readonly description: string;
  /** The LaTeX of its definition, formula or range, from the sign on. */
  readonly meaning?: string;
}

/** Returns the description and the definition of each symbol. */
export function explainSymbols(
  names: readonly string[],
  theorem: Theorem,
  claim: Claim,
  { meaningOf }: DisplayedClaim,
): ExplainedSymbol[] {
  const typesetter = new Typesetter(theorem);
  const entries = names.map((name) => ({
    symbol: name,
    description:
      unlessName(descriptionOf(name, theorem), name) ||
      describeConstant(name, [...theorem.assumptions, ...claim.assumes]),
    meaning: meaningOf(name) ?? ruleLatex(name, theorem, typesetter),
  }));
  // The size of a data set needs no explanation.
  return entries.filter(({ description, meaning }) => description || meaning || theorem.kind !== 'data');
}

/** A description that only repeats the name is dropped. */
const unlessName = (description: string, name: string): string => (description === name ? '' : description);

/** Returns the description of a symbol. */
export function descriptionOf(name: string, { symbolInfo, measures }: Theorem): string {
  // The theorem's own description comes first, because a user-defined sequence is a measure whose title is just its
  // name.
  if (Object.hasOwn(symbolInfo, name)) return prose(symbolInfo[name].description);
  const measure = measures.find(({ symbol }) => keysOfMeasure(symbol).includes(name));
  if (measure)
    return (
      prose(measure.title) + ['', ', a step before', ', at the start'][keysOfMeasure(measure.symbol).indexOf(name)]
    );
  return prose(standardSymbol(name, symbolInfo)?.description ?? '');
}

/** Describes a constant by its assumption, as in 'the constant of “curvature”'. */
function describeConstant(name: string, assumed: readonly Requirement[]): string {
  const owner = assumed.find(({ symbols }) => symbols.includes(name));
  return owner ? `the constant of “${owner.property.replaceAll('-', ' ')}”` : '';
}

/** Typesets the formula or the range of a parameter. */
function ruleLatex(name: string, { parameters }: Theorem, typesetter: Typesetter): string | undefined {
  const rule = parameters[name];
  if (!rule) return undefined;
  const symbol = typesetter.symbol(name);
  const text = parameterLatex(symbol, rule, typesetter.formula);
  return text.startsWith(symbol) ? text.slice(symbol.length) : text;
}
