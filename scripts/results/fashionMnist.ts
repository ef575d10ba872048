/**
 * Writes scenarios/data/fashion-mnist.bin.gz from the test set of Fashion-MNIST:
 * `node scripts/results/fashionMnist.ts DIR`. DIR holds the t10k files, which the Debian package dataset-fashion-mnist
 * installs.
 *
 * The file has one byte for each pixel of the 10,000 images, averaged over blocks of 2 x 2, and then one byte for each
 * label.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';

const read = (name: string, headerBytes: number) =>
  gunzipSync(readFileSync(join(process.argv[2], name))).subarray(headerBytes);
const pixels = read('t10k-images-idx3-ubyte.gz', 16);
const labels = read('t10k-labels-idx1-ubyte.gz', 8);

// The images form one column that is 28 pixels wide.
const averaged = Uint8Array.from({ length: pixels.length / 4 }, (_, i) => {
  const corner = 2 * 28 * Math.floor(i / 14) + 2 * (i % 14);
  return Math.round((pixels[corner] + pixels[corner + 1] + pixels[corner + 28] + pixels[corner + 29]) / 4);
});
const file = new URL('../../scenarios/data/fashion-mnist.bin.gz', import.meta.url);
writeFileSync(file, gzipSync(Buffer.concat([averaged, labels]), { level: 9 }));
