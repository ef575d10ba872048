/** Reads the LaTeX that stands for a method in code. */

import type { Expr } from '../../language/ir/nodes.ts';
import type { PartOf } from '../../model/definitions/parts.ts';

/** Splits pseudocode at each `;\;`, `,\;` and `,\quad` outside of brackets. */
function linesOf(latex: string): string[] {
  const lines = [''];
  let depth = 0;
  for (const [token] of latex.matchAll(/[;,]\\(?:;|quad) *|\\begin|\\end|\\.|./gs)) {
    depth += Number(['{', '(', '\\{', '\\begin'].includes(token)) - Number(['}', ')', '\\}', '\\end'].includes(token));
    if (depth === 0 && /^[;,]\\/.test(token)) lines.push('');
    else lines[lines.length - 1] += token;
  }
  return lines.filter(Boolean);
}

/** Returns the letters that the lines start with, such as the t of `t_k = ...`. */
export const assignedLetters = (latex: string): string[] =>
  linesOf(latex).flatMap((line) => /^(?!\\(?:text|dot|bar|math|operator))(\\[a-zA-Z]+|[a-zA-Z])/.exec(line)?.[0] ?? []);

/** Matches a parameter with or without its iteration. Words in `\text` come first, so that they are skipped. */
export function parameterPattern(written: readonly string[]): RegExp {
  const names = written.toSorted((a, b) => b.length - a.length).map(RegExp.escape);
  return new RegExp(String.raw`\\text\{[^{}]*\}|(?<![\\a-zA-Z])(${names.join('|')})(?![a-zA-Z])(?:_k)?`, 'g');
}

/** Returns the lines of pseudocode, with the theorem's own symbols for the parameters. */
export function pseudocodeLines(
  { latex = '', parameters }: PartOf<'code'>,
  typeset: (formula: Expr) => string,
): string[] {
  if (parameters.length === 0) return linesOf(latex);
  const pattern = parameterPattern(parameters.map(({ written }) => written));
  const replace = (all: string, name?: string): string => {
    const symbol = name && typeset(parameters.find(({ written }) => written === name)!.use);
    return !symbol || symbol === all ? all : `{${symbol}}`;
  };
  return linesOf(latex).map((line) => line.replace(pattern, replace));
}
