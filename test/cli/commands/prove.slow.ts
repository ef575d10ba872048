/**
 * Tests the exit status of `prove`, the proof files of `prove --certify`, their verification, and `prove --best-rate`.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { boundlab, emptyFolder, writeText } from '../boundlab.ts';

const GD = 'gd/convex-last-iterate-exact';

describe('boundlab prove', () => {
  it('proves all claims by default, and exits with status 3 if one of them has no proof', async () => {
    const folder = emptyFolder();
    const source = `import { theorem } from 'boundlab';
      export default theorem({ assumes: ['convex', 'smooth(L)'], method: 'x+ = x - ∇f(x)/L', claims: {
        descent: { claim: 'f(x+) <= f(x)', proof: { from: 1, history: 1, conclusion: { 'descent(x-, x)': '1' } } },
        ascent: { claim: 'f(x+) >= f(x)', proof: { from: 1, history: 1 } },
      } });`;
    writeText(folder, 'two.ts', source);
    const both = await boundlab(['prove', './two.ts', '--workers', '1'], folder);
    expect(both).toMatchObject({
      status: 3,
      stdout: expect.stringMatching(/Read as:.*smooth.*<= f\(x\) +proved .*>= f\(x\) +not proved/s),
    });
    const first = await boundlab(['prove', './two.ts', '--claim-index', '0'], folder);
    expect(first).toMatchObject({ status: 0, stdout: expect.stringMatching(/^PROVED .*Read as:.*smooth/s) });
  });
});

describe('boundlab prove --certify', () => {
  it('writes a proof that `verify` accepts, and rejects after any change', async () => {
    const folder = emptyFolder();
    expect((await boundlab(['prove', GD, '--certify', 'proof.json'], folder)).status).toBe(0);
    const checked = await boundlab(['verify', 'proof.json'], folder);
    expect(checked).toMatchObject({ status: 0, stderr: '' });
    expect(checked.stdout).toMatch(/^VERIFIED .*\n {2}gap <= .*for every k >= 0, .*the proof matches gd\/convex-last/s);

    const text = readFileSync(join(folder, 'proof.json'), 'utf8');
    const verify = (name: string, other: string) => {
      expect(other).not.toBe(text);
      return boundlab(['verify', writeText(folder, name, other)], folder);
    };
    const wrong = await verify('wrong.json', text.replace('"2*h"', '"3*h"'));
    expect(wrong).toMatchObject({ status: 1, stdout: expect.stringMatching(/^NOT VERIFIED .*Reason +the step /s) });
    const sharper = await verify('sharper.json', text.replace('(4*k*h + 2)', '(4*k*h + 3)'));
    expect(sharper).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/differs from claim 0 of\s+gd\/convex-last/),
    });
    const lookalike = `import { measure, theorem } from 'boundlab';
      const gap = measure({ title: 'gap', symbol: 'gap', is: '2*(f(x) - f*) - <∇f(x), x - x*>/2' });
      export default theorem({ assumes: ['convex'], method: 'x+ = x', measures: [gap], claim: 'gap <= Delta' });`;
    writeText(folder, 'lookalike.ts', lookalike);
    expect(await boundlab(['verify', 'proof.json', './lookalike.ts'], folder)).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining('the name "gap" is built in'),
    });
    const beyond = await verify('beyond.json', text.replace('"claim": 0', '"claim": 7'));
    expect(beyond).toMatchObject({ status: 1, stdout: expect.stringMatching(/has no claim 7/) });
    const unknown = await verify('unknown.json', text.replace(GD, 'gd/of-someone-else'));
    expect(unknown.stdout).toMatch(/^INCONCLUSIVE .*assuming convex.*is not in the handbook/s);
    const half = await verify('half.json', text.slice(0, text.length / 2));
    expect(half).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/half\.json: error: the file is malformed: .*not JSON/),
    });
  });
});

describe('boundlab prove --best-rate', () => {
  const args = ['prove', 'gd/strongly-convex-distance', '--set', 'L=4', 'mu=1', 'eta=0.25'];

  it('prints the rate as a numerical result', async () => {
    expect(await boundlab([...args, '--best-rate'])).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^RATE 0\.5625 .*not proved/),
    });
  });

  it('rejects flags that would have no effect', async () => {
    expect(await boundlab(args)).toMatchObject({ status: 2, stderr: expect.stringContaining('--best-rate') });
    expect((await boundlab([...args, '--best-rate', '--latex'])).status).toBe(2);
  });
});
