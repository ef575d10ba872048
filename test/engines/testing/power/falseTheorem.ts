/** Derives a false theorem from a theorem of the handbook, by one change to its method or to a hypothesis. */

import { hypothesesAndClaims } from '../../../../src/api/theoremAt.ts';
import type { Method, MethodText } from '../../../../src/model/definitions/method.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import type { Rules, TheoremSpec } from '../../../../src/model/reader/fields/theoremSpec.ts';
import { specOf, theorem } from '../../../../src/model/reader/theorem.ts';
import { method } from '../../../../src/model/simulation/define/defineMethod.ts';
import { theorems } from '../../../../theorems/index.ts';

/** Returns the fields to replace, and throws if the change does not apply to the definition. */
export type Edit = (original: TheoremSpec<Rules>) => TheoremSpec<Rules>;

export interface FalseTheorem {
  /** The id of the true theorem in the handbook. */
  readonly id: string;
  /** The name of the claim that becomes false, if the theorem has several. */
  readonly claim?: string;
  /** The edit in words. */
  readonly change: string;
  readonly edit: Edit;
  /** Why the claim is false. The check never sees it. */
  readonly reason: string;
}

/** Builds the theorem with only its false claim, and without test cases, mutants or proofs. */
export function buildFalseTheorem({ id, claim, change, edit }: FalseTheorem): Theorem {
  const original = id in theorems ? specOf(theorems[id]) : undefined;
  if (!original) throw new Error(`the handbook has no theorem ${id}`);
  const { claims, ...setting } = hypothesesAndClaims(original);
  const isPresent = claim === undefined ? claims === undefined : claims?.[claim] !== undefined;
  if (!isPresent) throw new Error(`${id} has no claim ${claim ?? 'without a name'}`);
  return theorem({
    ...setting,
    ...(claim && claims && { claims: { [claim]: claims[claim] } }),
    title: `${id}: ${change}`,
    method: original.method,
    computation: original.computation,
    ...edit(original),
  });
}

/** The new text for each old text, which must occur exactly once. */
type Replacements = Readonly<Record<string, string>>;

function replaceEach(text: string, replacements: Replacements): string {
  return Object.entries(replacements).reduce((current, [from, to]) => {
    const parts = current.split(from);
    if (parts.length !== 2) throw new Error(`"${from}" does not occur exactly once in ${current}`);
    return parts.join(to);
  }, text);
}

/** Changes the text of one field. */
export const editText =
  (field: 'method' | 'parameters' | 'where', replacements: Replacements): Edit =>
  (original) => ({ [field]: JSON.parse(replaceEach(JSON.stringify(original[field]), replacements)) });

/** A semicolon that separates two lines, unlike that in ∇f(x; ξ). */
const LINE_SEPARATOR = /; (?![^(]*\))/;

/** Returns a method of the library with another text of its update rule. */
export function rewriteMethod({ title, rule = '', parameters }: Method, replacements: Replacements) {
  const defaults = Object.entries(parameters).map(([name, [, formula]]) => [name, formula]);
  const steps = replaceEach(rule, replacements).split(LINE_SEPARATOR);
  return method({ title, steps, where: Object.fromEntries(defaults) });
}

/** Changes the update rule, whether the theorem writes it out or takes it from the library. */
export const editRule =
  (replacements: Replacements): Edit =>
  (original) => {
    const { method: used } = original;
    if (typeof used === 'function') return { method: rewriteMethod(used as Method, replacements) };
    if (typeof used === 'object' && 'method' in used)
      return { method: rewriteMethod(used.method, replacements)(used.with) };
    return editText('method', replacements)(original);
  };

/** Replaces a method of the library by a variant. */
export const replaceMethod =
  (expected: Method, variant: MethodText): Edit =>
  ({ title, method: used }) => {
    const actual = typeof used === 'object' && 'method' in used ? used.method : used;
    if (actual !== expected) throw new Error(`"${title}" does not use the method ${expected.title}`);
    return { method: variant };
  };
