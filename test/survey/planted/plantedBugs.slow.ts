/**
 * Tests that the edits of `npm run bench -- planted-bugs` still apply. In `npm test`, this would notice every planted
 * bug.
 */
import { expect, it } from 'vitest';
import { read } from '../../docs/pages.ts';
import { BUGS } from './bugs.ts';
import { WITHOUT_IDEA } from './ideas.ts';

it.each([...BUGS, ...WITHOUT_IDEA])('can plant the bug that $row $fault', ({ file, correct }) => {
  expect(read(file).split(correct)).toHaveLength(2);
});
