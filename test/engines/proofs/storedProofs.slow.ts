/** Tests that a stored proof does not depend on how the search chooses coordinates. */

import { readdirSync, readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { verify } from '../../../src/api/verify.ts';
import { CoordinateChooser } from '../../../src/engines/proofs/coordinateChooser.ts';
import { checkClaim, proveClaim } from '../../../src/engines/proofs/prove.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { expectVerdicts, type Spec } from './verdicts.ts';

const FOLDER = 'test/engines/proofs/stored';

afterEach(() => vi.restoreAllMocks());

// The files without `coordinates` were written by `prove --certify` of version 1.2.0. Never write any of them again.
it.each(readdirSync(FOLDER))('verifies %s', (name) => {
  expect(verify(readFileSync(`${FOLDER}/${name}`, 'utf8'))).toMatchObject({ status: 'verified' });
});

it('accepts a found proof after the preferred coordinates have changed, which breaks it without the field', () => {
  const defined = theorem({
    assumes: ['smooth(L)', 'bounded-below'],
    method: 'x+ = x - eta*∇f(x + rho*∇f(x))',
    where: ['eta > 0', 'rho > 0', 'L*eta + 2*L^2*rho^2 <= 1'],
    claim: 'mean_{j<k} |∇f(x_j)|^2 <= 4*Delta/(eta*k)',
  });
  const [claim] = defined.claims;
  const { proof } = proveClaim(defined, claim, { simplify: false });
  const { restrictions } = CoordinateChooser.prototype;
  vi.spyOn(CoordinateChooser.prototype, 'restrictions').mockImplementation(function (this: CoordinateChooser, ...args) {
    return restrictions.apply(this, args).toReversed();
  });
  const stripped = JSON.parse(JSON.stringify(proof, (key, value) => (key === 'coordinates' ? undefined : value)));
  expect(checkClaim(defined, { ...claim, proof }).status).toBe('proved');
  expect(checkClaim(defined, { ...claim, proof: stripped }).status).toBe('refused');
});

describe('the field coordinates', () => {
  const descent = (limit: string, ...coordinates: string[]): Spec => ({
    method: 'x+ = x - eta*∇f(x)',
    where: ['eta > 0', `eta <= ${limit}`],
    claim: 'f(x) <= f(x0)',
    proof: { invariant: 'f(x) <= f(x0)', step: { 'descent(x, x+)': '1' }, coordinates },
  });
  const REFUSED = 'is not a root, or a hypothesis that can be imposed so';
  expectVerdicts([
    ['it lists the hypotheses', 'proved', descent('2/L', '0 < eta for eta', 'eta<=2 / L for eta')],
    ['it solves for another symbol', 'proved', descent('2/L', '0 < eta for eta', 'eta <= 2/L for L')],
    ['it leaves one out', 'not seen to be a sum of squares', descent('2/L', '0 < eta for eta')],
    ['it adds one', REFUSED, descent('3/L', '0 < eta for eta', 'eta <= 2/L for eta')],
    ['it adds one for the sign test', REFUSED, descent('3/L', '0 < eta for eta', 'eta <= 2/L')],
    ['it names an unknown symbol', REFUSED, descent('2/L', '0 < eta for h')],
  ]);
});
