/** Tests the command line where it meets shells, pipes, other packages and the files of a user. */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { read } from '../docs/pages.ts';
import { IS_POSIX } from '../support/platform.ts';
import { boundlab, CHEAP_THEOREM, emptyFolder, MAIN, start, writeText } from './boundlab.ts';

const RULE = 'x+ = x - grad f(x)/L';
const falseClaim = (factor: number): string => `gap <= L*D^2/(${factor}*k + 2)`;
const FALSE_JSON = JSON.stringify({ assumes: ['convex'], method: RULE, claim: falseClaim(5) });
const QUICK = ['--quick', '--workers', '1'];

/** Runs a line of the shell, in which `boundlab` is the built program. */
const shell = (line: string, cwd: string) =>
  spawnSync('sh', ['-c', `boundlab() { "$NODE" "$MAIN" "$@"; }; ${line}`], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, NODE: process.execPath, MAIN },
  });

it('keeps the counterexample of each claim, and finds it again in a merge', async () => {
  const folder = emptyFolder();
  const savedFile = async (factor: number, ...flags: string[]): Promise<string> => {
    const args = ['check', RULE, '--assume', 'convex', '--claim', falseClaim(factor), ...QUICK, ...flags];
    return /boundlab replay (\S+)/.exec((await boundlab(args, folder)).stdout)![1];
  };
  const files = [await savedFile(5), await savedFile(7), await savedFile(5), await savedFile(7)];
  expect(files).toEqual(['my-bound.counterexample.json', files[3], files[0], expect.not.stringMatching(files[0])]);
  for (const [i, factor] of [5, 7].entries())
    expect((await boundlab(['replay', files[i]], folder)).stdout).toContain(falseClaim(factor));
  await savedFile(5, '--out', 'results');
  const latest = await savedFile(7, '--out', 'results');
  const merged = await boundlab(['cluster', 'merge', 'results'], folder);
  expect([merged.stdout, merged.stderr]).toEqual([expect.stringContaining(`replay ${latest}`), '']);
});

it.each(['stdout', 'stderr'] as const)('keeps its exit status and writes its files if %s is closed', async (stream) => {
  const folder = emptyFolder();
  const file = writeText(folder, 'false.json', FALSE_JSON);
  const started = start(
    ['check', file, writeText(folder, 'true.ts', CHEAP_THEOREM), ...QUICK, '--junit', 'report.xml'],
    folder,
  );
  started.process[stream]!.destroy();
  expect((await started.ended).status).toBe(1);
  for (const name of ['report.xml', 'false.counterexample.json']) expect(existsSync(join(folder, name))).toBe(true);
});

describe.runIf(IS_POSIX)('in a shell', () => {
  it.each(['My Thesis (1).json', 'try #2.json', "it's $(false).json"])(
    'prints commands that run for %s',
    async (name) => {
      const folder = emptyFolder();
      const file = writeText(folder, name, FALSE_JSON);
      for (const args of [
        ['worst-case', file, '--steps', '1'],
        ['check', file, ...QUICK],
      ]) {
        const [command] = /boundlab replay .*/.exec((await boundlab(args, folder)).stdout)!;
        expect(shell(command, folder), command).toMatchObject({ status: 1, stderr: '' });
      }
    },
  );

  it('merges shards that had different temporary folders', () => {
    const folder = emptyFolder();
    for (const name of ['a.ts', 'b.ts']) writeText(folder, name, CHEAP_THEOREM);
    const shard = (i: number, temporary: string): string =>
      `mkdir -p ${temporary}; TMPDIR=$PWD/${temporary} boundlab check a.ts b.ts --quick --shard ${i}/2 --out s${i}`;
    expect(shell(`${shard(1, 't')}; ${shard(2, 'u/v')}; boundlab cluster merge s1 s2`, folder).status).toBe(0);
  });

  it('names an unwritable temporary folder', () => {
    const folder = emptyFolder();
    // Not even root can create a folder inside a file.
    const { status, stderr } = shell(
      `TMPDIR=a.json/absent boundlab check ${writeText(folder, 'a.json', FALSE_JSON)}`,
      folder,
    );
    expect([status, stderr]).toEqual([2, expect.stringMatching(/cannot write to the temporary folder.*TMPDIR/s)]);
  });

  describe.runIf(process.platform === 'linux' && process.arch === 'x64')('with a limit on virtual memory', () => {
    const REMEDY = '--disable-wasm-trap-handler';
    const IN_THREADS = 'boundlab check gd/pl-linear gd/convex-last-iterate-exact --quick --workers 2';

    it.each([
      [2, 'boundlab check gd/pl-linear --quick --workers 1'],
      [20, IN_THREADS],
    ])('names the remedy at %d GB', (gigabytes, command) => {
      const { status, stderr } = shell(`ulimit -v ${gigabytes * 1e6}; ${command}`, emptyFolder());
      expect([status, stderr]).toEqual([2, expect.stringContaining(REMEDY)]);
    });

    // Under a low limit, Node applies the remedy itself.
    it.each([
      [16, ''],
      [20, REMEDY],
    ])('works at %d GB with the options "%s"', (gigabytes, options) => {
      const line = `ulimit -v ${gigabytes * 1e6}; export NODE_OPTIONS=${options}; ${IN_THREADS}`;
      expect(shell(line, emptyFolder()).status).toBe(0);
    });
  });
});

describe('a theorem file', () => {
  it('sees its own location, CommonJS packages and every entry point', async () => {
    const folder = emptyFolder();
    mkdirSync(join(folder, 'node_modules/old'), { recursive: true });
    mkdirSync(join(folder, 'parts'));
    writeText(
      folder,
      'node_modules/old/index.js',
      "exports.text = require('fs').readFileSync(__dirname + '/a', 'utf8');",
    );
    writeText(folder, 'node_modules/old/a', 'f(x+)');
    writeText(folder, 'parts/b', 'f(x)');
    const reader =
      "import { readFileSync } from 'fs';\nexport default readFileSync(new URL('b', import.meta.url), 'utf8');";
    writeText(folder, 'parts/reader.ts', reader);
    // The matchers can be imported only in a run of Vitest.
    const entries = Object.keys(JSON.parse(read('package.json')).exports).filter((name) => !/vitest|\*/.test(name));
    const source = [
      ...entries.map((name) => `import 'boundlab${name.slice(1)}';`),
      "import old from 'old';\nimport right from './parts/reader.js';",
      CHEAP_THEOREM.replace("'f(x+) <= f(x)'", "old.text + ' <= ' + right"),
    ];
    const ended = await start(['check', writeText(folder, 'mine.ts', source.join('\n')), ...QUICK], folder).ended;
    expect(ended.status, ended.stderr).toBe(0);
  });

  it('is blamed if its solver throws a string', async () => {
    const folder = emptyFolder();
    const solver = "(_, start, steps) => { if (steps > 0) throw 'no luck'; return [start]; }";
    const file = writeText(
      folder,
      'mine.ts',
      CHEAP_THEOREM.replace("'x+ = x - ∇f(x)/L'", solver).replace('f(x+)', 'gap'),
    );
    const { status, stderr } = await start(['check', file, ...QUICK], folder).ended;
    expect([status, stderr]).toEqual([2, expect.stringContaining('no luck')]);
    expect(stderr).not.toContain('bug in boundlab');
  });

  it('keeps its byte order mark and line ends under --write, which refuses another encoding', async () => {
    const folder = emptyFolder();
    const source = `// größe\n${CHEAP_THEOREM.replace('∇', 'grad ')}\n`;
    const path = join(folder, writeText(folder, 'mine.ts', `\uFEFF${source.replaceAll('\n', '\r\n')}`));
    expect((await boundlab(['prove', path, '--write'], folder)).status).toBe(0);
    expect(readFileSync(path, 'utf8')).toMatch(/^\uFEFF\/\/ größe\r\n.*proof/s);
    expect(readFileSync(path, 'utf8')).not.toMatch(/[^\r]\n/);
    writeFileSync(path, source, 'latin1');
    const { status, stderr } = await boundlab(['prove', path, '--write'], folder);
    expect([status, stderr, readFileSync(path, 'latin1')]).toEqual([2, expect.stringContaining('as UTF-8'), source]);
  });
});
