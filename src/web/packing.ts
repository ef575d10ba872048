/**
 * Bytes as text that can stand in a script element: 13 bits in two of 91 signs, none of them '<'. That is 23 % more than the bytes,
 * where base64 takes 33 %.
 */
const SIGNS = 91;
const BITS = 13;
const FIRST = '#'.charCodeAt(0);
const LEFT_OUT = '<'.charCodeAt(0);

const signOf = (digit: number): number => FIRST + digit + Number(FIRST + digit >= LEFT_OUT);
const digitOf = (sign: number): number => sign - FIRST - Number(sign > LEFT_OUT);

/** The number of the bytes, a space, and their signs. */
export function textOfBytes(bytes: Uint8Array): string {
  const signs = new Uint8Array(2 * Math.ceil((8 * bytes.length) / BITS));
  let [held, bits, next] = [0, 0, 0];
  for (let i = 0; i < signs.length; i += 2) {
    for (; bits < BITS; bits += 8) held |= (bytes[next++] ?? 0) << bits;
    const value = held % 2 ** BITS;
    signs[i] = signOf(value % SIGNS);
    signs[i + 1] = signOf(Math.floor(value / SIGNS));
    held >>= BITS;
    bits -= BITS;
  }
  return `${bytes.length} ${Array.from(signs, (sign) => String.fromCharCode(sign)).join('')}`;
}

/** What `textOfBytes` was given. */
export function bytesOfText(text: string): Uint8Array<ArrayBuffer> {
  let next = text.indexOf(' ') + 1;
  const bytes = new Uint8Array(Number(text.slice(0, next)));
  let [held, bits] = [0, 0];
  for (let i = 0; i < bytes.length; i++) {
    if (bits < 8) {
      held |= (digitOf(text.charCodeAt(next++)) + SIGNS * digitOf(text.charCodeAt(next++))) << bits;
      bits += BITS;
    }
    bytes[i] = held;
    held >>= 8;
    bits -= 8;
  }
  return bytes;
}

/** Theorems that are packed together: a page unpacks only those around its own. */
export const BUNDLE = 48;

/**
 * The commonest tags of MathML, each of which is packed as one sign: gzip looks back over 32 kB only. JSON has no signs below the
 * space, and those from 11 on are free beside the end of a line.
 */
const TAGS = [
  ...['math', 'mrow', 'mi', 'mo', 'mn', 'msub', 'msup', 'msubsup', 'mfrac'].flatMap((tag) => [`<${tag}>`, `</${tag}>`]),
  '<mo stretchy=\\"false\\">',
];
const FIRST_TAG = 11;

const shortened = (json: string): string =>
  TAGS.reduce((text, tag, i) => text.replaceAll(tag, String.fromCharCode(FIRST_TAG + i)), json);
const restored = (text: string): string => text.replace(/[^ -\uffff]/g, (sign) => TAGS[sign.charCodeAt(0) - FIRST_TAG]);

/** Records as a line for each field of each, field after field: what is alike stands together, and packs a sixth smaller. */
export function byFields(records: readonly object[]): string {
  const fields = [...new Set(records.flatMap(Object.keys))];
  const lines = fields.flatMap((field) => records.map((record) => JSON.stringify(Reflect.get(record, field)) ?? ''));
  return [JSON.stringify(fields), ...lines.map(shortened)].join('\n');
}

/** One of the records of `byFields`; the others are not read. */
export function recordAt(text: string, place: number): object {
  const [head, ...lines] = text.split('\n');
  const fields: string[] = JSON.parse(head);
  const own = fields.map((field, i) => [field, lines[(i * lines.length) / fields.length + place]]);
  return Object.fromEntries(
    own.filter(([, line]) => line !== '').map(([field, line]) => [field, JSON.parse(restored(line))]),
  );
}
