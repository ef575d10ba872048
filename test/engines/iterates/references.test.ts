/** Tests references that are pasted from their papers, and those that are a second implementation. */
import { describe, expect, it } from 'vitest';
import { compareIterates } from '../../../src/api/solvers/compareIterates.ts';
import type { Solver } from '../../../src/index.ts';
import '../../../src/vitest.ts';

const tex = String.raw;

/** Adam with a decoupled weight decay. With `isBelief`, the second moment is that of g - m, as in AdaBelief. */
const adam = ({ decay = 0, isBelief = false, corrects = true, round = (x: number) => x } = {}): Solver =>
  function* (gradient, start, steps) {
    let x = start;
    const m = x.map(() => 0);
    const v = x.map(() => 0);
    for (let t = 1; t <= steps; t++) {
      const g = gradient(x);
      x = x.map((w, j) => {
        m[j] = 0.9 * m[j] + 0.1 * g[j];
        v[j] = 0.99 * v[j] + 0.01 * (g[j] - (isBelief ? m[j] : 0)) ** 2 + (isBelief ? 1e-8 : 0);
        const step = m[j] / (corrects ? 1 - 0.9 ** t : 1) / (Math.sqrt(v[j] / (1 - 0.99 ** t)) + 1e-8);
        return round(w - 0.01 * step - decay * w);
      });
      yield x;
    }
  };

const lars = (decay: number): Solver =>
  function* (gradient, start, steps) {
    let w = start;
    let v = w.map(() => 0);
    for (let t = 0; t < steps; t++) {
      const g = gradient(w);
      const rate = (0.1 * (1 - t / steps) ** 2 * Math.hypot(...w)) / (Math.hypot(...g) + 0.05 * Math.hypot(...w));
      v = v.map((old, j) => 0.9 * old + rate * (g[j] + decay * w[j]));
      yield (w = w.map((old, j) => old - v[j]));
    }
  };

describe('a printed algorithm', () => {
  const set = { alpha: 0.01, beta_1: 0.9, beta_2: 0.99, epsilon: 1e-8 };
  const moments = tex`m_0 \leftarrow 0 \\ v_0 \leftarrow 0 \\ t \leftarrow 0 \\ t \leftarrow t + 1 \\
    g_t \leftarrow \nabla_\theta f_t(\theta_{t-1}) \\
    m_t \leftarrow \beta_1 \cdot m_{t-1} + (1 - \beta_1) \cdot g_t \\
    v_t \leftarrow \beta_2 \cdot v_{t-1} + (1 - \beta_2) \cdot g_t^2 \\
    \hat{m}_t \leftarrow m_t/(1 - \beta_1^t) \\ \hat{v}_t \leftarrow v_t/(1 - \beta_2^t)`;
  const ADAM = [moments, tex`\theta_t \leftarrow \theta_{t-1} - \alpha \cdot \hat{m}_t/(\sqrt{\hat{v}_t} + \epsilon)`];
  const ADAMW = [
    moments,
    tex`\theta_t \leftarrow \theta_{t-1} - \eta_t \left(\alpha \hat{m}_t/(\sqrt{\hat{v}_t} + \epsilon) + \lambda \theta_{t-1}\right)`,
  ];
  const ADABELIEF = [
    tex`t \leftarrow t + 1`,
    tex`g_t \leftarrow \nabla_\theta f_t(\theta_{t-1})`,
    tex`m_t \leftarrow \beta_1 m_{t-1} + (1 - \beta_1) g_t`,
    tex`s_t \leftarrow \beta_2 s_{t-1} + (1 - \beta_2) (g_t - m_t)^2 + \epsilon`,
    tex`\widehat{m_t} \leftarrow \frac{m_t}{1 - \beta_1^t}, \widehat{s_t} \leftarrow \frac{s_t}{1 - \beta_2^t}`,
    tex`\theta_t \leftarrow \theta_{t-1} - \frac{\alpha \widehat{m_t}}{\sqrt{\widehat{s_t}} + \epsilon}`,
  ];
  const LARS = [
    tex`g_t \leftarrow \nabla L(w_t)`,
    tex`\gamma_t \leftarrow \gamma_0 * (1 - \frac{t}{T})^2`,
    tex`\lambda \leftarrow \frac{\|w_t\|}{\|g_t\| + \beta \|w_t\|}`,
    tex`v_{t+1} \leftarrow m v_t + \gamma_t * \lambda * (g_t + \beta w_t)`,
    tex`w_{t+1} \leftarrow w_t - v_{t+1}`,
  ];
  const AS_CODE =
    'rate = 0.1*(1 - k/T)^2*|w|/(|g(w)| + 0.05*|w|); exp_avg = 0.9*exp_avg + rate*(g(w) + 0.05*w); w -= exp_avg';

  it.each([
    ['Adam', ADAM, set, adam(), adam({ corrects: false })],
    ['AdamW', ADAMW, { ...set, eta: 1, lambda: 0.002 }, adam({ decay: 0.002 }), adam({ decay: 0.00002 })],
    ['AdaBelief', ADABELIEF, set, adam({ isBelief: true }), adam()],
    ['LARS', LARS, { gamma_0: 0.1, m: 0.9, beta: 0.05 }, lars(0.05), lars(0)],
    ['LARS as in a program', AS_CODE, {}, lars(0.05), lars(0)],
  ])('is a reference: %s', (_, rule, values, correct, faulty) => {
    expect(correct).toMatchIterates(rule, { set: values });
    expect(compareIterates(faulty, rule, { set: values }).difference).toBeDefined();
  });

  it('is refused if its line for the counter would shift an index', () => {
    const rule = tex`t \leftarrow t + 1; x_{t+1} \leftarrow x_t - \nabla f(x_t)/(t + 1)`;
    expect(() => compareIterates(adam(), rule)).toThrow('counts the iterations');
  });
});

describe('a second solver', () => {
  const lastOf =
    (solver: Solver): Solver =>
    (...args) =>
      [...(solver(...args) as Iterable<number[]>)].at(-1)!;

  it.each([
    ['in float64', adam()],
    ['in float32', adam({ round: Math.fround })],
    ['that returns its last iterate', lastOf(adam())],
  ])('is a reference %s', (_, reference) => {
    expect(adam()).toMatchIterates(reference);
    expect(compareIterates(adam({ corrects: false }), reference).difference?.k).toBe(1);
  });

  it('gets problems with the oracles that it calls, and the values of `set`', () => {
    const ista = (factor: number): Solver =>
      function* (gradient, start, steps, { eta, prox }) {
        let x = start;
        for (let k = 0; k < steps; k++)
          yield (x = prox(
            gradient(x).map((g, j) => x[j] - eta * g),
            factor * eta,
          ));
      };
    expect(ista(1)).toMatchIterates(ista(1), { set: { eta: 0.1 } });
    expect(ista(2)).not.toMatchIterates(ista(1), { set: { eta: 0.1 } });
    expect(() => compareIterates(ista(1), ista(1), { set: { eta: '1/L' } })).toThrow('not on formulas');
  });
});
