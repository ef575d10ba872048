/** Tests that an implication between assumptions gives the best constant. An audit would accept a looser one. */
import { expect, it } from 'vitest';
import { assumptions } from '../../../../src/model/library/assumptions.ts';
import { allFacts } from '../../../../src/model/simulation/setup/registry.ts';
import { library } from '../../../support/library.ts';

/** The constants of the premises, in their order. */
const GIVEN = [4, 10, 14];

/** Every other implication passes on its first constant. */
const EXPECTED: Readonly<Record<string, readonly number[]>> = {
  'nesterov-worst-strongly-convex => strongly-convex': [10],
  'coordinate-smooth => coordinates': [10],
  'dominant-curvature => strongly-convex': [0.3 * 4],
  'interpolation => variance-at-minimizer': [0],
  'smooth => generalized-smooth': [4, 0],
  'smooth => holder-smooth': [4, 1],
  'cocoercive => lipschitz-operator': [1 / 4],
  'convex, minimizer => quasar-convex': [1],
  'strongly-convex, smooth => similar-hessians': [(10 - 4) / 2],
  'smooth, bounded-set => set-curvature': [4 * 10 ** 2],
  'bounded-noise => bounded-variance': [4 ** 2],
  'doubly-stochastic, mixing => expected-mixing': [1 - 0.4 ** 2],
};

const withoutTargets = (text: string): string => text.replaceAll(/@\w+/g, '');
const countConstants = (fact: string): number => library.assumptions[withoutTargets(fact)].constants?.length ?? 0;
const rules = Object.values(assumptions).flatMap(({ implies = [] }) => implies);

it.each(rules.filter(({ conclusion }) => countConstants(conclusion) > 0))(
  'derives $conclusion from $premises',
  (rule) => {
    // A mixing rate says something only if it is below 1.
    const unused = rule.premises.includes('mixing') ? [0.4] : [...GIVEN];
    const derived = rule.constants(...rule.premises.map((premise) => unused.splice(0, countConstants(premise))));
    const expected = EXPECTED[withoutTargets(`${rule.premises.join(', ')} => ${rule.conclusion}`)] ?? [GIVEN[0]];
    expect(derived).toEqual(expected.map((value) => expect.closeTo(value, 12)));
  },
);

it.each([
  [2, 3],
  [3, 2],
])('keeps the better of the derived constants %d and %d', (first, second) => {
  expect(allFacts(library, { 'smooth@each': [first], 'mean-smooth': [second] }).smooth).toEqual([2]);
  expect(allFacts(library, { 'strongly-convex@each': [first], isotropic: [second] }).pl).toEqual([3]);
});
