/** Compares the built-in measures and constants with values that were computed by hand. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { on } from '../../../../src/model/definitions/caseSpec.ts';
import * as measures from '../../../../src/model/library/measures/index.generated.ts';
import { preciseField } from '../../../../src/model/simulation/arithmetics.ts';
import { buildSetup } from '../../../../src/model/simulation/setup/buildSetup.ts';
import { resolveDeclaredCase } from '../../../../src/model/simulation/setup/declaredCase.ts';
import { constantsOf } from '../../../../src/model/simulation/setup/symbolValues.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import { quadratic } from '../../../../src/scenarios.ts';
import { sides } from '../../../support/claimSides.ts';
import { stated } from '../../../support/stated.ts';

// The iterates are (4, 3), (2, -3/2) and (1, 3/4). Their gradients are (8, 18), (4, -9) and (2, 9/2).
const RUN = on(quadratic({ spectrum: [2, 6], start: [4, 3] }), { T: 2 });
const withClaim = (claim: string) =>
  stated({
    assumes: ['smooth(L)', 'strongly-convex(mu)', 'minimizer', 'quadratic'],
    method: 'x+ = x - 1.5*∇f(x)/L',
    claim,
  });

it.each([
  ['gap', 43 / 16],
  ['avgGap', 9 + 27 / 16],
  ['meanGap', (43 + 43 / 4) / 2],
  ['bestGap', 43 / 4],
  ['dist', 5 / 4],
  ['distSquared', 25 / 16],
  ['normSquared', 25 / 16],
  ['moved', Math.hypot(1, 9 / 4)],
  ['stepSquared', 97 / 16],
  ['along', 5 / 4],
  ['energy', Math.sqrt(43 / 8)],
  ['gradNorm', Math.hypot(2, 9 / 2)],
  ['gradSquared', 97 / 4],
  ['meanGradSquared', (388 + 97) / 2],
  ['leastGradSquared', 97 / 4],
  ['meanGradNorm1', (26 + 13) / 2],
  ['radialGradient', 43 / 8],
  ['tk*dist', ((1 + Math.sqrt(5)) / 2) * (5 / 4)],
  ['max_{j<=k} |x_j|', 5],
  ['sum_{j<=k} |x_j|', 35 / 4],
])('computes %s', (symbol, expected) => {
  expect(sides(withClaim(`${symbol} <= 1`).theorem, undefined, RUN).left).toBeCloseTo(expected, 11);
});

it('defines each measure by the formula in its docstring', () => {
  const folder = new URL('../../../../src/model/library/measures/', import.meta.url);
  const source = readdirSync(folder)
    .map((file) => readFileSync(new URL(file, folder), 'utf8'))
    .join('');
  const documented = [...source.matchAll(/In a claim: `(\w+)` = `(.+?)`/g)].map(([, symbol, is]) => [symbol, is]);
  const defined = Object.values(measures).flatMap(({ symbol, is }) => (is ? [[symbol, is]] : []));
  expect(Object.fromEntries(defined)).toEqual(Object.fromEntries(documented));
});

it.each<[Record<string, number>, Record<string, number>]>([
  [{}, { L: 6, mu: 2, kappa: 3 }],
  [{ smooth: 2 }, { L: 12, mu: 2, kappa: 6 }],
  [{ 'strongly-convex': 4 }, { L: 6, mu: 0.5, kappa: 12 }],
])('computes the constants with the slack %j', (slack, expected) => {
  const underTest = withClaim('gap <= kappa*Delta + L*D^2');
  const instance = { ...resolveDeclaredCase(underTest, underTest.theorem.readCase(RUN, 'test')).instance, slack };
  const setup = buildSetup(underTest, instance);
  // The constants must also use a minimizer and a minimum that are not 0.
  const moved = { ...setup, problem: { ...setup.problem!, minimizer: [-1, 15], minimum: 3 } };
  for (const A of [floatField, preciseField]) {
    const constants = constantsOf(underTest, instance, moved, A);
    for (const [symbol, value] of Object.entries({ ...expected, d: 2, D: 13, Delta: 40 }))
      expect(A.toNumber(constants[symbol]), symbol).toBeCloseTo(value, 12);
  }
});
