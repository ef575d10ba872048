/** Tests how the command line loads a user's files, and its errors for invalid ones. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { inReleaseSuite, oneIn } from '../../support/tiers.ts';
import {
  BOUND,
  boundlab,
  CHEAP_THEOREM,
  type Edit,
  emptyFolder,
  jsonLines,
  ONE_ERROR,
  start,
  writeText,
  writeTheorem,
} from '../boundlab.ts';

const SCENARIO = `
import { scenario } from 'boundlab';
import { list, positive, real, record, diagonalQuadratic } from 'boundlab/functions';
export const steepValley = scenario({
  title: 'steep',
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'quadratic'],
  instance: record({ curvature: positive(0.1, 10), start: list('d', real(-5, 5)) }, { d: [2, 2] }),
  build: ({ curvature, start }) => ({
    dim: 2,
    start,
    minimizer: [0, 0],
    minimum: 0,
    objective: diagonalQuadratic([curvature, curvature / 10]),
    constants: { mu: curvature / 10, L: curvature },
  }),
});
`;

/** Writes a file in a temporary folder and checks it. */
async function checkFile(
  write: (folder: string) => string,
): Promise<{ status: number | null; stdout: string; stderr: string }> {
  const folder = emptyFolder();
  return boundlab(['check', write(folder), '--quiet'], folder);
}

const file =
  (name: string, text: string) =>
  (folder: string): string =>
    writeText(folder, name, text);

describe('an unusable file', () => {
  const cases: readonly (readonly [string, (folder: string) => string, string | RegExp])[] = [
    [
      'does not exist',
      () => './missing.ts',
      './missing.ts: error: the file does not exist\n  hint: To create it, run: boundlab new theorem missing\n',
    ],
    [
      'is a folder',
      (folder) => {
        mkdirSync(join(folder, 'bounds'));
        return './bounds';
      },
      /^\.\/bounds: error: this is not a \.ts, \.js or \.json file/,
    ],
    [
      'is named without its extension',
      (folder) => {
        writeText(folder, 'mine.ts', '');
        return 'mine';
      },
      'mine: error: no theorem has this id\n  hint: Did you mean ./mine.ts?\n',
    ],
    [
      'is empty',
      file('empty.ts', ''),
      './empty.ts: error: the file exports no theorem, scenario or assumption\n  hint: Write `export default theorem({ ... })`.\n',
    ],
    ['is data', file('data.json', '{ "eta": 1 }'), /^\.\/data\.json:1: error: theorem: unknown field "eta"/],
    ['is a table', file('data.csv', 'eta'), /^\.\/data\.csv: error: this is not a \.ts, \.js or \.json file/],
    [
      'does not parse',
      file('broken.ts', 'export default theorem({\n  title: }\n'),
      'broken.ts:2:10: error: cannot parse the module: Unexpected "}"\n    title: }\n',
    ],
    [
      'imports a missing module',
      file('astray.ts', "import { x } from './nowhere.js';\nexport default x;\n"),
      /^astray\.ts:1:19: error: cannot parse the module: Could not resolve "\.\/nowhere\.js"\n {4}import/,
    ],
    [
      'imports a name that boundlab does not have',
      file('misspelt.ts', "import { theorm } from 'boundlab';\nexport default theorm({});\n"),
      /^\.\/misspelt\.ts: error: cannot load the module: SyntaxError: The requested module 'boundlab' does not provide an export named 'theorm'\n {2}hint: Did you mean "theorem" or "theorems"\?\n$/,
    ],
    [
      'exports nothing usable',
      file('idle.ts', 'export const answer = 42;\n'),
      './idle.ts: error: the file exports no theorem, scenario or assumption, only answer\n  hint: Write `export default theorem({ ... })`.\n',
    ],
    [
      'throws while it is imported',
      file('throwing.ts', 'const list: number[] = [];\n\nexport default list[0].toFixed();\n'),
      "throwing.ts:3: error: cannot load the module: TypeError: Cannot read properties of undefined (reading 'toFixed')\n",
    ],
    [
      'has a theorem without a claim',
      file(
        'mute.ts',
        "import { theorem } from 'boundlab';\nexport default theorem({ title: 'x', source: 'notes' });\n",
      ),
      'mute.ts:2: error: theorem "x": the theorem has no claim\n  hint: Write claim: \'gap <= ...\'.\n',
    ],
    [
      'misspells a field',
      file(
        'typo.ts',
        "import { theorem } from 'boundlab';\nexport default theorem({ claim: 'gap <= D', asumes: [] } as never);\n",
      ),
      /^typo\.ts:2: error: theorem: unknown field "asumes"\n {2}hint: Did you mean "assumes"\?\n$/,
    ],
  ];

  it.each(oneIn(4, cases))('gets an error with its location if it %s', async (_, write, message) => {
    const folder = emptyFolder();
    const { status, stdout, stderr } = await start(['check', write(folder), '--quiet'], folder).ended;
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toEqual(typeof message === 'string' ? message : expect.stringMatching(message));
  });
});

describe('an invalid theorem', () => {
  const cases: readonly (readonly [string, Edit, RegExp])[] = [
    [
      'a syntax error',
      [BOUND, 'L*D^2 / (4*k*h + 2'],
      /expected "\)" to close the bracket, got the end of the formula\n {4}gap <= L\*D\^2 \/ \(4\*k\*h \+ 2\n {29}\^/,
    ],
    [
      'an unknown symbol',
      [BOUND, 'Lf*D^2 / (4*k*h + 2)'],
      /the symbol "Lf" is not defined\n {4}gap <= Lf.*\n {11}\^\^\n {2}hint: /,
    ],
    [
      'a measure by its name in code',
      ["claim: 'gap <=", "claim: 'averageGap <="],
      /"averageGap" is not defined\n.*\n.*\n {2}hint: In a formula this measure is called meanGap\./,
    ],
    [
      'a mistyped parameter',
      [BOUND, 'L*D^2 / (4*k*hh + 2)'],
      /"hh" is not defined\n.*\n.*\n {2}hint: .*\n {2}try: replace "hh" with "h"/,
    ],
    ['a bound that is NaN', [BOUND, 'L*D^2*sqrt(h - 0.5)'], /the right side is NaN/],
    ['a bound of minus infinity', [BOUND, 'L*D^2*log(k)'], /the right side is -Infinity/],
    ['an empty range', ["'(0, 1]'", "'[2, 1]'"], /a range with numbers in it, got "\[2, 1\]"/],
    ['an unknown assumption', ["'convex'", "'convx'"], /unknown assumption "convx"\n {2}hint: Did you mean "convex"\?/],
    [
      'a tight case that does not fit',
      ['start: 1 }', 'begin: 1 }'],
      /convex\/huber: error: expected fields L, kink, start, got the field "begin"/,
    ],
    [
      'code that throws',
      [
        /^import \{(.*)$([\s\S]*)claim: 'gap <=/m,
        "import { measure } from 'boundlab';\nimport {$1$2measures: [{ ...measure({ title: 'gap', symbol: 'excess', is: 'f(x) - f*' }), start() { throw new Error('lost') } }],\n  claim: 'excess <=",
      ],
      /^faulty\.ts:\d+: error: the code threw Error: lost/,
    ],
  ];

  it.each(cases)('with %s gets one error that names it, and exit status 2', async (_, edit, message) => {
    const { status, stderr } = await checkFile((folder) => writeTheorem(folder, 'faulty', [edit]));
    expect(status).toBe(2);
    expect(stderr).toMatch(message);
    expect(stderr).toContain('faulty');
    expect(stderr).toMatch(ONE_ERROR);
  });

  it('does not include one with an infinite bound at k = 0, which is checked at the other iterations', async () => {
    const { status, stdout, stderr } = await checkFile((folder) =>
      writeTheorem(folder, 'silent-at-first', [[BOUND, 'L*D^2 / (5*k*h)']]),
    );
    expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
    expect(stdout).toContain('VIOLATED');
  });

  it('does not prevent other theorems from being checked', async () => {
    const folder = emptyFolder();
    const path = writeTheorem(folder, 'faulty', [[BOUND, 'Lf*D^2']]);
    const ended = await boundlab(['check', path, 'model-compression/stochastic-rounding', '--json'], folder);
    expect(ended.status).toBe(2);
    expect(jsonLines(ended)).toMatchObject([
      { schema: 'boundlab/error@1', id: 'faulty', error: expect.stringContaining('"Lf"') },
      { schema: 'boundlab/verdict@2', id: 'model-compression/stochastic-rounding', verdict: 'holds' },
    ]);
  });
});

describe('a scenario in a file', () => {
  it.each([
    ['smooth(L)', 'smoth(L)', 'unknown assumption "smoth"'],
    ["'smooth(L)'", "'smooth'", '"smooth" has too few constants'],
    ["'minimizer'", "'minimizer(L)'", '"minimizer(L)" has too many constants'],
    ['dim: 2', 'dim: 3', 'dim is 3, but the objective has dimension 2'],
    ['    start,', '    start: [1],', 'start: error: expected a list of length 2, got length 1'],
    ['minimizer: [0, 0]', 'minimizer: [0]', 'minimizer: error: expected a list of length 2, got length 1'],
    [/objective: (.*),/, 'objective: { ...$1, over() {} },', 'objective: error: unknown field "over"'],
    ['import { list', 'export { countWork } from "boundlab/functions"; import { list', "from 'boundlab/internal'"],
  ])('is refused if %s becomes %s', async (right, wrong, message) => {
    const folder = emptyFolder();
    const path = writeText(folder, 'valley.ts', SCENARIO.replace(right, wrong));
    const ended = await boundlab(['check', path, '--quiet'], folder);
    expect(ended).toMatchObject({ status: 2, stderr: expect.stringContaining(message) });
  });
});

describe('several theorems in a file', () => {
  it('are named by their exports, and picked by name', async () => {
    const folder = emptyFolder();
    const text = `import first from './one.js';\nexport const claimA = first;\nexport const claimB = { ...first, title: 'second' };\n`;
    writeTheorem(folder, 'one');
    const path = writeText(folder, 'two.ts', text);
    const all = await boundlab(['list', path, '--json'], folder);
    expect(jsonLines<{ id: string }>(all).map(({ id }) => id)).toEqual(['claim-a', 'claim-b']);
    expect((await boundlab(['show', `${path}#claim-b`], folder)).stdout).toContain('second');
    expect(await boundlab(['show', path], folder)).toMatchObject({
      status: 2,
      stderr:
        './two.ts: error: this command takes one theorem, but 2 match, including claim-a, claim-b\n  hint: Write ./two.ts#claim-a for one of them.\n',
    });
  });
});

it.each(oneIn(2, ['1', '2']))('reports each import that never finishes, with %s workers', async (workers) => {
  const folder = emptyFolder();
  const stuck = ['a.ts', 'b.ts'].map((name) =>
    writeText(folder, name, `await new Promise(() => {});\n${CHEAP_THEOREM}`),
  );
  const files = [...stuck, writeText(folder, 'c.ts', CHEAP_THEOREM)];
  const { status, stdout, stderr } = await start(['check', ...files, '--quick', '--workers', workers], folder).ended;
  expect(status).toBe(2);
  expect(stdout).toContain('1 passed');
  for (const name of stuck) expect(stdout + stderr).toMatch(new RegExp(`${name}.*top-level await never finishes`));
});

inReleaseSuite(() => {
  const LIE = SCENARIO.replace('L: curvature', 'L: curvature / 10');

  describe('a scenario in a file', () => {
    it('is validated, and used to test the theorems that are named with it', async () => {
      const folder = emptyFolder();
      const path = writeText(folder, 'valley.ts', SCENARIO);
      const ended = await boundlab(['check', path, 'gd/pl-linear', '--quick', '--json', '--quiet'], folder);
      expect(ended.status).toBe(0);
      const [audit, verdict] = jsonLines<{ scenarios: { name: string }[] }>(ended);
      expect(audit).toMatchObject({ schema: 'boundlab/audit@1', scenario: 'steep-valley', verdict: 'holds' });
      expect(verdict.scenarios.map(({ name }) => name)).toContain('steep-valley');
    });

    it('is reported as invalid if it declares a wrong constant, while the theorem is not refuted', async () => {
      const folder = emptyFolder();
      const path = writeText(folder, 'valley.ts', LIE);
      const { status, stdout, stderr } = await boundlab(
        ['check', path, 'gd/convex-last-iterate-exact', '--quiet'],
        folder,
      );
      expect(status).toBe(2);
      expect(stdout).toMatch(
        /✗ smooth: "\|∇f\(x\) - ∇f\(y\)\| <= L\*\|x - y\|" is false at x = .*: [\d.]+ is not at most [\d.]+/,
      );
      expect(stdout).not.toContain('VIOLATED');
      expect(stderr).toContain('The scenario is wrong, not gd/convex-last-iterate-exact');
    });
  });
});
