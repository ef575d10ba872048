/**
 * Builds the script and styles of the handbook page, and copies the other files that `boundlab report` needs to
 * dist/report.
 */
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { build, transform, version } from 'esbuild';
import { recordPackages } from './bundledPackages.ts';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');

const { metafile } = await build({
  absWorkingDir: root,
  entryPoints: { page: 'src/web/app/main.tsx' },
  outdir: 'dist/report',
  bundle: true,
  format: 'iife',
  platform: 'browser',
  conditions: ['boundlab-source'],
  target: 'es2025',
  jsx: 'automatic',
  jsxImportSource: 'preact',
  loader: { '.woff2': 'dataurl' },
  minify: true,
  charset: 'ascii',
  legalComments: 'none',
  logLevel: 'warning',
  metafile: true,
});
recordPackages('page', metafile);

/** The image for link previews on social media. */
copyFileSync(join(root, 'src', 'web', 'preview.png'), join(root, 'dist', 'report', 'preview.png'));

// Minifying Plotly takes longer than the rest of this file, so the result is kept for each version.
const plotly = createRequire(import.meta.url).resolve('plotly.js-dist');
const { version: ofPlotly } = JSON.parse(readFileSync(join(dirname(plotly), 'package.json'), 'utf8'));
const cached = join(root, 'node_modules', '.cache', `plotly-${ofPlotly}-${version}.js.gz`);
if (!existsSync(cached)) {
  const { code } = await transform(readFileSync(plotly, 'utf8'), { minify: true, legalComments: 'inline' });
  mkdirSync(dirname(cached), { recursive: true });
  writeFileSync(cached, gzipSync(code, { level: 9 }));
}
copyFileSync(cached, join(root, 'dist', 'report', 'plotly.js.gz'));
