/** A solver, a bound function and a user's own problems in `check`, `property`, `reproduce` and the terminal. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { problems, property } from '../../../src/fast-check.ts';
import { diagonalQuadratic, positive, record } from '../../../src/functions.ts';
import { check, on, Problem, replay, reproduce, run, type Solver, scenario, theorem } from '../../../src/index.ts';
import { huber } from '../../../src/scenarios.ts';
import { boundlab, emptyFolder, writeText } from '../../cli/boundlab.ts';
import { runDetails } from '../../support/runDetails.ts';
import { CONVEX, descent, logCosh } from '../../support/solvers.ts';

const RULE = 'x+ = x - ∇f(x)/L';

const stated = (method: string | Solver, factor: number, offset = 2) =>
  theorem({ assumes: CONVEX, method, measure: 'gap', bound: ({ L, D, k }) => (L * D ** 2) / (factor * k + offset) });

describe('a bound function', () => {
  it('is compared with the worst case, and its rounding is no counterexample', () => {
    expect(check(stated(RULE, 4), { quick: true }).verdict).toBe('holds');
    expect(check(stated(RULE, 4, 2.001), { quick: true }).stages.worstCase).toBe('violated');
  });

  it('fails as a property of a solver if it is false only in long runs, and is then shrunk', async () => {
    const late = theorem({ assumes: CONVEX, method: descent(0.01), measure: 'gap', bound: ({ k }) => 1000 / k });
    const { counterexample } = await runDetails(property(late, { scenarios: { logCosh } }), { seed: 1, numRuns: 20 });
    expect(counterexample).toBeNull();
    const tooSmall = late.withClaim({ measure: 'gap', bound: ({ k }) => 300 / k });
    const shrunk = (await runDetails(property(tooSmall, { scenarios: { logCosh } }), { seed: 1, numRuns: 20 }))
      .counterexample;
    expect(shrunk![0].parameters.T).toBeLessThan(400);
  });

  it('leaves the name of its curve to the solver, unless the theorem has a title', () => {
    const solver: Solver = (...args) => descent()(...args);
    const spec = { assumes: CONVEX, method: solver, measure: 'gap', bound: ({ k }: { k: number }) => 1e9 / k };
    const options = { on: Problem.fromScenario('large/spectral-quadratic'), steps: 2 };
    const nameOf = (fields: object) => run(theorem({ ...spec, ...fields }), options).curves[0].name;
    expect([nameOf({}), nameOf({ title: 'Mine' })]).toEqual(['solver', 'Mine']);
  });

  it('has a counterexample that can be replayed', () => {
    const tooSmall = stated(descent(), 40);
    expect(replay(tooSmall, check(tooSmall, { quick: true }).counterexample!).verdict).toBe('violated');
  });

  it.each([
    ['bound', `method: '${RULE}',\n bound: ({ k }) => { if (k === 7) throw new Error('mine'); return Infinity; }`],
    [
      'solver',
      'bound: () => Infinity,\n *method(g, x, n) { for (;;) { if (n > 9) throw new Error("mine"); yield x; } }',
    ],
  ])('shows the line of an exception in a %s', async (_, fields) => {
    const folder = emptyFolder();
    const text = `import { loadTheorem, theorem } from 'boundlab';
      export default theorem({ assumes: ['convex', 'smooth(L)', 'minimizer'], measure: 'gap', ${fields} });`;
    const { status, stderr } = await boundlab(['check', writeText(folder, 'mine.ts', text), '--quick'], folder);
    expect(stderr).toMatch(/mine\.ts:3: error: the code threw Error: mine/);
    expect(status).toBe(2);
  });
});

describe('a solver', () => {
  it('has its bound on a problem without a minimizer', () => {
    const on = Problem.fromFunction(([x]) => [Math.log1p(Math.exp(-x)), [-1 / (1 + Math.exp(x))]], {
      start: [0],
      assumes: ['smooth(L)'],
      constants: { L: 0.25 },
      lowerBound: 0,
    });
    const claim = 'meanGradSquared <= 2*L*Delta/k when k >= 1';
    const mine = theorem({ assumes: ['smooth(L)', 'bounded-below'], method: descent(), claim });
    expect(run(mine, { on, steps: 20 }).curves).toMatchObject([{ status: 'within bound' }]);
  });

  it('can be the method of an ablation', () => {
    const counterexample = on(huber({ L: 1, kink: 1, start: 1 }), { T: 5 });
    const without = { 'the step': { method: descent(0), counterexample, reason: 'it does not move' } };
    const { ablations } = check(theorem({ assumes: CONVEX, method: RULE, claim: 'gap <= L*D^2/(2*k)', without }), {
      quick: true,
    });
    expect(ablations).toMatchObject([{ verdict: 'violated' }]);
  });
});

describe('the option scenarios', () => {
  const mine = scenario({
    title: 'Parabola',
    satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    instance: record({ L: positive(0.1, 10) }),
    build: ({ L }) => ({
      dim: 1,
      start: [1],
      minimizer: [0],
      minimum: 0,
      objective: diagonalQuadratic([L]),
      constants: { mu: L, L },
    }),
  });

  it('selects the objectives of each draw', async () => {
    const options = { scenarios: { mine } };
    const drawn = await fc.sample(property('sgd/pl-constant-step', options), {
      noPredicateExecution: true,
      seed: 1,
      numRuns: 30,
    });
    expect(new Set(drawn.map(([{ instance }]) => instance.objective!.scenario))).toEqual(new Set(['mine']));
    const ofTheorem = await fc.sample(problems('gd/pl-linear', options), { seed: 1, numRuns: 30 });
    expect(new Set(ofTheorem.map(({ scenario }) => scenario))).toEqual(new Set(['mine']));
  });

  it('tests a bound on them alone, and says so', () => {
    const onlyForParabolas = stated(RULE, 10);
    expect(check(onlyForParabolas, { quick: true, scenarios: { mine } })).toMatchObject({
      verdict: 'holds',
      skippedTests: [expect.stringContaining('mine')],
    });
    const { counterexample } = check(onlyForParabolas, { quick: true, scenarios: { mine, logCosh } });
    expect(counterexample).toMatchObject({ scenario: 'logCosh', description: { initialPoint: [5] } });
  });

  it('keeps the noise of a problem', async () => {
    const noisy = Problem.fromScenario(mine, { L: 1, noise: { variance: 0.25 } });
    const [[{ instance }]] = await fc.sample(property('sgd/pl-constant-step', { scenarios: { noisy } }), {
      noPredicateExecution: true,
      numRuns: 1,
    });
    expect(instance.noise!.scenario).toBe('noisy (noise)');
    expect(() => property('gd/pl-linear', { scenarios: { noisy } })).toThrow('this noise does not fit');
    expect(() => property('sgd/pl-constant-step', { scenarios: { noisy, mine } })).toThrow('Test it alone');
  });

  it('refuses what would not be tested', () => {
    expect(() => check('gd/pl-linear', { scenarios: { logCosh } })).toThrow('does not fit the assumptions');
    expect(() => check('gd/pl-linear', { scenarios: { mine: {} as never } })).toThrow('scenario(), or a Problem');
    expect(() => reproduce('gd/pl-linear', { scenarios: { logCosh } })).toThrow('the option "on"');
  });

  it('refuses a problem whose constant is false, or whose minimizer cannot be computed', () => {
    const setting = { start: [5], assumes: ['convex', 'smooth(L)'], constants: { L: 0.1 } } as const;
    const steep = Problem.fromFunction(([x]) => [x ** 2 / 2, [x]], { ...setting, minimizer: [0] });
    expect(() => property(stated(RULE, 4), { scenarios: { steep } })).toThrow('it declares smooth, but');
    expect(() => Problem.fromFunction(([x]) => [x, [1]], setting)).toThrow('no minimizer was found');
  });

  it('is not needed to draw one problem', async () => {
    expect((await fc.sample(problems(logCosh), { numRuns: 1 }))[0].start).toEqual([5]);
  });
});
