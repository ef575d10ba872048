/**
 * Prints claims, parameters and mutants (deliberately false variants of a claim) as text, in the user's symbols.
 *
 * Internally, the iterate, the counter and the horizon are always x, k and T. These are the engines' symbols. An
 * auxiliary parameter is one that was generated for a hypothesis such as `|x_0 - x*| <= R`.
 */

import { COUNTER } from '../../../language/ir/build.ts';
import { evaluate, freeSymbols, leavesOf, operation, symbolic, valueKey } from '../../../language/ir/formula.ts';
import type { Expr, Notation, Reference } from '../../../language/ir/nodes.ts';
import { symbolFor } from '../../../language/ir/symbols.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { startConstantText } from '../../../language/print/notation.ts';
import type { Claim, Quantifier } from '../../definitions/claim.ts';
import { printRule } from '../../definitions/parameterRules.ts';
import type {
  Change,
  ParameterRule,
  Theorem,
  TheoremPresentation,
  TheoremStatement,
} from '../../definitions/theorem.ts';
import { isOfFamily } from '../setup/hypotheses.ts';

/** Returns a claim without its condition, such as 'gap <= L*D^2/(4*k*h + 2)'. */
export function claimText({ left, is, right, notation }: Pick<Claim, 'left' | 'is' | 'right' | 'notation'>): string {
  return `${formulaText(left, notation)} ${is} ${formulaText(right, notation)}`;
}

/** Returns a claim without its condition, but with its expectation or probability: 'E[gap] <= L*D^2/k'. */
export function quantifiedText(claim: Claim): string {
  const { left, is, right, quantifier, notation } = claim;
  const text = (formula: Expr): string => formulaText(formula, notation);
  if (quantifier.kind === 'with-probability')
    return `P[${claimText(claim)}] >= ${text(operation('subtract', 1, quantifier.delta))}`;
  if (quantifier.kind !== 'in-expectation') return claimText(claim);
  if (quantifier.least) return `min_k E[${text(quantifier.least.term)}] ${is} ${text(right)}`;
  return `E[${text(left)}] ${is} ${quantifier.isOfBothSides ? `E[${text(right)}]` : text(right)}`;
}

/**
 * Returns the values of the author's symbols that a test case has no entry for: R, or the first terms and the last term
 * of a sequence eta_k.
 *
 * @param values - Constants and parameters by their symbols, including the horizon T.
 */
export function derivedValues(theorem: Theorem, values: Readonly<Record<string, number>>): Record<string, number> {
  const { first = 0 } = theorem.notation ?? {};
  const steps = [...new Set([0, 1, 2, values.T - 1])].filter((k) => k >= 0 && k < Math.max(1, values.T));
  const families = theorem.proposals.families.map(({ name, formula }) => [name, formula] as const);
  const entries = [...Object.entries(theorem.constantFormulas?.definitions() ?? {}), ...families].flatMap(
    ([name, formula]) => {
      const symbols = freeSymbols(formula);
      if (!symbols.every((symbol) => symbol === COUNTER.symbol || symbol in values)) return [];
      return symbols.includes(COUNTER.symbol)
        ? steps.map((k) => [`${name}_${k + first}`, evaluate(formula, { ...values, k })] as const)
        : [[name, evaluate(formula, values)] as const];
    },
  );
  return Object.fromEntries(entries);
}

/** Replaces the values of the parameters of families by those of the author's symbols. */
export function statedValues(
  theorem: Theorem,
  values: Readonly<Record<string, number>>,
): Readonly<Record<string, number>> {
  if (theorem.proposals.families.length === 0 && !theorem.training) return values;
  const own = Object.entries(values).filter(([name]) => !isOfFamily(theorem, name));
  return { ...Object.fromEntries(own), ...derivedValues(theorem, values) };
}

/** Returns a claim in its author's notation where that is known, on one line. */
export function claimStatement(claim: Claim): string {
  const { original, when, notation } = claim;
  if (original && (['left', 'is', 'right', 'when'] as const).every((part) => original[part] === claim[part]))
    return original.text.replaceAll(/\s+/g, ' ').trim();
  const quantifier = claim.quantifier.kind === 'every-run' ? '' : `, ${quantifierText(claim.quantifier, notation)}`;
  return `${claimText(claim)}${when ? ` when ${formulaText(when, notation)}` : ''}${quantifier}`;
}

/** Returns the variable that a theorem's formulas look up under a key. */
export function variableFor(theorem: Theorem, key: string): Reference {
  const { claims, conditions, mutants, ablations, notation } = theorem;
  if ((key === 'D' || key === 'Delta') && theorem.method && declares(theorem, symbolFor(key))) {
    const constant = theorem.parse(startConstantText(key, notation));
    if (constant.op === 'variable') return constant;
  }
  const sides = [...claims, ...mutants, ...ablations].flatMap(({ left, right, when }) => [left, right, when]);
  const formulas = [...sides, ...claims.map(({ scale }) => scale), ...conditions];
  const formula = formulas.find((expr) => expr && freeSymbols(expr).includes(key));
  return formula ? leavesOf(formula).find((use) => valueKey(use) === key)! : symbolic(key);
}

const declares = ({ parameters, assumptions, claims }: Theorem, symbol: string): boolean =>
  Object.hasOwn(parameters, symbol) ||
  [...assumptions, ...claims.flatMap(({ assumes }) => assumes)].some((assumption) =>
    assumption.symbols.includes(symbol),
  );

/** Renames the keys of the values that a user gives, as in `--set N=10`, to the engines' symbols. */
export function inEngineSymbols<V>(theorem: Theorem, values: Readonly<Record<string, V>> = {}): Record<string, V> {
  const renamed = (name: string): string =>
    Object.keys(theorem.parameters).find((symbol) => writtenText(theorem, symbol) === name) ?? name;
  const symbolOf = (name: string): string =>
    declares(theorem, symbolFor(name)) ? symbolFor(name) : name === theorem.notation?.horizon ? 'T' : renamed(name);
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [symbolOf(name), value]));
}

/** Returns how the user writes the value with a given key: 'N' for the horizon, or '|w_t - w*|^2' for a quantity. */
export function symbolText(theorem: Theorem, key: string): string {
  if (key === COUNTER.symbol) return theorem.notation?.counter ?? key;
  return writtenText(theorem, formulaText(variableFor(theorem, key), theorem.notation));
}

/** Replaces the names that the reader has generated by the user's. */
export const writtenText = ({ asWritten }: TheoremPresentation, text: string): string => asWritten?.(text) ?? text;

/** Returns 'h in (0, 1]', 'eta = h/L' or 'n in {2, 4, 8}'. */
export const parameterText = (symbol: string, rule: ParameterRule, notation?: Notation): string =>
  ruleText(formulaText(symbolic(symbol), notation), printRule(rule, notation));

/** Returns the same for a rule whose formulas are text. */
export function ruleText(name: string, rule: ParameterRule<string>): string {
  if (rule.kind === 'formula') return `${name} = ${rule.formula}`;
  if (rule.kind === 'choice') return `${name} in {${rule.values.join(', ')}}`;
  const open = rule.open.low ? '(' : '[';
  const close = rule.open.high || rule.high === 'inf' ? ')' : ']';
  return `${name} in ${open}${rule.low}, ${rule.high}${close}${rule.isInteger ? ', integer' : ''}`;
}

/** Prints the formulas of a method's parameters. */
export const methodParameterTexts = (
  formulas: Theorem['methodArguments'],
  notation?: Notation,
): Record<string, string> =>
  Object.fromEntries(Object.entries(formulas).map(([name, formula]) => [name, formulaText(formula, notation)]));

/** Returns the words that follow a claim, such as 'in expectation'. */
export function quantifierText(quantifier: Quantifier, notation?: Notation): string {
  const probability = (failure: Expr): string => formulaText(operation('subtract', 1, failure), notation);
  switch (quantifier.kind) {
    case 'every-run':
      return 'in every run';
    case 'in-expectation':
      return 'in expectation';
    case 'with-probability':
      return `with probability ${probability(quantifier.delta)}${quantifier.simultaneous ? ', in all rows at once' : ''}`;
    case 'almost-surely':
      return `almost surely (tested: ${quantifier.surrogate}, with probability ${probability(quantifier.delta)})`;
    case 'limit':
      return 'in the limit';
  }
}

/** Returns what a mutant or an ablation changes, on one line. */
export function mutantText(change: Change, claim: Claim): string {
  const text = (formula: Expr): string => formulaText(formula, claim.notation);
  return [
    change.left || change.is ? claimText(claim) : text(claim.right),
    ...(change.when ? [`when ${text(change.when)}`] : []),
    ...(change.quantifier ? [change.quantifier.kind] : []),
    ...(change.method ? [`with ${change.method.title}`] : []),
    ...Object.entries(change.with ?? {}).map(([name, formula]) => `${name} = ${text(formula)}`),
    ...Object.entries(change.parameters ?? {}).map(([name, rule]) => parameterText(name, rule, claim.notation)),
  ].join(', ');
}

/** Tests whether a theorem lists a claim that is known to be false. */
export function hasFalseClaim({ claims }: TheoremStatement): boolean {
  return claims.some(({ expected }) => expected === 'violated');
}
