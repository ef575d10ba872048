/**
 * Finds a user-defined measure (a named quantity of a run, such as `gap`) whose name would be mistaken for a built-in
 * one.
 */

import { checkMeasureAlone } from '../../../language/check/measure.ts';
import { splitIndexSuffix } from '../../../language/check/references.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { hasSameShape } from '../../../language/ir/shape.ts';
import { isReserved } from '../../../language/ir/symbols.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import type { Measure } from '../../definitions/measure.ts';
import * as library from '../../library/measures/index.generated.ts';

const BUILT_IN = new Map<string, Measure>(Object.values(library).map((measure) => [measure.symbol, measure]));

const meaningOf = (text: string): Expr => checkMeasureAlone(parseExpression({ text, where: 'measure' })).expr;

/** Returns the first measure that has a reserved name but is neither the built-in measure nor the same formula. */
export function findShadowingMeasure(measures: readonly Measure[]): Measure | undefined {
  return measures.find((measure) => {
    const builtIn = BUILT_IN.get(measure.symbol);
    if (!builtIn) return isReserved(splitIndexSuffix(measure.symbol)?.base ?? measure.symbol);
    return (
      measure !== builtIn && !(measure.is && builtIn.is && hasSameShape(meaningOf(measure.is), meaningOf(builtIn.is)))
    );
  });
}
