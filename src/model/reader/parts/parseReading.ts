/** Reads the lines after "Read as" back into the fields of a strict theorem. */

import { minOf } from '../../../common/arrays.ts';
import { DefinitionError } from '../../../common/errors.ts';
import { withoutUndefined } from '../../../common/records.ts';
import { isOracleName } from '../../../language/check/calls.ts';
import { PHRASES } from '../../../language/print/phrases.ts';
import { allNodes, bareName } from '../../../language/syntax/ast.ts';
import { parseClaim } from '../../../language/syntax/parser.ts';
import { tokenize } from '../../../language/syntax/tokenStream.ts';
import { tableOf } from '../../definitions/parameterRules.ts';
import { splitQualifiers } from '../assumptions/qualifiers.ts';
import type { AssumptionText, Rules, TheoremSpec } from '../fields/theoremSpec.ts';
import { claimNodes } from '../formulas/fieldTexts.ts';
import { pointsOf } from '../methodLines/lemma.ts';

/** The fields of a theorem that its reading determines. */
export type ReadingFields = Pick<
  TheoremSpec<Rules>,
  'assumes' | 'parameters' | 'where' | 'when' | 'notation' | 'claim' | 'claims' | 'strict'
> & { readonly method?: string };

export const ANY_HORIZON = '1..inf';

const LOOP = /, for (\S+) = (0(?=, 1)|1(?=, 2)), [12], \.\.\.$/;
/** A system of indexed equations ends with the range of its counter, as a line of its own. */
const RANGE_OF_COUNTER = /; \S+ = -?\d+, -?\d+, \.\.\.$/;
const EXPLANATION = new RegExp(`^${PHRASES.explanation}(E_|\\w+ is the |${PHRASES.frobenius})`);
const POINTS = /^[\w']+(, [\w']+)*$/;
const SEQUENCE = /^(\S+)_(\w) any (nonincreasing )?sequence in (.*)$/;
const RANGE = /^([A-Za-z][\w']*\*?) (in|=) (.*)$/;

/**
 * A method or a computation in code has no text, so the caller must add it.
 *
 * @example
 * const text = 'x_{k + 1} = x_k - ∇f(x_k)/L, for k = 0, 1, ...\nassuming smooth(L)\nf(x_k) <= f(x_0)';
 * parseReading(text).assumes; // ['smooth(L)']
 */
export function parseReading(text: string): ReadingFields {
  const lines = unwrap(text).map(withoutMark);
  const take = (phrase: string): string =>
    lines.length > 1 && lines[0].startsWith(phrase) ? lines.shift()!.slice(phrase.length) : '';
  const { method, ...counting } = takeMethod(lines);
  const points = take(PHRASES.lemma);
  if (points && (method || !POINTS.test(points))) reject(PHRASES.lemma + points, 'only the points of a lemma');
  const hypotheses = splitItems(take(PHRASES.hypotheses));
  const provided = hypotheses.filter((item) => item.startsWith(PHRASES.condition));
  const listed = take(PHRASES.definitions).split('; ').filter(Boolean);
  const definitions = listed.filter((item) => !isEstimate(item, listed, hypotheses));
  const roles = splitItems(take(PHRASES.notation)).map((item) => item.split(' '));
  for (const role of roles) if (role.length !== 2) reject(role.join(' '), 'a role and its symbol');
  const notation: ReadingFields['notation'] = { ...counting, ...recordOfEntries(roles as [string, string][]) };
  let explanations = '';
  while (lines.length > 1 && EXPLANATION.test(lines.at(-1)!)) explanations += lines.pop();
  const space = explanations.includes(' d is the ') ? ['f: ℝ^d -> ℝ'] : [];
  const claims = lines.map((line) => {
    const [claim, ...lists] = line.split(PHRASES.ofClaim);
    const assumes = lists.join(', ');
    return assumes ? { claim, assumes: splitItems(assumes) as AssumptionText[] } : { claim };
  });
  const isSingle = claims.length === 1 && !claims[0].assumes;
  return withoutUndefined({
    strict: true,
    method,
    notation,
    when: provided.map((item) => item.slice(PHRASES.condition.length)),
    ...hypothesisFields(
      [...hypotheses.filter((item) => !provided.includes(item)), ...vectorsOf(points, claims)],
      definitions,
      notation.horizon ?? 'T',
      space,
      method,
    ),
    ...(isSingle ? claims[0] : { claims: Object.fromEntries(claims.map((claim, i) => [`claim${i + 1}`, claim])) }),
  });
}

/** Declares the points of a lemma, unless its claims determine them. */
function vectorsOf(points: string, claims: readonly { readonly claim: string }[]): string[] {
  if (!points) return [];
  const nodes = claims.flatMap(({ claim }) => claimNodes(parseClaim({ text: claim, where: 'claim' })));
  const implied = pointsOf(nodes, () => false);
  const names = points.split(', ');
  return names.every((name) => implied.includes(name)) ? [] : names.map((name) => `${name} ∈ ℝ^d`);
}

function reject(text: string, expected: string): never {
  throw new DefinitionError({
    where: 'statement',
    expected,
    received: `"${text}"`,
    advice: 'List each hypothesis after "assuming".',
  });
}

/** The mark only repeats hypotheses of its line, and must end that line. */
function withoutMark(line: string): string {
  const [text, ...marks] = line.split(PHRASES.defaults);
  const mark = `[${marks.join('')}`;
  if (marks.length > 0 && !(mark.endsWith(']') && splitItems(mark).length === 1))
    reject(line.slice(text.length).trim(), 'nothing after the defaults');
  return text;
}

/** Tests for the constant of an assumption on the theorem's own function. It is a result, which is computed again. */
function isEstimate(item: string, definitions: readonly string[], hypotheses: readonly string[]): boolean {
  if (!item.endsWith(PHRASES.estimated)) return false;
  const [name] = item.split(' ');
  const hasOwnFunction = definitions.some((definition) => definitionEntry(definition)[0] === 'f(x)');
  const isParameter = hypotheses.some((hypothesis) => RANGE.exec(hypothesis)?.[1] === name);
  return (hasOwnFunction && !isParameter) || reject(item, 'a constant of a function that the theorem defines');
}

/** Undoes the layout of a terminal, in which a line continues with a deeper indentation. */
function unwrap(text: string): string[] {
  const [first = '', ...rows] = text
    .replace('Read as:', '')
    .trim()
    .split('\n')
    .filter((row) => row.trim());
  const margin = minOf(rows.map((row) => row.search(/\S/)));
  const lines = [first.trim()];
  for (const row of rows)
    if (row.search(/\S/) > margin) lines[lines.length - 1] += ` ${row.trim()}`;
    else lines.push(row.trim());
  return lines;
}

function takeMethod(lines: string[]): { method?: string; counter?: string; first?: 0 | 1 } {
  if (lines[0]?.endsWith(PHRASES.flow)) return { method: lines.shift()!.slice(0, -PHRASES.flow.length) };
  if (RANGE_OF_COUNTER.test(lines[0] ?? '')) return { method: lines.shift() };
  const loop = LOOP.exec(lines[0] ?? '');
  if (!loop) return {};
  const method = lines.shift()!.slice(0, loop.index);
  return { method, counter: loop[1], first: Number(loop[2]) as 0 | 1 };
}

/** Splits a line at the commas outside of brackets and inner products. A comparison has spaces around its sign. */
export function splitItems(line: string): string[] {
  const items = [''];
  let depth = 0;
  for (const [token] of line.matchAll(/ (?:<=>|->|[<>]=?) |[<>]=|, |./gu)) {
    depth += Number(['(', '[', '{', '<'].includes(token)) - Number([')', ']', '}', '>'].includes(token));
    if (token === ', ' && depth === 0) items.push('');
    else items[items.length - 1] += token;
  }
  return items.filter(Boolean);
}

function hypothesisFields(
  items: readonly string[],
  definitions: readonly string[],
  horizon: string,
  space: readonly string[],
  method = '',
): ReadingFields {
  // The assumptions come first, then the ranges, and then the other conditions.
  const count = items.findLastIndex(isAssumption) + 1;
  const assumes = count > 0 ? (items.slice(0, count) as AssumptionText[]) : undefined;
  const numerical = items.slice(count);
  // Only a list of hypotheses can have a constant with the letter of a sequence, as in eta_k = eta/k.
  const equations = [...method.split('; '), ...definitions];
  const sharesLetter = (item: string): boolean => equations.some((line) => line.startsWith(`${item.split(' ')[0]}_`));
  const hasRange = (item: string): boolean =>
    numerical.some((other) => other.startsWith(`${item.split(' = ')[0]} in `));
  const end = numerical.findIndex(
    (item) =>
      !RANGE.test(item) ||
      hasRange(item) ||
      (isInterval(item) && sharesLetter(item)) ||
      item.startsWith(`${horizon} =`),
  );
  const ranges = end < 0 ? numerical : numerical.slice(0, end);
  const conditions = numerical.slice(ranges.length);
  const parametersOf = (some: readonly string[]): Rules =>
    recordOfEntries(some.map((item) => RANGE.exec(item)!).map(([, name, , range]) => [name, range]));
  if (conditions.every((item) => item === `${horizon} >= 1`))
    return {
      assumes,
      parameters: { ...parametersOf(ranges), ...(conditions.length > 0 && { [horizon]: ANY_HORIZON }) },
      where: recordOfEntries(definitions.map(definitionEntry)),
    };
  // In a list, the other conditions narrow the ranges from which tests draw.
  const declared = ranges.findLastIndex((item) => !isInterval(item) || item.startsWith(`${horizon} `)) + 1;
  return {
    assumes,
    parameters: parametersOf(ranges.slice(0, declared)),
    where: [...numerical.slice(declared).map(asFormula), ...space, ...definitions],
  };
}

function recordOfEntries(entries: readonly [name: string, value: string][]): Record<string, string> {
  const repeated = entries.find(([name], i) => entries.slice(0, i).some(([other]) => other === name));
  if (repeated)
    throw new DefinitionError({
      where: 'statement',
      problem: `${repeated[0]} is given twice`,
      advice: 'Give it one value or one range.',
    });
  return Object.fromEntries(entries);
}

/** Tests for a property, or a formula about a function at an arbitrary point. */
function isAssumption(item: string): boolean {
  if (RANGE.test(item) || SEQUENCE.test(item)) return false;
  const source = { text: item, where: 'assumes' };
  if (splitQualifiers(source).qualifiers) return true;
  if (
    !tokenize({ ...source, text: item.split('@')[0] }).some(({ text }) =>
      ['<', '<=', '>', '>=', '=', '!='].includes(text),
    )
  )
    return true;
  return claimNodes(parseClaim(source))
    .flatMap((root) => allNodes(root))
    .some(
      (node) =>
        (node.kind === 'derivative' || (node.kind === 'call' && isOracleName(node.callee.name))) &&
        bareName(node.args[0]) === 'x',
    );
}

function isInterval(item: string): boolean {
  const [, name, relation, range] = RANGE.exec(item)!;
  return (
    relation === 'in' &&
    name !== 'x0' &&
    /^[([].*[)\]]$|^\d+\.\.(\d+|inf)$/.test(range) &&
    tableOf(range).lengths.length === 0
  );
}

function asFormula(item: string): string {
  const [, name, counter, falls, range] = SEQUENCE.exec(item) ?? [];
  if (name) {
    const term = `${name}_${counter}`;
    return asFormula(`${term} in ${range}`) + (falls ? `; ${name}_{${counter} + 1} <= ${term}` : '');
  }
  // In a list, a leading quantifier would be an entry of its own.
  if (item.startsWith('for all ')) return `(${item})`;
  const [, symbol, first, last] = /^(\S+) in (\d+)\.\.(\w+)$/.exec(item) ?? [];
  if (!symbol) return item;
  return `${symbol} in {${first}, ${last === 'inf' ? `${Number(first) + 1}, ...` : `..., ${last}`}}`;
}

/** Splits `a_i = 1/i`, `u ~ normal` or `S: S0 = 0, S+ = S + 1` into an entry of `where`. */
function definitionEntry(item: string): [key: string, value: string] {
  const [, key = item, sign, value = ''] = /^(.*?)( = | ~ |: )(.*)$/.exec(item) ?? [];
  return [key, sign === ' ~ ' ? `~ ${value}` : value];
}
