import { describe, expect, it } from 'vitest';
import { completed } from '../../../src/library/theorem/inferAssumptions.js';
import { theorem } from '../../../src/library/theorem/theorem.js';
import { subject } from '../../../src/simulation/experiment.js';
import { checkDimensions } from '../../../src/testing/units.js';
import { library } from '../../support/library.js';

const STEP = 'x+ = x - eta*∇f(x)';

describe('completed', () => {
  it.each([
    ['f(x) - f* <= L*D^2/(4*k + 2)', ['smooth(L)', 'minimizer', 'eta: (0, 1/L]']],
    ['|∇f(x)| <= G', ['smooth(L)', 'lipschitz(G)', 'eta: (0, 1/L]']],
    ['gradNorm <= mu*D', ['smooth(L)', 'strongly-convex(mu)', 'minimizer', 'eta: (0, 1/L]']],
  ])('supposes for %s %j', (claim, supposed) => {
    expect(completed({ method: STEP, claim }).supposed).toEqual(supposed);
  });

  it('supposes nothing that is said', () => {
    const said = { assumes: ['pl(mu)', 'smooth(L)', 'minimizer'], method: STEP, parameters: { eta: '1/L' } };
    const { text, supposed } = completed({ ...said, claim: 'gap <= (1 - mu/L)^k*Delta' });
    expect(supposed).toEqual([]);
    expect(theorem(text).assumptions).toEqual(said.assumes);
  });

  it('writes the file of a method in several lines, and of one of the library', () => {
    const lines = completed({ method: 'y = x - eta*∇f(x)\n\nx+ = y', claim: 'gap <= Delta' });
    expect(lines.file).toContain("\n  method: ['y = x - eta*∇f(x)', 'x+ = y'],\n");
    const named = completed({ method: 'nesterov', claim: 'gap <= Delta' });
    expect(named.file).toContain("import { theorem } from 'boundlab';\nimport { nesterov } from 'boundlab/methods';");
    expect(named.file).toContain('\n  method: nesterov,\n');
  });

  it('knows a step size by what it multiplies, whatever its letter', () => {
    const { text, supposed } = completed({ method: 'x+ = x - alpha*∇f(x)', claim: 'gap <= D^2/(2*alpha*k)' });
    expect(supposed).toEqual(['smooth(L)', 'minimizer', 'alpha: (0, 1/L]']);
    expect(() => checkDimensions(subject('my-bound', theorem(text), library))).not.toThrow();
  });

  it('asks for the range of a letter of which nothing is known', () => {
    expect(() => completed({ method: 'x+ = x - gamma*(x - x0)', claim: 'gap <= Delta' })).toThrow(
      'the parameter gamma has no value or range',
    );
  });
});

it('takes the value that is set for a letter without a usual range, and keeps the range of one that has it', () => {
  const said = { assumes: ['convex'], method: 'x+ = x - h/L*∇f(x) + beta*(x - x-)', claim: 'f(x) - f* <= L*D^2' };
  expect(completed(said, { h: 1.5, beta: 0.5 }).text.parameters).toEqual({ h: '1.5', beta: '[0, 1)' });
  expect(() => completed(said)).toThrow('h has no value or range');
});
