/** Validates a claim's `proofSketch`, a short argument for readers in which each line has a statement and a reason. */

import { DefinitionError } from '../../../common/errors.ts';
import { didYouMean } from '../../../common/suggestions.ts';
import { checkDefinition } from '../../../common/validateFields.ts';
import { parseClaim } from '../../../language/syntax/parser.ts';
import type { ReasonedLine } from '../../definitions/claim.ts';
import { LINE_FIELDS } from './theoremSpec.ts';

/** A sketch must be short enough to read at a glance. */
const MAX_LINES = 4;

/**
 * Returns the lines of a sketch unchanged, if they are valid.
 *
 * @param assumed - The names of the claim's assumptions.
 * @throws {@link DefinitionError} if there are too many lines, a statement does not parse, or a line uses something
 * that is not assumed.
 */
export function reasonedLines(
  lines: readonly ReasonedLine[],
  assumed: readonly string[],
  where: string,
): readonly ReasonedLine[] {
  if (lines.length > MAX_LINES)
    throw new DefinitionError({
      where,
      expected: `${MAX_LINES} lines at most`,
      received: String(lines.length),
      advice: 'A longer argument belongs in `notes`.',
    });
  for (const line of lines) {
    checkDefinition(line, LINE_FIELDS, ['statement', 'reason'], where);
    parseClaim({ text: line.statement, where });
    const unassumed = line.uses?.find((name) => !assumed.includes(name));
    if (unassumed !== undefined)
      throw new DefinitionError({
        where,
        expected: `\`uses\` to name only the assumptions: ${assumed.join(', ') || 'nothing'}`,
        received: `"${unassumed}"`,
        advice: didYouMean(unassumed, assumed).trim(),
      });
  }
  return lines;
}
