/** Loads Plotly for pages that inline it. */

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

/** Returns the source of a script of about 11 MB that defines the global `Plotly`. */
export function plotlyScript(): string {
  return readFileSync(createRequire(import.meta.url).resolve('plotly.js-dist'), 'utf8');
}
