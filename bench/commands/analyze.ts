/** Measures the time and memory of `analyze` and `reproduce` on large generated files. */
import { appendFileSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Stream, stream } from '../../src/numerics/random.ts';
import { table } from '../shared/table.ts';
import { timed } from '../shared/timed.ts';

const ROWS = 100_000;

/** Draws the label from a logistic model. */
const label = (score: number, random: Stream): number => (random.uniform() < 1 / (1 + Math.exp(-score)) ? 1 : -1);

/** Correlated Gaussian features, by default with all digits. */
function denseLine(random: Stream, columns = 100, digits?: number): string {
  const common = random.normal();
  const row = Array.from({ length: columns }, () => random.normal() + common / 2);
  const score = row.reduce((sum, value, j) => sum + (value * Math.sin(j)) / 3, 0);
  return `${row.map((value) => (digits ? value.toFixed(digits) : value)).join(',')},${label(score, random)}`;
}

/** About 50 of 100,000 features, with frequencies like those of words. In dense form the matrix would take 80 GB. */
function sparseLine(random: Stream): string {
  const drawn = Array.from({ length: 55 }, () => Math.ceil(100_000 ** random.uniform()));
  const indices = [...new Set(drawn)].sort((a, b) => a - b);
  const score = indices.reduce((sum, j) => sum + Math.sin(j) / 2, 0);
  return `${label(score, random)} ${indices.map((j) => `${j}:${(random.uniform() / 4).toFixed(4)}`).join(' ')}`;
}

const FILES = { 'dense.csv': denseLine, 'sparse.libsvm': sparseLine };

function writeLines(folder: string, name: string, rows: number, line: (random: Stream) => string): void {
  const random = stream(name);
  for (let written = 0; written < rows; written += 1000)
    appendFileSync(join(folder, name), Array.from({ length: 1000 }, () => `${line(random)}\n`).join(''));
}

/** The goal for each file is 60 s and 1.5 GB. */
export function analyzeBench(): string {
  const folder = mkdtempSync(join(tmpdir(), 'boundlab-analyze-'));
  try {
    const rows = Object.entries(FILES).map(([name, line]) => {
      writeLines(folder, name, ROWS, line);
      const megabytes = (statSync(join(folder, name)).size / 1e6).toFixed(0);
      return [...timed(['analyze', name, '--loss', 'logistic', '--ridge', '0.001'], folder), megabytes];
    });
    const head = ['command', 'seconds', 'peak MB', 'exit status', 'file MB'];
    return `100,000 rows: 100 dense features, or about 50 of 100,000 sparse ones\n\n${table(head, rows)}`;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The goal for a million rows is 1 GB. */
export function ratesOnDataBench(): string {
  const folder = mkdtempSync(join(tmpdir(), 'boundlab-rates-'));
  try {
    const rows = [1e5, 1e6].flatMap((count) => {
      const name = `${count}.csv`;
      writeLines(folder, name, count, (random) => denseLine(random, 20, 3));
      const options = ['--data', name, '--loss', 'logistic', '--ridge', '0.001'];
      return ['gd:convex', 'sgd-decaying:pl'].map((cell) => timed(['reproduce', cell, ...options], folder));
    });
    return `Rows of 20 dense features\n\n${table(['command', 'seconds', 'peak MB', 'exit status'], rows)}`;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
