/** The formats of output files, and how to recognize a file that boundlab wrote. The name of a file never decides. */

import { readFileSync } from 'node:fs';
import { hasChecksumField, hasChecksumLine } from './checksums.ts';

/** Tests whether the contents of a file are an earlier output, which may be replaced. */
export type FileFormat = (content: Buffer) => boolean;

const SIGNATURE_BYTES = 1024;

function startsWith(signature: RegExp): FileFormat {
  return (content) => signature.test(content.toString('latin1', 0, SIGNATURE_BYTES));
}

const jsonWithSchema = (name: string): FileFormat => startsWith(new RegExp(`^\\{\\s*"schema":\\s*"boundlab/${name}@`));

/** A text chunk of a PNG file: its length, type, keyword, text and CRC. */
const PNG_MARK = Buffer.from('\0\0\0\x11tEXtSoftware\0boundlab\x90\xb6\x1a\x41', 'latin1');
const PNG_HEADER_BYTES = 33;

export const withPngMark = (png: Uint8Array): Uint8Array =>
  Buffer.concat([png.subarray(0, PNG_HEADER_BYTES), PNG_MARK, png.subarray(PNG_HEADER_BYTES)]);

/** The field `created_by` in the footer of a Parquet file: its tag, length and text. */
const PARQUET_MARK = '\x18\x08boundlab';

export const FILE_FORMATS = {
  markup: (content) => hasChecksumLine(content.toString(), 'markup'),
  lean: (content) => hasChecksumLine(content.toString(), 'lean'),
  json: (content) => hasChecksumField(JSON.parse(content.toString())),
  junit: startsWith(/^<\?xml.*\s*<testsuites.*\s*<testsuite name="boundlab"/),
  png: (content) => content.indexOf(PNG_MARK) === PNG_HEADER_BYTES,
  parquet: (content) => content.includes(PARQUET_MARK, -SIGNATURE_BYTES),
  sdpa: startsWith(/^".*\n"max <F_0, Y>/),
  certificate: jsonWithSchema('certificate'),
  proof: jsonWithSchema('proof'),
} as const satisfies Record<string, FileFormat>;

/** Tests whether an existing regular file has a format. A symbolic link has the format of its target. */
export function hasFormat(path: string, format: FileFormat): boolean {
  try {
    return format(readFileSync(path));
  } catch {
    // The file cannot be read or parsed.
    return false;
  }
}
