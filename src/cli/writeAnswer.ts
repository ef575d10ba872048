import { readFileSync } from 'node:fs';
import type { Answer } from '../inference/answer.js';
import type { Claim } from '../simulation/theorem.js';
import { written } from './commands/prove.js';
import { writeWhole } from './files.js';
import { FileError } from './usage.js';

/** A text in quotes with a ? in it: 'gap <= ?', or '?' alone for a parameter. */
const OPEN = /(['"`])([^'"`\n]*\?[^'"`\n]*)\1/g;

/** A claim, and not a line of a method: it compares. */
const isClaim = (text: string): boolean => /<=|>=|≤|≥/.test(text);
const ASKED = /\?(?:_k|_\{k\})?/;

/**
 * Puts what was found in the place of a ?, and its proof behind it.
 *
 * @param claim  what the found bound is claimed of; nothing for a parameter
 * @throws FileError where it is not clear which ? is meant, or the file would claim more than was found
 */
export function writeAnswer(
  path: string,
  { found, formula, formulas = {}, bound, proof, schedules, where, letters = {} }: Answer,
  claim?: Claim,
): void {
  if (where)
    throw new FileError({
      where: path,
      expected: 'an answer for all that the theorem speaks of',
      received: `one for some values of ${Object.keys(where).join(' and ')}`,
      advice: `Narrow the theorem to these, or write it there by hand: ${found}`,
    });
  if (claim && Object.keys(letters).length > 0)
    throw new FileError({
      where: path,
      expected: 'a bound in letters of the theorem',
      received: `one in ${Object.keys(letters).join(' and ')}`,
      advice: `Define them in its where, and write it there by hand: ${found}`,
    });
  const text = readFileSync(path, 'utf8');
  const places = [...text.matchAll(OPEN)].filter(([, , inside]) => isClaim(inside) === (claim !== undefined));
  const [place] = places;
  const isParameter = place?.[2].trim().replace(ASKED, '') === '';
  if (Object.keys(formulas).length > 1)
    throw new FileError({
      where: path,
      expected: 'one parameter with a ?',
      received: Object.keys(formulas).join(' and '),
      advice: `Write them there by hand: ${found}`,
    });
  // What a parameter is does not change from step to step.
  if (places.length !== 1 || (isParameter && schedules))
    throw new FileError({
      where: path,
      expected: schedules ? 'one ?_k, in a line of the method' : 'one ? of this kind',
      received: places.length === 1 ? 'a parameter' : String(places.length),
      advice: `Write it there by hand: ${found}`,
    });
  const [whole, quote, inside] = place;
  const when = / when .*$/.exec(inside)?.[0] ?? '';
  const now = claim ? `${found}${when}` : isParameter ? formula : inside.replace(ASKED, () => `(${formula})`);
  const end = place.index + whole.length;
  writeWhole(path, `${text.slice(0, place.index)}${quote}${now}${quote}${text.slice(end)}`);
  if (claim && proof && bound !== undefined) written(path, { ...claim, right: bound }, proof);
}
