import { NUMBER } from './cells.js';
import { fieldsOf, json } from './json.js';
import { EPOCH, namesLike } from './names.js';
import { countUpTo, type LogLine, type LogRecord, UNNAMED } from './record.js';

const WORD = String.raw`[a-z_][\w/.()-]{0,80}`;
/** `lr: 1e-4`, `'lr': '1e-4'`, `lr=[1e-4, 1e-4]`, `lr 1e-4`, `| lr | 1e-4`, `iteration 50/ 1000`; and a count without a name, `[50/1000]`. */
const PAIR = new RegExp(
  String.raw`(?<!\w)(${WORD}(?: ${WORD}){0,4})["']?[\s:=|]*[[("'\s]*(${NUMBER})(?:\s*/\s*(\d[\d,]*))?(?!\w|[-.:/]\w)` +
    String.raw`|(?<=[[\s])(\d[\d,]*)\s*/\s*(\d[\d,]*)(?=[\]\s(;,])`,
  'gi',
);

/**
 * A JSON object a line, or names with numbers in a text. There a record may take several lines: it goes on until a name comes
 * again, or an epoch begins.
 */
export function recordsOf(lines: readonly LogLine[]): LogRecord[] {
  const records: LogRecord[] = [];
  let open = new Map<string, unknown>();
  for (const [at, line] of lines) {
    const text = line.trim();
    const data = json(/(?:^\[|{).*/.exec(text)?.[0] ?? '');
    const isData = typeof data === 'object' && data !== null;
    // A line that breaks off may end in half a number.
    if (!isData && text.startsWith('{') && !text.endsWith('}')) continue;
    const fields = isData ? fieldsOf(Array.isArray(data) ? { [UNNAMED]: data } : data) : pairsIn(text);
    if (fields.length === 0) continue;
    const isNew = isData || namesLike(EPOCH, [fields[0][0]]).length > 0 || fields.some(([name]) => open.has(name));
    if (isNew || records.length === 0) {
      open = new Map();
      records.push({ at: `line ${at}`, fields: open });
    }
    // Of a name that comes twice in a line, the first is the latest value, the second an average.
    for (const [name, value] of fields) if (!open.has(name)) open.set(name, value);
  }
  return records;
}

function pairsIn(text: string): [string, unknown][] {
  return [...text.matchAll(PAIR)].flatMap(([, name, value, upTo, count, ofAll]): [string, unknown][] => {
    if (count !== undefined) return countUpTo('batch', count, ofAll);
    return upTo === undefined ? [[name, value]] : countUpTo(name, value, upTo);
  });
}
