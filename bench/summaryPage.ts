/** `npm run bench -- summary [NAME...]` renews docs/reference/measurements.md. Run it on an idle machine. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { MEASUREMENTS, measurementSections, readMeasurements } from '../scripts/site/measurementsPage.ts';
import { headline } from '../src/output/format/explain.ts';
import { figuresBench } from './commands/figures.ts';
import { timedProcess } from './shared/processorTime.ts';
import { table } from './shared/table.ts';
import { simulationBench } from './simulation/index.ts';
import { worstCaseTotals } from './worstCase/index.ts';

const MAIN = fileURLToPath(new URL('../dist/cli/main.js', import.meta.url));
/** The commands save their counterexamples here. */
const folder = mkdtempSync(join(tmpdir(), 'bench-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

const THEOREMS = [
  { name: 'gradient descent, convex', step: 'x - ∇f(x)/L', assume: ['convex'], left: 'gap', bound: 'L*D^2/(4*k + 2)' },
  {
    name: 'SGD, strongly convex',
    step: 'x - g(x)/L',
    assume: ['strongly-convex(mu)', 'smooth(L)', 'unbiased', 'bounded-variance(sigma2)'],
    left: 'E[distSquared]',
    bound: '(1 - mu/L)^k*D^2 + 2*sigma2/(mu*L)',
  },
  {
    name: 'sign descent, PL',
    step: 'x - |∇f(x)|_1/(d*L)*sign(∇f(x))',
    assume: ['pl(mu)', 'smooth(L)'],
    left: 'gap',
    bound: '(1 - mu/(d*L))^k*Delta',
    // The prover does not support coordinates.
    hasProof: false,
  },
];

/** Returns the processor time of a command and the result that it printed, as in '1.2 s (proved)'. */
function timeToResult(command: string, { step, assume, left }: (typeof THEOREMS)[number], bound: string): string {
  const args = [command, `x+ = ${step}`, '--assume', ...assume, '--claim', `${left} <= ${bound}`, '--json', '--quiet'];
  const { seconds, stdout } = timedProcess([MAIN, ...args], folder);
  const result = JSON.parse(stdout);
  const outcome = command === 'check' ? headline(result).label.toLowerCase() : result.status;
  return `${seconds.toFixed(1)} s (${outcome})`;
}

const commandTimes = (): string =>
  table(
    ['theorem', 'verdict', 'counterexample', 'formula', 'proof'],
    THEOREMS.map((theorem) => [
      theorem.name,
      timeToResult('check', theorem, theorem.bound),
      timeToResult('check', theorem, `(${theorem.bound})/10`),
      theorem.hasProof === false ? '–' : timeToResult('ask', theorem, '?'),
      theorem.hasProof === false ? '–' : timeToResult('prove', theorem, theorem.bound),
    ]),
  );

/** The entries of bench/measurements.json that a program can renew, by their names. */
const MEASURERS: Readonly<Record<string, () => Promise<string> | string>> = {
  pepit: worstCaseTotals,
  'sgd-speed': simulationBench,
  'data-speed': figuresBench,
  'command-times': commandTimes,
};

/** Measures the named entries again, and writes the page. The other entries keep their results and their hardware. */
export async function writeSummaryPage(names: readonly string[]): Promise<string> {
  const unknown = names.find((name) => !(name in MEASURERS));
  if (unknown) throw new Error(`There is no measurement "${unknown}". Choose ${Object.keys(MEASURERS).join(', ')}.`);
  const hardware = `Node.js ${process.version} on ${cpus().length} cores (${cpus()[0]?.model})`;
  const entries = readMeasurements();
  for (const [i, entry] of entries.entries())
    if (entry.name && names.includes(entry.name))
      entries[i] = { ...entry, hardware, result: (await MEASURERS[entry.name]()).trim().split('\n') };
  writeFileSync(MEASUREMENTS, `${JSON.stringify(entries, null, 2)}\n`);
  writeFileSync(
    new URL('../docs/reference/measurements.md', import.meta.url),
    `${measurementSections().join('\n\n')}\n`,
  );
  return 'Wrote docs/reference/measurements.md.';
}
