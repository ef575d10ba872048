import { describe, expect, it } from 'vitest';
import { toSdpa } from '../../../../src/engines/pep/gram/sdpa.ts';
import { answer } from '../../../../src/engines/pep/worstCase.ts';
import { solveSdp } from '../../../../src/numerics/sdp/solve.ts';
import { fromSdpa } from '../../../support/fromSdpa.ts';
import { SMALLER } from '../cases.ts';

describe('toSdpa', () => {
  it('writes a program whose optimum, read again, is the value with its constant and sign', () => {
    const program = {
      order: 2,
      free: 1,
      objective: { constant: 3, gram: [[0, 1, 2]], free: [[0, -1]] },
      constraints: [
        { form: { constant: -4, gram: [[0, 0, 1]], free: [] }, is: '<=' },
        { form: { constant: -1, gram: [[1, 1, 1]], free: [] }, is: '<=' },
        { form: { constant: 2, gram: [], free: [[0, -1]] }, is: '=' },
      ],
    } as const;
    // 3 + 2 sqrt(4 * 1) - 2
    expect(solveSdp(program).value).toBeCloseTo(5, 7);
    expect(solveSdp(fromSdpa(toSdpa(program))).value).toBeCloseTo(5, 7);
  });

  it.each(SMALLER)('and a reader that keep the worst case: $name', ({ underTest, claim, symbols, horizon }) => {
    const { pep, solution } = answer(underTest, { horizon, claim, symbols });
    const again = solveSdp(fromSdpa(toSdpa(pep.sdp, underTest.id)));
    expect(Math.abs(again.value / solution.value - 1)).toBeLessThan(1e-6);
  });
});

describe('fromSdpa', () => {
  it('reads the example of the format', () => {
    // SDPA User's Manual, Example 1: the optimum is -41.9.
    const text = `"Example 1: mDim = 3, nBLOCK = 1, {2}"
   3  =  mDIM
   1  =  nBLOCK
   2  = bLOCKsTRUCT
{48, -8, 20}
0 1 1 1 -11
0 1 2 2 23
1 1 1 1 10
1 1 1 2 4
2 1 2 2 -8
3 1 1 2 -8
3 1 2 2 -2
`;
    expect(solveSdp(fromSdpa(text)).value).toBeCloseTo(-41.9, 6);
  });

  it('says which line is wrong', () => {
    expect(() => fromSdpa('1\n1\n2\n1\n0 1 3 3 1\n')).toThrow(/line 5 .* declared, got "0 1 3 3 1"/);
    expect(() => fromSdpa('1\n1\n-2\n1\n0 1 1 2 1\n')).toThrow(/line 5 .*beside the diagonal/);
    expect(() => fromSdpa('2\n1\n2\n1\n')).toThrow(/line 4 .*2 right sides/);
    expect(() => fromSdpa('"nothing')).toThrow(/the number of constraints, got/);
  });
});
