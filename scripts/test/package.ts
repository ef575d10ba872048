/**
 * Tests the npm package as a user gets it: packs it, installs the archive in an empty project, and uses it from
 * TypeScript, from the CI job of the guide, and with fast-check. The gate installs the versions of our lock file.
 * The release suite installs the newest peers, lints the archive, and tries `npm publish --dry-run`. The robustness
 * suite adds the oldest peers.
 */
import assert from 'node:assert/strict';
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { JsonTestResults } from 'vitest/node';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
/** The limit on the unpacked archive, without its dependencies. */
const MAX_MEGABYTES = 24;
const isRelease = process.env.BOUNDLAB_RELEASE === '1';

/** Node would also find the packages of a parent folder, which could hide a missing dependency. */
const base = [tmpdir(), '/var/tmp'].find((path) => !existsSync(join(path, 'node_modules'))) ?? tmpdir();
const scratch = mkdtempSync(join(base, 'boundlab-package-'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));

/** A file URL or a shell would change the name of the parent folder. */
function makeFolder(name: string): string {
  const path = join(scratch, 'größe (1)', name);
  mkdirSync(path, { recursive: true });
  return path;
}

// As on macOS, the temporary folder is a link to a folder of another depth.
process.env.TMPDIR = join(scratch, 'tmp');
symlinkSync(makeFolder('private/tmp'), process.env.TMPDIR);

const folder = makeFolder('project');
const peerProjects = makeFolder('peers');

// npm 10 runs `prepare` despite --ignore-scripts. Packing a copy keeps it from rebuilding dist while tests use it.
const clone = makeFolder('clone');
const notCopied = ['.git', 'node_modules', 'report', 'release', 'docs/.vitepress'].map((name) => join(root, name));
cpSync(root, clone, { recursive: true, filter: (path) => !notCopied.includes(path) });
symlinkSync(join(root, 'node_modules'), join(clone, 'node_modules'));

interface ShellOptions {
  readonly cwd?: string;
  /** The expected exit status. */
  readonly status?: number;
  readonly timeout?: number;
}

/** Runs a shell command without the variables that `npm run` sets. */
function shell(line: string, { cwd = folder, status = 0, timeout }: ShellOptions = {}): SpawnSyncReturns<string> {
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_(package|lifecycle)/.test(name)),
  );
  const run = () => spawnSync('bash', ['--norc', '-ec', line], { cwd, env, encoding: 'utf8', timeout });
  const first = run();
  const ended = (first.error as NodeJS.ErrnoException | undefined)?.code === 'ETIMEDOUT' ? run() : first;
  assert.equal(ended.status, status, `${line}\n${ended.stdout}\n${ended.stderr}`);
  return ended;
}

function step(name: string, work: () => unknown): void {
  const started = performance.now();
  const found = work();
  console.log(`${name}${found ? `: ${found}` : ''} (${((performance.now() - started) / 1000).toFixed(1)} s)`);
}

const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);

const { packages: locked } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));

/** npm waits forever for a download that has stalled. After so many milliseconds, it is started once more. */
const INSTALL_TIMEOUT = 120_000;

/** Runs an `npm install`. In the gate, a new version in the registry must not change its result. */
function installIn(cwd: string, line: string): SpawnSyncReturns<string> {
  if (isRelease) return shell(line, { cwd, timeout: INSTALL_TIMEOUT });
  // npm keeps the locked versions of the packages that it needs, and drops the others.
  cpSync(join(root, 'package-lock.json'), join(cwd, 'package-lock.json'));
  const pin = (_: string, name: string): string => `${name}@${locked[`node_modules/${name}`].version}`;
  return shell(line.replace(/\b(fast-check|tsx|vitest)(?:@\d+)?/g, pin), { cwd, timeout: INSTALL_TIMEOUT });
}

step('packed', () => {
  shell(`npm pack --ignore-scripts --pack-destination '${folder}'`, { cwd: clone });
  // .ci/release keeps the archive that is tested here.
  if (process.env.BOUNDLAB_ARCHIVES) shell('cp boundlab-*.tgz "$BOUNDLAB_ARCHIVES"');
  shell('mv boundlab-*.tgz boundlab.tgz');
  return `${shell('du -k boundlab.tgz').stdout.split('\t')[0]} kB`;
});

if (isRelease)
  step('accepted by publint and are-the-types-wrong', () => {
    const tool = (name: string): string => `'${join(root, 'node_modules', '.bin', name)}'`;
    shell(`${tool('publint')} run boundlab.tgz --strict`);
    shell(`${tool('attw')} boundlab.tgz --profile esm-only --no-definitely-typed`);
  });

step('installed', () => {
  write('package.json', '{ "name": "paper", "private": true, "type": "module" }\n');
  installIn(folder, 'npm install --no-audit --no-fund ./boundlab.tgz');
  for (const name of ['LICENSE', 'THIRD_PARTY_NOTICES.md'])
    assert.ok(existsSync(join(folder, 'node_modules', 'boundlab', name)), `the package lacks ${name}`);
  const megabytes = Number(shell('du -sk node_modules/boundlab').stdout.split('\t')[0]) / 1024;
  assert.ok(megabytes < MAX_MEGABYTES, `the package takes ${megabytes.toFixed(1)} MB, more than ${MAX_MEGABYTES}`);
  const [total] = shell('du -sm node_modules').stdout.split('\t');
  return `${megabytes.toFixed(1)} MB, or ${total} MB with ${shell('ls node_modules').stdout.trim().split('\n').join(', ')}`;
});

const page = (path: string): string => readFileSync(join(root, 'docs', path), 'utf8');
const [, tightRate] = /```ts tight-rate\.ts\n([\s\S]*?)```/.exec(page('how-to/write-a-theorem.md'))!;

const tsc = join(root, 'node_modules', isRelease ? 'typescript' : 'typescript-native', 'bin', 'tsc');
const compile = `'${process.execPath}' '${tsc}' --strict --noEmit --target es2022`;

step('read by TypeScript', () => {
  write('tightRate.ts', tightRate);
  write(
    'uses.ts',
    `import tightRate from './tightRate.js';
import { check, theorems, type Verdict } from 'boundlab';
import { quadratic } from 'boundlab/scenarios';
import { diagonalQuadratic } from 'boundlab/functions';
import { worstCase } from 'boundlab';
import { resultsFigure } from 'boundlab/plots';
import { show } from 'boundlab/notebook';

const verdict: Verdict = check(tightRate);
const worst: number = worstCase('gd/pl-linear', { steps: 1 }).value;
export const all = [verdict, worst, theorems, quadratic, diagonalQuadratic, resultsFigure, show];
`,
  );
  for (const modules of ['--module nodenext --moduleResolution nodenext', '--module esnext --moduleResolution bundler'])
    shell(`${compile} --lib es2023 ${modules} uses.ts`);
  return 'strict, with the modules of Node and of bundlers';
});

/** The first two commands of the guide's CI job. */
const workflow = page('how-to/test-suites.md');
const [install, check] = [...workflow.matchAll(/^ *- \{ run: (.*) \}$/gm)].map(([, line]) => line);

step('used by the CI job of the guide', () => {
  const failures = () => /failures="(\d+)"/.exec(readFileSync(join(folder, 'bounds.xml'), 'utf8'))![1];
  mkdirSync(join(folder, 'bounds'));
  // The guide's theorem needs a long search.
  const inequality = `import { theorem } from 'boundlab';
export default theorem({ parameters: { a: '[0, 1]' }, claim: 'a^2 <= a' });`;
  write('bounds/tightRate.ts', isRelease ? tightRate : inequality);
  shell(install);
  // Like the shells of Windows, this one leaves the pattern to the program.
  shell(`set -o noglob; ${check}`);
  assert.equal(failures(), '0');
  shell(`${check} --out results`);
  assert.match(shell(`${check} --out results`).stderr, /1 of 1 verdicts are in results already/);
  write('bounds/tightRate.ts', tightRate.replace('(1 - eta*mu)^k * D', '(1 - eta*mu)^k * D/2'));
  shell(check, { status: 1 });
  assert.equal(failures(), '1');
  return 'passes, reuses unchanged results, and fails for a false bound';
});

const [, solverTest] = /```ts nesterov\.test\.ts\n([\s\S]*?)```/.exec(workflow)!;

step('used by the first test of the guide', () => {
  const cwd = makeFolder('optimizer');
  const [installation] = /^npm install .*/m.exec(page('how-to/install.md'))!;
  const [, correct, wrong] = /Replace `(.*?)` by `(.*?)`/.exec(workflow)!;
  cpSync(join(folder, 'boundlab.tgz'), join(cwd, 'boundlab-0.tgz'));
  installIn(cwd, `npm init -y && ${installation}`);
  writeFileSync(join(cwd, 'nesterov.test.ts'), solverTest);
  shell('npx vitest run', { cwd });
  writeFileSync(join(cwd, 'nesterov.test.ts'), solverTest.replace(correct, wrong));
  const { stderr } = shell('NO_COLOR=1 npx vitest run', { cwd, status: 1 });
  // The problem that fails may change with each new scenario.
  const headings = workflow.match(/^Error: expected the solver .*\n\n.*/gm)!;
  assert.equal(headings.length, 2);
  for (const heading of headings) assert.ok(stderr.includes(heading), stderr);
  return 'passes, and fails after the bug';
});

step('checks the names in a program', () => {
  const cwd = makeFolder('optimizer');
  cpSync(join(root, 'test/api/names.types.ts'), join(cwd, 'names.mts'));
  shell(`${compile} --skipLibCheck --lib es2023 --module nodenext names.mts`, { cwd });
});

step('locates errors in the files of a user', () => {
  write('typo.ts', "import { theorem } from 'boundlab';\nexport default theorem({ claim: 'a <= (' });\n");
  write('throws.ts', "const reason: string = 'no data';\n\nthrow new Error(reason);\n");
  assert.match(shell('npx boundlab check ./typo.ts', { status: 2 }).stderr, /^(\.\/)?typo\.ts:2\b/);
  assert.match(shell('npx boundlab check ./throws.ts', { status: 2 }).stderr, /(^|\s)(\.\/)?throws\.ts:3\b/);
});

step('with and without the PNG renderer', () => {
  const plot = 'npx boundlab run gd/pl-linear --plot';
  shell(`${plot} runs.png`);
  shell('rm -r node_modules/@resvg');
  shell(`${plot} runs.svg`);
  const { stderr } = shell(`${plot} runs.png`, { status: 2 });
  assert.match(stderr, /npm install @resvg\/resvg-js/);
  assert.doesNotMatch(stderr, /\n {4}at /);
  return stderr.trim();
});

const PEER_TESTS = `import 'boundlab/vitest';
import { checkIterate, theorem } from 'boundlab';
import { problems, property } from 'boundlab/fast-check';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';

fc.configureGlobal({ seed: 1 });
const shrunkWith = (text: string) => ({
  message: expect.stringMatching(/Shrunk [1-9]/),
  cause: { message: expect.stringContaining(text) },
});
const falseBound = theorem({
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: 'x+ = x - ∇f(x)/L',
  claim: 'gap <= L*D^2/(400*k + 2)',
});

it('a true bound', async () => {
  await fc.assert(property('gd/pl-linear'), { numRuns: 10 });
  await expect('gd/pl-linear').toHold();
});

it('a false bound', async () => {
  await fc.assert(property(falseBound));
});

it('shrinks a counterexample', async () => {
  await expect(async () => await fc.assert(property(falseBound))).rejects.toMatchObject(shrunkWith('violated'));
});

it('shrinks a problem on which a solver fails', async () => {
  const arbitrary = problems('momentum/nesterov-convex');
  const standsStill = fc.property(arbitrary, (p) => {
    expect(checkIterate('momentum/nesterov-convex', { problem: p, k: 20, iterates: [p.start] }).verdict).toBe('holds');
  });
  expect(arbitrary).toBeInstanceOf(fc.Arbitrary);
  await expect(async () => await fc.assert(standsStill)).rejects.toMatchObject(shrunkWith('violated'));
});
`;

const olderPeers =
  process.env.BOUNDLAB_ROBUSTNESS === '1' ? ['fast-check@5.0.1 vitest@4.1.0', 'fast-check@5 vitest@4'] : [];

for (const peers of ['fast-check@5 vitest@5', ...olderPeers])
  step(`used with ${peers}`, () => {
    const cwd = mkdtempSync(join(peerProjects, 'project-'));
    writeFileSync(join(cwd, 'package.json'), '{ "private": true, "type": "module" }\n');
    writeFileSync(join(cwd, 'bounds.test.ts'), PEER_TESTS);
    writeFileSync(join(cwd, 'nesterov.test.ts'), solverTest);
    installIn(cwd, `npm install --no-audit --no-fund ${peers} '${join(folder, 'boundlab.tgz')}'`);

    // Errors in the declarations of other packages are not ours, but --skipLibCheck would hide ours too.
    const { stdout } = shell(`${compile} --module nodenext --lib esnext,dom *.test.ts || true`, { cwd });
    assert.doesNotMatch(stdout, /^(error|\w+\.test|node_modules\/boundlab)/m);

    // An earlier step has run this test with the newest peers.
    if (olderPeers.includes(peers)) shell('npx vitest run nesterov', { cwd });
    shell('npx vitest run bounds.test --reporter=json --outputFile=results.json', { cwd, status: 1 });
    const results: JsonTestResults = JSON.parse(readFileSync(join(cwd, 'results.json'), 'utf8'));
    const [{ assertionResults, message }] = results.testResults;
    const failures = assertionResults.filter(({ status }) => status === 'failed');
    assert.deepEqual(
      failures.map(({ title }) => title),
      ['a false bound'],
      message || JSON.stringify(failures),
    );
    assert.match(failures[0].failureMessages!.join(), /Property failed/);
    return 'the types check, and only the false bound fails';
  });

if (isRelease)
  step('ready to be published', () => {
    const { stderr } = shell('npm publish --dry-run --ignore-scripts', { cwd: clone });
    const warnings = stderr.split('\n').filter((line) => /^npm (warn|error)/.test(line) && !line.includes('logged in'));
    assert.deepEqual(warnings, []);
  });
