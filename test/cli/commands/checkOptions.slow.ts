/** Tests the progress, seeds, reports and exit statuses of the `check` command. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Verdict } from '../../../src/engines/testing/verdict/verdict.ts';
import { BOUND, boundlab, emptyFolder, jsonLines, writeTheorem } from '../boundlab.ts';
import { expectOutput, TRUE, withoutTimings } from './checkFixtures.ts';

const STEP = 'x+ = x - ∇f(x)/L';
const inline = (claim: string): string[] => [STEP, '--assume', 'convex', '--claim', claim];

describe('the output of boundlab check', () => {
  it('gives the reason for an inconclusive verdict', () =>
    expectOutput('inconclusive', inline('f(x) - f* <= L*D^2 when k < 0'), 3));

  it('prints progress on stderr', async () => {
    const { stderr } = await boundlab(['check', ...TRUE]);
    expect(stderr).toMatch(/^\[1\/2\] checked \S+ \(.* s\)\n\[2\/2\] checked \S+ \(.* s\)\n$/);
  });
});

describe('boundlab check', () => {
  it('gives the same output for the same seed, and different output for another', async () => {
    const [a, b, c] = await Promise.all(
      ['5', '5', '6'].map((seed) => boundlab(['check', TRUE[0], '--json', '--seed', seed])),
    );
    expect(withoutTimings(a.stdout)).toBe(withoutTimings(b.stdout));
    expect(withoutTimings(a.stdout)).not.toBe(withoutTimings(c.stdout).replace('"seed":6', '"seed":5'));
  });

  it('puts the explanation of a violation into the JUnit report; exit status 1', async () => {
    const folder = emptyFolder();
    const path = writeTheorem(folder, 'too-small', [[BOUND, 'L*D^2 / (4*k*h + 2.1)']]);
    const junit = join(folder, 'report.xml');
    const { status, stdout } = await boundlab(['check', path, TRUE[1], '--junit', junit], folder);
    expect(status).toBe(1);
    expect(stdout).toContain('1 passed, 1 failed');
    const xml = readFileSync(junit, 'utf8');
    expect(xml).toContain('<testsuite name="boundlab" tests="2" failures="1" errors="0" skipped="0"');
    expect(xml).toContain('<failure message="VIOLATED  too-small">');
    expect(xml).toContain('boundlab replay too-small.counterexample.json');
  });

  it('names a mutant that survives; exit status 1', async () => {
    const folder = emptyFolder();
    const path = writeTheorem(folder, 'blunt', [["'L*D^2 / (2*k + 1)^2'", "'L*D^2 / (4*k*h + 1)'"]]);
    const { status, stdout } = await boundlab(['check', path, '--quick'], folder);
    expect(status).toBe(1);
    expect(stdout).toMatch(/^MUTANT SURVIVED {2}blunt\.ts .*Mutants +2 of 3 killed/s);
    expect(stdout).toContain('survived: "L*D^2/(4*k*h + 1)"');
  });

  it('passes a true claim that declares no mutant', async () => {
    const folder = emptyFolder();
    const path = writeTheorem(folder, 'untested', [
      ['  tightness: { ratio: 1, on: [worstCase(1, 10), worstCase(0.5, 4)] },\n', ''],
      [/ {2}mutants: .*\n/, ''],
      [/ {2}without: \{[\s\S]*?\n {2}\},\n/, ''],
    ]);
    const { status, stdout } = await boundlab(['check', path, '--quick'], folder);
    expect(status).toBe(0);
    expect(stdout).toMatch(/^HOLDS {2}untested\.ts /);
  });

  it('passes a true one-line theorem, and prints its inferred assumptions on stderr with --json', async () => {
    const ended = await boundlab(['check', ...inline('gap <= L*D^2/(4*k + 2)'), '--quick', '--json', '--quiet']);
    expect(ended).toMatchObject({ status: 0, stderr: 'Inferred assumptions: smooth(L), minimizer\n' });
    expect(jsonLines<Verdict>(ended)).toMatchObject([{ verdict: 'holds' }]);
  });

  it('reports a run that overflows float64 as a violation', async () => {
    const folder = emptyFolder();
    const path = writeTheorem(folder, 'diverging', [["{ h: '(0, 1]'", "{ T: '190..200', h: '[50, 200]'"]]);
    const { status, stdout } = await boundlab(['check', path, '--quiet'], folder);
    expect(status).toBe(1);
    expect(stdout).toMatch(/^VIOLATED {2}diverging\.ts/);
  });
});
