import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { solveSdp } from '../../../src/numerics/sdp/solve.js';
import { fromSdpa } from '../../../src/pep/gram/sdpa.js';
import { boundlab, emptyFolder, jsonLines, ONE_ERROR, writeText, writeTheorem } from '../boundlab.js';

const GD = 'gd/convex-last-iterate-exact';

interface Json {
  readonly schema: string;
  readonly value: number;
  readonly certificate?: {
    readonly status: string;
    readonly upper: string;
    readonly arithmetic: string;
    readonly file?: string;
  };
}

describe('boundlab worst-case', () => {
  it('prints the worst case, its bracket, the bound and a function that attains it', async () => {
    const { status, stdout } = await boundlab(['worst-case', GD, '--steps', '3']);
    expect(status).toBe(0);
    expect(stdout).toMatch(
      /^HOLDS {2}gd\/convex-last-iterate-exact {2}\(at k = 3 .*numerical\)\n.*smooth convex functions/s,
    );
    expect(stdout).toMatch(
      /Worst case +0\.0714286 \(numerical, estimated error .*\n +Claimed bound +0\.0714286 \(tight\)/,
    );
    expect(stdout).toMatch(/Attained by +a function in dimension 1, on which the method reaches 0\.0714286/);
  });

  it('prints the points of a worst case in few dimensions', async () => {
    const { stdout } = await boundlab(['worst-case', GD, '--steps', '1', '--low-dimension']);
    expect(stdout).toContain('Worst case in dimension 1, with x* = 0 and x_0 = 1\n');
    // Huber's function with the slope 1/3.
    expect(stdout).toMatch(/\n {4}f +1 +0\.333\d* +0\.277\d*\n {4}f +0\.666\d* +0\.333\d* +0\.166\d*\n/);
  });

  it('gives the value alone, as accurately as it is asked', async () => {
    const args = ['worst-case', GD, '--steps', '2', '--value-only', '--tolerance'];
    const [worst] = jsonLines<{ lower: number; upper: number }>(await boundlab([...args, '1e-4', '--json']));
    expect(worst).toMatchObject({ status: 'solved', exactness: 'at most' });
    expect(worst).not.toHaveProperty('worstFunction');
    expect(worst.lower).toBeLessThan(0.1);
    expect(worst.upper).toBeGreaterThan(0.1);
    expect(worst.upper - worst.lower).toBeLessThan(1e-5);
    expect(await boundlab([...args, '0.1'])).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('from 1e-10 to 1e-4'),
    });
  });

  it('keeps to its contract as JSON', async () => {
    const folder = emptyFolder();
    const [worst] = jsonLines<Json>(await boundlab(['worst-case', GD, '--steps', '2', '--json', '--certify'], folder));
    expect(worst).toMatchObject({
      schema: 'boundlab/worst-case@2',
      id: GD,
      horizon: 2,
      symbols: { L: 1, D: 1, h: 1, eta: 1 },
      status: 'solved',
      certificate: { status: 'verified', upper: expect.stringMatching(/^\d+\/\d+$/), arithmetic: 'exact rational' },
      worstFunction: { dimension: 1 },
    });
    expect(worst.value).toBeCloseTo(0.1, 8);
  });

  it('writes a certificate that is verified again, with the theorem it is about', async () => {
    const folder = emptyFolder();
    const made = await boundlab(['worst-case', GD, '--steps', '4', '--certify', 'c.json'], folder);
    expect(made.status).toBe(0);
    expect(made.stdout).toMatch(/Certificate +worst case <= 0\.0555556 \(rounded\), verified in exact arithmetic/);
    expect(made.stdout).toMatch(/certifies the claim up to a relative error of /);
    const checked = await boundlab(['verify', 'c.json'], folder);
    expect(checked).toMatchObject({ status: 0, stderr: '' });
    expect(checked.stdout).toMatch(/^VERIFIED .* after 4 steps .*gap <= \d+\/\d+\s+\(about\s+0\.0555555/s);
    expect(checked.stdout).toMatch(/the certificate matches gd\/convex-last-iterate-exact/);
  });

  it('takes the length of a Polyak step without being told which claim is meant', async () => {
    const asked = ['worst-case', 'gd/polyak-step-smooth', '--steps', '1', '--set', 'taken=1.2', '--json'];
    expect(jsonLines<Json>(await boundlab(asked))).toMatchObject([{ symbols: { taken: 1.2 } }]);
  });

  it('exports the program for other solvers', async () => {
    const folder = emptyFolder();
    const { stdout } = await boundlab(['worst-case', GD, '--steps', '2', '--export', 'out/p.dat-s'], folder);
    expect(stdout).toMatch(/Wrote the SDP to out\/p\.dat-s; its optimal value is the worst case/);
    expect(solveSdp(fromSdpa(readFileSync(join(folder, 'out/p.dat-s'), 'utf8'))).value).toBeCloseTo(0.1, 7);
  });

  it.each([
    ['no step', [GD, '--steps', '0'], /must be a positive integer, not 0\n/],
    ['a negative horizon', [GD, '--steps', '-3'], /--steps: error: expected an integer/],
    ['half a step', [GD, '--steps', '1.5'], /--steps: error: expected an integer/],
    [
      'more steps than memory holds',
      [GD, '--steps', '100000'],
      /100000 steps has at least \d+ interpolation conditions .* at least \d+ GB .*\n {2}hint: Use fewer/,
    ],
    ['a claim that there is not', [GD, '--claim-index', '9'], /has no claim with index 9\n/],
    [
      'a mistyped symbol',
      [GD, '--set', 'et=1'],
      /cannot set "et"; .* are L, D, h, eta\n {2}hint: Did you mean "eta"\?/,
    ],
    ['a value outside of the region', [GD, '--set', 'h=3'], /h = 3 is outside its range \(0, 1\]\n/],
    [
      'a place that is no folder',
      [GD, '--export', '/dev/null/p.dat-s'],
      /cannot write the file: a component of the path is not a folder/,
    ],
    [
      'a certificate in such a place',
      [GD, '--certify', '/dev/null/c.json'],
      /cannot write the file: a component of the path is not a folder/,
    ],
    [
      'an assumption without interpolation condition',
      ['gd/armijo-backtracking'],
      /no PEP formulation: .* has no known interpolation condition. Interpolation conditions are available for .*convex \+ smooth, /,
    ],
  ])('refuses %s with one error', async (_, args, message) => {
    const { status, stdout, stderr } = await boundlab(['worst-case', ...args]);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(message);
    expect(stderr).toMatch(ONE_ERROR);
  });

  it('says why a method whose steps depend on inner products is not analysable', async () => {
    const folder = emptyFolder();
    const file = writeTheorem(folder, 'backtracking', [
      ['import { gradientDescent }', 'import { backtrackingGradientDescent }'],
      ['method: gradientDescent', 'method: backtrackingGradientDescent'],
      ["eta: 'h/L' }", "s: '1/L', b: '1/2', c: '1/2' }"],
    ]);
    const { status, stderr } = await boundlab(['worst-case', file, '--steps', '2'], folder);
    expect(status).toBe(2);
    expect(stderr).toMatch(/no PEP formulation: it needs a branch on an inner product or function value/);
  });
});

describe('boundlab verify', () => {
  async function certificate(): Promise<{ folder: string; file: Record<string, unknown> }> {
    const folder = emptyFolder();
    await boundlab(['worst-case', GD, '--steps', '2', '--certify', 'c.json'], folder);
    return { folder, file: JSON.parse(readFileSync(join(folder, 'c.json'), 'utf8')) };
  }
  type Program = { constraints: { constant: string }[] };

  it('rejects files that were tampered with, saying what is wrong', async () => {
    const { folder, file } = await certificate();
    const multipliers = file.multipliers as string[];
    const { constraints, ...program } = file.program as Program;
    const says = file.says as string;
    const changes: readonly (readonly [object, RegExp])[] = [
      [{ multipliers: ['-1', ...multipliers.slice(1)] }, /the multiplier of "start" is negative/],
      [{ upper: '1/11' }, /prove a larger upper bound than the one stated/],
      [
        { multipliers: [multipliers[0], '1/2', ...multipliers.slice(2)] },
        /do not cancel the function value|not positive semidefinite/,
      ],
      [{ says: says.replace('smooth convex', 'convex') }, /its statement does not match its numbers/],
      [
        { program: { ...program, constraints: [{ ...constraints[0], constant: '-1/2' }, ...constraints.slice(1)] } },
        /its SDP differs from the SDP of gd\/convex-last-iterate-exact: the constraint "start" differs/,
      ],
    ];
    for (const [change, message] of changes) {
      const path = writeText(folder, 'tampered.json', JSON.stringify({ ...file, ...change }));
      const { status, stdout, stderr } = await boundlab(['verify', path], folder);
      expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
      expect(stdout).toMatch(/^NOT VERIFIED /);
      expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(message);
    }
  });

  it('says that it has not compared the program of a theorem that it does not know', async () => {
    const { folder, file } = await certificate();
    const id = 'gd/of-someone-else';
    const says = (file.says as string).replace(GD, id);
    const path = writeText(folder, 'other.json', JSON.stringify({ ...file, id, says }));
    const { status, stdout } = await boundlab(['verify', path], folder);
    expect(status).toBe(3);
    expect(stdout).toMatch(/^INCONCLUSIVE .*was not compared with its theorem/s);
  });

  it('cannot read what is no certificate', async () => {
    const folder = emptyFolder();
    const texts = ['', '{', '[]', '{"schema":"boundlab/certificate@1"}', '{"schema":"boundlab/verdict@2"}'];
    for (const text of texts) {
      const { status, stderr } = await boundlab(['verify', writeText(folder, 'c.json', text)], folder);
      expect(status).toBe(2);
      expect(stderr).toMatch(/^\.\/c\.json: error: the file is malformed: /);
    }
    expect((await boundlab(['verify', 'none.json'], folder)).stderr).toMatch(
      /cannot read the file: no such file or folder/,
    );
    expect(existsSync(join(folder, 'none.json'))).toBe(false);
  });

  it('compares with a theorem of a file that is given too', async () => {
    const folder = emptyFolder();
    const file = writeTheorem(folder, 'mine');
    await boundlab(['worst-case', file, '--steps', '2', '--certify', 'c.json'], folder);
    const { status, stdout } = await boundlab(['verify', 'c.json', file], folder);
    expect(status).toBe(0);
    expect(stdout).toMatch(/the certificate matches mine/);
  });
});
