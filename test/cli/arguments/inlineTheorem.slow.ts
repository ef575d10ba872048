/** Tests theorems that are stated with command-line flags instead of a file. */
import { describe, expect, it } from 'vitest';
import { inReleaseSuite } from '../../support/tiers.ts';
import { boundlab } from '../boundlab.ts';

const STEP = 'x+ = x - eta*∇f(x)';

describe('a theorem stated on the command line', () => {
  it('has a worst case, which the suggested command reproduces', async () => {
    const flags = ['--assume', 'convex', '--where', 'eta <= 1/L', '--claim', 'gap <= L*D^2/(4*eta*L*k + 2)'];
    const { status, stdout, stderr } = await boundlab(['worst-case', STEP, ...flags, '--steps', '2']);
    expect(status).toBe(0);
    expect(stderr).toBe('Inferred assumptions: smooth(L), minimizer, eta > 0\n');
    expect(stdout).toMatch(/^ {2}Worst case +0\.1 /m);
    const [, command] = /boundlab (run .*)/.exec(stdout)!;
    const args = [...command.matchAll(/["'](.*?)["'](?= |$)|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain);
    expect(await boundlab(args)).toMatchObject({
      status: 0,
      stderr: 'Inferred assumptions: smooth(L), minimizer, eta > 0\n',
      stdout: expect.stringMatching(/\n2 +0\.1 +0\.1 +0\.1 +1\n$/),
    });
  });

  it('takes a condition that starts with a minus', async () => {
    const where = ['--where', 'eta = c/L', '-1 <= c', 'c <= 1', '-c ≤ 1/2'];
    const { status, stdout } = await boundlab(['show', STEP, '--assume', 'L-smooth', ...where, '--claim', 'gap >= 0']);
    expect(status).toBe(0);
    expect(stdout).toContain('c in [-1, 1], -c <= 1/2');
  });

  it('reports a lemma without a method with no number of iterations', async () => {
    const lemma = ['--assume', 'convex', 'L-smooth', '--claim', '|∇f(x) - ∇f(y)|^2 <= L*<∇f(x) - ∇f(y), x - y>'];
    const worst = await boundlab(['worst-case', ...lemma]);
    expect(worst.stdout).toMatch(/^HOLDS {2}lemma {2}\(at the values below; numerical\).*Setting +L = 1$/ms);
    expect(worst.stdout).not.toMatch(/the method|--ignore-assumptions/);
    expect((await boundlab(['prove', ...lemma])).stdout).toMatch(/Valid +for L > 0, in any dimension$/m);
  });

  it.each([
    [['check', STEP], 'an update rule needs a claim'],
    [['check', STEP, '--assume', 'convex'], '--assume: error: this flag requires --claim'],
    [['check', 'gd/pl-linea', '--claim', 'gap <= 1'], '--claim: error: "gd/pl-linea" is neither'],
    [['prove', 'nestrov', '--claim', 'gap <= D'], 'Did you mean "nesterov"?'],
    [
      ['check', 'sag', '--assume', 'finite-sum(n)', 'convex@each', 'smooth(L)@each', '--claim', 'E[gap] <= ?'],
      'the theorem has no PEP formulation: the worst case is unbounded',
    ],
    [['prove', STEP, '--claim', 'gap <= D', '--range', 'eta'], '--range: error: expected NAME=RANGE'],
  ])('rejects %j: %s', async (args, message) => {
    const { status, stderr } = await boundlab(args);
    expect(status).toBe(2);
    expect(stderr).toContain(message);
  });
});

inReleaseSuite(() => {
  const STEP = 'x+ = x - eta*∇f(x)';

  describe('a theorem stated on the command line', () => {
    it('is refuted or inconclusive if no scenario is known to satisfy a condition', async () => {
      const args = ['check', STEP, '--assume', '|∇²f(x)|_F <= M', '--claim', 'gap <= M*D^2', '--json'];
      // The method diverges with a large step size.
      expect(await boundlab(args)).toMatchObject({ status: 1, stdout: expect.stringContaining('free-form/spline') });
      expect(await boundlab([...args, '--where', 'eta <= 1/M'])).toMatchObject({
        status: 3,
        stdout: expect.stringContaining('built-in assumption'),
      });
    });
  });
});
