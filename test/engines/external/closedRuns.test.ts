import { describe, expect, it } from 'vitest';
import { ClosedRuns } from '../../../src/engines/external/closedRuns.ts';
import type { RunSegment } from '../../../src/engines/external/program.ts';
import type { MethodContext } from '../../../src/model/definitions/methodContext.ts';
import { type Stream, streamsByRun } from '../../../src/numerics/random.ts';
import { fieldSpace } from '../../../src/numerics/spaces/field.ts';
import { floatField } from '../../../src/numerics/spaces/float64.ts';
import type { Vector } from '../../../src/numerics/spaces/space.ts';

const STEPS = 6;
const START = [1, -2];
const PARAMETERS = { lr: (k: number) => 0.5 / (k + 1) };
const streams = streamsByRun('closed runs');
const RUNS = Array.from({ length: 50 }, (_, run) => streams(run));

/** Noisy gradients of |x|^2/2. */
const context = {
  space: fieldSpace(2, floatField),
  start: START,
  oracle: {
    sample(x: number[], out: number[], stream: Stream) {
      for (const i of x.keys()) out[i] = x[i] + stream.normal();
    },
  },
} as unknown as MethodContext;

/** Returns a heavy-ball method that clips its gradients, and counts its calls. */
function heavyBall(limit: number) {
  let x: readonly number[] = [];
  let v: number[] = [];
  let lr: number = 0;
  const asked = { times: 0 };
  const runs = new ClosedRuns('heavy ball', () => (pieces: readonly RunSegment[]) => {
    asked.times++;
    return pieces.map(({ start, settings, gradients }) => {
      if (start) [x, v] = [start, start.map(() => 0)];
      lr = settings.lr ?? lr;
      return gradients.map((g) => {
        v = v.map((vi, i) => 0.9 * vi + g[i] * Math.min(1, limit / Math.hypot(...g)));
        return (x = x.map((xi, i) => xi - lr * v[i]));
      });
    });
  });
  return { runs, asked };
}

/** Starts a run, and returns a function that does one step and returns the weights. */
function begun(runs: ClosedRuns, run: number): (k: number) => number[] {
  const x = [...START];
  const step = runs.alone({ ...context, streams: RUNS[run] }, PARAMETERS);
  return (k) => {
    step(x as unknown as Vector, k);
    return [...x];
  };
}
const steps = [...Array(STEPS).keys()];

describe('runs of a program', () => {
  it('give the same weights in a batch as alone, with one call per step', () => {
    const { runs, asked } = heavyBall(Infinity);
    const together = runs.together(context, PARAMETERS, RUNS, STEPS);
    expect(asked.times).toBe(STEPS + 2);
    expect(together).toEqual(RUNS.map((_, run) => steps.map(begun(runs, run))));
  });

  it('run separately if the optimizer couples its weights', () => {
    // Only the combined gradient of all runs reaches this norm.
    expect(heavyBall(10).runs.together(context, PARAMETERS, RUNS, STEPS)).toBeUndefined();
  });

  it('do not affect each other when they are interleaved', () => {
    const { runs } = heavyBall(Infinity);
    const both = [begun(runs, 0), begun(runs, 1)];
    expect(steps.map((k) => both.map((next) => next(k))[1])).toEqual(steps.map(begun(runs, 1)));
  });
});
