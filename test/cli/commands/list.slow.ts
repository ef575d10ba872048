/** Tests the `list` and `builtins` commands. */

import { describe, expect, it } from 'vitest';
import * as schedules from '../../../src/model/library/schedules.ts';
import { library } from '../../support/library.ts';
import { boundlab, jsonLines, start } from '../boundlab.ts';

describe('boundlab list', () => {
  it('prints expectations as E[...], and expands abbreviations', async () => {
    const { stdout } = await boundlab(['list', 'sgd/strongly-convex-*']);
    expect(stdout).toContain('E[distSquared] <= 4*G^2/(mu^2*(k + 1))');
    expect(stdout).toContain('E[distSquared] <= (1 - eta*mu)^(2*k)*D^2');
  });

  it('lists every theorem as JSON, with the core tier first', async () => {
    const ended = await boundlab(['list', '--json']);
    expect(ended.status).toBe(0);
    const entries = jsonLines<{ id: string; stages: string[]; quantifiers: string[]; expected: string }>(ended);
    const ids = Object.keys(library.theorems);
    const core = ids.filter((id) => library.theorems[id].tier === 'core');
    expect(entries.map(({ id }) => id)).toEqual([...core, ...ids.filter((id) => !core.includes(id))]);
    expect(entries.at(-1)).toMatchObject({ tier: 'supplement' });
    const huber = entries.find(({ id }) => id === 'gd/convex-last-iterate-exact');
    expect(huber).toMatchObject({
      tier: 'core',
      claims: [{ standing: { kind: 'published' } }, { standing: { kind: 'proved' } }],
      assumptions: ['convex', 'smooth(L)', 'minimizer'],
      quantifiers: ['every-run'],
      expected: 'holds',
      stages: ['validation', 'units', 'randomTests', 'search', 'mutation', 'worstCase', 'certificate', 'proof'],
    });
    expect(entries.find(({ id }) => id === 'online/exponentiated-gradient')?.stages).not.toContain('worstCase');
    expect(entries.find(({ id }) => id === 'momentum/heavy-ball-counterexample')?.expected).toBe('violated');
  });

  it('lists the theorems that a pattern selects', async () => {
    const { stdout } = await boundlab(['list', 'gd/*']);
    const ids = Object.keys(library.theorems).filter((id) => id.startsWith('gd/'));
    for (const id of ids) expect(stdout).toContain(`${id}  ${library.theorems[id].title}`);
    expect(stdout).not.toContain('sgd/');
  });

  it.each([
    ['heavy ball', /^momentum\/heavy-ball/],
    ['schedule', /^schedule\//],
    ['SAM', /^sharpness\/sam-/],
    ['Łojasiewicz', /pl\b|Lojasiewicz/],
    ['lottery ticket', /^model-compression\/.*lottery-ticket/],
  ])('ranks the matching theorems first for "%s"', async (query, id) => {
    const { stdout } = await boundlab(['list', query]);
    const found = [...stdout.matchAll(/^(\S+\/\S+) {2}/gm)].map(([, name]) => name);
    expect(found.slice(0, 3).filter((name) => !id.test(name)).length).toBeLessThan(2);
    expect(found[0]).toMatch(id);
    expect(found.length).toBeLessThan(Object.keys(library.theorems).length / 4);
  });

  it('prints the claim below the title, and marks a published one that is false', async () => {
    const { stdout } = await boundlab(['list', 'gd/pl-linear', 'momentum/heavy-ball-counterexample']);
    expect(stdout).toContain(
      'gd/pl-linear  Gradient descent under the Polyak-Łojasiewicz inequality\n    gap <= (1 - mu*eta*(2 - L*eta))^k * Delta when eta != 1/L or mu < L\n',
    );
    expect(stdout).toContain('the counterexample of Lessard, Recht and Packard\n    false: dist <= ');
  });

  it('leads with a method as it was published, and names the variant of each result', async () => {
    const { stdout } = await boundlab(['list', 'adam']);
    const methods = [...stdout.replace(/\n {4}(?!Method|Assumes)/g, ' ').matchAll(/^ {4}Method (.*)/gm)];
    const [first, ...others] = methods.map(([, text]) => text);
    expect(first).toMatch(/^Adam: m\+ = beta1\*m .*\(m\+\/c1\).*, with eps = 0$/);
    expect(others).toContainEqual(expect.stringMatching(/^Adam, started at the first gradient: m\+ = /));
    expect(others).toContainEqual(expect.stringMatching(/^AMSGrad: .*, with c1 = 1, c2 = 1$/));
  });

  it('treats questions and formulas as queries, although they contain ? and *', async () => {
    for (const query of ['does momentum help?', 'L*D^2/(2*k)', '1/sqrt(k)'])
      expect(await boundlab(['list', query]), query).toMatchObject({ status: 0, stderr: '' });
  });

  it('shows the three closest theorems if nothing matches', async () => {
    const { status, stdout, stderr } = await boundlab(['list', 'xyzzy']);
    expect(status).toBe(0);
    expect(stderr).toBe('No theorem matches "xyzzy". The closest are:\n');
    expect(stdout.match(/^\S+\/\S+ {2}/gm)?.length).toBe(3);
    expect((await boundlab(['list', 'xyzzy', '--json'])).stdout).toBe('');
  });

  it('exits silently when its output pipe is closed', async () => {
    const { process, ended } = start(['list']);
    process.stdout?.destroy();
    const { stderr } = await ended;
    expect(stderr).toBe('');
  });
});

describe('boundlab builtins', () => {
  it('lists the schedules and the functions of formulas', async () => {
    const ended = await boundlab(['builtins', '--json']);
    const builtins = jsonLines<{ kind: string; name: string }>(ended);
    const ofKind = (kind: string) => builtins.filter((builtin) => builtin.kind === kind).map(({ name }) => name);
    expect(ofKind('schedules').sort()).toEqual(Object.keys(schedules).sort());
    expect(ofKind('functions')).toEqual(expect.arrayContaining(['sqrt', 'log', 'max']));
  });

  it('suggests `list` for a query that only theorems match', async () => {
    const { status, stderr } = await boundlab(['builtins', 'double descent']);
    expect(status).toBe(2);
    expect(stderr).toContain('Some theorems mention it: boundlab list "double descent".');
  });
});

it.each([
  [
    'show extragradient',
    'extragradient: error: no theorem has this id\n  hint: Closest matches: operators/extragradient-monotone, operators/fast-extragradient, operators/extragradient-bilinear. boundlab list extragradient shows what they claim.',
  ],
  ['list nothing/*', 'nothing/*: error: no theorem matches this pattern\n  hint: boundlab list shows all.'],
])('%s: an error on stderr, exit status 2', async (command, message) => {
  expect(await boundlab(command.split(' '))).toEqual({ status: 2, stdout: '', stderr: `${message}\n` });
});
