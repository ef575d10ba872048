import { describe, expect, it } from 'vitest';
import { certify } from '../../../../src/engines/pep/certificate/certify.ts';
import type { Symbols } from '../../../../src/engines/pep/query/symbols.ts';
import { answer, type WorstCase } from '../../../../src/engines/pep/worstCase.ts';
import { symbolDimensions } from '../../../../src/engines/testing/dimensions/units.ts';
import { dimension, scaleOf } from '../../../../src/language/ir/dimension.ts';
import type { TheoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { handbook } from '../cases.ts';

interface Kind {
  readonly kind: string;
  readonly id: string;
  readonly claim?: number;
  readonly horizon?: number;
}

const KINDS: readonly Kind[] = [
  { kind: 'smooth', id: 'gd/convex-last-iterate-exact' },
  { kind: 'strongly convex', id: 'gd/strongly-convex-distance' },
  { kind: 'nonsmooth', id: 'composite/subgradient-fixed-step' },
  { kind: 'proximal', id: 'composite/proximal-gradient-strongly-convex' },
  { kind: 'about operators', id: 'operators/douglas-rachford', horizon: 3 },
  { kind: 'about Frank-Wolfe', id: 'composite/frank-wolfe' },
  { kind: 'about the gap that Frank-Wolfe knows', id: 'composite/frank-wolfe', claim: 2 },
  { kind: 'stochastic', id: 'sgd/needell-ward-srebro', horizon: 1 },
  { kind: 'variance-reduced', id: 'variance-reduction/saga-strongly-convex', horizon: 1 },
];
const SIZES = [1e-12, 1e-6, 1e6, 1e12];
/** Each size of L, combined with two scales of length. */
const UNITS = SIZES.flatMap((L, i) => [2, 3].map((turn) => [L, SIZES[(i * turn + 1) % 4]] as const));

/** Rescales the symbols of a worst case by factors for L and for lengths. */
function inUnits(
  underTest: TheoremUnderTest,
  { T: _, kappa: __, ...symbols }: Symbols,
  L: number,
  length: number,
): Symbols {
  const dimensions = symbolDimensions(underTest);
  return Object.fromEntries(
    Object.entries(symbols).map(([name, value]) => [
      name,
      value * scaleOf(dimension(dimensions[name] ?? '1'), L * length ** 2, length),
    ]),
  );
}

const ratio = ({ value, bound }: WorstCase): number => value / bound;

describe.each(KINDS)('the worst case of a theorem that is $kind', ({ id, claim = 0, horizon = 2 }) => {
  const underTest = handbook(id);

  it('is the same in all units, and has a certificate', () => {
    const usual = answer(underTest, { horizon, claim });
    for (const [L, length] of UNITS) {
      const found = answer(underTest, { horizon, claim, symbols: inUnits(underTest, usual.worst.symbols, L, length) });
      const where = `L = ${L}, D = ${length}`;
      expect(Math.abs(ratio(found.worst) / ratio(usual.worst) - 1), where).toBeLessThan(1e-9);
      expect(certify(underTest, found), where).toMatchObject({ status: 'verified', claim: { proved: true } });
    }
  });
});

describe('a worst case', () => {
  const underTest = handbook('gd/strongly-convex-distance');

  it.each([1e-9, 1e-6, 0.1, 0.9, 1 - 1e-6, 1 - 1e-9])('is known to nine digits where mu/L = %f', (mu) => {
    for (const [claim, eta] of [0, 2].flatMap((index) => [0.1, 1].map((step) => [index, step] as const))) {
      const found = answer(underTest, { horizon: 3, claim, symbols: { L: 1, mu, eta } });
      // The bounds are attained. Steps of 1/L leave 1 - mu/L of the distance, which has the digits that the constants
      // have.
      const digits = eta === 1 ? (6 * Number.EPSILON) / (1 - mu) : 0;
      expect(found.worst.status).toBe('solved');
      expect(Math.abs(ratio(found.worst) - 1)).toBeLessThan(1e-9 + digits);
      expect(certify(underTest, found)).toMatchObject({ status: 'verified', claim: { proved: true } });
    }
  });

  // Both constants have 16 digits, and their difference 10 at 1 - 1e-6: what depends on it is the same to 9 there.
  it.each([
    { id: 'composite/proximal-gradient-strongly-convex', is: 1 },
    { id: 'momentum/chebyshev-iteration', is: 1 },
    { id: 'operators/gda-strongly-monotone', is: 1 },
    { id: 'sgd/needell-ward-srebro', is: 0.939891 },
    { id: 'variance-reduction/saga-strongly-convex', is: 0.1547997 },
  ])('is known and certified where mu/L is next to 1: $id', ({ id, is }) => {
    for (const mu of [1 - 1e-3, 1 - 1e-6]) {
      const found = answer(handbook(id), { horizon: 2, symbols: { L: 1, mu } });
      expect(found.worst.status).toBe('solved');
      expect(Math.abs(ratio(found.worst) / is - 1)).toBeLessThan(is === 1 ? 2e-9 : 3 * (1 - mu) + 1e-6);
      expect(certify(handbook(id), found)).toMatchObject({ status: 'verified', claim: { proved: true } });
    }
  });
});
