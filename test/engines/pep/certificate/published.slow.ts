import { describe, expect, it } from 'vitest';
import { readCertificate } from '../../../../src/engines/pep/certificate/certificate.ts';
import { certify } from '../../../../src/engines/pep/certificate/certify.ts';
import { verify } from '../../../../src/engines/pep/certificate/verify.ts';
import { answer } from '../../../../src/engines/pep/worstCase.ts';
import { centralMultipliers } from '../../../../src/numerics/sdp/solve.ts';
import { oneIn } from '../../../support/tiers.ts';
import { CASES } from '../cases.ts';

/** The required relative distance between a certified bound and the worst case. */
const CLOSE = 1e-6;
/** The allowed relative duality gap, and error against the closed form. */
const GAP = 1e-8;
const ACCURACY = 1e-7;

describe.each(oneIn(3, CASES, ({ name }) => name))('$name', ({ underTest, claim, horizons, symbols, exact }) => {
  it.each(oneIn(2, horizons))('has a closed bracket around the published worst case at N = %i', (horizon) => {
    const { worst, pep, solution } = answer(underTest, { horizon, symbols, claim });
    const expected = exact?.(horizon) ?? worst.bound;
    expect(solution.status, solution.reason).toBe('solved');
    expect(solution.upper - solution.lower).toBeLessThanOrEqual(GAP * Math.abs(solution.value));
    expect(Math.abs(worst.value / expected - 1)).toBeLessThan(ACCURACY);
    expect(worst.upper).toBeGreaterThan(expected * (1 - CLOSE));
    if (!worst.relaxationReason) expect(worst.lower).toBeLessThan(expected * (1 + CLOSE));
    // The interior point is dual feasible up to residuals, with a bound near the value.
    const { constraints, objective } = pep.sdp;
    const bound = centralMultipliers(pep.sdp)!.reduce(
      (sum, y, k) => sum - y * constraints[k].form.constant,
      objective.constant,
    );
    expect(Math.abs(bound / solution.value - 1)).toBeLessThan(1e-5);
  });

  // The SDPs were solved by the previous test, and are cached.
  it.each(oneIn(2, horizons))('has a certificate of it at N = %i', (horizon) => {
    const found = answer(underTest, { horizon, symbols, claim });
    const result = certify(underTest, found);
    expect(result).toMatchObject({ status: 'verified', tolerance: expect.stringMatching(/^1\/2\^4|^0$/) });
    if (result.status !== 'verified') return;
    const value = exact
      ? exact(horizon)
      : result.bounds === 'left squared'
        ? found.worst.bound ** 2
        : found.worst.bound;
    expect(Math.abs(result.decimal / value - 1)).toBeLessThan(CLOSE);
    expect(result.decimal).toBeGreaterThan(value * (1 - 1e-12));
    if (!exact) expect(result.claim.proved).toBe(true);
    const { program, proof } = readCertificate(JSON.stringify(result.certificate));
    expect(verify(program, proof)).toEqual({ verified: true });
  });
});
