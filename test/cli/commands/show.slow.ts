/** Tests the sections that the `show` command prints. */

import { describe, expect, it } from 'vitest';
import { boundlab, emptyFolder, writeTheorem } from '../boundlab.ts';

const LOCAL_SGD = 'distributed/local-sgd-heterogeneous-convex';

describe('boundlab show', () => {
  it('states claims, assumptions, method, tight case, mutants, and source, without LaTeX', async () => {
    const { status, stdout } = await boundlab(['show', 'gd/convex-last-iterate-exact']);
    expect(status).toBe(0);
    expect(stdout).toContain('0: gap_k <= L*D^2/(4*k*h + 2)\n');
    expect(stdout).toContain('smooth(L): Smoothness: the gradient is L-Lipschitz');
    expect(stdout).toContain('h in (0, 1]');
    expect(stdout).toContain('x_{k + 1} = x_k - eta*∇f(x_k)');
    expect(stdout).toContain('has 3 in place of 2 in the denominator');
    expect(stdout).toContain('arXiv:1206.3209');
    expect(stdout).not.toContain('\\');
  });

  it('compares worst cases with the bound at a few horizons, or explains why there are none', async () => {
    const { stdout } = await boundlab(['show', 'composite/fista-simplified']);
    // L D^2 / 4 after one step is the exact worst case of a proximal gradient step of length 1/L.
    expect(stdout).toMatch(/claim {2}steps +worst +bound +worst\/bound\n +0 +1 +0\.25 +0\.25 +1\n/);
    const { worstCases } = JSON.parse((await boundlab(['show', 'gd/convex-last-iterate-exact', '--json'])).stdout);
    const rows = worstCases.map(({ claim, horizon }: { claim: number; horizon: number }) => [claim, horizon]);
    expect(rows).toEqual([0, 1].flatMap((claim) => [1, 2, 5].map((horizon) => [claim, horizon])));
    const other = await boundlab(['show', 'online/exponentiated-gradient']);
    expect(other.stdout).toContain('no PEP formulation: ');
  });

  it('points to the derivation of a bound of ours, as `prove` does', async () => {
    for (const command of ['show', 'prove'])
      expect((await boundlab([command, 'sharpness/lpf-sgd'])).stdout).toMatch(
        /derivations\.md#gradients-at-nearby-points.*`boundlab report sharpness\/lpf-sgd` typesets the derivation/s,
      );
  });

  it('prints the standing of each claim and the tier, as text and as JSON', async () => {
    const id = 'composite/fista-simplified';
    expect((await boundlab(['show', id])).stdout).toMatch(
      /\(supplement\).*Standing: ours, after Beck.*; not\s+proved: the exact constant.*; proved by\s+machine/s,
    );
    const { claims } = JSON.parse((await boundlab(['show', id, '--json'])).stdout);
    expect(claims).toMatchObject([{ standing: { kind: 'conjectured' } }, { standing: { kind: 'proved' } }]);
  });

  it('gives tight cases as commands that can be run', async () => {
    const { stdout } = await boundlab(['show', 'gd/convex-last-iterate-exact', '--json']);
    const { tightCases, claims } = JSON.parse(stdout);
    expect(claims[0]).toMatchObject({ left: 'gap', is: '<=', right: 'L*D^2/(4*k*h + 2)' });
    const [{ instance, params }] = tightCases;
    const given = [
      '--instance',
      JSON.stringify(instance),
      '--set',
      ...Object.entries(params).map(([name, value]) => `${name}=${value}`),
      '--json',
    ];
    const table = JSON.parse((await boundlab(['run', 'gd/convex-last-iterate-exact', ...given])).stdout);
    expect(table.rows.at(-1).claims[0].ratio).toBeCloseTo(1, 12);
  });

  it('prints how close each example comes to a bound', async () => {
    expect((await boundlab(['show', 'gd/convex-last-iterate-exact'])).stdout).toContain('largest measured/bound 1:');
    const { tightCases } = JSON.parse((await boundlab(['show', LOCAL_SGD, '--json'])).stdout);
    expect(tightCases[0].ratio).toBeLessThan(0.1);
  });

  it('states the assumptions on the noise with the oracle that the method calls', async () => {
    expect((await boundlab(['show', LOCAL_SGD])).stdout).toMatch(/past\. E\[∇f_i\(x; ξ\S*\)\] = ∇f_i\(x\)/);
    expect((await boundlab(['show', 'sgd/pl-constant-step'])).stdout).toContain('E[g(x)] = ∇f(x)');
  });

  it('prints exact gradients if no noise is assumed', async () => {
    expect((await boundlab(['show', 'sharpness/smoothout-valley'])).stdout).toContain('x_k - eta*∇f(x_k + a*');
    expect((await boundlab(['show', 'sgd/pl-constant-step'])).stdout).toContain('x_k - eta*g(x_k)');
  });

  it('counts the scenarios, and lists them with --verbose', async () => {
    const { scenarios } = JSON.parse((await boundlab(['show', 'gd/pl-linear', '--json'])).stdout);
    const [{ names }] = scenarios;
    expect((await boundlab(['show', 'gd/pl-linear'])).stdout).toContain(`${names.length} objective scenarios`);
    const { stdout } = await boundlab(['show', 'gd/pl-linear', '--verbose']);
    for (const name of names) expect(stdout).toContain(name);
  });

  it('shows a theorem of a file', async () => {
    const folder = emptyFolder();
    const { status, stdout } = await boundlab(['show', writeTheorem(folder, 'mine')], folder);
    expect(status).toBe(0);
    expect(stdout).toContain('mine: gradient descent, convex');
    expect(stdout).toContain('boundlab run ./mine.ts --instance');
  });

  it('marks a worst case that is only an upper bound', async () => {
    const { stdout } = await boundlab(['show', 'gd/pl-linear']);
    expect(stdout).toMatch(/^ +1 +5 +at most 0\.\d+ +0\.\d+ +1$/m);
    expect((await boundlab(['show', 'gd/convex-last-iterate-exact'])).stdout).not.toContain('at most');
  });
});
