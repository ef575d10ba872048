import { describe, expect, it } from 'vitest';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { library } from '../../../src/api/handbook.ts';
import { on, theorem } from '../../../src/index.ts';
import { linearLosses } from '../../../src/scenarios.ts';
import { readingOf } from '../../../src/web/app/theorem/reading.ts';
import type { ControlValues } from '../../../src/web/session/control.ts';
import { Session } from '../../../src/web/session/session.ts';
import { groupOf } from '../../../src/web/session/testCaseGroup.ts';
import { answer, session } from './opened.ts';

const exact = 'gd/convex-last-iterate-exact';

describe('Session', () => {
  it('attains the bound on the tight instance, and names the dropped hypothesis for a step size out of range', () => {
    const inside = answer(exact);
    // Rounding of 30 steps.
    expect(inside.reading.worst?.ratio).toBeCloseTo(1, 12);
    const outside = answer(exact, { controlValues: { 'parameters.h': 1.5 } });
    expect(outside.dropped).toEqual(['h = 1.5, not in (0, 1]']);
    expect(outside.series.measured.values).not.toEqual(inside.series.measured.values);
  });

  it('leaves out of a sweep the values at which the method indexes a missing component', () => {
    const subset = theorem({
      assumes: ['finite-sum(n)', 'lipschitz(G)@each'],
      method: ['i ~ 1..m', 'x+ = x - eta*∇f_i(x)'],
      parameters: { m: '2..inf', eta: '(0, 1]' },
      when: 'm < n',
      claim: 'E[|x - x0|] <= eta*G*k',
      testRanges: { T: '1..3', m: '2..3' },
      tightness: {
        ratio: 1,
        on: on(linearLosses({ examples: [[1], [1], [-1]], L: 1, start: [0] }), { m: 2, eta: 1, T: 1 }),
      },
    });
    const own = new Session({ ...library, theorems: { subset } });
    const { sweep } = answer('subset', { sweep: 'parameters.m' }, own);
    expect(sweep?.at).toContain(2);
    expect(sweep?.at).not.toContain(6);
  });

  it('shows the bound broken by a step beyond 2/L on a quadratic', () => {
    const controlValues = { 'parameters.h': 2.1, 'parameters.T': 30 };
    const { reading, dropped } = answer(exact, { testCase: 'fits strongly-convex/quadratic', controlValues });
    expect(dropped).toHaveLength(1);
    expect(reading.violated).toBeGreaterThan(0);
    expect(reading.worst!.ratio).toBeGreaterThan(1);
  });

  it('names the assumption that a scenario lacks', () => {
    const lacking = answer(exact).testCases.filter((testCase) => groupOf(testCase) === 'lacks');
    expect(lacking.length).toBeGreaterThan(0);
    for (const { key, description } of lacking) {
      const { dropped } = answer(exact, { testCase: key });
      const named = dropped.filter((text) => text.endsWith('does not satisfy')).map((text) => text.split(',')[0]);
      expect(`without ${named.join(', ')}`).toBe(description.split(':')[0]);
    }
  });

  it('names the constant that the bound uses, if it is not that of the problem', () => {
    const { summary } = readingOf(answer('momentum/nesterov-convex', { testCase: 'drops 1' }));
    expect(summary).toContain('L = 0.25 given but 1 certified');
  });

  it('names every condition that is broken, not only the first', () => {
    const { dropped } = answer(exact, {
      testCase: 'drops 0',
      controlValues: { 'parameters.h': 3 },
    });
    expect(dropped).toEqual(['convex, which non-convex/gaussian-dip does not satisfy', 'h = 3, not in (0, 1]']);
  });

  it('moves each control to both ends of its range', () => {
    const cases = [exact, 'sgd/pl-constant-step', 'momentum/nesterov-convex'].flatMap((theorem) =>
      answer(theorem)
        .testCases.filter((testCase) => groupOf(testCase) === 'fits')
        .slice(0, 3)
        .map(({ key }) => ({ theorem, testCase: key })),
    );
    for (const { theorem, testCase } of cases)
      for (const control of answer(theorem, { testCase }).controls)
        for (const value of control.kind === 'slider' ? [control.min, control.max] : control.options) {
          const controlValues: ControlValues = { [control.key]: value };
          const reply = session.answer({ number: 1, theorem, testCase, seed: 1, runs: 5, claim: 0, controlValues });
          if (reply.kind === 'failure') continue;
          const after = reply.controls.find(({ key }) => key === control.key);
          if (typeof value === 'number') expect(Number(after!.value), control.key).toBeCloseTo(value, 6);
          else expect(after!.value).toBe(value);
        }
  });

  it('shows the numbers of `boundlab run` at the same point', () => {
    const { series } = answer('sgd/pl-constant-step', { controlValues: { 'noise.sigma2': 4 } });
    const { instance, params } = series;
    expect(instance).toMatchObject({ noise: { instance: { sigma2: 4 } } });
    const { rows } = simulateTestCase('sgd/pl-constant-step', { instance, set: params, seed: 1, runs: 20 });
    expect(rows.map(({ claims }) => claims[0]!.left)).toEqual(series.measured.values);
    expect(rows.map(({ claims }) => claims[0]!.right)).toEqual(series.bound);
  });

  it('gives the reason if a test case cannot be run', () => {
    const reply = session.answer({ number: 7, theorem: 'gd/none', seed: 1, runs: 1, claim: 0, controlValues: {} });
    expect(reply).toMatchObject({ kind: 'failure', number: 7, message: expect.stringContaining('gd/none') });
  });
});

describe('a point that cannot be run', () => {
  const replyAt = (theorem: string, controlValues: Record<string, number>) =>
    session.answer({ number: 1, theorem, seed: 1, runs: 20, claim: 0, isBrief: true, controlValues });

  it('names the condition that the example needs, without its data', () => {
    expect(replyAt('gd/barzilai-borwein-quadratic', { 'own.a spread': 1 })).toMatchObject({
      message: 'the example needs h_d > h_1.',
    });
  });

  it('names a parameter that has no value once', () => {
    expect(replyAt('momentum/heavy-ball-strongly-convex', { 'parameters.h': 2.2 })).toMatchObject({
      dropped: ['h = 2.2, not in (0, 1]', 'β is not a finite number'],
    });
  });
});
