/** Parses the BibTeX file of the works that theorems cite. */
import { readFileSync } from 'node:fs';
import type { Work } from '../../src/model/definitions/reference.ts';

type Fields = Record<string, string>;

/** The fields that each type of entry needs besides its author, title and year. */
const REQUIRED_FIELDS: Readonly<Record<string, string[]>> = {
  article: ['journal'],
  book: ['publisher'],
  incollection: ['booktitle', 'publisher'],
  inproceedings: ['booktitle'],
  mastersthesis: ['school'],
  misc: ['eprint or doi or url or howpublished'],
  phdthesis: ['school'],
  techreport: ['institution'],
};

/**
 * Returns the entries of a BibTeX file by key. Each entry starts with `@` at the beginning of a line.
 *
 * @throws Error if a key is missing or repeated, an entry lacks a field that its type requires, or
 *   LaTeX would spoil its title
 */
export function readBibliography(path: string): Record<string, Work> {
  const works: Record<string, Work> = {};
  const entries = readFileSync(path, 'utf8').split(/^(?=@)/m);
  for (const bibtex of entries.map((entry) => entry.trim())) {
    const [, kind, key] = /^@(\w+)\{([^,\s]+),/.exec(bibtex) ?? [];
    if (!key) throw new Error(`${path}: expected "@TYPE{KEY,", got "${bibtex.split('\n')[0]}".`);
    if (Object.hasOwn(works, key)) throw new Error(`${path}: two entries have the key ${key}.`);
    const fields = parseFields(bibtex);
    const required = REQUIRED_FIELDS[kind.toLowerCase()];
    if (!required) throw new Error(`${path}: the entry ${key} has the unknown type @${kind}.`);
    const isMissing = (choices: string) => !choices.split(' or ').some((field) => fields[field]);
    const missing = ['author', 'title', 'year', ...required].filter(isMissing);
    if (missing.length > 0) throw new Error(`${path}: the entry ${key} has no ${missing.join(' and no ')}.`);
    expectProtectedTitle(bibtex, `${path}: the title of ${key}`);
    works[key] = { ...toReference(kind, fields), bibtex };
  }
  return works;
}

/** BibTeX's styles turn a capital outside of braces into lower case, and LaTeX stops at a ^ outside of a formula. */
function expectProtectedTitle(bibtex: string, where: string): void {
  const [, title = ''] = /\btitle = \{((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*)\}/.exec(bibtex) ?? [];
  const [word] = /\w*[A-Z]\w*/.exec(title.replace(/\{[^{}]*\}|\\\w+/g, ' ').slice(1)) ?? [];
  if (word) throw new Error(`${where} would lose a capital. Write {${word}}.`);
  if (/(?<!\\)[\^_]/.test(title.replace(/\$[^$]*\$/g, '')))
    throw new Error(`${where} has a formula without dollar signs.`);
}

/** Parses the fields of an entry. A value is a number, a quoted string, or text in braces, which may be nested. */
function parseFields(bibtex: string): Fields {
  const fields: Fields = {};
  const start = /(\w+)\s*=\s*/g;
  start.lastIndex = bibtex.indexOf(',');
  for (let match = start.exec(bibtex); match; match = start.exec(bibtex)) {
    const from = start.lastIndex;
    let end = from;
    let depth = 0;
    if (bibtex[from] === '"') end = bibtex.indexOf('"', from + 1) + 1;
    else
      do {
        if (bibtex[end] === '{') depth++;
        if (bibtex[end] === '}') depth--;
        end++;
      } while (end < bibtex.length && (depth > 0 || !/[,\n}]/.test(bibtex[end])));
    fields[match[1].toLowerCase()] = stripTex(bibtex.slice(from, end));
    start.lastIndex = end;
  }
  return fields;
}

const ACCENTS: Fields = {
  '"': '\u0308',
  "'": '\u0301',
  '`': '\u0300',
  '^': '\u0302',
  '~': '\u0303',
  c: '\u0327',
  v: '\u030c',
  H: '\u030b',
  k: '\u0328',
  r: '\u030a',
  '=': '\u0304',
  '.': '\u0307',
  u: '\u0306',
};
const SPECIAL_CHARACTERS: Fields = {
  l: 'ł',
  L: 'Ł',
  o: 'ø',
  O: 'Ø',
  ss: 'ß',
  i: 'i',
  j: 'j',
  ae: 'æ',
  AE: 'Æ',
  aa: 'å',
  AA: 'Å',
  '&': '&',
  '%': '%',
  _: '_',
};

/** Converts TeX accents to Unicode, and removes braces and dollar signs. */
function stripTex(value: string): string {
  return value
    .trim()
    .replace(/^[{"]|[}"]$/g, '')
    .replace(/\\(["'`^~=.])\s*\{?\\?(\w)\}?/g, (_, accent, character) => character + ACCENTS[accent])
    .replace(/\\([cvHkru])\s*\{(\w)\}/g, (_, accent, character) => character + ACCENTS[accent])
    .replace(/\\(ss|ae|AE|aa|AA|[lLoOij&%_])(?![a-zA-Z])\s?/g, (_, name) => SPECIAL_CHARACTERS[name])
    .replace(/[{}$]/g, '')
    .replace(/--/g, '–')
    .replace(/\s+/g, ' ')
    .normalize('NFC');
}

function toReference(
  kind: string,
  { author, title, year, journal, booktitle, publisher, school, eprint, doi, url, howpublished }: Fields,
): Omit<Work, 'bibtex'> {
  const authors = author
    .split(' and ')
    .map((name) => (name.includes(',') ? name.split(',')[0].trim() : name.split(' ').at(-1)));
  const venue = journal ?? booktitle ?? publisher ?? school ?? howpublished;
  return JSON.parse(JSON.stringify({ kind, authors, title, venue, year: Number(year), arxiv: eprint, doi, url }));
}
