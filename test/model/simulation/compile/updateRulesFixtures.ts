import { diagonalQuadratic } from '../../../../src/model/problems/functions/diagonalQuadratic.ts';
import { method } from '../../../../src/model/simulation/define/defineMethod.ts';
import { interpretFloat } from '../../../../src/model/simulation/setup/interpret.ts';
import { sharedArena } from '../../../../src/numerics/arena.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import { floatsOf } from '../../../../src/numerics/spaces/float64.ts';
import type { Field, Scalar, Space } from '../../../../src/numerics/spaces/space.ts';

export const START = [2, -1];
export const first = diagonalQuadratic([1, 0.5], [1, 0]);
export const second = diagonalQuadratic([0.4, 2], [-1, 1]);
/** h(x) = |x|^2/2 */
export const proximal = {
  prox: (A: Field, x: readonly Scalar[], step: Scalar, out: Scalar[]): void => {
    for (const [i, xi] of x.entries()) out[i] = A.div(xi, A.add(A.of(1), step));
  },
};
export const objective = {
  dim: 2,
  start: START,
  minimizer: [1, 0],
  minimum: 0,
  facts: {},
  objective: first,
  components: [first, second],
  proximal,
};

/** Returns the iterates of an update rule on f(x, y) = ((x - 1)^2 + y^2/2)/2, whose gradient is (x - 1, y/2). */
export function run(
  steps: string | readonly string[],
  given: Readonly<Record<string, number>>,
  count = 3,
  change: (space: Space) => Space = (space) => space,
): number[][] {
  const arena = sharedArena();
  return arena.during(() => {
    const { space: own, oracle, vectorFrom: place } = interpretFloat({ problem: objective } as never, arena);
    const space = change(own);
    const x = place(START);
    const { init, parameters } = method({ title: 'test', steps });
    const values = Object.entries(parameters).map(([name, [kind]]) => {
      const value = name === 'k' ? (k: number) => k : kind === 'schedule' ? () => given[name] : given[name];
      return [name, value];
    });
    const context = { space, oracle, start: place(START), streams: seededStreams('test') };
    const started = init(context, Object.fromEntries(values) as never);
    const step = typeof started === 'function' ? started : started.step;
    return Array.from({ length: count }, (_, k) => {
      step(x, k);
      return [...floatsOf(x)];
    });
  });
}
