/** Tests the `ask` command: inferred formulas, `--write`, and resuming with `--out`. */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { boundlab, emptyFolder, jsonLines, writeText } from '../boundlab.ts';

const theoremText = (claim: string, parameters = "{ h: '(0, 1]', eta: 'h/L' }"): string =>
  `import { theorem } from 'boundlab';
import { gradientDescent } from 'boundlab/methods';
export default theorem({
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: ${parameters},
  claim: '${claim}',
});`;

describe('boundlab ask', () => {
  it('infers the tight formula for ?, prints its evidence, and writes the claim and proof into the file', async () => {
    const folder = emptyFolder();
    writeText(folder, 'mine.ts', theoremText('gap <= ?'));
    const { status, stdout, stderr } = await boundlab(['ask', './mine.ts', '--write'], folder);
    expect(status).toBe(0);
    expect(stdout).toMatch(/^FOUND AND PROVED {2}mine\.ts\n {2}gap <= L\*D\^2\/\(4\*k\*h \+ 2\)\n/);
    expect(stdout).toMatch(/Numerical fit +matches \d+ PEP values \(\d+ fitted, \d+ held out\)/);
    expect(stdout).toMatch(
      /Certificate +bound verified .*Proof +checked in exact arithmetic for every k >= 0, L > 0, 0 < h <= 1,/s,
    );
    expect(stderr.match(/^Solved the PEP at k = /gm)!.length).toBeGreaterThan(15);
    expect(readFileSync(join(folder, 'mine.ts'), 'utf8')).toContain("claim: 'gap <= L*D^2/(4*k*h + 2)',\n  proof: {");
    expect((await boundlab(['prove', './mine.ts'], folder)).stdout).toContain('taken from the theorem file; checked');
  });

  it('writes a proof with one case for each of two rates', async () => {
    const folder = emptyFolder();
    writeText(
      folder,
      'mine.ts',
      theoremText('dist <= ?', "{ eta: '(0, 2/L]' }").replace("'convex'", "'strongly-convex(mu)'"),
    );
    expect((await boundlab(['ask', './mine.ts', '--write', '--quiet'], folder)).status).toBe(0);
    expect(readFileSync(join(folder, 'mine.ts'), 'utf8')).toContain("when: '");
    expect((await boundlab(['prove', './mine.ts'], folder)).stdout).toContain('taken from the theorem file; checked');
  });

  it('infers a sharper bound for a theorem without a ?', async () => {
    const [answer] = jsonLines<object>(await boundlab(['ask', 'momentum/nesterov-convex', '--json']));
    expect(answer).toMatchObject({
      schema: 'boundlab/answer@2',
      status: 'certified',
      result: 'gap <= L*D^2/(4*s + 2) when k >= 1',
    });
  });

  it('finds the best constant step size and its bound', async () => {
    const args = ['ask', 'gd/strongly-convex-distance', '--no-proof', '--quiet', '--set'];
    expect((await boundlab([...args, 'eta=?'])).stdout).toMatch(
      /^FOUND .*\n {2}eta = 2\/\(mu \+ L\)\n(.*\n)* {2}dist <= \(\(L - mu\)\/\(mu \+ L\)\)\^k\*D\n/,
    );
    const { status, stderr } = await boundlab([...args, 'et=?']);
    expect(status).toBe(2);
    expect(stderr).toContain('the theorem has no parameter "et"\n  hint: Did you mean "eta"?');
  });

  it('resumes from saved worst cases, even if the last line is truncated', async () => {
    const folder = emptyFolder();
    writeText(folder, 'mine.ts', theoremText('gap <= ?', "{ eta: '1/L' }"));
    const line = ['ask', './mine.ts', '--no-proof', '--out', 'cache'];
    const first = await boundlab(line, folder);
    const file = join(folder, 'cache', readdirSync(join(folder, 'cache'))[0]);
    writeFileSync(file, readFileSync(file, 'utf8').split('\n').slice(0, 6).join('\n').slice(0, -3));
    const second = await boundlab(line, folder);
    expect(second.stderr).toMatch(/^Resuming: 4 results are in cache\.\n/);
    expect(second.stdout).toBe(first.stdout);
  });

  it('does not write a formula that holds for only one parameter value', async () => {
    const folder = emptyFolder();
    writeText(folder, 'mine.ts', theoremText('gap <= ?'));
    const { status, stdout } = await boundlab(['ask', './mine.ts', '--set', 'h=1', '--write', '--no-proof'], folder);
    expect(stdout).toMatch(/^FOUND .*\n {2}gap <= L\*D\^2\/\(4\*k \+ 2\) +for h = 1\n/);
    expect(status).toBe(2);
    expect(readFileSync(join(folder, 'mine.ts'), 'utf8')).toContain('gap <= ?');
  });

  it('prints the numerical values if no formula is found', async () => {
    const folder = emptyFolder();
    writeText(folder, 'mine.ts', theoremText('gap <= ?', "{ eta: '?' }"));
    const { status, stdout } = await boundlab(['ask', './mine.ts', '--quiet'], folder);
    expect(status).toBe(3);
    expect(stdout).toMatch(/^NO FORMULA FOUND .*\n(.*\n)* {2}Values +1\.5 \(k = 1\), 1\.60583 \(k = 2\)/);
  });

  it('is run by `check` for a claim with a ?, which exits as inconclusive', async () => {
    const folder = emptyFolder();
    writeText(folder, 'mine.ts', theoremText('dist <= ?'));
    const { status, stdout } = await boundlab(['check', './mine.ts', '--quiet'], folder);
    expect(status).toBe(3);
    expect(stdout).toMatch(/^FOUND .*not proved\)\n {2}dist <= D\n/);
  });
});
