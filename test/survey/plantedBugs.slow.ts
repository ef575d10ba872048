/**
 * Tests that the edits of `npm run bench -- planted-bugs` still apply. In `npm test`, this would notice every planted
 * bug.
 */
import { expect, it } from 'vitest';
import { BUGS } from '../../bench/plantedBugs/bugs.js';
import { WITHOUT_IDEA } from '../../bench/plantedBugs/ideas.js';
import { read } from '../docs/pages.js';

it.each([...BUGS, ...WITHOUT_IDEA])('can plant the bug that $row $fault', ({ file, correct }) => {
  expect(read(file).split(correct)).toHaveLength(2);
});
