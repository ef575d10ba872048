import { describe, expect, it } from 'vitest';
import { identity } from '../../../../scenarios/compressors/identity.ts';
import { qsgd } from '../../../../scenarios/compressors/qsgd.ts';
import { randomK, scaledRandomK } from '../../../../scenarios/compressors/random-k.ts';
import { scaledSign } from '../../../../scenarios/compressors/scaled-sign.ts';
import { topK } from '../../../../scenarios/compressors/top-k.ts';
import { isotropicQuadratic } from '../../../../scenarios/distributed/isotropic.ts';
import { pulledQuadratics } from '../../../../scenarios/distributed/pulled-quadratics.ts';
import { quadratics } from '../../../../scenarios/distributed/quadratics.ts';
import { ring } from '../../../../scenarios/networks/ring.ts';
import { swap } from '../../../../scenarios/networks/swap.ts';
import { contraction, unbiasedCompressor } from '../../../../src/model/library/assumptions/compressor.ts';
import { isotropic, meanSquaredSmooth, quadraticForm } from '../../../../src/model/library/assumptions/distributed.ts';
import { doublyStochastic, mixing } from '../../../../src/model/library/assumptions/network.ts';
import type { Assumption } from '../../../../src/model/problems/assumption.ts';
import { sample } from '../../../../src/model/problems/generators.ts';
import type { ProblemSetup } from '../../../../src/model/problems/problemSetup.ts';
import { testAssumption } from '../../../../src/model/simulation/cases/validateScenario.ts';
import { stream } from '../../../../src/numerics/random.ts';

const found = (
  assumption: Assumption,
  setup: ProblemSetup,
  constants: number[] = [],
  target = '',
): string | undefined => testAssumption(assumption, setup, constants, stream('audit'), target);

describe('audits of networks', () => {
  const network = ring.build({ nodes: 8, self: 1 / 3 });
  const [rho] = network.facts.mixing;

  it('refute a rho one percent too small, and that a swap mixes', () => {
    expect(found(mixing, { network }, [rho])).toBeUndefined();
    expect(found(mixing, { network }, [0.99 * rho])).toContain('distance to its mean');
    expect(found(mixing, { network: swap.build({}) }, [0.99])).toContain('distance to its mean');
  });

  it('refute weights that are not symmetric, negative, or do not sum to one', () => {
    const with_ = (i: number, j: number, change: number) => ({
      ...network,
      weights: network.weights.map((row, k) => row.map((w, l) => (k === i && l === j ? w + change : w))),
    });
    expect(found(doublyStochastic, { network: with_(0, 0, 0) })).toBeUndefined();
    expect(found(doublyStochastic, { network: with_(0, 0, 1e-9) })).toContain('sum to');
    expect(
      found(doublyStochastic, {
        network: {
          ...network,
          weights: [
            [1.5, -0.5],
            [-0.5, 1.5],
          ],
          nodes: 2,
        },
      }),
    ).toContain('is -0.5');
    expect(
      found(doublyStochastic, {
        network: {
          ...network,
          weights: [
            [0.5, 0.5],
            [0.25, 0.75],
          ],
          nodes: 2,
        },
      }),
    ).toContain('W[0][1]');
  });
});

describe('audits of compressors', () => {
  const objective = isotropicQuadratic.build({ curvature: 1, start: [1, 1, 1] });
  const setup = (compressor: ProblemSetup['compressor']): ProblemSetup => ({ problem: objective, compressor });

  it('refute a delta ten percent too large, for each family', () => {
    for (const built of [
      topK.build({ entries: 1 }, objective),
      randomK.build({ entries: 1 }, objective),
      scaledSign.build({}, objective),
    ]) {
      const [delta] = built.facts.contraction;
      expect(found(contraction, setup(built), [delta])).toBeUndefined();
      expect(found(contraction, setup(built), [1.1 * delta])).toContain('E[|C(v) - v|^2]');
    }
  });

  it('refute an omega ten percent too small, and that a biased compressor is unbiased', () => {
    for (const built of [scaledRandomK.build({ entries: 1 }, objective)]) {
      const [omega] = built.facts['unbiased-compressor'];
      expect(found(unbiasedCompressor, setup(built), [omega])).toBeUndefined();
      expect(found(unbiasedCompressor, setup(built), [0.9 * omega])).toContain('E[|C(v) - v|^2]');
    }
    const rounded = qsgd.build({ levels: 1 }, objective);
    expect(found(unbiasedCompressor, setup(rounded), [0.5])).toContain('E[|C(v) - v|^2]');
    expect(found(unbiasedCompressor, setup(topK.build({ entries: 2 }, objective)), [1])).toContain('E[C(v)] = v');
    expect(found(unbiasedCompressor, setup(identity.build({})), [0])).toBeUndefined();
  });

  it('report that there is nothing to audit', () => {
    expect(found(contraction, { problem: objective }, [1])).toContain('no compressor');
    expect(found(mixing, {}, [1])).toContain('no network');
  });
});

describe('audits of distributed objectives', () => {
  const instances = Array.from({ length: 10 }, (_, seed) => seed + 1);

  it('refute another curvature, or one curvature where there are two', () => {
    const objective = isotropicQuadratic.build({ curvature: 2, start: [1, 1] });
    expect(found(isotropic, { problem: objective }, [2])).toBeUndefined();
    expect(found(isotropic, { problem: objective }, [2.001])).toContain('h*(x - y)');
    const bent = quadratics.build({ start: [1, 1], workers: [{ spectrum: [2, 3], rankOne: [0, 0], center: [0, 0] }] });
    expect(found(isotropic, { problem: bent }, [2])).toContain('h*(x - y)');
  });

  it('refute a mean-square smoothness that the steepest direction exceeds', () => {
    const objective = quadratics.build({
      start: [1],
      workers: [
        { spectrum: [1], rankOne: [0], center: [0] },
        { spectrum: [5], rankOne: [0], center: [1] },
      ],
    });
    const exact = Math.sqrt((1 + 25) / 2);
    expect(found(meanSquaredSmooth, { problem: objective }, [exact])).toBeUndefined();
    expect(found(meanSquaredSmooth, { problem: objective }, [0.999 * exact])).toContain('Lt^2*|x - y|^2');
  });

  it('find the matrices of quadratics, and miss them where there are none', () => {
    for (const seed of instances) {
      const objective = quadratics.build(sample(quadratics.instance, seed));
      expect(found(quadraticForm, { problem: objective }, [], 'each')).toBeUndefined();
      const moved = objective.components!.map((f) => ({
        ...f,
        form: { ...f.form!, center: f.form!.center.map((c) => c + 1e-3) },
      }));
      expect(found(quadraticForm, { problem: { ...objective, components: moved } }, [], 'each')).toContain('A (x - b)');
      const pulled = pulledQuadratics.build(sample(pulledQuadratics.instance, seed));
      expect(found(quadraticForm, { problem: pulled }, [], 'each')).toContain('no matrix');
    }
  });

  it('accept linear terms that cancel exactly', () => {
    for (const seed of instances) {
      const { components, dim } = pulledQuadratics.build(sample(pulledQuadratics.instance, seed));
      const at = new Float64Array(dim);
      const total = new Float64Array(dim);
      for (const f of components!) {
        const g = new Float64Array(dim);
        f.float64(undefined as never).gradient(at, g);
        for (let i = 0; i < dim; i++) total[i] += g[i];
      }
      expect([...total].map(Math.abs)).toEqual(new Array(dim).fill(0));
    }
  });
});
