/** Times three standard figures on dense and sparse data against plain NumPy, as whole processes. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { geometricMean } from '../shared/geometricMean.ts';
import { runPython } from '../shared/runPython.ts';
import { table } from '../shared/table.ts';

const PROGRAM = fileURLToPath(new URL('../numpy/figures.py', import.meta.url));
const FIGURES = ['lasso', 'logistic', 'sgd'];
const TURNS = 2;

const DATA = [
  { size: 'large', kind: 'dense', rows: 100_000, shape: '100,000 × 100' },
  { size: 'large', kind: 'sparse', rows: 50_000, shape: '50,000 × 20,000' },
  { size: 'small', kind: 'dense', rows: 10_000, shape: '10,000 × 100' },
  { size: 'small', kind: 'sparse', rows: 5000, shape: '5,000 × 20,000' },
];

/** The output of figures.py. `peak` and `size` are in bytes. */
type Measured = Readonly<Record<'seconds' | 'peak' | 'size' | 'gap', number>>;

function runOnce(...args: readonly string[]): Measured {
  const turns = runPython<Measured>([PROGRAM, ...args], 1);
  if (typeof turns === 'string') throw new Error(turns);
  return turns[0];
}

const fastest = (turns: readonly Measured[]): Measured => turns.reduce((a, b) => (b.seconds < a.seconds ? b : a));

function measure({ size, kind, rows, shape }: (typeof DATA)[number], filters: readonly string[]) {
  const figures = FIGURES.filter((figure) => filters.every((word) => [size, kind, figure].includes(word)));
  const folder = mkdtempSync(join(tmpdir(), 'bench-'));
  try {
    if (figures.length > 0) runOnce('write', folder, kind, String(rows));
    return figures.map((figure) => {
      // The sides take turns, so that a change of the machine's load affects both.
      const turns = Array.from({ length: TURNS }, () => ({
        ours: runOnce('boundlab', folder, figure),
        plain: runOnce('numpy', folder, figure),
      }));
      const ours = fastest(turns.map((turn) => turn.ours));
      const plain = fastest(turns.map((turn) => turn.plain));
      const ratio = ours.seconds / plain.seconds;
      const numbers = [ours.seconds, plain.seconds, ratio, ours.peak / ours.size, ours.gap, plain.gap];
      return { size, ratio, cells: [`${kind}, ${shape}`, figure, ...numbers.map((x) => x.toPrecision(3))] };
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @param filters - Words that a row must all have, such as `large`, `sparse` or `sgd`. */
export function figuresBench(filters: readonly string[] = []): string {
  const libraries = runPython(['-c', 'import numpy, scipy; print(0)'], 1);
  if (typeof libraries === 'string') return libraries;
  const rows = DATA.flatMap((data) => measure(data, filters));
  const means = [...new Set(rows.map(({ size }) => size))].map((size) => {
    const ratios = rows.filter((row) => row.size === size).map(({ ratio }) => ratio);
    return `${geometricMean(ratios).toPrecision(2)} on the ${size} data`;
  });
  const heading = ['data', 'figure', 'boundlab, s', 'NumPy, s', 'ratio', 'memory / data', 'last gap', 'in NumPy'];
  return [
    `Least processor time of ${TURNS} whole processes. The time and the peak memory are of Python and the engine together.`,
    table(
      heading,
      rows.map(({ cells }) => cells),
    ),
    `The geometric mean of the ratios is ${means.join(', and ')}.`,
  ].join('\n\n');
}
