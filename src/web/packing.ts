/**
 * Encodes the gzip-compressed data of the single-file handbook page.
 *
 * The compression itself is standard: zlib writes it and the browser's DecompressionStream reads it. Two steps around
 * it keep the page small. With plain JSON and base64 instead, the page of 551 theorems grows from 3.8 MB to 4.4 MB.
 */

/**
 * Base 91 stores 13 bits in two characters, so it adds 23% to the size where base64 adds 33%. Its alphabet omits '<',
 * so the text is safe inside a script element.
 */
const BASE = 91;
const BITS = 13;
const FIRST = '#'.charCodeAt(0);
const SKIPPED = '<'.charCodeAt(0);

const charCode = (digit: number): number => FIRST + digit + Number(FIRST + digit >= SKIPPED);
const digitOf = (code: number): number => code - FIRST - Number(code > SKIPPED);

/** Encodes bytes as their count, a space, and the base-91 digits. */
export function encodeBase91(bytes: Uint8Array): string {
  const codes = new Uint8Array(2 * Math.ceil((8 * bytes.length) / BITS));
  let [buffer, bits, next] = [0, 0, 0];
  for (let i = 0; i < codes.length; i += 2) {
    for (; bits < BITS; bits += 8) buffer |= (bytes[next++] ?? 0) << bits;
    const value = buffer % 2 ** BITS;
    codes[i] = charCode(value % BASE);
    codes[i + 1] = charCode(Math.floor(value / BASE));
    buffer >>= BITS;
    bits -= BITS;
  }
  return `${bytes.length} ${Array.from(codes, (code) => String.fromCharCode(code)).join('')}`;
}

/** The inverse of {@link encodeBase91}. */
export function decodeBase91(text: string): Uint8Array<ArrayBuffer> {
  let next = text.indexOf(' ') + 1;
  const bytes = new Uint8Array(Number(text.slice(0, next)));
  let [buffer, bits] = [0, 0];
  for (let i = 0; i < bytes.length; i++) {
    if (bits < 8) {
      buffer |= (digitOf(text.charCodeAt(next++)) + BASE * digitOf(text.charCodeAt(next++))) << bits;
      bits += BITS;
    }
    bytes[i] = buffer;
    buffer >>= 8;
    bits -= 8;
  }
  return bytes;
}

/** The number of theorems that are compressed together. The page decompresses only the bundle that it needs. */
export const THEOREMS_PER_BUNDLE = 96;

/**
 * The most frequent MathML tags. Each is replaced by one control character, so that more text fits into gzip's 32 kB
 * window. The characters from 11 on are free, because JSON escapes them and they do not include the newline.
 */
const TAGS = [
  ...['math', 'mrow', 'mi', 'mo', 'mn', 'msub', 'msup', 'msubsup', 'mfrac'].flatMap((tag) => [`<${tag}>`, `</${tag}>`]),
  '<mo stretchy=\\"false\\">',
];
const FIRST_TAG = 11;

const abbreviateTags = (json: string): string =>
  TAGS.reduce((text, tag, i) => text.replaceAll(tag, String.fromCharCode(FIRST_TAG + i)), json);
const expandTags = (text: string): string =>
  text.replace(/[^ -\uffff]/g, (code) => TAGS[code.charCodeAt(0) - FIRST_TAG]);

/**
 * Serializes records in column order, with one line per value. Similar values are then adjacent and compress better.
 */
export function toColumns(records: readonly object[]): string {
  const fields = [...new Set(records.flatMap(Object.keys))];
  const lines = fields.flatMap((field) => records.map((record) => JSON.stringify(Reflect.get(record, field)) ?? ''));
  return [JSON.stringify(fields), ...lines.map(abbreviateTags)].join('\n');
}

/** Reads the output of {@link toColumns}. A record is parsed only when it is requested. */
function readColumns(text: string): { readonly count: number; at(index: number): object } {
  const [head, ...lines] = text.split('\n');
  const fields: string[] = JSON.parse(head);
  const count = lines.length / fields.length;
  const at = (index: number): object => {
    const pairs = fields.map((field, i) => [field, lines[i * count + index]]).filter(([, line]) => line !== '');
    return Object.fromEntries(pairs.map(([field, line]) => [field, JSON.parse(expandTags(line))]));
  };
  return { count, at };
}

/** Parses one record from the output of {@link toColumns}. */
export const recordAt = (text: string, index: number): object => readColumns(text).at(index);

/** The inverse of {@link toColumns}. */
export function fromColumns(text: string): object[] {
  const { count, at } = readColumns(text);
  return Array.from({ length: count }, (_, index) => at(index));
}
