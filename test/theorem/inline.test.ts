import { describe, expect, it } from 'vitest';
import { inlineTheorem } from '../../src/api/inlineTheorem.js';
import { theoremUnderTest } from '../../src/simulation/experiment.js';
import { checkDimensions } from '../../src/testing/units.js';
import { library } from '../support/library.js';

const STEP = 'x+ = x - eta*∇f(x)';

describe('a theorem in one line', () => {
  it.each([
    ['f(x) - f* <= L*D^2/(4*k + 2)', ['smooth(L)', 'minimizer', 'eta > 0']],
    ['|∇f(x)| <= G', ['smooth(L)', 'lipschitz(G)', 'eta > 0']],
    ['gradNorm <= mu*D', ['smooth(L)', 'strongly-convex(mu)', 'minimizer', 'eta > 0']],
  ])('infers for %s %j', (claim, inferred) => {
    expect(inlineTheorem({ method: STEP, claim }).inferred).toEqual(inferred);
  });

  it.each([
    ['x+ = x - A(x)/2', 'monotone', 'zero', 'monotone@A'],
    ['x+ = (x + T(x))/2', 'nonexpansive', 'fixed-point', 'nonexpansive@T'],
  ])('applies an assumption to the only operator of %s', (method, assumed, solution, named) => {
    const { theorem } = inlineTheorem({ assumes: [assumed, solution], method, claim: '|x - x*| <= D' });
    expect(theorem.assumptions).toContain(named);
  });

  it('infers nothing that is stated', () => {
    const stated = { assumes: ['pl(mu)', 'smooth(L)', 'minimizer'], method: STEP, parameters: { eta: '1/L' } };
    const { theorem, inferred } = inlineTheorem({ ...stated, claim: 'gap <= (1 - mu/L)^k*Delta' });
    expect(inferred).toEqual([]);
    expect(theorem.assumptions).toEqual(stated.assumes);
  });

  it('writes the file of a method in several lines, and of a method of the library', () => {
    const lines = inlineTheorem({ method: 'y = x - eta*∇f(x)\n\nx+ = y', claim: 'gap <= Delta' });
    expect(lines.source).toContain("\n  method: ['y = x - eta*∇f(x)', 'x+ = y'],\n");
    const { source } = inlineTheorem({ method: 'nesterov', claim: 'gap <= Delta' });
    expect(source).toContain("import { theorem } from 'boundlab';\nimport { nesterov } from 'boundlab/methods';");
    expect(source).toContain('\n  method: nesterov,\n');
  });

  it('recognizes a step size by what it multiplies, whatever its name', () => {
    const { theorem, inferred } = inlineTheorem({ method: 'x+ = x - alpha*∇f(x)', claim: 'gap <= D^2/(2*alpha*k)' });
    expect(inferred).toEqual(['smooth(L)', 'minimizer', 'alpha > 0']);
    expect(() => checkDimensions(theoremUnderTest('my-bound', theorem, library))).not.toThrow();
  });

  it('asks for the range of a parameter that is not a step size', () => {
    expect(() => inlineTheorem({ method: 'x+ = x - gamma*(x - x0)', claim: 'gap <= Delta' })).toThrow(
      'the symbol "gamma" is not defined',
    );
  });

  it('uses a given value for a parameter that has no usual range, and keeps the usual range of momentum', () => {
    const spec = {
      assumes: ['convex'],
      method: 'x+ = x - ∇f(x)/L + beta*(x - x-) + c*(x0 - x)',
      claim: 'gap <= L*D^2',
    };
    expect(inlineTheorem(spec, { c: 0.1, beta: 0.5 }).spec.parameters).toEqual({ c: '0.1', beta: '[0, 1)' });
    expect(() => inlineTheorem(spec)).toThrow('the symbol "c" is not defined');
  });
});
