/** Tests the `worst-case` command, and `verify` on the certificates that it writes. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { solveSdp } from '../../../src/numerics/sdp/solve.ts';
import { fromSdpa } from '../../support/fromSdpa.ts';
import { boundlab, emptyFolder, jsonLines, ONE_ERROR, writeText, writeTheorem } from '../boundlab.ts';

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
  it('prints the worst case, its error estimate, the bound and a function that attains it', async () => {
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
    // The worst case is the Huber function whose gradient is at most 1/3.
    expect(stdout).toMatch(/\n {4}f +1 +0\.333\d* +0\.277\d*\n {4}f +0\.666\d* +0\.333\d* +0\.166\d*\n/);
  });

  it('computes only the value, to the requested tolerance', async () => {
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

  it('prints the documented JSON fields', async () => {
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

  it('writes a certificate that `verify` accepts and matches to its theorem', async () => {
    const folder = emptyFolder();
    const solved = await boundlab(['worst-case', GD, '--steps', '4', '--certify', 'c.json'], folder);
    expect(solved.status).toBe(0);
    expect(solved.stdout).toMatch(/Certificate +worst case <= 0\.0555556 \(rounded\), verified in exact arithmetic/);
    expect(solved.stdout).toMatch(/certifies the claim up to a relative error of /);
    const checked = await boundlab(['verify', 'c.json'], folder);
    expect(checked).toMatchObject({ status: 0, stderr: '' });
    expect(checked.stdout).toMatch(/^VERIFIED .* after 4 steps .*gap <= \d+\/\d+\s+\(about\s+0\.0555555/s);
    expect(checked.stdout).toMatch(/the certificate matches gd\/convex-last-iterate-exact/);
  });

  it('selects the claim that has the symbol given in --set', async () => {
    const args = ['worst-case', 'gd/polyak-step-smooth', '--steps', '1', '--set', 'taken=1.2', '--json'];
    expect(jsonLines<Json>(await boundlab(args))).toMatchObject([{ symbols: { taken: 1.2 } }]);
  });

  it('exports the SDP for other solvers', async () => {
    const folder = emptyFolder();
    const { stdout } = await boundlab(['worst-case', GD, '--steps', '2', '--export', 'out/p.dat-s'], folder);
    expect(stdout).toMatch(/Wrote the SDP to out\/p\.dat-s; its optimal value is the worst case/);
    expect(solveSdp(fromSdpa(readFileSync(join(folder, 'out/p.dat-s'), 'utf8'))).value).toBeCloseTo(0.1, 7);
  });

  it.each([
    ['a horizon of 0', [GD, '--steps', '0'], /must be a positive integer, not 0\n/],
    ['a negative horizon', [GD, '--steps', '-3'], /--steps: error: expected an integer/],
    ['a fractional horizon', [GD, '--steps', '1.5'], /--steps: error: expected an integer/],
    [
      'more steps than memory holds',
      [GD, '--steps', '100000'],
      /100000 steps has at least \d+ interpolation conditions .* at least \d+ GB .*\n {2}hint: Use fewer/,
    ],
    ['an unknown claim index', [GD, '--claim-index', '9'], /has no claim with index 9\n/],
    [
      'a mistyped symbol',
      [GD, '--set', 'et=1'],
      /cannot set "et"; .* are L, D, h, eta\n {2}hint: Did you mean "eta"\?/,
    ],
    ['a value outside of the region', [GD, '--set', 'h=3'], /h = 3 is outside its range \(0, 1\]\n/],
    [
      'an export path below a file',
      [GD, '--export', join(process.execPath, 'p.dat-s')],
      /cannot write the file: a component of the path is not a folder/,
    ],
    [
      'a certificate path below a file',
      [GD, '--certify', join(process.execPath, 'c.json')],
      /cannot write the file: a component of the path is not a folder/,
    ],
    [
      'an assumption without interpolation condition',
      ['gd/armijo-backtracking'],
      /no PEP formulation: .* has no known interpolation condition. Interpolation conditions are available for .*convex \+ smooth, /,
    ],
  ])('rejects %s with one error', async (_, args, message) => {
    const { status, stdout, stderr } = await boundlab(['worst-case', ...args]);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(message);
    expect(stderr).toMatch(ONE_ERROR);
  });

  it('explains why a method that branches on inner products has no PEP', async () => {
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

  it('rejects a tampered certificate, and gives the reason', async () => {
    const { folder, file } = await certificate();
    const multipliers = file.multipliers as string[];
    const { constraints, ...program } = file.program as Program;
    const statement = file.description as string;
    const changes: readonly (readonly [object, RegExp])[] = [
      [{ multipliers: ['-1', ...multipliers.slice(1)] }, /the multiplier of "start" is negative/],
      [{ upper: '1/11' }, /prove a larger upper bound than the one stated/],
      [
        { multipliers: [multipliers[0], '1/2', ...multipliers.slice(2)] },
        /do not cancel the function value|not positive semidefinite/,
      ],
      [{ description: statement.replace('smooth convex', 'convex') }, /its statement does not match its numbers/],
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

  it('is inconclusive for a certificate of an unknown theorem', async () => {
    const { folder, file } = await certificate();
    const id = 'gd/of-someone-else';
    const statement = (file.description as string).replace(GD, id);
    const path = writeText(folder, 'other.json', JSON.stringify({ ...file, id, description: statement }));
    const { status, stdout } = await boundlab(['verify', path], folder);
    expect(status).toBe(3);
    expect(stdout).toMatch(/^INCONCLUSIVE .*was not compared with its theorem/s);
  });

  it('rejects a file that is not a certificate', async () => {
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

  it('compares the certificate with a theorem file that is also given', async () => {
    const folder = emptyFolder();
    const file = writeTheorem(folder, 'mine');
    await boundlab(['worst-case', file, '--steps', '2', '--certify', 'c.json'], folder);
    const { status, stdout } = await boundlab(['verify', 'c.json', file], folder);
    expect(status).toBe(0);
    expect(stdout).toMatch(/the certificate matches mine/);
  });
});
