/**
 * Gives the sum of the constants of the coordinates its symbol. If an assumption has such constants L_i, then
 * `sum_{i=1}^d L_i` and `|L|_1` become LTotal in every other formula.
 */

import { DIMENSION } from '../../language/ir/build.ts';
import { allNodes, bareName, type NameNode, type Node, ungrouped } from '../../language/syntax/ast.ts';
import { isLatex } from '../../language/syntax/lexer.ts';
import { fail, spanText } from '../../language/syntax/source.ts';
import { deviationIn, isMember, isOverCoordinates, LABEL, weightedSquares } from './assumptions/coordinateConstants.ts';
import type { Rules, TheoremSpec } from './fields/theoremSpec.ts';
import { isExpectation } from './formulas/relations.ts';
import { nodesOfText } from './parenthesizedIndices.ts';
import type { FieldName } from './subjects/subject.ts';
import { mapFormulas } from './suggest.ts';

/** Returns the letters that have a constant for each coordinate in an assumption. */
function lettersIn(nodes: readonly Node[], text: string): string[] {
  const ofCurvature = nodes.flatMap((node) => weightedSquares(node)?.weight.name ?? []);
  const hasCoordinates = new RegExp(`\\b${DIMENSION.name}\\b`).test(text);
  const ofNoise = nodes.flatMap((node) => {
    if (!hasCoordinates || node.kind !== 'binary' || node.operator !== '<=' || !isExpectation(node.left)) return [];
    const base = node.right.kind === 'power' && node.right.base.kind === 'name' ? node.right.base : undefined;
    const index = bareName(base?.subscripts[0]);
    const isEntry = allNodes(node.left).some((part) => index && bareName(part) === index);
    return (isEntry && deviationIn(node.right, index!)?.name) || [];
  });
  return [...ofCurvature, ...ofNoise];
}

/**
 * Replaces the sums of the constants of the coordinates by their symbols.
 *
 * @throws {@link FormulaError} at any other use of such constants.
 */
export function withCoordinateTotals(spec: TheoremSpec<Rules>, at: FieldName): TheoremSpec<Rules> {
  const assumed = (spec.assumes ?? []).filter((text) => typeof text === 'string' && /[_[]/.test(text));
  const lettersOf = (text: string): string[] => lettersIn(nodesOfText({ text, where: at('assumes') }), text);
  const defining = assumed.filter((text) => lettersOf(text).length > 0);
  const letters = defining.flatMap(lettersOf);
  if (letters.length === 0) return spec;
  const letterOfTotal = (node: Node): NameNode | undefined => {
    const isOneNorm = node.kind === 'bars' && node.subscript?.kind === 'number' && node.subscript.digits === '1';
    if (isOneNorm)
      return node.operand.kind === 'name' && letters.includes(bareName(node.operand)!) ? node.operand : undefined;
    if (!isOverCoordinates(node)) return undefined;
    const body = ungrouped(node.body);
    return isMember(body, node.binder.variable.name) && letters.includes(body.name) ? body : undefined;
  };
  return mapFormulas(spec, (text) => {
    if (defining.includes(text as never)) return text;
    const nodes = nodesOfText({ text, where: at('') });
    const totals = [...new Map(nodes.filter(letterOfTotal).map((node) => [node.span.from, node])).values()];
    const isInTotal = ({ span }: Node): boolean =>
      totals.some(({ span: { from, to } }) => from <= span.from && span.to <= to);
    const other = nodes.find((node) => node.kind === 'name' && letters.includes(node.name) && !isInTotal(node));
    if (other)
      fail(
        other.span,
        `only the sum of the constants of the coordinates can be used, and not ${spanText(other.span)}`,
        'Write sum_{i=1}^d L_i or |L|_1, and give any other constant another letter.',
      );
    return totals
      .toSorted((a, b) => b.span.from - a.span.from)
      .reduce((rest, total) => {
        const { name } = letterOfTotal(total)!;
        const symbol = isLatex(text) ? `\\mathrm{${name}}_{\\mathrm{${LABEL}}}` : `${name}_${LABEL}`;
        return `${rest.slice(0, total.span.from)} ${symbol} ${rest.slice(total.span.to)}`;
      }, text);
  });
}
