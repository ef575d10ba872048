/**
 * Minifies Plotly into dist/report/plotly.js, which HTML plots inline. This takes several seconds, so it is skipped if
 * the file's banner shows the installed versions.
 */
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, readSync, renameSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, version as esbuild } from 'esbuild';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const source = createRequire(import.meta.url).resolve('plotly.js-dist/plotly.js');
const { version, license } = JSON.parse(readFileSync(join(dirname(source), 'package.json'), 'utf8'));
const banner = `/* plotly.js ${version}, ${license}; minified by esbuild ${esbuild} */`;
const target = join(root, 'dist', 'report', 'plotly.js');

function firstBytes(file, count) {
  const descriptor = openSync(file);
  const bytes = Buffer.alloc(count);
  readSync(descriptor, bytes);
  closeSync(descriptor);
  return bytes.toString();
}

if (!existsSync(target) || firstBytes(target, banner.length) !== banner) {
  mkdirSync(dirname(target), { recursive: true });
  const temporary = `${target}.${process.pid}.tmp`;
  await build({
    entryPoints: [source],
    outfile: temporary,
    minify: true,
    legalComments: 'none',
    banner: { js: banner },
    // ASCII output can be inlined in a page with any encoding.
    charset: 'ascii',
    logLevel: 'error',
  });
  renameSync(temporary, target);
}
