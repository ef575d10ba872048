/** Tests the noise whose values and probabilities the search moves. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { atoms } from '../../scenarios/noise/atoms.ts';
import { testAssumption } from '../../src/model/simulation/cases/validateScenario.ts';
import { enumeratePaths, pathWeight } from '../../src/model/simulation/enumerate.ts';
import { type Stream, stream } from '../../src/numerics/random.ts';
import { floatField } from '../../src/numerics/spaces/float64.ts';
import { buildAlone } from '../support/buildAlone.ts';
import { library } from '../support/library.ts';

const between = (min: number, max: number) => fc.double({ min, max, noNaN: true });
const instances = fc.record({
  variance: between(1e-3, 1e3),
  rarity: between(2, 4096),
  otherRarity: between(2, 4096),
  ratio: fc.integer({ min: 0, max: 100 }).map((percent) => percent / 100),
});

it.each([
  ['enumerated', 3, (random: Stream): Stream => random],
  ['sampled', 4096, (random: Stream): Stream => ({ ...random, weighted: undefined })],
])('has exactly the mean 0 and the declared variance if it is %s', async (_, paths, adapt) => {
  const hasExactMoments = fc.property(instances, (instance) => {
    const { additive, facts } = atoms.build(instance, { dim: 1, start: [0], facts: {} });
    const drawn = new Float64Array(1);
    const moments = [0, 0, 0];
    enumeratePaths(
      paths,
      (streams) => additive!.add(drawn.fill(0), adapt(streams.of('sample'))),
      (probability) => {
        const weight = floatField.toNumber(pathWeight(floatField, probability));
        for (const order of moments.keys()) moments[order] += weight * drawn[0] ** order;
        expect(Math.abs(drawn[0]) <= facts['bounded-noise']![0]).toBe(true);
      },
    );
    expect(moments).toEqual([1, 0, facts['additive-noise']![0]]);
  });
  await fc.assert(hasExactMoments, { seed: 1, numRuns: paths > 3 ? 3 : 200 });
});

it('passes the audit of its mean with the rarest spike', () => {
  const setup = buildAlone(atoms, { variance: 1, rarity: 4096, otherRarity: 2, ratio: 0 });
  expect(testAssumption(library.assumptions.unbiased, setup, [], stream(1), '')).toBeUndefined();
});
