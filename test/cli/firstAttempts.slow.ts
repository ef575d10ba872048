/** Checks statements as new users have typed them, and new claims about a theorem of the handbook. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { boundlab, emptyFolder } from './boundlab.ts';

const STATUS = { true: 0, false: 1, invalid: 2 };

interface Attempt {
  readonly id: string;
  readonly args: readonly string[];
  readonly truth: keyof typeof STATUS;
  readonly mayRefuse?: boolean;
  /** A pattern for the report or the error. */
  readonly output?: string;
}

const ATTEMPTS: Attempt[] = JSON.parse(readFileSync(new URL('firstAttempts.json', import.meta.url), 'utf8'));

it.each(ATTEMPTS)('finds that $id is $truth', async ({ args, truth, mayRefuse, output = '' }) => {
  const { status, stdout, stderr } = await boundlab(args, emptyFolder());
  expect(mayRefuse ? [STATUS[truth], STATUS.invalid] : [STATUS[truth]], stdout + stderr).toContain(status);
  expect(stdout + stderr).toMatch(new RegExp(output));
  expect(stdout + stderr).not.toMatch(/\wBase|′|every positive/);
});

describe('check ID --claim', () => {
  const check = (claim: string): string[] => ['check', 'gd/pl-linear', '--claim', claim, '--quick', '--workers', '1'];

  it('accepts a weaker claim, without the mutants and the proof of the theorem', async () => {
    const { status, stdout } = await boundlab(check('gap <= Delta'), emptyFolder());
    expect(status).toBe(0);
    expect(stdout).toContain('boundlab prove gd/pl-linear --claim "gap <= Delta"');
  });

  it('refutes a false claim, and replays the counterexample', async () => {
    const folder = emptyFolder();
    expect((await boundlab(check('gap <= Delta/2^k'), folder)).status).toBe(1);
    expect((await boundlab(['replay', 'my-bound.counterexample.json'], folder)).status).toBe(1);
  });

  it('refuses other hypotheses', async () => {
    const { status, stderr } = await boundlab([...check('gap <= Delta'), '--assume', 'convex']);
    expect(status).toBe(2);
    expect(stderr).toContain('only the claim');
  });
});
