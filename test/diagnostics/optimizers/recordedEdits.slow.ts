/** Tests the diagnosis of recorded optimizers that differ from their papers. */
import { describe, expect, it } from 'vitest';
import { examineRecording, type OptimizerVerdict } from '../../../src/diagnostics/optimizers/examine.js';
import { recordings } from './recordings.js';

function judged(optimizer: string): OptimizerVerdict {
  const found = recordings.find((one) => one.optimizer === optimizer);
  if (!found) throw new Error(`no recording of ${optimizer}`);
  return examineRecording(found);
}

describe('a recorded optimizer', () => {
  it('may have its own defaults', () => {
    expect(judged('torch.optim.AdamW(params, lr=lr)')).toMatchObject({
      verdict: 'same',
      identifiedAs: 'adamw',
      nonDefaultSettings: [],
    });
    expect(judged('optax.adamw(lr)')).toMatchObject({
      identifiedAs: 'adamw',
      nonDefaultSettings: ['decay'],
      settings: { decay: 0.0001 },
    });
  });

  it('may differ from the paper by one edit', () => {
    const { verdict, changes, counterexample } = judged('optax.rmsprop(lr)');
    expect({ verdict, changes }).toEqual({
      verdict: 'differs',
      changes: [{ paper: 'x+ = x - lr*g(x)/(sqrt(v+) + eps)', implementation: 'x+ = x - lr*g(x)/sqrt(v+ + eps)' }],
    });
    expect(counterexample).toMatchObject({ start: 0, gradients: [1] });
  });

  it('may have the same edit in two lines', () => {
    const { changes } = judged('optax.adan(lr, eps_root=0.)');
    expect(changes.map(({ implementation }) => implementation)).toEqual([
      expect.stringContaining('(g(x) + (1 - beta2)*d)^2'),
      expect.stringContaining('+ (1 - beta2)*v+/(1 - beta2^(k + 1))'),
    ]);
  });

  it.each([
    ['tfjs.mjs#adam', 'adam'],
    ['torch.optim.RMSprop(params, lr=lr, centered=True)', 'rmsprop-centered'],
    ['optax.contrib.schedule_free_adamw(lr)', 'schedule-free-adamw'],
  ])('passes if it is %s', (optimizer, identifiedAs) => {
    expect(judged(optimizer)).toMatchObject({ verdict: 'same', identifiedAs, diagnostics: [] });
  });

  it('is gradient descent if it is the Adadelta of TensorFlow.js, which reads an average one step early', () => {
    expect(judged('tfjs.mjs#adadelta')).toMatchObject({
      identifiedAs: 'gradient-descent',
      changedFrom: 'adadelta',
      changes: [
        { implementation: 'd = sqrt(s + eps)/sqrt(v + eps)*g(x)', cause: expect.stringContaining('one step early') },
      ],
    });
  });

  it('may be equivalent to another optimizer', () => {
    expect(judged('optax.amsgrad(lr)')).toMatchObject({
      verdict: 'differs',
      identifiedAs: 'amsgrad-corrected-first',
      changes: [],
    });
  });
});
