/** Describes a user's module that does not parse. */
import { DefinitionError } from '../../common/errors.ts';

/** A message of the parser or the bundler. */
interface ParseMessage {
  /** The file, with line and column if they are known. */
  readonly where: string;
  readonly text: string;
  /** The text of the offending line. */
  readonly line?: string;
  readonly hint?: string;
}

/** Builds the error for a syntax error or a missing import. */
export function moduleError({ where, text, line, hint }: ParseMessage): DefinitionError {
  const [, missing] = /^No matching export in .* for import "(\w+)"/.exec(text) ?? [];
  const [, suggestion] = /^Did you mean to import "(\w+)"/.exec(hint ?? '') ?? [];
  if (missing !== undefined && missing !== 'default')
    return new DefinitionError({
      where,
      problem: `the imported module has no export "${missing}"`,

      advice: suggestion && `Did you mean "${suggestion}"?`,
    });
  return new DefinitionError({
    where,
    problem: `cannot parse the module: ${text.replace(/\.$/, '')}`,
    source: line?.trim(),
  });
}
