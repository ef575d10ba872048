/** Chooses the Markdown for a value in a notebook, for `show` and for the end of a cell. */

import { checkedTheorem } from '../api/check.ts';
import { TheoremDefinition } from '../api/handbook.ts';
import type { TheoremAt } from '../api/theoremAt.ts';
import type { CheckResult } from '../api/verdictStatus.ts';
import type { WorstCaseResult } from '../api/worstCase.ts';
import type { Theorem } from '../model/definitions/theorem.ts';
import { selectionMarkdown, verdictMarkdown } from '../output/format/markdown.ts';
import { explainWorstCase } from '../output/format/worstCase.ts';
import { codeBlock } from '../output/statement/markdown.ts';

/** The values that have a text. */
type Typeset = Theorem | TheoremDefinition | TheoremAt | CheckResult | WorstCaseResult;

/** Returns undefined for any other value. */
export function cellMarkdown(value: unknown): string | undefined {
  const shown: Typeset = Object(value);
  if ('verdict' in shown && 'stages' in shown) return verdictMarkdown(shown, checkedTheorem(shown));
  if (shown instanceof TheoremDefinition || 'parse' in shown) return selectionMarkdown(shown);
  if ('subject' in shown) return selectionMarkdown(shown.subject, shown.values);
  return 'verdict' in shown && 'symbols' in shown ? codeBlock(explainWorstCase(shown)) : undefined;
}
