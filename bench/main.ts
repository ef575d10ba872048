/** `npm run bench [-- start | methods | simulation | statistics | worst-case | proofs | questions | found-proofs | asked | sharper | handbook | check | rates | page]`: prints the tables that README and notes quote. */
import { spawnSync } from 'node:child_process';
import { cpus } from 'node:os';
import { fileURLToPath } from 'node:url';
import { handbookBench } from './handbook.js';
import { methodsBench } from './methods.js';
import { pageBench } from './page.js';
import { proofsBench } from './proofs.js';
import { askedBench, foundProofsBench, questionsBench, sharperBench } from './questions.js';
import { ratesBench } from './rates.js';
import { simulationBench } from './simulation.js';
import { startBench } from './start.js';
import { statisticsBench } from './statistics.js';
import { table } from './table.js';
import { worstCaseBench } from './worstCase.js';

const MAIN = fileURLToPath(new URL('../dist/cli/main.js', import.meta.url));

/** Wall time of a command and the peak of its memory, which it prints as it leaves. */
function timed(args: string[]): string[] {
  const report = "process.on('exit', () => process.stderr.write('\\nrss ' + process.resourceUsage().maxRSS + '\\n'))";
  const from = performance.now();
  const { stderr, status } = spawnSync(
    'node',
    ['--import', `data:text/javascript,${encodeURIComponent(report)}`, MAIN, ...args],
    {
      encoding: 'utf8',
    },
  );
  const seconds = (performance.now() - from) / 1000;
  const rss = Number(/rss (\d+)/.exec(stderr)?.[1] ?? Number.NaN) / 1024;
  return [`boundlab ${args.join(' ')}`, seconds.toFixed(2), rss.toFixed(0), String(status)];
}

async function checkBench(): Promise<string> {
  const rows = [['list'], ['check', '--quiet'], ['check', '--quiet', '--workers', '1']].map(timed);
  return table(['command', 'seconds', 'peak MB', 'exit status'], rows);
}

const sections: Readonly<Record<string, (words: readonly string[]) => Promise<string> | string>> = {
  start: startBench,
  methods: methodsBench,
  simulation: simulationBench,
  statistics: statisticsBench,
  'worst-case': worstCaseBench,
  proofs: proofsBench,
  questions: questionsBench,
  'found-proofs': foundProofsBench,
  asked: askedBench,
  sharper: sharperBench,
  handbook: handbookBench,
  check: checkBench,
  rates: ratesBench,
  page: pageBench,
};
const wanted = process.argv.slice(2).filter((word) => word in sections);
/** What else is said, for a section that takes a part of its rows. */
const words = process.argv.slice(2).filter((word) => !(word in sections));
console.log(`Node ${process.version}, ${cpus().length} x ${cpus()[0]?.model ?? 'unknown processor'}`);
// The list of sharper bounds is a page, which is written only when that is asked for.
for (const [name, run] of Object.entries(sections))
  if ((process.argv.length === 2 && name !== 'sharper') || wanted.includes(name))
    console.log(`\n# ${name}\n\n${await run(words)}`);
