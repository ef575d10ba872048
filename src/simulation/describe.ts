import { textOf } from '../language/untyped/printer.js';
import { treeOf } from '../language/untyped/scalarExpression.js';
import { isInfinite } from './parameterRules.js';
import type { Change, Claim, ParameterRule, Quantifier, Theorem } from './theorem.js';

/** 'gap <= L*D^2 / (4*k*h + 2)' */
export function claimText(claim: Pick<Claim, 'left' | 'is' | 'right'> & Partial<Pick<Claim, 'quantifier'>>): string {
  const { left, is, right, quantifier } = claim;
  // Of a rate the right side is the exponent.
  return spoken(
    quantifier?.kind === 'rate' ? `${left} = O(${textOf(treeOf(`k^(${right})`))})` : `${left} ${is} ${right}`,
  );
}

/** Returns a claim in its author's notation where that is known, on one line. */
export function claimStatement(claim: Claim): string {
  const { original, when } = claim;
  if (original && (['left', 'is', 'right', 'when'] as const).every((part) => original[part] === claim[part]))
    return original.text.replaceAll(/\s+/g, ' ').trim();
  const quantifier = claim.quantifier.kind === 'every-run' ? '' : `, ${quantifierText(claim.quantifier)}`;
  return `${claimText(claim)}${when ? ` when ${spoken(when)}` : ''}${quantifier}`;
}

/** Quantities without the quotes that make names of them; sums in brackets where they are multiplied. */
export const spoken = (formula: string): string =>
  formula.replaceAll(
    /(^|.)‹([^›]*)›(Prev|0)?(?=(.?))/g,
    (_, before: string, text: string, when: string, after: string) => {
      const isFactor = /[*/]/.test(before) || /[*/^]/.test(after);
      const said = isFactor && isSum(text) ? `(${text})` : text;
      return `${before}${said}${{ Prev: ' before', 0: ' at the start' }[when] ?? ''}`;
    },
  );

/** Whether a text adds something outside of brackets and lengths. */
function isSum(text: string): boolean {
  let depth = 0;
  const outside = [...text.replaceAll(/\|[^|]*\|/g, '')].filter((char) => {
    if ('([{'.includes(char)) depth++;
    if (')]}'.includes(char)) depth--;
    return depth === 0;
  });
  return / [-+] /.test(outside.join(''));
}

/** 'h in (0, 1]', 'eta = h/L', 'n in 2, 4, 8' */
export function parameterText(name: string, rule: ParameterRule | string): string {
  if (typeof rule === 'string') return `${name} = ${rule}`;
  if (rule.kind === 'formula') return `${name} = ${rule.formula}`;
  if (rule.kind === 'choice') return `${name} in {${rule.values.join(', ')}}`;
  const [open, close] = [rule.open.low ? '(' : '[', rule.open.high || isInfinite(rule.high) ? ')' : ']'];
  return `${name} in ${open}${rule.low}, ${rule.high}${close}${rule.whole ? ', whole' : ''}`;
}

/** How a quantifier reads after a claim. */
export function quantifierText(quantifier: Quantifier): string {
  switch (quantifier.kind) {
    case 'every-run':
      return 'in every run';
    case 'in-expectation':
      return 'in expectation';
    case 'with-probability':
      return `with probability 1 - ${quantifier.delta}${quantifier.simultaneous ? ', in all rows at once' : ''}`;
    case 'almost-surely':
      return `almost surely (tested: ${quantifier.surrogate}, with probability 1 - ${quantifier.delta})`;
    case 'limit':
      return 'in the limit';
    case 'rate':
      return 'as a rate: the slope of log left over log k';
  }
}

/** What a mutant or counterexample changes, in one line. */
export function mutantText(change: Change, claim: Claim): string {
  const what = change.left || change.is ? claimText(claim) : spoken(claim.right);
  const extra = [
    ...(change.when ? [`when ${spoken(change.when)}`] : []),
    ...(change.quantifier ? [change.quantifier.kind] : []),
    ...(change.method ? [`with ${change.method.title}`] : []),
    ...Object.entries(change.with ?? {}).map(([name, formula]) => `${name} = ${formula}`),
    ...Object.entries(change.parameters ?? {}).map(([name, rule]) => parameterText(name, rule)),
  ];
  return extra.length > 0 ? `${what}, ${extra.join(', ')}` : what;
}

/** Whether the published statement is known to be false. */
export function isErratum({ claims }: Theorem): boolean {
  return claims.some(({ expected }) => expected === 'violated');
}
