import { describe, expect, it } from 'vitest';
import { guaranteeTable } from '../../../src/web/data/rateTable.js';
import { library } from '../../support/library.js';

it('selects the smallest bound for each function class, with and without noise', () => {
  const ids = [
    ...['gd/pl-linear', 'momentum/ogm', 'momentum/nesterov-convex', 'gd/convex-last-iterate-exact'],
    ...[
      'momentum/triple-momentum',
      'sgd/pl-constant-step',
      'sgd/nonconvex-fixed-step',
      'distributed/minibatch-sgd-nonconvex',
    ],
  ];
  const { steps, conditions, noises, rows, bounds } = guaranteeTable({
    ids,
    library,
    verdicts: new Map(),
    version: '0',
    seed: 1,
    level: 'default',
  });
  const [k, c, s] = [steps.indexOf(1000), conditions.indexOf(100), noises.indexOf(0.1)];
  const best = Object.fromEntries(
    rows.map(({ about, exact, noisy }) => [
      about,
      [exact[c * steps.length + k], noisy[(c * noises.length + s) * steps.length + k]].map(
        (cell) => cell && [bounds[cell[0]].id, cell[1]],
      ),
    ]),
  );
  // ((2L - 2mu)/(2L + mu))^k for steps of 1/L.
  expect(best.pl[0]).toEqual(['gd/pl-linear', 2.9e-7]);
  expect(best.convex[0]).toEqual(['momentum/ogm', 2e-6]);
  expect(best.strong[0]?.[0]).toBe('momentum/triple-momentum');
  expect(best.kinks).toEqual([null, null]);
  // A batch of samples counts as that many steps.
  expect(best.smooth[1]?.[0]).toBe('sgd/nonconvex-fixed-step');
});

describe('a bound of the table', () => {
  /** Returns the formula and the parameter values for 1000 steps, the condition number 100 and the noise level 0.1. */
  const shown = (id: string, about: string, cell: 'exact' | 'noisy') => {
    const input = { ids: [id], library, verdicts: new Map(), version: '0', seed: 1, level: 'default' };
    const { steps, conditions, noises, rows, bounds } = guaranteeTable(input);
    const place =
      cell === 'exact' ? conditions.indexOf(100) : conditions.indexOf(100) * noises.length + noises.indexOf(0.1);
    const { math, chosen } =
      bounds[rows.find((row) => row.about === about)![cell][place * steps.length + steps.indexOf(1000)]![0]];
    return [math, chosen].map((one) => one?.replaceAll(/<[^>]*>/g, ''));
  };

  it('substitutes integer parameters and simplifies', () => {
    expect(shown('schedule/linear-decay-misspecified-peak', 'kinks', 'exact')).toEqual(['f(xk)−f⋆≤DGk+1', undefined]);
  });

  it('keeps a parameter that has a unit', () => {
    expect(shown('gd/pl-linear', 'pl', 'exact')).toEqual(['f(xk)−f⋆≤(2−ημ(3−ηL)2+ημ)kΔ', 'η=1']);
  });

  it('shows a parameter with enough digits to reproduce the bound', () => {
    const { bounds } = guaranteeTable({
      ids: ['gd/convex-exact-all-steps'],
      library,
      verdicts: new Map(),
      version: '0',
      seed: 1,
      level: 'default',
    });
    const values = bounds.map(({ chosen }) => chosen?.replaceAll(/<[^>]*>/g, ''));
    expect(values).toContainEqual(expect.stringMatching(/^h=1\.99\d/));
    expect(values).not.toContain('h=2');
  });

  it('shows the best value of the other parameters', () => {
    // D^2/(2 eta k) + eta sigma^2/2 is least at eta = D/(sigma sqrt(k)) = 0.447, and within a thousandth of that from 0.43 to 0.47.
    expect(shown('sgd/smooth-convex-average-fixed-step', 'convex', 'noisy')[1]).toMatch(/^η=0\.4[3-7]$/);
  });
});

describe('the marks of the table', () => {
  const upper = ['schedule/linear-decay-misspecified-peak', 'momentum/ogm', 'momentum/triple-momentum', 'gd/pl-linear'];
  const lower = ['lower-bounds/nonsmooth-convex', 'lower-bounds/smooth-convex', 'lower-bounds/smooth-strongly-convex'];
  /** By kind of function, for exact gradients, 1000 steps and the condition number 100. */
  const marksOf = (ids: readonly string[]) => {
    const { steps, conditions, rows } = guaranteeTable({
      ids,
      library,
      verdicts: new Map(),
      version: '0',
      seed: 1,
      level: 'default',
    });
    const at = conditions.indexOf(100) * steps.length + steps.indexOf(1000);
    return Object.fromEntries(
      rows.flatMap(({ about, exact }) => (exact[at]?.[2] ? [[about, exact[at][2].slice(0, 2)]] : [])),
    );
  };

  it('name the lower bound that matches, exactly or up to a constant', () => {
    expect(marksOf([...upper, ...lower])).toEqual({
      kinks: ['exact', 'lower-bounds/nonsmooth-convex'],
      convex: ['constant', 'lower-bounds/smooth-convex'],
      strong: ['constant', 'lower-bounds/smooth-strongly-convex'],
    });
  });

  it('are missing without a lower bound, and for methods of a slower rate', () => {
    expect(marksOf(upper)).toEqual({});
    expect(marksOf(['gd/convex-last-iterate-exact', 'gd/pl-linear', ...lower])).toEqual({});
  });
});
