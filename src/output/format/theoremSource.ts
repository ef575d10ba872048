/** Inserts the results of `ask` and `prove` into the source code of a theorem file. */

import type { AskResult } from '../../api/ask.ts';
import { InstanceError } from '../../common/errors.ts';
import { formulaText } from '../../language/print/formula.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import type { Proof } from '../../model/definitions/proof.ts';
import { FIELD_ORDER, PROVENANCE_FIELDS } from '../../model/reader/fields/theoremSpec.ts';
import { claimText } from '../../model/simulation/text/describe.ts';
import { sourceStrings } from './sourceStrings.ts';

/** These fields hold sentences, in which a question mark is punctuation. */
const PROSE_FIELDS = ['title', 'summary', 'notes', 'note', 'reason', 'source', ...Object.keys(PROVENANCE_FIELDS)];

/** A claim contains a relation, and an update rule does not. */
const isClaim = (text: string): boolean => /<=|>=|≤|≥/.test(text);
const PLACEHOLDER = /\?(?:_k|_\{k\})?/;

/**
 * Replaces a `?` in the source of a theorem by the formula that was found for it.
 *
 * @param path - The name of the file in error messages.
 * @throws {@link InstanceError} if it is unclear which `?` is meant, or the file would claim more than was found.
 */
export function insertAnswer(path: string, text: string, answer: AskResult): string {
  const { result, formula, formulas = {}, bound, schedules, where, symbols = {} } = answer;
  const isBound = bound !== undefined;
  const fail = (problem: string, advice = 'Edit the file by hand'): never => {
    throw new InstanceError({ where: path, problem, advice: `${advice}: ${result}` });
  };
  if (where)
    fail(
      `the answer holds only for some values of ${Object.keys(where).join(' and ')}`,
      'Restrict the theorem to these values, or edit the file by hand',
    );
  if (isBound && Object.keys(symbols).length > 0)
    fail(
      `the bound uses ${Object.keys(symbols).join(' and ')}, which the theorem does not define`,
      'Define them under `where`, and edit the file by hand',
    );
  if (Object.keys(formulas).length > 1)
    fail(`only one parameter can be written, but the answer has ${Object.keys(formulas).join(' and ')}`);
  const matches = sourceStrings(path, text).filter(
    ({ raw, field = '' }) => raw.includes('?') && !PROSE_FIELDS.includes(field) && isClaim(raw) === isBound,
  );
  if (matches.length !== 1)
    fail(
      `the file must have exactly one ? in a ${isBound ? 'claim' : 'parameter or update rule'}, but it has ${matches.length}`,
    );
  const [{ start, end, raw: inside }] = matches;
  const isParameter = inside.trim().replace(PLACEHOLDER, '') === '';
  // A parameter cannot depend on k.
  if (isParameter && schedules) fail('a parameter cannot depend on k, so ?_k must be in the update rule');
  const filled = isBound ? result : isParameter ? formula : inside.replace(PLACEHOLDER, () => `(${formula})`);
  return `${text.slice(0, start + 1)}${filled}${text.slice(end - 1)}`;
}

/**
 * Adds the field `proof` to a claim in the source of a theorem, at its place in the order of the fields. It replaces an
 * invariant that the proof completes.
 *
 * @param path - The name of the file in error messages.
 * @throws {@link InstanceError} unless the claim occurs exactly once.
 */
export function insertProof(
  path: string,
  text: string,
  claim: Pick<Claim, 'left' | 'is' | 'right' | 'notation' | 'original'>,
  proof: Proof,
): string {
  const field = source(proof.length === 1 ? proof[0] : proof);
  const matches = sourceStrings(path, text).filter(({ raw, field, isFieldValue }) => {
    if (field !== 'claim' || !isFieldValue) return false;
    // LaTeX is printed in another form, and its backslashes are escaped in the file.
    if (raw.replaceAll(/\\(.)/g, '$1') === claim.original?.text) return true;
    const inside = raw.replace(/ when .*$/, '');
    return inside === claimText(claim) || hasSameLeftSide(inside, claim);
  });
  if (matches.length !== 1)
    throw new InstanceError({
      where: path,
      problem: `cannot insert the proof, because the text of the claim occurs ${matches.length} times in the file`,
      advice: `Add the proof by hand: proof: ${field}`,
    });
  const old = matches[0].siblings.find(({ name }) => name === 'proof');
  if (old) return `${text.slice(0, old.start)}proof: ${field}${text.slice(old.end)}`;
  const earlier = FIELD_ORDER.slice(0, FIELD_ORDER.indexOf('proof'));
  const { end } = matches[0].siblings.findLast(({ name }) => earlier.includes(name))!;
  const rest = text.slice(text[end] === ',' ? end + 1 : end);
  const comma = rest.trimStart().startsWith(',') ? '' : ',';
  return `${text.slice(0, end)},\n  proof: ${field}${comma}${rest}`;
}

/** The right side in the file may use abbreviations, so a matching left side is enough. */
const hasSameLeftSide = (inside: string, { left, is, notation }: Pick<Claim, 'left' | 'is' | 'notation'>): boolean =>
  inside.startsWith(`${formulaText(left, notation)} ${is} `);

const quoted = (text: string): string => (text.includes("'") ? JSON.stringify(text) : `'${text}'`);

/** The line width of the generated code. */
const WIDTH = 120;

/** Prints a value as TypeScript, on one line if it fits. */
function source(value: unknown, indent = '  '): string {
  if (typeof value !== 'object' || value === null) return typeof value === 'string' ? quoted(value) : String(value);
  const [open, close] = Array.isArray(value) ? ['[', ']'] : ['{ ', ' }'];
  const entries = (inner: string): string[] =>
    Object.entries(value).map(([name, field]) => {
      const key = /^[A-Za-z]\w*$/.test(name) ? name : quoted(name);
      return `${Array.isArray(value) ? '' : `${key}: `}${source(field, inner)}`;
    });
  const line = `${open}${entries('').join(', ')}${close}`;
  if (indent.length + 'proof: ,'.length + line.length <= WIDTH && !line.includes('\n')) return line;
  const inner = `${indent}  `;
  return [open.trim(), ...entries(inner).map((entry) => `${inner}${entry},`), `${indent}${close.trim()}`].join('\n');
}
