/**
 * Finds the errors of a statement that do not follow from its first one.
 *
 * The rules check each entry alone, so all their errors count. The later passes stop at their first error. To find the
 * next one, the refused entries are left out, and the rest is read. But without `smoth(L)`, the L of the claim is
 * undefined. So such an error counts only if its marked text shares no word with an entry that was left out. The method
 * cannot be left out, so after an error in it only the rules can find more.
 */

import { type BoundlabError, errorOf } from '../../common/errors.ts';
import type { Rules, TheoremSpec } from './fields/theoremSpec.ts';
import { claimSpecsOf } from './formulas/fieldTexts.ts';
import { mapFormulas } from './suggest.ts';

type Spec = TheoremSpec<Rules>;

const MAX_READINGS = 6;

/** It stands in for a claim that was refused. */
const TRIVIAL_CLAIM = '0 <= 1';

const IS_UNDEFINED = /^the (?:symbol|function) "(.*)" is not defined/;

const wordsOf = (text: string): string[] => text.match(/\p{L}+/gu) ?? [];

const hypothesesOf = ({ assumes = [], where }: Spec): string[] =>
  [...assumes, ...(Array.isArray(where) ? where : [])].filter((entry) => typeof entry === 'string');

const claimsOf = (spec: Spec): string[] => claimSpecsOf(spec).map(([, { claim }]) => claim);

/** Returns the entry that an error is about, unless it cannot be left out. An assumption may be quoted in part. */
function entryOf(spec: Spec, { source }: BoundlabError): string | undefined {
  if (!source) return undefined;
  const entries = [...hypothesesOf(spec), ...claimsOf(spec)];
  return entries.includes(source) ? source : spec.assumes?.find((entry) => entry.includes(source));
}

const without = (spec: Spec, entry: string): Spec =>
  mapFormulas(spec, (text) => (text !== entry ? text : claimsOf(spec).includes(entry) ? TRIVIAL_CLAIM : ''));

/** @param rest - The statement without the entries that were left out. */
function isIndependent(error: BoundlabError, rest: Spec, leftOut: readonly string[]): boolean {
  const { problem, source = '', span } = error;
  const name = IS_UNDEFINED.exec(problem)?.[1];
  if (!span || !(name || entryOf(rest, error))) return false;
  // A claim may share the words that the other entries have too, such as the x and the f.
  const kept = !name && claimsOf(rest).includes(source) ? [...hypothesesOf(rest), String(rest.method)] : [];
  const lost = new Set(leftOut.flatMap(wordsOf)).difference(new Set(kept.flatMap(wordsOf)));
  return ![name ?? '', ...wordsOf(source.slice(span.from, span.to))].some((word) => lost.has(word));
}

/**
 * @param ofEntries - The errors that single entries show.
 * @param read - Reads a statement, and throws if it is refused.
 * @param suggest - Adds the corrections to an error of a statement.
 */
export function otherErrors(
  spec: Spec,
  first: BoundlabError,
  ofEntries: readonly BoundlabError[],
  read: (spec: Spec) => void,
  suggest: (error: BoundlabError, refused: Spec) => void,
): BoundlabError[] {
  const found = ofEntries.filter(({ source }) => source !== first.source);
  const leftOut: string[] = [];
  let rest = spec;
  let pending = [first, ...found];
  for (let count = 0; count < MAX_READINGS; count++) {
    for (const entry of pending.map((error) => entryOf(rest, error))) {
      if (entry === undefined) return found;
      leftOut.push(entry);
      rest = without(rest, entry);
    }
    const error = errorOf(() => read(rest));
    if (!error || error.source === TRIVIAL_CLAIM) break;
    if (isIndependent(error, rest, leftOut)) {
      suggest(error, rest);
      found.push(error);
    }
    pending = [error];
  }
  return found;
}
