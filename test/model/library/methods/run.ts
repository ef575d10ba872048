import type { Method } from '../../../../src/model/definitions/method.ts';
import type { Noise, Problem } from '../../../../src/model/problems/problem.ts';
import { interpretFloat } from '../../../../src/model/simulation/setup/interpret.ts';
import { sharedArena } from '../../../../src/numerics/arena.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import type { Scalar, Vector } from '../../../../src/numerics/spaces/space.ts';
import { given } from '../../../support/given.ts';

export const number = (x: number): Scalar => x as unknown as Scalar;

/** The iterates x_0, ..., x_steps as plain numbers. */
export function run(
  problem: Problem,
  method: Method,
  parameters: Record<string, unknown>,
  steps: number,
  noise?: Noise,
): number[][] {
  const { space, oracle, vectorFrom: place } = interpretFloat({ problem, noise }, sharedArena());
  const context = { space, oracle, start: place(problem.start), streams: seededStreams('test') };
  const started = method.init(context, given(method, parameters));
  const step = typeof started === 'function' ? started : started.step;
  const x: Vector = place(problem.start);
  const read = (): number[] => [...(space.coordinates.read(x) as unknown as number[])];
  const iterates = [read()];
  for (let k = 0; k < steps; k++) {
    step(x, k);
    iterates.push(read());
  }
  return iterates;
}
