/** Tests claims on generalization in `check`, `run` and `reproduce`. */
import { describe, expect, it } from 'vitest';
import { auditedExperiment, cellExperiment, findClaim } from '../../../src/api/experiments/declaredExperiments.ts';
import { runExperiment } from '../../../src/api/experiments/reproduceTheorem.ts';
import { listCells, surveyRows } from '../../../src/api/survey/rows.ts';
import { check, method, on, Problem, reproduce, run, theorem } from '../../../src/index.ts';
import { mean, tabulate } from '../../../src/math.ts';
import { boundlab, emptyFolder } from '../../cli/boundlab.ts';

const SGD = {
  assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  method: 'x+ = x - eta*∇f_i(x)',
  where: ['0 < eta <= 2/L'],
  claim: 'E[genGap] <= 2*G^2*eta*k/n',
} as const;

describe('check', () => {
  it.each(['0.99*G^2*eta*k/n', '50*G^2*eta*k/n^2'])('refutes the bound %s on the gap of SGD', (bound) => {
    expect(check(theorem({ ...SGD, claim: `E[genGap] <= ${bound}` }), { quick: true }).verdict).toBe('violated');
  });

  it('refutes the stability of SGD on nonsmooth losses, and shows both training sets', async () => {
    const statement = ['--assume', 'convex@each', 'lipschitz(G)@each', '--where', 'eta > 0'];
    const claim = ['--claim', 'E[argStability] <= 2*G*eta*k/n'];
    const { status, stdout } = await boundlab(
      ['check', SGD.method, ...statement, ...claim, '--workers', '1'],
      emptyFolder(),
    );
    expect(status).toBe(1);
    expect(stdout).toMatch(/population .*S = \(f_1.*S′ = S with f_\d at position/s);
    expect(stdout).not.toContain('replacedPosition');
  }, 120_000);
});

describe('runs on data', () => {
  const ROWS = 200;
  const labels = tabulate(ROWS, (i) => Math.sin(i * i));
  const features = labels.map((_, i) => [Math.cos(i), Math.sin(3 * i)]);
  const classes = labels.map((y) => Number(y > 0));

  // With the losses (x - y)^2/2, one step of size 1 gives the mean of the n training labels. Over all splits, its test
  // loss is s^2 (1 + 1/n)/2 and its training loss s^2 (1 - 1/n)/2, where s^2 is the unbiased variance of all labels.
  const variance = (mean(labels.map((y) => (y - mean(labels)) ** 2)) * ROWS) / (ROWS - 1);
  const ofData = Problem.fromData(
    labels.map(() => [1]),
    labels,
    { loss: 'squared', intercept: false },
  );
  const ofFunction = Problem.fromFunction(
    ([x], rows) => [mean(rows.map((i) => (x - labels[i]) ** 2 / 2)), [mean(rows.map((i) => x - labels[i]))]],
    { start: [0], examples: ROWS },
  );

  it.each([
    ['genGap', 10, variance / 10, ofData],
    ['genGap', 150, variance / 150, ofData],
    ['testLoss', 10, 0.55 * variance, ofData],
    ['testLoss', 20, 0.525 * variance, ofFunction],
  ])('covers the expected %s for n = %d with 85 percent of the intervals', (measure, n, expected, problem) => {
    const averaging = method('x+ = x - ∇f(x)').at({ n });
    const ends = tabulate(
      100,
      (seed) => run(averaging, { on: problem, measure, steps: 1, runs: 40, seed }).rows.at(-1)!,
    );
    expect(ends.filter(({ low, high }) => low! <= expected && expected <= high!).length).toBeGreaterThanOrEqual(85);
  });

  it('counts passes over the training set, and states its default size', () => {
    const problem = Problem.fromData(features, classes, { loss: 'logistic' });
    const { rows, setting, curves } = run(theorem(SGD), { on: problem, passes: 2 });
    expect(rows.at(-1)).toMatchObject({ gradients: ROWS, noise: 'a new training set in each run' });
    expect(setting.join()).toContain('each run draws 100 training examples');
    expect(curves[0].status).toBe('within bound');
  });

  it('sweeps the size of the training set for a theorem on convergence', () => {
    const { rows } = reproduce('gd/convex-last-iterate-exact', {
      on: ofData,
      measure: 'genGap',
      sweep: { n: [5, 80] },
      steps: 3,
    });
    expect([rows[0].gradients, rows.at(-1)!.gradients]).toEqual([15, 240]);
  });

  it('draws the examples of workers from all rows, and refuses a split by label', () => {
    const options = { loss: 'logistic', workers: 5, network: 'ring' } as const;
    const runOn = (split: 'random' | 'label') =>
      run('stability/decentralized-sgd-convex', {
        on: Problem.fromData(features, classes, { ...options, split }),
        steps: 20,
      });
    expect(runOn('random').curves[0].status).toBe('within bound');
    expect(runOn('random').rows.at(-1)!.passes).toBe(1);
    expect(() => runOn('label')).toThrow('one population');
  });

  it('refuses a training set that leaves no row for testing', () => {
    expect(() => run(theorem(SGD).at({ n: ROWS }), { on: ofData, steps: 1 })).toThrow('smaller training set');
  });
});

describe('the survey', () => {
  const column = listCells().filter(({ setting }) => setting === 'generalization');
  const withCurves = column.filter(({ rate }) => rate);
  const cells = withCurves.filter((cell) => cellExperiment(cell).underTest.theorem.training);

  it('measures the gap itself in each curve of a training run', () => {
    expect(cells.length).toBeGreaterThan(0);
    const others = cells.filter((cell) => !cellExperiment(cell).underTest.mentioned.has('genGap'));
    // This published bound is on the largest change of a loss, which the axis of its curve says.
    expect(others).toMatchObject([
      { theorem: 'stability/sgd-nonconvex-decaying-step', rate: { yLabel: 'change of one loss' } },
    ]);
  });

  it.each(['adagrad', 'rmsprop', 'adam'])('finds the order of the gap in the further sweep of %s', (row) => {
    expect(runExperiment(auditedExperiment(surveyRows[row].sweeps![0]), {}).status).toBe('same rate');
  });

  it.each(['adagrad', 'rmsprop', 'adam'])('shows a published claim for %s', (row) => {
    const cell = column.find(({ method }) => method === row)!;
    expect(findClaim(cell.theorem, cell.claim).standing?.kind).toBe('published');
  });

  it.each(withCurves.filter((cell) => !cells.includes(cell)))(
    'draws both sides of the computation for $method',
    (cell) => {
      const { points } = runExperiment(cellExperiment(cell), {});
      expect(points.length).toBeGreaterThanOrEqual(4);
      // A counterexample has a lower bound.
      const side = cell.order === 'can fail' ? 1 : -1;
      for (const { measured, bound } of points) expect(Math.sign(measured - bound!)).toBe(side);
    },
  );

  it.each(cells)('finds the order of the bound for $method', (cell) => {
    expect(runExperiment(cellExperiment(cell), {}).status).toBe('same rate');
  });

  it('does not fail on a gap that is too small to measure', () => {
    const cell = cells.find((other) => other.theorem === 'stability/gd-convex')!;
    const rate = { ...cell.rate!, on: on({ eta: 1e-30, T: 1 }), runs: 2 };
    expect(runExperiment(cellExperiment({ ...cell, rate }), {})).toMatchObject({
      status: 'measured',
      caveat: expect.stringContaining('too small'),
    });
  });
});
