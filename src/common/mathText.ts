/** Converts the LaTeX in a sentence to Unicode text, for terminals, JSON and lists. */
import { mathml } from './mathml.ts';

const scriptTable = (plain: string, script: string): ReadonlyMap<string, string> =>
  new Map([...plain].map((character, i) => [character, [...script][i]]));
const SUPERSCRIPTS = scriptTable('0123456789+−∗⊤′kn', '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻*ᵀ′ᵏⁿ');
const SUBSCRIPTS = scriptTable('0123456789', '₀₁₂₃₄₅₆₇₈₉');
const SPACED_OPERATORS = '=≠≈≤≥<>∈→⇒⟺+−';
const REPLACEMENTS: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
  '&#x27;': "'",
  '∥': '‖',
  '∣': '|',
  '\u2061': '',
  ',': ', ',
};
const ACCENTS: Readonly<Record<string, string>> = { ˉ: '\u0304', '‾': '\u0304', '^': '\u0302', '~': '\u0303' };

/**
 * Replaces each `$...$` by readable text. A formula that KaTeX cannot parse stays as it is.
 *
 * @example
 * mathText('$\\frac{L D^2}{4k + 2}$'); // 'LD²/(4k + 2)'
 */
export function mathText(sentence: string): string {
  return sentence.replace(/\$([^$]+)\$/g, (original, latex: string) => {
    try {
      return markupText(mathml(latex));
    } catch {
      return original;
    }
  });
}

/** Folds MathML from its leaves up. KaTeX has already resolved the commands to characters. */
function markupText(markup: string): string {
  const stack: string[][] = [[]];
  for (const [token, tag] of markup.matchAll(/<\/(\w+)>|<[^>]*>|[^<]+/g)) {
    if (tag) {
      const children = stack.pop()!;
      stack.at(-1)!.push(elementText(tag, children));
    } else if (token.endsWith('/>')) stack.at(-1)!.push(' ');
    else if (token.startsWith('<')) stack.push([]);
    else stack.at(-1)!.push(REPLACEMENTS[token] ?? token);
  }
  return stack[0]
    .join('')
    .replace(/\s+/g, ' ')
    .replace(/ (?=[),])/g, '')
    .trim();
}

function elementText(tag: string, children: readonly string[]): string {
  const [first, second, third] = children;
  // The space keeps a following factor out of the denominator.
  if (tag === 'mfrac') return `${first.includes(' ') ? `(${first})` : first}/${grouped(second)} `;
  if (tag === 'msqrt') return `√${grouped(children.join(''))}`;
  if (tag === 'msup') return first + script(second, '^', SUPERSCRIPTS);
  if (tag === 'mover') return first + (ACCENTS[second] ?? script(second, '^', SUPERSCRIPTS));
  if (tag === 'msub' || tag === 'munder') return first.trim() + script(second, '_', SUBSCRIPTS);
  if (tag === 'msubsup' || tag === 'munderover')
    return first + script(second, '_', SUBSCRIPTS) + script(third, '^', SUPERSCRIPTS);
  if (tag === 'mo' && first && SPACED_OPERATORS.includes(first)) return ` ${first} `;
  return children.reduce((text, child) => text + separated(text, child), '');
}

/** Spaces the next element of a row: a sign is close to its operand, and a name keeps its distance from a factor. */
function separated(before: string, child: string): string {
  const isOperandNext = /(^|[([{/]|[=≤≥<>,] )$/.test(before);
  if (isOperandNext) return child === ' − ' ? '−' : child;
  const endsWithScriptOrName = /([_^/]√?[\p{L}\p{N}]|[_^]\{[^{}]*\}|[a-z]{3})$/u.test(before);
  return /^[a-z]{3}/.test(child) || (endsWithScriptOrName && /^[\p{L}√∑]/u.test(child)) ? ` ${child}` : child;
}

const grouped = (text: string): string => (/^√?(\d+|\p{L}\p{M}*\p{No}*)$/u.test(text) ? text : `(${text})`);

function script(text: string, mark: string, table: ReadonlyMap<string, string>): string {
  const characters = [...text.replaceAll(' ', '')];
  if (characters.every((character) => table.has(character)))
    return characters.map((character) => table.get(character)).join('');
  return mark + (characters.length === 1 ? characters[0] : `{${characters.join('')}}`);
}
