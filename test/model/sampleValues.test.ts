/** Pins the sample values in the docstrings of the central types, and in docs/contributing/architecture.md. */

import { expect, it } from 'vitest';
import { Affine } from '../../src/engines/pep/gram/affine.ts';
import { formulaText } from '../../src/language/print/formula.ts';
import { parseExpression } from '../../src/language/syntax/parser.ts';
import { preciseField } from '../../src/model/simulation/arithmetics.ts';
import { comparisonRecords } from '../../src/model/simulation/compare/comparisonRecords.ts';
import { effortOf } from '../../src/model/simulation/effort.ts';
import { TestRunner } from '../../src/model/simulation/run/testRunner.ts';
import { buildSetup } from '../../src/model/simulation/setup/buildSetup.ts';
import { resolveDeclaredCase } from '../../src/model/simulation/setup/declaredCase.ts';
import { scenarioLabel } from '../../src/model/simulation/setup/testCase.ts';
import { theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { floatField } from '../../src/numerics/spaces/float64.ts';
import { library } from '../support/library.ts';

const ID = 'sgd/bottou-curtis-nocedal-decaying';
const theorem = library.theorems[ID];
const underTest = theoremUnderTest(ID, theorem, library);
const [claim] = theorem.claims;
const testCase = resolveDeclaredCase(underTest, theorem.tight[0]);

it('parses g(x) as the call of a name', () => {
  expect(parseExpression({ text: 'g(x)', where: 'method' })).toMatchObject({
    kind: 'call',
    callee: { kind: 'name', name: 'g' },
    args: [{ kind: 'name', name: 'x' }],
    isTight: true,
  });
});

it('checks the update rule of SGD', () => {
  const { iterate, variables, parameters, statements } = theorem.method!.checked!;
  expect({ ...theorem.method }).toMatchObject({ rule: 'x+ = x - eta*g(x)', parameters: { eta: ['schedule', 'eta'] } });
  expect(iterate).toMatchObject({ name: 'x', role: 'state', axes: [{ isTime: true, first: 0 }] });
  expect(iterate).toMatchObject({ type: { kind: 'vector' }, isPosition: true, randomFrom: 1 });
  expect([...variables, ...parameters].map(({ name }) => name)).toEqual(['x', 'eta']);
  const k = { variable: { name: 'k' } };
  const x = { variable: { name: 'x' }, args: [k] };
  const step = { primitive: 'multiply', args: [{ variable: { name: 'eta' } }, { query: 'sample', args: [x] }] };
  const target = { variable: { name: 'x' }, args: [{ primitive: 'add', args: [k, { digits: '1' }] }] };
  expect(statements).toMatchObject([{ kind: 'assign', target, value: { primitive: 'subtract', args: [x, step] } }]);
});

it('assembles the theorem and its claim', () => {
  const hypotheses = theorem.statement.hypotheses.map(({ original }) => formulaText(original));
  expect(hypotheses).toEqual(['1/mu < beta', 'beta*L - 1 <= gamma']);
  expect(theorem).toMatchObject({ kind: 'method', horizon: [1, 40], measures: [{ symbol: 'gap', dimension: 'F' }] });
  expect(formulaText(theorem.methodArguments.eta)).toBe('beta/(gamma + k + 1)');
  expect(claim).toMatchObject({ is: '<=', quantifier: { kind: 'in-expectation' }, nonNegative: true });
  expect(formulaText(claim.right)).toBe('max(beta^2*L*sigma2/(2*(beta*mu - 1)), (gamma + 1)*Delta)/(gamma + k + 1)');
});

it('builds and runs the sample test case', () => {
  const scenario = scenarioLabel(testCase.instance);
  expect(scenario).toBe('strongly-convex/quadratic + noise/gaussian');
  expect(testCase.parameters).toEqual({ beta: 3, gamma: 2, T: 2 });
  expect(buildSetup(underTest, testCase.instance)).toMatchObject({
    problem: { dim: 1, start: [1], minimizer: [0], minimum: 0, facts: { 'strongly-convex': [1], smooth: [1] } },
    noise: { facts: { unbiased: [], 'bounded-variance': [9] } },
  });
  const runner = new TestRunner(underTest, 1, effortOf({}));
  const labeled = { testCase, scenario, origin: 'tight' } as const;
  const records = comparisonRecords(runner, claim, labeled, { run: 0, mode: 'expectation' });
  expect(records.map(({ comparison }) => [comparison.left, comparison.right])).toEqual([
    [0.5, 6.75],
    [4.5, 5.0625],
    [2.8125, 4.05],
  ]);
});

it('writes the PL inequality as an affine form', () => {
  const form = new Affine().plusInner(1, [0, 1], [0, 1]).plus(-2, Affine.value(0));
  expect([form.constant, form.entries(), form.free]).toEqual([0, [[1, 1, 1]], new Map([[0, -2]])]);
});

it('computes a step size in two arithmetics', () => {
  const stepSizeIn = (A: typeof floatField): string => String(A.div(A.of(3), A.of(7)));
  expect(stepSizeIn(floatField)).toBe('0.42857142857142855');
  expect(stepSizeIn(preciseField)).toBe(`0.${'428571'.repeat(10)}`);
});
