/** Rejects a sum, a product or a recurrence with too many terms. */

import { expectSize, isWithinLimit } from '../../common/limits.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { spanText } from '../../language/syntax/source.ts';

export function expectFewTerms({ span }: Expr, terms: number): void {
  // This runs in each iteration, so the message is only built on a failure.
  if (isWithinLimit(terms, 'terms')) return;
  expectSize(
    span.source.where,
    `${spanText(span)} needs`,
    terms,
    'terms',
    'Use fewer steps, or write it in closed form.',
  );
}
