/**
 * Two texts with different meanings must not have the same reading, and no change may leave a symbol that nothing uses.
 * Each case changes one place of a statement in several ways.
 */

import { it } from 'vitest';
import { oneIn } from '../../../support/tiers.ts';
import {
  counterIn,
  expectNoFinding,
  FIELDS,
  type Field,
  namesIn,
  readingOf,
  STATEMENTS,
  type Statement,
  show,
} from './statements.ts';

/** One line of a statement, and the texts that replace it. The empty text is no line. */
interface Place {
  readonly statement: Statement;
  readonly kind: string;
  readonly field: Field;
  readonly position: number;
  readonly before: string;
  readonly after: string;
  /** The original part, followed by its replacements. */
  readonly parts: readonly string[];
}

function otherIndices([, head, list, single]: RegExpExecArray, k: string): string[] {
  const indices = (list ?? single).split(',');
  const changed = indices.flatMap((index, i) => {
    const shifted = /^\s*[a-z]$/i.test(index) ? [[`${index}+1`], [`${index}-1`]] : [[index === '1' ? '2' : '1']];
    return [...shifted, [index === '0' ? k : '0'], ['q'], []].map((by) => indices.toSpliced(i, 1, ...by));
  });
  return [...changed, [...indices, 'q']].map((all) => (all.length > 0 ? `${head}_{${all}}` : `${head} `));
}

const RELATIONS: Readonly<Record<string, string[]>> = {
  '~': ['∈', '='],
  '∈': ['~'],
  '=': ['<=', '~'],
  '<': ['<='],
  '>': ['>='],
  '<=': ['<', '='],
  '>=': ['>', '='],
};

const CHANGES: readonly [kind: string, RegExp, (match: RegExpExecArray, counter: string) => string[]][] = [
  ['index', /(\\?[\p{L}\d]+)(?<!Vert)_(?:\{([^{}=<∈\\]*)\}|(\w)\b)/gu, otherIndices],
  ['mark', /(?<![\w^])([a-z])([+*-]|0)(?=[ )|,]|$)/g, ([, name]) => [name, `${name}_1`]],
  ['relation', /(?<= )(<=|>=|[<>=~∈])(?= )/g, ([relation]) => RELATIONS[relation]],
  ['number', /(?<=\.\.|[={] ?|~ |^)\d+\b/g, ([digits]) => [`${Number(digits) + 1}`]],
  ['end', /(?<=\w\.\.)\p{L}/gu, ([name]) => [`${name}-1`, '2']],
  [
    'function',
    /(?<=∇|nabla |\*|\b)[fFh](?=[(,])|\b(proj|C|g)(?=\()/g,
    ([name], k) => [`${name}_1`, `${name}_${k}`, `${name}_i`],
  ],
  ['expectation', /\bE(_\w)?\[([^\]]*)\]/g, ([, , value]) => [`(${value})`, `E_q[${value}]`, `E[${value} | x_1]`]],
  [
    'noise',
    /∇f\(([^();,]*)\)/g,
    ([, x], k) => [`∇f(${x}; ξ_${k})`, `(∇f(${x}) + ξ_${k})`, `(∇f(${x}) + 2*ξ_${k})`, `∇_1 f(${x}; ξ_${k})`],
  ],
  [
    'range',
    /$/g,
    ({ input }, k) => [
      `, ${k} >= 3`,
      `, ${k} = 0..3`,
      ...(/\bi\b|_i\b/.test(input) ? [', i = 2..n', ', i = 1..2'] : []),
    ],
  ],
  ['product', /(?<=\p{L})\*(?=\p{L})/gu, () => ['']],
  ['deletion', /^.+$/g, () => ['']],
];

function placesIn(statement: Statement, original: string): Place[] {
  const k = counterIn(original);
  const changes = FIELDS.flatMap((field) =>
    statement[field].flatMap((line, position) =>
      CHANGES.flatMap(([kind, pattern, replace]) =>
        [...(/[=<>~∈]|\\le/.test(line) ? line.matchAll(pattern) : [])].map((match) => ({
          statement,
          kind,
          field,
          position,
          before: line.slice(0, match.index),
          after: line.slice(match.index + match[0].length),
          parts: [...new Set([match[0], ...replace(match, k)])],
        })),
      ),
    ),
  );
  const added = {
    where: ['_1 = 7', '_0 = 7', ' = 7', ' <= 7', '_q <= 7', ' ~ 1..7'],
    method: ['_0 = 7', '_1 = 7', ' = 1..7'],
  };
  const additions = namesIn(original.replace('~ D', '').split(/\n| \[by/, 1))
    .filter((name) => new RegExp(`(?<![a-z]|cal\\{)${name}(?![a-z])`).test(statement.method.join()))
    .flatMap((name) =>
      (['where', 'method'] as const).map((field) => ({
        statement,
        kind: 'addition',
        field,
        position: statement[field].length,
        before: '',
        after: '',
        parts: ['', ...added[field].map((rest) => name + rest)],
      })),
    );
  return [...changes, ...additions];
}

function changed({ statement, field, position, before, after }: Place, part: string): Statement {
  return { ...statement, [field]: statement[field].toSpliced(position, 1, before + part + after).filter(Boolean) };
}

/** Returns the symbols that a reading defines or limits, and has nowhere else. */
function unusedSymbols(reading: string): string[] {
  const declared = [
    ...reading.matchAll(/(?:^|[;,] |where |assuming )(\p{L}[\p{L}\d]*)(?:_\w|_\{[^}]*\})? (?:=|in|~) /gmu),
  ];
  const words = reading.match(/\p{L}[\p{L}\d]*/gu)!;
  return declared.map(([, name]) => name).filter((name) => words.filter((word) => word === name).length === 1);
}

/** Two parts of a line that have the same reading. */
interface Collision extends Place {
  readonly pair: readonly string[];
  readonly reading: string;
}

const headOf = (part: string): string => /[\p{L}\d]*(?=[_ +]|$)/u.exec(part)![0];
const indicesOf = (part: string): string[] =>
  part.split('_').slice(1).join('_').replace(/[{} ]/g, '').split(',').filter(Boolean);

/** Tests whether two terms differ at most in an index that matches a pattern, in which k stands for the counter. */
function differOnlyIn({ kind, pair, reading }: Collision, pattern: string): boolean {
  const isOther = (index: string): boolean =>
    !new RegExp(`^${pattern.replace('k', `[k${counterIn(reading)}]`)}$`).test(index);
  return kind === 'index' && new Set(pair.map((part) => indicesOf(part).filter(isOther).join())).size === 1;
}

/** The texts that are meant to have one reading. */
const SYNONYMS: Readonly<Record<string, (collision: Collision) => boolean>> = {
  'x is the current term: x_k, or x_0 in an initial value': (collision) =>
    differOnlyIn(collision, /^\w+_\{?[01]\}? *=/.test(collision.before) ? '([01]|k)' : 'k'),
  'in an assumption and in ξ ~ D, a sample stands for all samples': ({ kind, field, before, after }) =>
    kind === 'index' && (/^ ~ (D|1\.\.n)$/.test(after) || (field === 'assumes' && /\(\w+[,;] $/.test(before))),
  'a sample is drawn from all components, and the minimum is f(x*)': ({ kind, pair }) =>
    kind === 'deletion' && /~ (D|1\.\.n)$|= \w\(\w\^?\*\)$/.test(pair[0]),
  'i = 1..n is i ∈ 1..n': ({ pair, after }) => pair.join() === '∈,=' && after.includes('..'),
  'x = ... updates x in place': ({ kind, before, pair }) =>
    kind === 'mark' && before === '' && pair[0] === `${pair[1]}+`,
  'all terms of a constant are equal, and all samples are alike': (collision) =>
    differOnlyIn(collision, 'k([+-]1)?') &&
    (collision.pair[0].startsWith('ξ') || !collision.reading.includes(`${headOf(collision.pair[0])}_`)),
  'the feasible set and a random component can have any new name': ({ pair, statement }) =>
    /^(proj|Pi|P|f)$/.test(headOf(pair[0])) &&
    indicesOf(pair[1]).every((index) => /^[iq]$/.test(index) && !namesIn(statement.method).includes(index)),
};

function collisionsAt(place: Place, original: string): string[] {
  const { statement, parts } = place;
  const readings = [original, ...parts.slice(1).map((part) => readingOf(changed(place, part)))];
  const letters = namesIn(FIELDS.flatMap((field) => statement[field]));
  return readings.flatMap((reading, i) => {
    if (!reading || i === 0) return [];
    const other = parts[readings.indexOf(reading)];
    const text = `${place.kind} in ${place.field}: "${parts[i]}"`;
    const isSynonym = Object.values(SYNONYMS).some((test) => test({ ...place, pair: [other, parts[i]], reading }));
    if (other !== parts[i] && !isSynonym) return `${text} is read as "${other}" @@ ${show(changed(place, parts[i]))}`;
    const [idle] = unusedSymbols(reading).filter(
      (name) => !letters.includes(name) && !original.includes(name) && name.length > 1,
    );
    return idle ? `${text} leaves ${idle} unused @@ ${show(changed(place, parts[i]))}` : [];
  });
}

it.each(
  oneIn(
    4,
    STATEMENTS.map((statement) => [show(statement), statement] as const),
  ),
)('reads each change of %s', (_, statement) => {
  const original = readingOf(statement)!;
  expectNoFinding(placesIn(statement, original), 2, (place) => collisionsAt(place, original));
});
