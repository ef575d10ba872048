/** Our side of bench/worstCase.ts, bundled as the package is: `program ROW ...` prints what each row takes, one after the other. */
import { optimizeLate } from '../src/api/node/jitFlags.js';
import { answer } from '../src/pep/worstCase.js';
import { isCertified, statedExample } from '../test/pep/examples/example.js';
import { FAMILIES } from '../test/pep/examples/index.js';

/** FAMILY/NAME of an example, and its steps where they are not the published ones. */
export interface Job {
  readonly name: string;
  readonly steps?: number;
  /** Relative width at which the bracket counts as closed. */
  readonly accuracy?: number;
}

export interface Measured {
  readonly steps: number;
  /** Vectors and conditions. */
  readonly size: string;
  /** Of the processor, on all threads: for the text, and for posing and solving. */
  readonly reading: number;
  readonly milliseconds: number;
  readonly value: number;
  /** Of the bracket, relative. */
  readonly width: number;
  /** Peak of the process so far. */
  readonly megabytes: number;
  /** Whether its certificate, as text, passes the verifier. */
  readonly isCertified?: boolean;
}

function clock(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function measured({ name, steps: wanted, accuracy }: Job): Measured & { readonly certified: () => boolean } {
  const [family, title] = name.split('/');
  const example = FAMILIES[family][title];
  const steps = wanted ?? example.published ?? example.steps;
  const started = clock();
  const about = statedExample(title, example);
  const read = clock();
  const solved = answer(about, { horizon: steps, symbols: example.at }, { accuracy });
  const milliseconds = clock() - read;
  const { solution, posed, worst } = solved;
  return {
    steps,
    size: `${posed.sdp.order}/${posed.sdp.constraints.length}`,
    reading: read - started,
    milliseconds,
    value: worst.value,
    width: (solution.upper - solution.lower) / (Math.abs(solution.value) || 1),
    megabytes: process.resourceUsage().maxRSS / 1024,
    certified: () => isCertified(about, solved),
  };
}

optimizeLate();
const [jobs, certifies] = JSON.parse(process.argv[2]) as [Job[], boolean];
// What the first program of a process has to load does not count.
measured({ name: 'tutorials/gradient_descent_contraction', steps: 2 });
const rows = jobs.map(measured);
console.log(JSON.stringify(rows.map((row) => ({ ...row, isCertified: certifies ? row.certified() : undefined }))));
