/** Parses the sparse format of SDPA, to test the files that boundlab exports. */

import { BoundlabError } from '../../src/common/errors.ts';
import type { Constraint, Sdp } from '../../src/numerics/sdp/sdp.ts';

/** A text that is not an SDP in SDPA's sparse format. */
class SdpaError extends BoundlabError {}

/**
 * Parses max <F_0, Y> subject to <F_k, Y> = c_k and Y >= 0. The blocks become one matrix G, and the entries of diagonal
 * blocks become nonnegative scalars.
 *
 * @throws {@link SdpaError} with the line number.
 */
export function fromSdpa(text: string): Sdp {
  const lines = text.split('\n').map((line) => line.trim());
  const first = lines.findIndex((line) => line !== '' && !/^["*]/.test(line));
  const fail = (line: number, expected: string): never => {
    const received = line < lines.length && lines[line] ? `"${lines[line].slice(0, 60)}"` : 'nothing';
    throw new SdpaError({ where: `line ${line + 1} of a .dat-s file`, expected, received });
  };
  const numbers = (line: number, expected: string): number[] => {
    const found = (lines[line] ?? '').replace(/[{}(),]/g, ' ').match(/[+-]?(\d+\.?\d*|\.\d+)([eEdD][+-]?\d+)?/g);
    return found?.map((word) => Number(word.replace(/d/i, 'e'))) ?? fail(line, expected);
  };
  const [rows] = numbers(Math.max(0, first), 'the number of constraints');
  const [count] = numbers(first + 1, 'the number of blocks');
  const sizes = numbers(first + 2, `the sizes of ${count} blocks`).slice(0, count);
  if (sizes.length !== count || sizes.some((size) => !Number.isInteger(size) || size === 0))
    fail(first + 2, `the sizes of ${count} blocks`);
  const right = numbers(first + 3, `${rows} right sides`).slice(0, rows);
  if (right.length !== rows) fail(first + 3, `${rows} right sides`);

  let order = 0;
  let free = 0;
  const starts = sizes.map((size) => {
    const start = size > 1 ? order : free;
    if (size > 1) order += size;
    else free += Math.abs(size);
    return start;
  });
  const forms = Array.from({ length: rows + 1 }, () => ({
    gram: [] as [number, number, number][],
    free: [] as [number, number][],
  }));
  for (let line = first + 4; line < lines.length; line++) {
    if (lines[line] === '') continue;
    const [matrix, block, i, j, value] = numbers(line, 'an entry: matrix, block, row, column, value');
    const form = forms[matrix];
    const size = sizes[block - 1];
    const inside = [i, j].every(
      (position) => Number.isInteger(position) && position >= 1 && position <= Math.abs(size),
    );
    if (!form || !inside || value === undefined) fail(line, 'an entry of a matrix and block that are declared');
    const start = starts[block - 1];
    if (size > 1) {
      const row = start + Math.min(i, j) - 1;
      const column = start + Math.max(i, j) - 1;
      form.gram.push([row, column, i === j ? value : 2 * value]);
    } else if (i === j) form.free.push([start + i - 1, value]);
    else if (value !== 0) fail(line, 'no entry beside the diagonal of a diagonal block');
  }
  const [maximized, ...equalities] = forms;
  const constraints: Constraint[] = [
    ...equalities.map((form, k): Constraint => ({ form: { ...form, constant: -right[k] }, is: '=', name: `${k + 1}` })),
    ...Array.from({ length: free }, (_, m): Constraint => {
      return { form: { constant: 0, gram: [], free: [[m, -1]] }, is: '<=', name: `diagonal ${m + 1}` };
    }),
  ];
  return { order, free, objective: { constant: 0, ...maximized }, constraints };
}
