/** Two runs of SGD on a Gaussian-smoothed loss, on samples that differ in one example. */
import { computation, on } from 'boundlab/define';
import { countWork } from 'boundlab/internal';
import { addScaled, dot, mean, norm, outcomesOrSample, type Rows, tabulate } from 'boundlab/math';
import { smoothed } from './smoothed.ts';

/** The work of one iteration of both runs. */
const WORK_PER_STEP = 250;

/**
 * The smoothed loss is l(w, a) = E[h(<w + s u, a>)] for a standard normal u, unit inputs a, and a piecewise linear h
 * with values in [0, 1]. SGD with step sizes c/t runs on all inputs but the last, and again with the last input in
 * place of the first. The losses are compared on the input `test`.
 */
export const neighbours = computation({
  instance: { values: '[0, 1]^3', m: '3..inf', d: '1..3', inputs: '[-1, 1]^(m x d)', start: '[-1, 2]^d', test: '0..3' },
  testRanges: { m: '3..4' },
  estimates: ['change'],
  only: { 'inputs that are not 0': ({ inputs }) => inputs.every((a) => norm(a) > 0.01) },
  run({ values, inputs, start, test }, { number, random }) {
    const { value, slope, bend } = smoothed(values, number('s'));
    const all = inputs.map((a) => a.map((ai) => ai / norm(a)));
    const n = all.length - 1;
    const c = number('c');
    const last = (sample: Rows, order: readonly number[]) =>
      order.reduce((w, i, t) => addScaled(w, (-c / (t + 1)) * slope(dot(w, sample[i])), sample[i]), start);
    const orders = outcomesOrSample(tabulate(n, Number), number('T'), random);
    countWork(WORK_PER_STEP * orders.length * number('T'));
    const ends = orders.map((order) => [last(all, order), last(all.with(0, all[n]), order)]);
    const a = all[test % all.length];
    const changes = ends.map(([w, v]) => Math.abs(value(dot(w, a)) - value(dot(v, a))));
    return { n, change: mean(changes), curvature: Math.abs(bend(dot(start, all[0]))) };
  },
});

/** A step on the replaced example takes its loss to about 0. The other examples have almost no gradient. */
export function oneInfluentialExample(n = 3) {
  return on(neighbours({ values: [0, 1, 1], inputs: [[1], ...tabulate(n, () => [-1])], start: [0.9], test: 0 }), {
    s: 0.05,
    T: 1,
    c: 1,
  });
}
