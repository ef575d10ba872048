/** Reads the scalars of TensorBoard event files, which are protocol buffers in the TFRecord container. */

import { PbfReader } from 'pbf';
import { InstanceError } from '../../common/errors.js';
import type { LogReading } from './log/readings.js';
import type { LogRecord } from './log/record.js';

/** A record is a length of 8 bytes, its checksum, the payload, and the checksum of the payload. */
const [LENGTH, CHECKSUM] = [8, 4];

const CRC_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  return crc;
});

/** Tests whether the bytes from `start` to `end` are followed by their CRC-32C, masked as TFRecord specifies. */
function hasChecksum(bytes: Uint8Array, start: number, end: number): boolean {
  if (end + CHECKSUM > bytes.length) return false;
  const crc = ~bytes.subarray(start, end).reduce((sum, byte) => CRC_TABLE[(sum ^ byte) & 0xff] ^ (sum >>> 8), -1);
  return (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0 === viewFrom(bytes, end).getUint32(0, true);
}

const viewFrom = (bytes: Uint8Array, start: number): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset + start, bytes.length - start);

export const isEventFile = (bytes: Uint8Array): boolean => hasChecksum(bytes, 0, LENGTH);

/**
 * Returns a record with a step for each event that has scalars.
 *
 * @param files - The event files of one run, oldest first. Each may end in an incomplete record, as after a crash.
 * @throws {@link InstanceError} if a record is damaged.
 */
export function readEvents(files: readonly Uint8Array[], where: string): LogReading {
  const records: LogRecord[] = [];
  for (const bytes of files)
    for (const [offset, payload] of payloads(bytes, where)) {
      const { step, scalars } = decodeEvent(payload, () => damaged(where, offset));
      if (scalars.size > 0) records.push({ at: `step ${step}`, fields: scalars.set('step', step) });
    }
  return { records, about: new Map() };
}

const damaged = (where: string, offset: number): InstanceError =>
  new InstanceError({ where, problem: `the TensorBoard event at byte ${offset} is damaged` });

function* payloads(bytes: Uint8Array, where: string): Generator<[offset: number, payload: Uint8Array]> {
  for (let offset = 0; offset + LENGTH + CHECKSUM <= bytes.length; ) {
    if (!hasChecksum(bytes, offset, offset + LENGTH)) throw damaged(where, offset);
    const start = offset + LENGTH + CHECKSUM;
    const end = start + Number(viewFrom(bytes, offset).getBigUint64(0, true));
    if (end + CHECKSUM > bytes.length) return;
    if (!hasChecksum(bytes, start, end)) throw damaged(where, offset);
    yield [offset, bytes.subarray(start, end)];
    offset = end + CHECKSUM;
  }
}

// Field numbers from event.proto, summary.proto and tensor.proto of TensorFlow.
const EVENT = { step: 2, summary: 5 };
const SUMMARY = { value: 1 };
const VALUE = { tag: 1, simpleValue: 2, tensor: 8 };
const TENSOR = { dtype: 1, content: 4, floats: 5, doubles: 6 };
const DTYPE = { float: 1, double: 2 };

interface Event {
  step: number;
  readonly scalars: Map<string, number>;
}

interface Tensor {
  dtype: number;
  content?: Uint8Array;
  readonly numbers: number[];
}

function decodeEvent(payload: Uint8Array, failure: () => Error): Event {
  try {
    return new PbfReader(payload).readFields(readEventField, { step: 0, scalars: new Map() });
  } catch {
    throw failure();
  }
}

function readEventField(field: number, event: Event, reader: PbfReader): void {
  if (field === EVENT.step) event.step = reader.readVarint(true);
  if (field === EVENT.summary) reader.readMessage(readSummaryField, event);
}

function readSummaryField(field: number, { scalars }: Event, reader: PbfReader): void {
  if (field !== SUMMARY.value) return;
  const { tag, numbers } = reader.readMessage(readValueField, { tag: '', numbers: [] });
  if (numbers.length === 1) scalars.set(tag, numbers[0]);
}

/** PyTorch writes a scalar as a simple value, and TensorFlow 2 as a tensor. */
function readValueField(field: number, value: { tag: string; numbers: number[] }, reader: PbfReader): void {
  if (field === VALUE.tag) value.tag = reader.readString();
  if (field === VALUE.simpleValue) value.numbers = [reader.readFloat()];
  if (field !== VALUE.tensor) return;
  const { dtype, content, numbers } = reader.readMessage<Tensor>(readTensorField, { dtype: 0, numbers: [] });
  if (content?.length === 4 && dtype === DTYPE.float) numbers.push(new PbfReader(content).readFloat());
  if (content?.length === 8 && dtype === DTYPE.double) numbers.push(new PbfReader(content).readDouble());
  value.numbers = numbers;
}

function readTensorField(field: number, tensor: Tensor, reader: PbfReader): void {
  if (field === TENSOR.dtype) tensor.dtype = reader.readVarint();
  if (field === TENSOR.content) tensor.content = reader.readBytes();
  if (field === TENSOR.floats) reader.readPackedFloat(tensor.numbers);
  if (field === TENSOR.doubles) reader.readPackedDouble(tensor.numbers);
}
