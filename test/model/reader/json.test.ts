import { describe, expect, it } from 'vitest';
import { withFixedSymbols } from '../../../src/api/theoremJson.ts';
import { checkDimensions } from '../../../src/engines/testing/dimensions/units.ts';
import { textsOf } from '../../../src/model/problems/assumption.ts';
import {
  formatTheoremFile,
  statementToJson,
  type TheoremJson,
  theoremFromJson,
} from '../../../src/model/reader/json.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../support/library.ts';

const STEP = 'x+ = x - eta*∇f(x)';

describe('a theorem in one line', () => {
  it.each([
    ['f(x) - f* <= L*D^2/(4*k + 2)', ['smooth(L)', 'minimizer', 'eta > 0']],
    ['|∇f(x)| <= G', ['smooth(L)', 'lipschitz(G)', 'eta > 0']],
    ['gradNorm <= mu*D', ['smooth(L)', 'strongly-convex(mu)', 'minimizer', 'eta > 0']],
  ])('infers for %s %j', (claim, inferred) => {
    expect(theoremFromJson({ method: STEP, claim }).inferred).toEqual(inferred);
  });

  it.each([
    ['x+ = x - A(x)/2', 'monotone', 'zero', 'monotone@A'],
    ['x+ = (x + T(x))/2', 'nonexpansive', 'fixed-point', 'nonexpansive@T'],
  ])('applies an assumption to the only operator of %s', (method, assumed, solution, named) => {
    const theorem = theoremFromJson({ assumes: [assumed, solution], method, claim: '|x - x*| <= D' });
    expect(textsOf(theorem.assumptions)).toContain(named);
  });

  it('infers nothing that is stated', () => {
    const stated = { assumes: ['pl(mu)', 'smooth(L)', 'minimizer'], method: STEP, parameters: { eta: '1/L' } };
    const theorem = theoremFromJson({ ...stated, claim: 'gap <= (1 - mu/L)^k*Delta' });
    expect(theorem.inferred).toEqual([]);
    expect(textsOf(theorem.assumptions)).toEqual(stated.assumes);
  });

  it('writes the file of a method in several lines, and of a method of the library', () => {
    const lines = formatTheoremFile({ method: 'y = x - eta*∇f(x)\n\nx+ = y', claim: 'gap <= Delta' });
    expect(lines).toContain("\n  method: ['y = x - eta*∇f(x)', 'x+ = y'],\n");
    const source = formatTheoremFile({ method: 'nesterov', claim: 'gap <= Delta' });
    expect(source).toContain("import { theorem } from 'boundlab';\nimport { nesterov } from 'boundlab/methods';");
    expect(source).toContain('\n  method: nesterov,\n');
  });

  it('recognizes a step size by what it multiplies, whatever its name', () => {
    const theorem = theoremFromJson({ method: 'x+ = x - alpha*∇f(x)', claim: 'gap <= D^2/(2*alpha*k)' });
    expect(theorem.inferred).toEqual(['smooth(L)', 'minimizer', 'alpha > 0']);
    expect(() => checkDimensions(theoremUnderTest('my-bound', theorem, library))).not.toThrow();
  });

  it('asks for the range of a parameter that is not a step size', () => {
    expect(() => theoremFromJson({ method: 'x+ = x - gamma*(x - x0)', claim: 'gap <= Delta' })).toThrow(
      'the symbol "gamma" is not defined',
    );
  });

  it('uses a given value for a parameter that has no usual range, and keeps the usual range of momentum', () => {
    const spec = {
      assumes: ['convex'],
      method: 'x+ = x - ∇f(x)/L + beta*(x - x-) + c*(x0 - x)',
      claim: 'gap <= L*D^2',
    };
    expect(withFixedSymbols(spec, { c: 0.1, beta: 0.5 }).parameters).toEqual({ c: '0.1' });
    expect(() => theoremFromJson(spec)).toThrow('the symbol "c" is not defined');
  });
});

const DESCENT = { assumes: ['convex'], method: 'x+ = x - ∇f(x)/L', claim: 'gap <= L*D^2/(4*k + 2)' };

describe.each<TheoremJson>([
  DESCENT,
  { method: { name: 'gradientDescent', with: { eta: '1/L' } }, claim: 'gap <= Delta' },
  {
    method: 'w_{t+1} = w_t - \\eta g_t',
    where: ['\\eta \\le 1/L'],
    assumes: ['bounded-variance(s)'],
    claim: 'E[gap] <= Delta + t*s/L',
  },
  { assumes: ['convex'], claim: '|∇f(x)|^2 <= 2*L*(f(x) - f*)' },
  { parameters: { a: '[0, 1]' }, where: { b: 'a^2' }, claims: { square: { claim: 'b <= a' } } },
])('the reading of %j', (json) => {
  const reading = () => theoremFromJson(json).reading();

  it('is that of the definition in a proof file, apart from the marks of defaults', () => {
    const saved = JSON.parse(JSON.stringify(statementToJson(theoremFromJson(json))));
    const unmarked = (lines: readonly string[]) => lines.map((line) => line.split(' [by default')[0]);
    expect(unmarked(theoremFromJson(saved).reading())).toEqual(unmarked(reading()));
  });
});

it('infers the standard symbols with `claims` as with `claim`, unless that is switched off', () => {
  const { claim, ...hypotheses } = DESCENT;
  expect(theoremFromJson({ ...hypotheses, claims: { rate: { claim } } }).inferred).toContain('smooth(L)');
  expect(() => theoremFromJson({ ...DESCENT, standardSymbols: false })).toThrow('the symbol "L" is not defined');
});

it.each<[object, string]>([
  [{ asumes: [] }, 'Did you mean "assumes"?'],
  [{ assumes: {} }, 'expected a list'],
  [{ computation: { observe: 1 } }, 'only in a TypeScript file'],
  [{ claim: null, claims: { rate: { claim: 'gap <= 1', tightness: {} } } }, 'only in a TypeScript file'],
  [{ claim: null, claims: { rate: null } }, 'expected an object'],
  [{ claim: null, claims: { rate: { claim: 'gap <= 1' } }, mutants: { 0: 'zero' } }, 'to which of the claims'],
  [{ method: { init: 1 } }, 'unknown field "init"'],
  [{ method: { name: 'constructor' } }, 'no built-in method'],
])('rejects the fields %j', (fields, message) => {
  expect(() => theoremFromJson({ ...DESCENT, ...fields })).toThrow(message);
});

it('carries its assumptions in parsed form', () => {
  const { assumptions } = theoremFromJson({
    assumes: ['smooth(L)@each', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'gap >= 0',
  });
  expect(assumptions).toContainEqual({
    text: 'smooth(L)@each',
    property: 'smooth',
    symbols: ['L'],
    target: 'each',
    fact: 'smooth@each',
  });
});
