import { constants, gzipSync } from 'node:zlib';

/** A part of the page as small as zlib makes it: with less memory it begins new codes more often, which suits mixed texts. */
export const packed = (text: string): Uint8Array =>
  gzipSync(text, { level: constants.Z_BEST_COMPRESSION, memLevel: 7 });
