import { describe, expect, it } from 'vitest';
import { distanceToMatrix } from '../../../../scenarios/matrices/distance-to-matrix.ts';
import { linearNetwork } from '../../../../scenarios/matrices/linear-network.ts';
import type { Method } from '../../../../src/model/definitions/method.ts';
import { bindMethod } from '../../../../src/model/definitions/method.ts';
import { adafactor } from '../../../../src/model/library/methods/adafactor.ts';
import { adam } from '../../../../src/model/library/methods/adaptive.ts';
import { signDescent, steepestDirection } from '../../../../src/model/library/methods/directions.ts';
import { muon, nesterovMuon, newtonSchulzMuon } from '../../../../src/model/library/methods/muon.ts';
import { shampoo } from '../../../../src/model/library/methods/shampoo.ts';
import { eagerSoap } from '../../../../src/model/library/methods/soap.ts';
import { sample } from '../../../../src/model/problems/generators.ts';
import type { Problem } from '../../../../src/model/problems/problem.ts';
import { methodParameters } from '../../../../src/model/simulation/run/methodParameters.ts';
import { interpretField } from '../../../../src/model/simulation/setup/interpret.ts';
import { precise } from '../../../../src/numerics/arithmetic.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import type { Field } from '../../../../src/numerics/spaces/space.ts';

const A = precise as unknown as Field;

/** Returns the iterates of a method in 60 digits. */
function visited(
  problem: Problem,
  method: Method,
  letters: Record<string, number>,
  steps = 1,
  formulas = {},
): number[][] {
  const { space, oracle, vectorFrom: place } = interpretField({ problem }, A);
  const scope = Object.fromEntries(Object.entries(letters).map(([letter, value]) => [letter, A.of(value)]));
  const x = place(problem.start);
  const context = { space, oracle, start: place(problem.start), streams: seededStreams('matrices') };
  const started = method.init(context, methodParameters(method, bindMethod(method, formulas).with, scope, A) as never);
  const step = typeof started === 'function' ? started : started.step;
  return Array.from({ length: steps }, (_, k) => {
    step(x, k);
    return space.coordinates.read(x).map(A.toNumber);
  });
}

function expectSame(a: number[][], b: number[][], digits = 14): void {
  expect(a).toHaveLength(b.length);
  a.forEach((x, k) => x.forEach((xi, i) => expect(xi, `coordinate ${i} after step ${k}`).toBeCloseTo(b[k][i], digits)));
}

const target = [
  [3, 1, -2],
  [0.5, -1, 1],
];
const distance = (norm: 'spectral' | 'entries' | 'euclidean', to = target): Problem =>
  distanceToMatrix.build({ norm, target: to });
const diagonal = [
  [3, 0],
  [0, -0.5],
];

describe('steepestDirection', () => {
  it('is Muon in the spectral norm, and sign descent in the largest entry', () => {
    expectSame(
      visited(distance('spectral'), steepestDirection, { eta: 0.3 }, 9),
      visited(distance('spectral'), muon, { eta: 0.3 }, 9),
    );
    expectSame(
      visited(distance('entries'), steepestDirection, { eta: 0.3 }, 9),
      visited(distance('entries'), signDescent, { eta: 0.3 }, 9),
    );
  });

  it('keeps to the ball of radius 1/lambda with weight decay', () => {
    const runs = visited(distance('entries'), steepestDirection, { eta: 0.3, lam: 2 }, 30, { lambda: 'lam' });
    expect(Math.max(...runs.flat().map(Math.abs))).toBeLessThanOrEqual(0.5);
    expect(runs[29][0]).toBeCloseTo(0.5, 9);
  });
});

describe('muon', () => {
  it('moves all singular values alike: those of a diagonal matrix by signs, here with momentum', () => {
    const signs = visited(distance('entries', [[3, -0.5]]), signDescent, { eta: 0.2, beta: 0.9 }, 20, {
      beta: 'beta',
    });
    const points = visited(distance('spectral', diagonal), muon, { eta: 0.2, beta: 0.9 }, 20, { beta: 'beta' });
    expectSame(
      points,
      signs.map(([a, b]) => [a, 0, 0, b]),
    );
  });

  it('is what Newton-Schulz steps with the classical coefficients converge to', () => {
    const classical = { iterations: '60', first: '3/2', third: '-1/2', fifth: '0' };
    expectSame(
      visited(distance('spectral'), newtonSchulzMuon, { eta: 0.1 }, 3, classical),
      visited(distance('spectral'), muon, { eta: 0.1 }, 3),
    );
  });

  it('is run with steps that act on each singular value by a polynomial, and do not reach 1', () => {
    const [point] = visited(distance('spectral', diagonal), newtonSchulzMuon, { eta: 1 });
    const expected = [3, -0.5].map((value) => {
      let y = value / Math.hypot(3, 0.5);
      for (let i = 0; i < 5; i++) y = 3.4445 * y - 4.775 * y ** 3 + 2.0315 * y ** 5;
      return y;
    });
    expectSame([point], [[expected[0], 0, 0, expected[1]]], 12);
    expect(Math.abs(expected[0])).not.toBeCloseTo(1, 2);
  });
});

describe('nesterovMuon', () => {
  it('equals newtonSchulzMuon on a wide matrix if it ignores the current gradient', () => {
    const values = { eta: 0.1, beta: 0.9 };
    expectSame(
      visited(distance('spectral'), nesterovMuon, values, 4, { past: '1', current: '0' }),
      visited(distance('spectral'), newtonSchulzMuon, values, 4, { beta: 'beta' }),
    );
  });
});

describe('adafactor', () => {
  it('starts with a sign step of size eta*eps2 if the gradient has rank one', () => {
    const rankOne = [
      [2, -4],
      [1, -2],
    ];
    expectSame(visited(distance('euclidean', rankOne), adafactor, { eta: 0.5 }), [[5e-4, -5e-4, 5e-4, -5e-4]]);
  });
});

describe('shampoo', () => {
  it('takes the first step of Muon if its preconditioners start at 0', () => {
    expectSame(
      visited(distance('spectral'), shampoo, { eta: 0.3, beta: 1, eps: 0 }),
      visited(distance('spectral'), muon, { eta: 0.3 }),
    );
  });

  it('is AdaGrad on diagonal matrices: g / sqrt(eps + sum of g^2)', () => {
    const points = visited(distance('spectral', diagonal), shampoo, { eta: 0.4, beta: 1, eps: 0.1 }, 8);
    const run = (to: number): number[] => {
      let x = 0;
      let sum = 0.1;
      return points.map(() => {
        const g = x - to;
        sum += g * g;
        x -= (0.4 * g) / Math.sqrt(sum);
        return x;
      });
    };
    const a = run(3);
    const b = run(-0.5);
    expectSame(
      points,
      a.map((ak, k) => [ak, 0, 0, b[k]]),
      13,
    );
  });
});

describe('eagerSoap', () => {
  it('is Adam on a single number', () => {
    const parameters = { alpha: 0.1, beta1: 0.9, beta2: 0.99, eps: 1e-3 };
    const problem = distance('spectral', [[2]]);
    expectSame(visited(problem, eagerSoap, parameters, 10), visited(problem, adam, parameters, 10));
  });

  it('takes the step of Muon without momentum', () => {
    const forgetful = { alpha: 0.3, beta1: 0, beta2: 0, eps: 1e-25 };
    expectSame(visited(distance('spectral'), eagerSoap, forgetful), visited(distance('spectral'), muon, { eta: 0.3 }));
  });
});

describe('muon, shampoo and eagerSoap', () => {
  it('lower the loss of a network of two layers', () => {
    for (let seed = 1; seed <= 5; seed++) {
      const problem = linearNetwork.build(sample(linearNetwork.instance, seed));
      const value = (x: readonly number[]): number =>
        A.toNumber(problem.objective!.inArithmetic!(A).value(x.map(A.of)));
      const before = value(problem.start);
      const runs: [Method, Record<string, number>][] = [
        [muon, { eta: 1e-3 }],
        [shampoo, { eta: 1e-3, beta: 1, eps: 1e-6 }],
        [eagerSoap, { alpha: 1e-3, beta1: 0.9, beta2: 0.99, eps: 1e-8 }],
      ];
      for (const [method, letters] of runs)
        expect(value(visited(problem, method, letters, 5)[4]), method.title).toBeLessThan(before);
    }
  });
});
