/** Parses the BibTeX files of the works that theorems cite. */

/**
 * Reads the files KEY.bib of a folder, each of which has one entry.
 *
 * @throws Error if the key of an entry differs from its file name, or the author, title or year is missing
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export function readBibliography(folder) {
  return Object.fromEntries(
    readdirSync(folder)
      .filter((file) => file.endsWith('.bib'))
      .sort()
      .map((file) => {
        const bibtex = readFileSync(join(folder, file), 'utf8').trim();
        const key = file.replace('.bib', '');
        const [, kind, entryKey] = /^@(\w+)\{([^,\s]+),/.exec(bibtex) ?? [];
        const fields = parseFields(bibtex);
        const missing = ['author', 'title', 'year'].filter((field) => !fields[field]);
        if (entryKey !== key || missing.length > 0)
          throw new Error(
            `theorems/bibliography/${file}: expected an entry ${key} with author, title and year, got ${
              entryKey === key ? `none for ${missing.join(', ')}` : (entryKey ?? 'none')
            }.`,
          );
        return [key, { ...toReference(kind, fields), bibtex }];
      }),
  );
}

/** Parses the fields of an entry. A value is a number, a quoted string, or text in braces, which may be nested. */
function parseFields(bibtex) {
  const fields = {};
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

const ACCENTS = {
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
const SPECIAL_CHARACTERS = {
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

/** Converts TeX accents to Unicode and removes braces. */
function stripTex(value) {
  return value
    .trim()
    .replace(/^[{"]|[}"]$/g, '')
    .replace(/\\(["'`^~=.])\s*\{?\\?(\w)\}?/g, (_, accent, character) => character + ACCENTS[accent])
    .replace(/\\([cvHkru])\s*\{(\w)\}/g, (_, accent, character) => character + ACCENTS[accent])
    .replace(/\\(ss|ae|AE|aa|AA|[lLoOij&%_])(?![a-zA-Z])\s?/g, (_, name) => SPECIAL_CHARACTERS[name])
    .replace(/[{}]/g, '')
    .replace(/--/g, '–')
    .replace(/\s+/g, ' ')
    .normalize('NFC');
}

function toReference(
  kind,
  { author, title, year, journal, booktitle, publisher, school, eprint, doi, url, howpublished },
) {
  const authors = author
    .split(' and ')
    .map((name) => (name.includes(',') ? name.split(',')[0].trim() : name.split(' ').at(-1)));
  const venue = journal ?? booktitle ?? publisher ?? school ?? howpublished;
  return JSON.parse(JSON.stringify({ kind, authors, title, venue, year: Number(year), arxiv: eprint, doi, url }));
}
