/** Tests that a copy of a file of the handbook, which imports `boundlab/define`, works wherever a theorem does. */

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { problems } from '../../src/fast-check.ts';
import { check, loadTheorem, Problem, run, worstCase } from '../../src/index.ts';
import '../../src/vitest.ts';
import copy from '../../theorems/gd/pl-linear.ts';
import { boundlab, emptyFolder } from '../cli/boundlab.ts';

it('is taken by the functions of the library', async () => {
  const on = Problem.fromScenario('strongly-convex/quadratic');
  expect(check(copy, { quick: true }).verdict).toBe('holds');
  expect(worstCase(copy, { steps: 1, set: { eta: 1, mu: 0.1 } }).value).toBeLessThan(1);
  expect(run(copy, { on, steps: 3 }).curves).toHaveLength(1);
  expect(run({ mine: copy }, { on, steps: 3 }).curves).toMatchObject([{ name: 'mine' }]);
  expect(await fc.sample(problems(copy), { numRuns: 1 })).toHaveLength(1);
  expect(copy).toHold({ quick: true });
});

it('can be adapted after loadTheorem', () => {
  expect(check(loadTheorem(copy).withClaim('gap <= Delta/2'), { quick: true }).verdict).toBe('violated');
});

it('is checked by the command', async () => {
  const cwd = emptyFolder();
  copyFileSync('theorems/gd/pl-linear.ts', join(cwd, 'mine.ts'));
  expect((await boundlab(['check', './mine.ts', '--quick'], cwd)).status).toBe(0);
});
