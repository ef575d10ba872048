import { parts } from '../../language/untyped/tree.js';
import { SINGLE } from './firstMismatch.js';
import { FORMATS, formatOf, spacingOf } from './floatPrecision.js';
import type { OpenRun, OptimizerText, RunWeights } from './openRun.js';
import type { AdapterRequest, OutsideProgram } from './program.js';

type Adapter = NonNullable<OutsideProgram['adapter']>;

const RUN: OpenRun = {
  start: [1, -2],
  gradients: Array.from({ length: 8 }, (_, k) => [Math.sin(k + 1), Math.cos(3 * k)]),
};
const [FIRST, LAST] = [RUN.gradients.slice(0, 4), RUN.gradients.slice(4)];

/** How far apart weights are, in lengths of the whole way; `lost` is what precision may cost of a weight. */
function apart(a: RunWeights, b: RunWeights, lost = 0): number {
  const way = Math.max(...b.flatMap((x) => x.map((xi, i) => Math.abs(xi - RUN.start[i]))));
  const off = Math.max(...b.flatMap((x, k) => x.map((xi, i) => Math.abs(xi - a[k][i]) - lost * Math.abs(xi))));
  if (Number.isNaN(off)) return Infinity;
  return off <= 0 ? 0 : off / way;
}

/** What is the matter with weights of too few digits for steps to be compared; single precision has enough. */
export function coarseness(weights: readonly number[]): string[] {
  const spacing = spacingOf(weights);
  if (spacing <= 2 ** -FORMATS.float32.bits) return [];
  const format = formatOf(weights);
  return [
    format && format !== FORMATS.float32
      ? `its weights are kept in ${format.name}, where steps shorter than 1/${2 ** (format.bits + 2)} of a weight are lost: mixed precision keeps a copy of them in float32`
      : `it prints only ${Math.round(1 - Math.log10(spacing))} digits: print all of them, as %.17g does`,
  ];
}

/** What is the matter with a program's answers that keeps it from being held against anything. */
export async function moods(program: OutsideProgram): Promise<string[]> {
  const [one] = await program.run([RUN]);
  const [again] = await program.run([RUN]);
  if (one.flat().some(Number.isNaN))
    return ['weights become NaN after plain gradients: perhaps it keeps the gradient instead of a copy'];
  if (apart(again, one) > 0) return ['repeating a run gives different weights'];
  if (!program.adapter) return [];
  const { ask, next } = program.adapter;
  const beside = RUN.gradients.map((g) => g.map((gi) => 5 - gi));
  const [a, b] = [next(), next()];
  await ask([a, b].map((run) => ({ run, start: RUN.start })));
  const mixed = await ask(
    RUN.gradients.flatMap((g, k) => [
      { run: a, gradients: [g] },
      { run: b, gradients: [beside[k]] },
    ]),
  );
  const own = mixed.filter((_, i) => i % 2 === 0).flat();
  return apart(own, one) > 0 ? ['two simultaneous runs interfere with each other'] : [];
}

/** What holds for any optimizer, and doesn't for this one: each a sentence. */
export async function misbehaviour(program: OutsideProgram, text: OptimizerText): Promise<string[]> {
  if (!program.adapter) return [];
  const { adapter } = program;
  const [whole] = await program.run([RUN]);
  const found: string[] = [];
  const trial = async (says: string, fails: () => Promise<boolean>): Promise<void> => {
    try {
      if (await fails()) found.push(says);
    } catch (error) {
      // Not everything can be asked of everybody.
      const { received = String(error) } = error as { received?: string };
      if (!received.startsWith('NotImplementedError')) found.push(`${says}: ${received}`);
    }
  };
  const run = async (more: Partial<AdapterRequest>): Promise<RunWeights> =>
    (await adapter.ask([{ run: adapter.next(), ...RUN, ...more }]))[0];
  await trial('resuming from a saved state gives different weights', () => isLost(adapter, whole));
  if (hearsRates(text))
    await trial('it ignores a change of the learning rate', () => isDeaf(adapter, text.settings.lr));
  // A length is that of each tensor.
  if (!text.lines.some(({ value }) => parts(value).some(({ is }) => is === 'length')))
    await trial(
      'splitting the weights into two tensors changes the result',
      async () => apart(await run({ shapes: [[1], [1]] }), whole) > 1e-12,
    );
  await trial(
    'storing the weights as a matrix instead of a vector changes the result',
    async () => apart(await run({ shapes: [[1, 2]] }), whole) > 1e-12,
  );
  await trial(
    'single precision changes the result',
    async () => !(apart(await run({ precision: 'float32' }), whole, 1e-6) < 1e-3),
  );
  const extremes = [
    [0, 1e-30],
    [1e-30, 0],
    [1e30, 1],
    [0, 0],
  ];
  await trial('gradients of 1e-30, 0 and 1e30 give non-finite weights', async () =>
    (await run({ gradients: extremes })).flat().some((xi) => !Number.isFinite(xi)),
  );
  return found;
}

async function isLost({ ask, next }: Adapter, whole: RunWeights): Promise<boolean> {
  const [one, copy] = [next(), next()];
  const [first] = await ask([{ run: one, start: RUN.start, gradients: FIRST }]);
  await ask([{ run: copy, saved: one }]);
  const [last] = await ask([{ run: copy, gradients: LAST }]);
  // A state of seven digits may be loaded as one of sixteen.
  return apart([...first, ...last], whole) > SINGLE;
}

/** Whether steps have the rate in them, and not only the beginning. */
const hearsRates = ({ lines }: OptimizerText): boolean =>
  lines.some(({ what, value }) => what.mark !== '0' && parts(value).some(({ name }) => name === 'lr'));

async function isDeaf({ ask, next }: Adapter, lr: number): Promise<boolean> {
  const [a, b] = [next(), next()];
  await ask([a, b].map((run) => ({ run, start: RUN.start, gradients: FIRST })));
  const [slow, fast] = await ask([
    { run: a, gradients: LAST, lr: lr / 2 },
    { run: b, gradients: LAST },
  ]);
  return slow.at(-1)!.join() === fast.at(-1)!.join();
}
