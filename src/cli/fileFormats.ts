/** The formats of output files, and how to recognize an existing file of each. */

import { closeSync, openSync, readSync, realpathSync } from 'node:fs';
import { extname } from 'node:path';

export interface FileFormat {
  /** The name in messages. */
  readonly title: string;
  /** The JSON formats have none, since theorems and data share their extension. */
  readonly extension?: string;
  /** Matches the start of a file that boundlab wrote, whatever its name. */
  readonly signature?: RegExp;
}

const jsonWithSchema = (name: string): RegExp => new RegExp(`^\\{\\s*"schema":\\s*"boundlab/${name}@`);

export const FILE_FORMATS = {
  junit: { title: 'a JUnit report', extension: '.xml', signature: /^<\?xml.*\s*<testsuite/ },
  html: { title: 'an HTML page', extension: '.html', signature: /^<!doctype html>/ },
  svg: { title: 'an SVG image', extension: '.svg' },
  png: { title: 'a PNG image', extension: '.png' },
  parquet: { title: 'a Parquet file', extension: '.parquet', signature: /^PAR1\p{Cc}/u },
  sdpa: { title: 'an SDPA file', extension: '.dat-s', signature: /^".*\n"max <F_0, Y>/ },
  lean: { title: 'a Lean file', extension: '.lean', signature: /^import (Boundlab|Lean\.Data\.RArray)\n/ },
  certificate: { title: 'a certificate', signature: jsonWithSchema('certificate') },
  proof: { title: 'a proof file', signature: jsonWithSchema('proof') },
  recording: { title: 'a recording of an optimizer', signature: jsonWithSchema('recording') },
} as const satisfies Record<string, FileFormat>;

const SIGNATURE_BYTES = 1024;

/** Tests whether an existing regular file has a format. A symbolic link has the format of its target. */
export function hasFormat(path: string, { extension, signature }: FileFormat): boolean {
  if (extname(realpathSync(path)).toLowerCase() === extension) return true;
  try {
    return signature?.test(readStart(path)) ?? false;
  } catch {
    // The format of an unreadable file is unknown.
    return false;
  }
}

function readStart(path: string): string {
  const buffer = Buffer.alloc(SIGNATURE_BYTES);
  const descriptor = openSync(path, 'r');
  try {
    return buffer.toString('latin1', 0, readSync(descriptor, buffer));
  } finally {
    closeSync(descriptor);
  }
}
