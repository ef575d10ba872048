/** Tests that `replay` reproduces the counterexamples that `check` saves, and rejects damaged files. */

import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { CounterexampleFile } from '../../../src/cli/theorems/counterexampleFile.ts';
import type { Replay } from '../../../src/engines/testing/stages/replay.ts';
import type { Counterexample, Verdict } from '../../../src/engines/testing/verdict/verdict.ts';
import { check, theorem } from '../../../src/index.ts';
import { oneIn } from '../../support/tiers.ts';
import { BOUND, boundlab, type Ended, emptyFolder, jsonLines, writeText, writeTheorem } from '../boundlab.ts';

const TOO_SMALL = 'L*D^2 / (4*k*h + 2.01)';
const writeFalseTheorem = (folder: string): string => writeTheorem(folder, 'too-small', [[BOUND, TOO_SMALL]]);

async function findCounterexample(args: readonly string[], folder: string): Promise<Counterexample> {
  const ended = await boundlab(['check', ...args, '--json', '--quiet', '--quick'], folder);
  expect(ended.status).toBe(1);
  return jsonLines<Verdict>(ended)[0].counterexample!;
}

/** Replays a file from an unrelated working directory, and expects the same violation digit for digit. */
async function expectReproduced(path: string, { at, measured, bound }: Counterexample): Promise<void> {
  const ended = await boundlab(['replay', path, '--json'], emptyFolder());
  expect(ended).toMatchObject({ status: 1, stderr: '' });
  expect(jsonLines<Replay>(ended)).toMatchObject([
    { verdict: 'violated', at, sides: [{ arithmetic: 'float64' }, { arithmetic: '60 digits', measured, bound }] },
  ]);
}

describe('a counterexample without a file', () => {
  /** Runs a printed command, in which only the JSON is quoted. */
  function paste(command: string, folder: string, ...flags: string[]): Promise<Ended> {
    const [, words, json] = /^boundlab (replay .* --counterexample) '(.*)'$/.exec(command)!;
    return boundlab([...words.split(' '), json, ...flags], folder);
  }

  const FIELDS = { assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L' } as const;

  it.each(
    oneIn(3, [
      ['an ordinary claim', ['gap <= L*D^2', 'gap <= L*D^2/9'], {}],
      ['a single O(...) claim', ['gap = O(L*D^2/k^2)'], { maxConstant: 10 }],
      ['an O(...) claim after another', ['gap <= L*D^2', 'gap = O(L*D^2/k^2)'], { maxConstant: 10 }],
    ]),
  )('to %s is repeated by the command that the library gives', async (_, claims, options) => {
    const folder = emptyFolder();
    const spec = { ...FIELDS, claims: Object.fromEntries(claims.map((claim, i) => [`claim${i}`, { claim }])) };
    const source = `import { theorem } from 'boundlab';\nexport default theorem(${JSON.stringify(spec)});`;
    writeText(folder, 'FILE.ts', source);
    const found = check(theorem(spec), { quick: true, ...options }).counterexample!;
    const ended = await paste(found.replay, folder, '--json');
    expect(ended).toMatchObject({ status: 1, stderr: '' });
    expect(jsonLines<Replay>(ended)).toMatchObject([
      { verdict: 'violated', claim: { index: claims.length - 1 }, at: found.at },
    ]);
  });

  it('is repeated by the command that worst-case prints', async () => {
    const folder = emptyFolder();
    const { stdout } = await boundlab(
      ['worst-case', writeFalseTheorem(folder), '--steps', '2', '--set', 'h=1'],
      folder,
    );
    const [, command] = /Reproduce: {2}(.*)/.exec(stdout)!;
    expect(await paste(command, folder)).toMatchObject({ status: 1, stdout: expect.stringMatching(/^VIOLATED/) });
  });

  it.each([
    [['gd/pl-linear', '--counterexample', '{}'], 'the field "claim" is missing'],
    [['gd/pl-linear', '--counterexample', '{"sed":2}'], 'the field "sed" is unknown'],
    [['gd/pl-linear', '--counterexample', '3'], 'must be a JSON object'],
    [['saved.json', 'other.ts'], 'names its theorem'],
    [[], 'missing required argument'],
  ])('is refused with the arguments %j', async (args, message) => {
    const ended = await boundlab(['replay', ...args], emptyFolder());
    expect(ended).toEqual({ status: 2, stdout: '', stderr: expect.stringContaining(message) });
  });
});

describe('a saved counterexample', () => {
  it('is replayed for a theorem file', async () => {
    const folder = emptyFolder();
    const found = await findCounterexample([writeFalseTheorem(folder)], folder);
    expect(found).toMatchObject({
      file: 'too-small.counterexample.json',
      replay: 'boundlab replay too-small.counterexample.json',
    });
    await expectReproduced(join(folder, found.file!), found);
  });

  it('is replayed for a one-line theorem with inferred ranges', async () => {
    const folder = emptyFolder();
    const found = await findCounterexample(
      ['x+ = x - eta*∇f(x)', '--assume', 'convex', '--claim', 'gap <= L*D^2/9'],
      folder,
    );
    await expectReproduced(join(folder, found.file!), found);
  });

  it('is replayed for one of several theorems of a file', async () => {
    const folder = emptyFolder();
    writeFalseTheorem(folder);
    writeTheorem(folder, 'right');
    const both = "export { default as first } from './right.ts';\nexport { default as second } from './too-small.ts';";
    const found = await findCounterexample([`${writeText(folder, 'both.ts', both)}#second`], folder);
    await expectReproduced(join(folder, 'second.counterexample.json'), found);
  });

  it('is replayed after its folder has moved, and after it alone was copied', async () => {
    const folder = join(emptyFolder(), 'project');
    const elsewhere = emptyFolder();
    mkdirSync(folder);
    const found = await findCounterexample([writeFalseTheorem(folder)], folder);
    cpSync(join(folder, found.file!), join(elsewhere, 'copy.json'));
    await expectReproduced(join(elsewhere, 'copy.json'), found);
    renameSync(folder, `${folder}-moved`);
    await expectReproduced(join(`${folder}-moved`, found.file!), found);
  });

  it('goes into the folder of --out, where merge finds it', async () => {
    const folder = emptyFolder();
    const found = await findCounterexample([writeFalseTheorem(folder), '--out', 'results'], folder);
    expect(readdirSync(folder)).toEqual(['results', 'too-small.ts']);
    await expectReproduced(join(folder, 'results/too-small.counterexample.json'), found);
    expect(await boundlab(['cluster', 'merge', 'results'], folder)).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('boundlab replay results/too-small.counterexample.json'),
    });
  });

  it('is skipped with a warning if it cannot be written', async () => {
    const folder = emptyFolder();
    mkdirSync(join(folder, 'too-small.counterexample.json'));
    expect(await boundlab(['check', writeFalseTheorem(folder), '--quick', '--quiet'], folder)).toEqual({
      status: 1,
      stdout: expect.stringMatching(/^VIOLATED .*Reproduce: {2}boundlab check \.\/too-small\.ts\n/s),
      stderr: expect.stringMatching(/^warning: the counterexample was not saved to too-small\.counterexample\.json: /),
    });
  });

  it('is tested against the corrected theorem', async () => {
    const folder = emptyFolder();
    const { file } = await findCounterexample([writeFalseTheorem(folder)], folder);
    writeTheorem(folder, 'too-small');
    const { status, stdout } = await boundlab(['replay', file!], folder);
    expect(status).toBe(0);
    expect(stdout).toMatch(/^NOT VIOLATED /);
    expect(stdout).toContain(`The claim has changed; it was: gap <= ${TOO_SMALL}`);
  });

  it('is rejected if the theorem file no longer exists', async () => {
    const folder = emptyFolder();
    const { file } = await findCounterexample([writeFalseTheorem(folder)], folder);
    rmSync(join(folder, 'too-small.ts'));
    expect(await boundlab(['replay', file!], folder)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('the source file too-small.ts does not exist'),
    });
  });

  it('repeats the statistical test of a sampled claim with the same seed', async () => {
    const folder = emptyFolder();
    const found = await findCounterexample([writeText(folder, 'coin.ts', COIN), '--seed', '7'], folder);
    expect(JSON.parse(readFileSync(join(folder, found.file!), 'utf8'))).toMatchObject({ seed: 7 });
    expect(await boundlab(['replay', found.file!], folder)).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/^VIOLATED {2}coin\.ts\n {2}E\[heads\] <= 0\.4\*c\n.*mean\/bound = 1\.\d+ in/s),
    });
  });

  it('reproduces a violation that only the PEP finds', async () => {
    const folder = emptyFolder();
    const path = writeText(folder, 'hidden.ts', HIDDEN);
    const [verdict] = jsonLines<Verdict>(await boundlab(['check', path, '--json', '--quiet'], folder));
    expect(verdict).toMatchObject({
      verdict: 'violated',
      stages: { randomTests: 'holds', search: 'not-applicable', worstCase: 'violated' },
      counterexample: { scenario: 'worst/smooth-strongly-convex-interpolant', digits: 60 },
    });
    const { measured, bound } = verdict.counterexample!;
    expect(Number(measured) / Number(bound)).toBeGreaterThan(1.01);
    await expectReproduced(join(folder, 'hidden.counterexample.json'), verdict.counterexample!);
  });
});

describe('boundlab replay of a handbook theorem', () => {
  const huber = (instance: object, scenario = 'convex/huber'): object => ({ objective: { scenario, instance } });
  const HUBER = { L: 1, kink: 1, start: 1 };
  const SAVED: CounterexampleFile = {
    schema: 'boundlab/counterexample@1',
    id: 'gd/convex-last-iterate-exact',
    files: [],
    recorded: { statement: `gap <= ${BOUND}`, measured: '32', bound: '0.0263158' },
    claim: 0,
    instance: huber(HUBER),
    params: { h: 1, T: 3 },
    at: { k: 3 },
    run: 0,
    seed: 1,
    level: 'default',
  };

  function replayText(content: string): Promise<Ended> {
    const folder = emptyFolder();
    return boundlab(['replay', writeText(folder, 'saved.json', content)], folder);
  }
  const replayWith = (changes: object): Promise<Ended> => replayText(JSON.stringify({ ...SAVED, ...changes }));

  it('prints the verdict, the test case and both sides', async () => {
    const { status, stdout } = await replayWith({ params: { h: 3, T: 3 }, outside: true });
    expect(status).toBe(1);
    await expect(stdout).toMatchFileSnapshot('snapshots/replay-violated.txt');
  });

  it.each([
    ['', 'is not valid JSON'],
    ['{', 'is not valid JSON'],
    ['null', 'is not a saved counterexample'],
    ['[]', 'is not a saved counterexample'],
    ['{}', 'the field "schema" is missing'],
  ])('rejects the content %j with exit status 2', async (content, message) => {
    expect(await replayText(content)).toEqual({ status: 2, stdout: '', stderr: expect.stringContaining(message) });
  });

  it.each<readonly [object, RegExp]>([
    [{ id: 'gd/none' }, /no theorem has this id/],
    [{ files: [{ relative: '/etc/passwd', absolute: '/etc/passwd' }] }, /a list of \.ts, \.js or \.json files/],
    [{ inline: { method: 1 } }, /method: error: expected an update rule/],
    [{ level: 'constructor' }, /"level" must be default or full or deep/],
    [{ run: -1 }, /"run" must be an integer >= 0/],
    [{ instance: undefined }, /the field "instance" is missing/],
    [{ instance: [] }, /the field "instance" must be/],
    [
      { instance: { noise: { scenario: 'noise/gaussian', instance: { sigma2: 1 } } } },
      /the field "objective" is missing/,
    ],
    [{ instance: huber(HUBER, 'convex/hubr') }, /unknown scenario "convex\/hubr"/],
    [{ instance: huber({ LL: 1, kink: 1, start: 1 }) }, /expected fields L, kink, start, got the field "LL"/],
    [{ instance: huber({ ...HUBER, L: -1 }) }, /convex\/huber\.L: error: expected a positive number in \[.*\], got -1/],
    [{ params: { gamma: 1, T: 3 } }, /params: error: .* has no parameter "gamma"; .* h, eta, T/],
    [{ params: { h: 1 } }, /params: error: the horizon T .* is missing/],
    [{ params: { T: 3 } }, /no value for the parameter h/],
    [{ params: { h: 3, T: 3 } }, /do not hold: h = 3, not in \(0, 1\]\n {2}hint: If the theorem has changed/],
    [{ at: { k: 9 } }, /at: error: the claim does not apply at \{"k":9\}/],
    [{ claim: 4 }, /claim: error: .* has no claim with index 4/],
  ])('rejects a file with %j with exit status 2', async (changes, message) => {
    const { status, stdout, stderr } = await replayWith(changes);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(/^\.\/saved\.json[:,] /);
    expect(stderr).toMatch(message);
  });
});

/** A false theorem: it claims that a fair coin shows heads with probability at most 0.4. */
const COIN = `
import { computation, theorem } from 'boundlab';
const coin = computation({
  instance: { scale: '[1, 2]' },
  run: ({ scale }, { random }) => ({ c: scale, heads: random.uniform() < 0.5 ? scale : 0 }),
});
export default theorem({ title: 'coin', computation: coin, claim: 'E[heads] <= 0.4*c', samplingBound: '0 <= heads <= ∞' });
`;

/**
 * A bound that is 5% below the worst case of gradient descent on smooth strongly convex functions. A quadratic reaches
 * only the fraction 1 - (1 - h/kappa)^(2k + 1) of that worst case, so for kappa >= 4 and k <= 2 only the PEP finds a
 * violation.
 *
 * @see Taylor, Hendrickx and Glineur (2017), Smooth strongly convex interpolation and exact worst-case performance of
 * first-order methods, Section 4.1 (conjecture).
 */
const HIDDEN = `
import { theorem } from 'boundlab';
import { gradientDescent } from 'boundlab/methods';
export default theorem({
  title: 'gradient descent, 5 percent below its worst case',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { T: '1..2', h: '[0.5, 1]', eta: 'h/L' },
  claim: 'gap <= 0.95 * L*D^2/2 * 1/(1 + kappa*((1 - h/kappa)^(-2*k) - 1)) when kappa >= 4 and k >= 1',
  mutants: { 'L*D^2 / 1000': 'a hundredth' },
});
`;
