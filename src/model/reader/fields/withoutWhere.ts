/** Adapts the reader's errors to a caller that builds the theorem for the user, and has no field `where`. */

import { BoundlabError, type ErrorFacts } from '../../../common/errors.ts';

/** Tests whether an error advises a change to the field `where`. */
export const advisesWhere = (error: unknown): error is BoundlabError =>
  error instanceof BoundlabError && error.advice.includes('`where`');

/** Returns a copy of an error in which `remedy` replaces all advice about `where`. */
export function withoutWhere(error: BoundlabError, remedy?: string): BoundlabError {
  const sentences = error.advice.split(/(?<=\.) /);
  const advice = sentences.flatMap((sentence) => (sentence.includes('`where`') ? (remedy ?? []) : sentence)).join(' ');
  const suggestions = error.suggestions.filter(({ edits }) =>
    edits.every((edit) => edit.kind !== 'add' || edit.field !== 'where'),
  );
  const Kind = error.constructor as new (facts: ErrorFacts) => BoundlabError;
  return new Kind({ ...error, advice, suggestions });
}
