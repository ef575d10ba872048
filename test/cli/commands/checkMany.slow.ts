import { describe, it } from 'vitest';
import { BOUND, emptyFolder, writeTheorem } from '../boundlab.ts';
import { expectOutput, KNOWN_FALSE, TRUE } from './checkFixtures.ts';

const MANY = [...TRUE, KNOWN_FALSE, 'gd/pl-linear'];

describe('the output of boundlab check', () => {
  it('summarizes many theorems', () => expectOutput('summary', MANY, 0));

  it('prints one row per theorem with --verbose', () => expectOutput('verbose', [...MANY, '--verbose'], 0));

  it('prints only the unexpected results of many theorems in full', async () => {
    const folder = emptyFolder();
    const path = writeTheorem(folder, 'too-small', [[BOUND, 'L*D^2 / (4*k*h + 2.1)']]);
    await expectOutput('summary-failed', [...MANY, path], 1, folder);
  });
});
