/** Times the tuning of three methods on data against the same loops in NumPy, as whole processes. */
import { fileURLToPath } from 'node:url';
import { runPython } from '../shared/runPython.ts';
import { table } from '../shared/table.ts';

const PROGRAM = fileURLToPath(new URL('../numpy/tuning.py', import.meta.url));

/** The output of tuning.py. */
interface Measured {
  readonly seconds: number;
  readonly points: number;
  readonly best: readonly (readonly [stepSize: number, loss: number])[];
}

const describeBest = ({ best }: Measured): string =>
  best.map(([stepSize, loss]) => `${stepSize}: ${loss.toPrecision(3)}`).join(', ');

/** @param lengths - The numbers of passes over the data. */
export function tuningBench(lengths: readonly string[] = []): string {
  const rows: string[][] = [];
  for (const passes of lengths.length > 0 ? lengths : ['10', '30']) {
    const ours = runPython<Measured>([PROGRAM, 'boundlab', passes], 1);
    if (typeof ours === 'string') return ours;
    const plain = runPython<Measured>([PROGRAM, 'numpy', passes, String(ours[0].points)], 1);
    if (typeof plain === 'string') return plain;
    const times = [ours[0].seconds, plain[0].seconds, ours[0].seconds / plain[0].seconds];
    rows.push([passes, ...times.map((x) => x.toPrecision(3)), describeBest(ours[0]), describeBest(plain[0])]);
  }
  return [
    'SGD, Adam and Muon over 13 step sizes, on 1,797 × 64 with 10 classes. The time is that of the processor.',
    table(['passes', 'boundlab, s', 'NumPy, s', 'ratio', 'best step size: loss', 'in NumPy'], rows),
  ].join('\n\n');
}
