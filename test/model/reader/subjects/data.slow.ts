/** Runs a whole check of a theorem about data. */

import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { on } from '../../../../src/model/definitions/caseSpec.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

const norms = {
  parameters: { d: '1..5', x: '[-2, 2]^d' },
  when: '|x| > 0.1',
  claim: '|x|_1 <= sqrt(d)*|x|',
} as const;

describe('a theorem about data', () => {
  it('is checked on random data, and its mutants are refuted', () => {
    const bound = theorem({
      ...norms,
      tightness: { ratio: 1, on: on({ x: [1, 1, 1] }) },
      mutants: { 'sqrt(d - 1)*|x|': 'an entry less' },
    });
    expect(check(bound)).toMatchObject({ verdict: 'holds', stages: { search: 'holds', mutation: 'holds' } });
  });
});
