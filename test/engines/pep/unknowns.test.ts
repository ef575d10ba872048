import { describe, expect, it } from 'vitest';
import type { Condition } from '../../../src/engines/pep/classes/functionClass.ts';
import { pose } from '../../../src/engines/pep/formulate.ts';
import { InexactGradient } from '../../../src/engines/pep/functions/inexactGradient.ts';
import { Affine } from '../../../src/engines/pep/gram/affine.ts';
import { gramSpace } from '../../../src/engines/pep/gram/gramSpace.ts';
import { regret } from '../../../src/model/library/measures/regret.ts';
import { randomCoordinateDescent } from '../../../src/model/library/methods/gradientSteps.ts';
import { inexactGradientDescent } from '../../../src/model/library/methods/inexact.ts';
import { onlineGradientDescent } from '../../../src/model/library/methods/online.ts';
import { sagaFromMemory } from '../../../src/model/library/methods/varianceReduction.ts';
import { stream } from '../../../src/numerics/random.ts';
import { floatField } from '../../../src/numerics/spaces/float64.ts';
import type { Scalar, Vector } from '../../../src/numerics/spaces/space.ts';
import { stated, type TestText } from '../../support/stated.ts';

const formulatePep = (text: TestText) =>
  pose(
    stated({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      parameters: { eta: '1/L' },
      claim: 'gap <= L*D^2',
      ...text,
    }),
    { horizon: 1 },
  );

describe('a Gram space of several blocks', () => {
  const space = gramSpace(2);
  const x = space.fresh();
  const y = space.fresh();

  it('gives each new vector an independent part in every block', () => {
    expect(x).toEqual([0, 1, 1]);
    expect(y).toEqual([0, 0, 0, 1, 1]);
    expect(space.part(y, 1)).toEqual([0, 0, 0, 0, 1]);
  });

  it('has no inner products across blocks', () => {
    const across = new Affine().plusInner(1, space.part(x, 0).slice(1), space.part(y, 1).slice(1));
    const within = new Affine().plusInner(1, x.slice(1), y.slice(1)).within(2);
    expect(across.within(2).isConstant).toBe(true);
    expect([...within.entries()]).toEqual([
      [0, 2, 1],
      [1, 3, 1],
    ]);
  });
});

describe('InexactGradient', () => {
  it('exists only if the error is bounded', () => {
    expect(InexactGradient.of({ unbiased: [] })).toBeUndefined();
  });

  it('adds one constraint per error and bound, and reuses the error of a repeated gradient', () => {
    const space = gramSpace();
    const imposed: Condition[] = [];
    const oracle = InexactGradient.of({ 'relative-error': [0.5], 'absolute-error': [2] })!;
    const g = space.fresh().slice(1);
    const other = space.fresh().slice(1);
    const directions = [g, other].map((gradient) => oracle.answer(gradient, space, imposed));
    expect(imposed.map(({ name }) => name)).toEqual([
      'relative error',
      'absolute error',
      'relative error',
      'absolute error',
    ]);
    const coordinates = [4, 1, 3, 1.25];
    const place = (row: readonly number[]): number[] => [row.reduce((sum, c, i) => sum + c * coordinates[i], 0)];
    expect(directions.map(place)).toEqual([[3], [1.25]]);
    const met = [4.001, 0.999].map((value) => {
      const gradient = [value] as unknown as Scalar[];
      oracle.replay(place)(floatField, gradient, stream('test'));
      return gradient[0] as unknown as number;
    });
    expect(met[0]).toBeCloseTo(3.001, 12);
    expect(met[1]).toBeCloseTo(1.249, 12);
  });
});

describe('unsupported oracle calls', () => {
  it.each<[string, Parameters<typeof formulatePep>[0], RegExp]>([
    ['inexact gradients of which nothing is assumed', { method: inexactGradientDescent }, /with an error/],
    ['single coordinates', { method: randomCoordinateDescent }, /single coordinates/],
    [
      'points from before the start',
      { method: sagaFromMemory, assumes: ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'minimizer'] },
      /stored before the start/,
    ],
    ['losses', { method: onlineGradientDescent }, /from round to round/],
    [
      'losses on a box',
      {
        method: onlineGradientDescent,
        assumes: ['online-losses', 'lipschitz-losses(L)', 'box(Dinf)'],
        claim: 'regret <= L*D^2',
      },
      /assumption box on the losses or decisions/,
    ],
  ])('%s', (_what, text, why) => {
    expect(() => formulatePep(text)).toThrow(why);
  });

  it('the regret of several numbers of rounds at once', () => {
    const twice = {
      ...regret,
      start: (run: Parameters<typeof regret.start>[0]) => (_x: Vector, k: number) =>
        k === 0 ? run.oracle.bestLoss(0) : run.space.scalar.sub(run.oracle.bestLoss(k), run.oracle.bestLoss(k + 1)),
    };
    const assumes = ['online-losses', 'bounded-set(diam)', 'lipschitz-losses(G)'];
    const text = { assumes, parameters: { eta: 'diam/G' }, measures: [twice], claim: 'regret <= G*diam' };
    expect(() => formulatePep({ ...text, method: onlineGradientDescent })).toThrow(/depends on the number of rounds/);
  });
});
