/**
 * The timed program of bench/worstCase/index.ts. It solves the examples that the command line names, and prints their
 * times.
 */
import { setV8Flags } from '../../src/api/node/jitFlags.ts';
import { answer } from '../../src/engines/pep/worstCase.ts';
import { isCertified, statedExample } from '../../test/engines/pep/examples/example.ts';
import { FAMILIES } from '../../test/engines/pep/examples/index.ts';

/** An example as FAMILY/NAME, with its horizon if that differs from the published one. */
export interface Job {
  readonly name: string;
  readonly steps?: number;
  /** The relative duality gap at which the solver stops. */
  readonly accuracy?: number;
}

export interface Measured {
  readonly steps: number;
  /** The numbers of Gram vectors and of constraints. */
  readonly size: string;
  /** Processor time on all threads, for parsing the theorem and for building and solving the SDP. */
  readonly reading: number;
  readonly milliseconds: number;
  readonly value: number;
  /** The relative duality gap. */
  readonly width: number;
  /** The peak memory of the process so far. */
  readonly megabytes: number;
  /** Whether the serialized certificate passes the verifier. */
  readonly isCertified?: boolean;
}

function clock(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function measured({ name, steps: requested, accuracy }: Job): Measured & { readonly certified: () => boolean } {
  const [family, title] = name.split('/');
  const example = FAMILIES[family][title];
  const steps = requested ?? example.published ?? example.steps;
  const started = clock();
  const underTest = statedExample(title, example);
  const read = clock();
  const solved = answer(underTest, { horizon: steps, symbols: example.at }, { accuracy });
  const milliseconds = clock() - read;
  const { solution, pep, worst } = solved;
  return {
    steps,
    size: `${pep.sdp.order}/${pep.sdp.constraints.length}`,
    reading: read - started,
    milliseconds,
    value: worst.value,
    width: (solution.upper - solution.lower) / (Math.abs(solution.value) || 1),
    megabytes: process.resourceUsage().maxRSS / 1024,
    certified: () => isCertified(underTest, solved),
  };
}

setV8Flags();
const [jobs, certifies] = JSON.parse(process.argv[2]) as [Job[], boolean];
// The first solve loads code, so it is not timed.
measured({ name: 'tutorials/gradient_descent_contraction', steps: 2 });
const rows = jobs.map(measured);
console.log(JSON.stringify(rows.map((row) => ({ ...row, isCertified: certifies ? row.certified() : undefined }))));
