import { expect, it } from 'vitest';
import { expectRefused } from './bentProofs.js';

it('a false theorem has no proof, whatever is changed in that of the true one', { timeout: 600_000 }, () => {
  expect.hasAssertions();
  expectRefused(600);
});
