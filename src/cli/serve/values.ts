/** The encodings of the values that JSON lacks. docs/reference/protocols.md describes them. */

import { entriesOf } from '../../api/problems.ts';

/** JSON has no NaN and no infinities, and long vectors are faster to transfer as bytes. */
export function encode(_key: string, value: unknown): unknown {
  if (typeof value === 'number') return Number.isFinite(value) ? value : { $float: String(value) };
  return value instanceof Float64Array ? { $vector: toBase64(value) } : value;
}

/** What the values of a message refer to. */
export interface Connection {
  /** The large values that the client has sent once, by their keys. */
  readonly kept: Map<unknown, unknown>;
  /** Fills an array with the bytes that follow the line of the message. */
  fill(bytes: Uint8Array): void;
  callClient(handle: unknown, args: readonly unknown[]): unknown;
}

const ARRAYS = { float64: Float64Array, int32: Int32Array, uint8: Uint8Array };

export function decode(value: unknown, connection: Connection): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if ('$float' in value) return Number(value.$float);
  if ('$callback' in value) return (...args: unknown[]) => connection.callClient(value.$callback, args);
  if ('$kept' in value) {
    if ('value' in value) connection.kept.set(value.$kept, value.value);
    if (!connection.kept.has(value.$kept)) throw new Error(`no value is kept under the key ${value.$kept}`);
    return connection.kept.get(value.$kept);
  }
  if ('$array' in value) {
    const type = String(value.$array);
    if (!Object.hasOwn(ARRAYS, type)) throw new Error(`an array has the type ${Object.keys(ARRAYS).join(' or ')}`);
    const array = new ARRAYS[type as keyof typeof ARRAYS](Number(Object(value).length));
    connection.fill(new Uint8Array(array.buffer));
    return array;
  }
  if (!('$vector' in value)) return value;
  const entries = fromBase64(String(value.$vector));
  if (!('rows' in value)) return entriesOf(entries);
  const rows = Number(value.rows);
  const length = entries.length / rows;
  return Array.from({ length: rows }, (_, i) => entries.subarray(i * length, (i + 1) * length));
}

export function toBase64(entries: ArrayLike<number>): string {
  const bytes = Buffer.allocUnsafe(8 * entries.length);
  for (let i = 0; i < entries.length; i++) bytes.writeDoubleLE(entries[i], 8 * i);
  return bytes.toString('base64');
}

export function fromBase64(text: string): Float64Array {
  const bytes = Buffer.from(text, 'base64');
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const entries = new Float64Array(bytes.length >> 3);
  for (let i = 0; i < entries.length; i++) entries[i] = view.getFloat64(8 * i, true);
  return entries;
}
