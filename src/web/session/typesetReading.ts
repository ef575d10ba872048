/** Typesets the lines after "Read as". Whatever cannot be typeset stays as text, so no part of a line is lost. */

import { BoundlabError } from '../../common/errors.js';
import { escaped } from '../../common/escaped.js';
import { mathml } from '../../common/mathml.js';
import { atom } from '../../language/print/latexLayout.js';
import { latexOfSyntax } from '../../language/print/latexOfSyntax.js';
import { PHRASES } from '../../language/print/phrases.js';
import { isCondition, type Node } from '../../language/syntax/ast.js';
import { parseExpression } from '../../language/syntax/parser.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import { splitItems } from '../../model/reader/parseReading.js';
import type { ReadingLine } from './askProtocol.js';

/** The words between the formulas of a line. */
const CONNECTIVE = new RegExp(
  `(; | when |\\bfor (?:all )?|^${PHRASES.hypotheses}|^${PHRASES.definitions}|${PHRASES.condition})`,
);

/** The theorem must have been stated with one claim, which only explanations follow. */
export function typesetReading(theorem: Theorem): ReadingLine[] {
  const lines = theorem.reading();
  return lines.map((line, i) => {
    const [text, mark] = line.split(PHRASES.defaults);
    const isClaim = i === lines.findLastIndex((other) => !other.startsWith(PHRASES.explanation));
    return { html: typesetLine(text), defaults: mark && typesetLine(mark.slice(0, -1)), isClaim };
  });
}

/** Returns the HTML of formulas and properties, as boundlab prints them. */
export function typesetLine(line: string): string {
  const typesetItem = (item: string): string =>
    item
      .split(CONNECTIVE)
      .map((piece, i) => (i % 2 === 1 ? piece : (formulaHtml(piece, isCondition) ?? propertyHtml(piece))))
      .join('');
  return splitItems(line).map(typesetItem).join(', ');
}

/** Typesets the constants of a property such as strongly-convex(mu). */
function propertyHtml(text: string): string {
  const from = text.indexOf('(') + 1;
  const to = text.lastIndexOf(')');
  if (from === 0 || to < from || text.slice(0, from).includes(' ')) return escaped(text);
  const constants = splitItems(text.slice(from, to)).map((item) => formulaHtml(item) ?? escaped(item));
  const property = `${escaped(text.slice(0, from))}${constants.join(', ')})`;
  return `<span class="tied">${property}</span>${escaped(text.slice(to + 1))}`;
}

function formulaHtml(text: string, accepts = (_: Node): boolean => true): string | undefined {
  try {
    const node = parseExpression({ text, where: 'reading' });
    if (!accepts(node)) return undefined;
    const latex = latexOfSyntax(node, {
      keepsBars: true,
      lookUp: (name) => (name === 'inf' ? atom('\\infty') : undefined),
    });
    return mathml(latex) + text.slice(text.trimEnd().length);
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}
