import { countUpTo, type LogFields, type LogRecord, unnamed } from './record.js';

/** No log is nested deeper. */
const DEEP = 20;

/** Python writes NaN and Infinity into JSON, which has neither: a loss that was not measured, or blew up. */
export function json(text: string): unknown {
  try {
    return JSON.parse(text.replace(/([:,[]\s*)(?:NaN|-?Infinity)(?=\s*[,\]}])/g, '$1null'));
  } catch {
    return undefined;
  }
}

const isObject = (item: unknown): item is object => typeof item === 'object' && item !== null && !Array.isArray(item);

/** A list, also as pandas writes it: {"0": 0.1, "1": 0.2}. */
function listOf(value: unknown): readonly unknown[] | undefined {
  if (Array.isArray(value)) return value;
  const isNumbered =
    isObject(value) && Object.keys(value).length > 0 && Object.keys(value).every((key) => /^\d+$/.test(key));
  return isNumbered ? Object.values(value) : undefined;
}

/** Lists of records, at any depth, with what stands around them; lists that stand side by side are columns. */
export function* listsIn(
  value: unknown,
  around: LogFields = new Map(),
  depth = 0,
): Generator<{ records: LogRecord[]; about: LogFields }> {
  if (depth > DEEP) return;
  const list = listOf(value);
  if (list) {
    const rows = list.some(isObject)
      ? list.map((item) => fieldsOf(item))
      : unnamed(list.map((item) => (Array.isArray(item) ? item : [item])));
    yield { records: rows.map((fields, i) => ({ at: `entry ${i}`, fields: new Map(fields) })), about: around };
  } else if (isObject(value)) {
    const about = new Map([...around, ...Object.entries(value)]);
    const columns = Object.entries(value).flatMap(([name, field]) => {
      const cells = listOf(field);
      return cells && !cells.some(isObject) ? [{ name, cells }] : [];
    });
    const length = columns.reduce((most, { cells }) => Math.max(most, cells.length), 0);
    const rows = Array.from({ length }, (_, i) => ({
      at: `entry ${i}`,
      fields: new Map(columns.map(({ name, cells }) => [name, cells[i]])),
    }));
    yield { records: rows, about };
    for (const field of Object.values(value))
      if (listOf(field)?.some(isObject) ?? isObject(field)) yield* listsIn(field, about, depth + 1);
    yield { records: [{ at: 'entry 0', fields: new Map(fieldsOf(value)) }], about };
  }
}

/** Fields of a record; of records in it by their path. */
export function fieldsOf(record: unknown, depth = 0): [name: string, value: unknown][] {
  if (!isObject(record) || depth > DEEP) return [];
  return Object.entries(record).flatMap(([name, value]): [string, unknown][] => {
    const isNested = isObject(value) || (Array.isArray(value) && value.some(isObject));
    if (isNested) return fieldsOf({ ...value }, depth + 1).map(([inner, one]) => [`${name}/${inner}`, one]);
    const count = typeof value === 'string' && /^\s*(\d[\d,]*)\s*\/\s*(\d[\d,]*)\s*$/.exec(value);
    return count ? countUpTo(name, count[1], count[2]) : [[name, value]];
  });
}
