/**
 * Keeps the text and the position of a formula in a statement that is plain ASCII. This changes no meaning. But a proof
 * cites a formula without a name by its position and its points, as in `assumption2(x_k, x*)`, and a stored test case
 * cites it by its text.
 */

import type { Expr } from '../../../language/ir/nodes.ts';
import { contains, isApply, isScalar } from '../../../language/ir/traverse.ts';
import { isLatex } from '../../../language/syntax/lexer.ts';
import type { Source, Span } from '../../../language/syntax/source.ts';
import { conditionsOf } from '../../problems/assumption.ts';
import { match } from '../../problems/conditions/matching.ts';
import { pointsIn } from '../../problems/conditions/targets.ts';
import { printed } from '../formulas/scalars.ts';
import type { Property } from './assumptions.ts';
import { inStandardSymbols } from './splitAssumptions.ts';

/** For the text of each such formula, the number of named assumptions before it. */
export type CitedFormulas = ReadonlyMap<string, number>;

export function isCitable(source: Source): boolean {
  const condition = isLatex(source.text) ? undefined : inStandardSymbols(source);
  if (!condition || !isApply(condition.holds, '<=', '>=', '=') || pointsIn(condition).length === 0) return false;
  const comparesMatrices = condition.holds.primitive !== '=' && !condition.holds.args.every(isScalar);
  return !comparesMatrices && !contains(condition.holds, ({ op }) => op === 'statistic');
}

const sidesOf = (holds: Expr): string =>
  String(
    isApply(holds, '>=')
      ? holds.args.map(printed).reverse()
      : isApply(holds, '<=')
        ? holds.args.map(printed)
        : printed(holds),
  );

/** Returns the author's text for a formula in the standard symbols, if both have the same points and constants. */
export function citedText(standard: string, source: Source, cited: CitedFormulas = new Map()): string {
  const written = cited.has(source.text) ? inStandardSymbols(source) : undefined;
  const [condition] = conditionsOf(standard, undefined, source.where);
  // Most formulas differ at most in their direction, which needs no algebra.
  if (written && sidesOf(written.holds) === sidesOf(condition.holds)) return source.text;
  const constants = written && match(written, condition);
  const isSame = constants?.every(
    (value, i) => value.op === 'variable' && value.variable.name === condition.constants[i].name,
  );
  return isSame ? source.text : standard;
}

/** Puts the cited formulas at their positions among the named assumptions, and the other formulas after them. */
export function inWrittenOrder(
  named: readonly (Property | string)[],
  formulas: readonly { readonly span: Span; readonly assumption: Property | string }[],
  cited: CitedFormulas = new Map(),
): (Property | string)[] {
  const before = (position: number | undefined) =>
    formulas.flatMap(({ span, assumption }) => (cited.get(span.source.text) === position ? assumption : []));
  return [
    ...named.flatMap((assumption, i) => [...before(i), assumption]),
    ...before(named.length),
    ...before(undefined),
  ];
}
