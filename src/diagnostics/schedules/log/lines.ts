/** Extracts records from the lines that a training script prints. */

import { NUMBER } from './cells.js';
import { fieldsOf, parseLenientJson } from './json.js';
import { EPOCH, namesLike } from './names.js';
import { countUpTo, type LogLine, type LogRecord, UNNAMED } from './record.js';

const NOT_FINITE = String.raw`\b(?:nan|inf)\b`;
const WORD = String.raw`(?!${NOT_FINITE})[a-z_][\w/.()-]{0,80}`;
/**
 * Matches a name with a number (`lr: 1e-4`, `lr=[1e-4, 1e-4]`, `| lr | 1e-4`, `iteration 50/1000`), or a bare count
 * (`[50/1000]`).
 */
const PAIR = new RegExp(
  String.raw`(?<!\w)(${WORD}(?: ${WORD}){0,4})["']?[\s:=|]*[[("'\s]*(${NUMBER}|${NOT_FINITE})(?:\s*/\s*(\d[\d,]*))?(?!\w|[-.:/]\w)` +
    String.raw`|(?<=[[\s])(\d[\d,]*)\s*/\s*(\d[\d,]*)(?=[\]\s(;,])`,
  'gi',
);

/**
 * Parses lines that are JSON objects or free text. A record in free text may span several lines, and ends when a name
 * repeats or a new epoch begins.
 */
export function recordsOf(lines: readonly LogLine[]): LogRecord[] {
  const records: LogRecord[] = [];
  let current = new Map<string, unknown>();
  for (const [at, line] of lines) {
    const text = line.trim();
    const data = parseLenientJson(/(?:^\[|{).*/.exec(text)?.[0] ?? '');
    const isData = typeof data === 'object' && data !== null;
    // A truncated line may end in the middle of a number.
    if (!isData && text.startsWith('{') && !text.endsWith('}')) continue;
    const fields = isData ? fieldsOf(Array.isArray(data) ? { [UNNAMED]: data } : data) : pairsIn(text);
    if (fields.length === 0) continue;
    const isNew = isData || namesLike(EPOCH, [fields[0][0]]).length > 0 || fields.some(([name]) => current.has(name));
    if (isNew || records.length === 0) {
      current = new Map();
      records.push({ at: `line ${at}`, fields: current });
    }
    // If a line has a name twice, the first number is the current value and the second is an average.
    for (const [name, value] of fields) if (!current.has(name)) current.set(name, value);
  }
  return records;
}

function pairsIn(text: string): [string, unknown][] {
  return [...text.matchAll(PAIR)].flatMap(([, name, value, upTo, count, ofAll]): [string, unknown][] => {
    if (count !== undefined) return countUpTo('batch', count, ofAll);
    return upTo === undefined ? [[name, value]] : countUpTo(name, value, upTo);
  });
}
