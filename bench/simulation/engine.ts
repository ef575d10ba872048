/**
 * The timed program of the simulation benchmark. bench/simulation/index.ts bundles it like the package, and runs it in
 * a process or a worker.
 */

import { parentPort, workerData } from 'node:worker_threads';
import { huber } from '../../scenarios/convex/huber.ts';
import { gaussian } from '../../scenarios/noise/gaussian.ts';
import { quadratic } from '../../scenarios/strongly-convex/quadratic.ts';
import type { Method } from '../../src/model/definitions/method.ts';
import type { DeclaredCase } from '../../src/model/definitions/theorem.ts';
import { assumptions } from '../../src/model/library/assumptions.ts';
import { gap } from '../../src/model/library/measures/gaps.ts';
import { gradientDescent, stochasticGradientDescent } from '../../src/model/library/methods/gradientSteps.ts';
import { at } from '../../src/model/problems/scenario.ts';
import { theorem } from '../../src/model/reader/theorem.ts';
import { prepare } from '../../src/model/simulation/run/prepareRuns.ts';
import { composeInstance } from '../../src/model/simulation/setup/testCase.ts';
import { theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../src/numerics/random.ts';
import { simulation } from './leastSquares.ts';

/** The size of a measurement. */
export interface Job {
  readonly d: number;
  readonly steps: number;
  /** The number of runs in a timing window. The fastest of `windows` windows counts. */
  readonly runs: number;
  readonly windows: number;
}

/**
 * Runs other methods and problems in float64 and in high precision first. The JIT compiler then sees the same mix of
 * types as in a real check.
 */
function warmUp(): void {
  const library = { theorems: {}, works: {}, assumptions, scenarios: { huber, quadratic, gaussian } };
  const spectrum = [1, 2, 3];
  const start = [1, -1, 2];
  const testCases: [Method, DeclaredCase][] = [
    [gradientDescent, { objective: at(huber, { L: 1, kink: 0.1, start: 1 }) }],
    [gradientDescent, { objective: at(quadratic, { spectrum, start }) }],
    [stochasticGradientDescent, { objective: at(quadratic, { spectrum, start }), noise: at(gaussian, { sigma2: 1 }) }],
  ];
  for (const [method, place] of testCases) {
    const text = { title: 'Another theorem', method, parameters: { eta: '0.1' } };
    const underTest = theoremUnderTest(
      'bench/another',
      theorem({ ...text, measures: [gap], claim: 'distSquared <= D^2' }),
      library,
    );
    const testCase = { instance: composeInstance(library, place), parameters: { T: 40 } };
    const modes = place.noise
      ? (['float64', 'precise', 'float64 moments'] as const)
      : (['float64', 'precise'] as const);
    for (const mode of modes) {
      const runs = mode === 'float64' ? 500 : 10;
      for (let run = 0; run < runs; run++) prepare(underTest, testCase, mode).run(seededStreams('another', run));
    }
  }
}

/** Returns the processor nanoseconds per step in the fastest window, and a checksum of the measured values. */
export function measure({ d, steps, runs, windows }: Job): { nanoseconds: number; sum: number } {
  warmUp();
  const make = simulation(d, steps);
  make(0, runs);
  let best = Number.POSITIVE_INFINITY;
  let sum = 0;
  for (let window = 0; window < windows; window++) {
    const from = process.cpuUsage();
    sum = make(0, runs);
    const { user, system } = process.cpuUsage(from);
    best = Math.min(best, user + system);
  }
  return { nanoseconds: (1e3 * best) / (runs * steps), sum };
}

if (parentPort) {
  // A worker reports when it is warm, and then does `windows` times `runs` runs for each message.
  const { d, steps, runs, windows } = workerData as Job;
  warmUp();
  const make = simulation(d, steps);
  make(0, runs);
  parentPort.on('message', () => {
    let sum = 0;
    for (let window = 0; window < windows; window++) sum = make(0, runs);
    parentPort!.postMessage(sum);
  });
  parentPort.postMessage('ready');
} else console.log(JSON.stringify(measure(JSON.parse(process.argv[2]) as Job)));
