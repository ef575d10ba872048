import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, it } from 'vitest';
import { buildWithLeaves, faultsOf, leafIndex, suspectIndex } from '../../src/build/leaves.mjs';
import type { LeavesApart } from '../../src/library/loadTheorem.js';

const folder = mkdtempSync(join(tmpdir(), 'leaves-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

const CONSTANT = "const eta = '1/L';";
const LEAF = `import { gradientDescent, theorem } from 'boundlab';
${CONSTANT}

export default theorem({
  title: 'Mine',
  method: gradientDescent({ eta: eta }),
  claim: 'gap <= gap0',
});
`;

/** Each breaks the leaf in one way; the key is its name. */
const EDITS: Readonly<Record<string, readonly [from: string, to: string]>> = {
  good: ['', ''],
  'good-sharing': [CONSTANT, "import { eta } from '../helpers/sound.js';"],
  'a-syntax-error': ["'1/L';", "'1/L';;)"],
  'a-missing-file': [CONSTANT, "import { eta } from './nowhere.js';"],
  'a-missing-name': ['gradientDescent', 'gradientDecent'],
  'a-break-far-away': [CONSTANT, "import { eta } from '../helpers/through.js';"],
  'a-broken-import': [CONSTANT, "import { eta } from '../helpers/shared.js';"],
  'a-shared-throw': [CONSTANT, "import { eta } from '../helpers/throwing.js';"],
  'a-throw-far-away': [CONSTANT, "import { eta } from '../helpers/between.js';"],
  'a-throw': ["'1/L'", "[].at(0)!['step']"],
  'a-parameter': ['eta:', 'etta:'],
  'a-field': ['title:', 'titel:'],
  'no-default': ['export default ', ''],
  'no-default-word': ['default', 'defalt'],
};

/** What theorems share, by name. */
const SHARED: Readonly<Record<string, string>> = {
  sound:
    "import type { Formula } from '../../src/language/check/formula.js';\n\ntype Text = Formula;\nexport const eta: Text = '1/L';\nexport type Unused = Text;\n",
  shared: 'export const eta = ;\n',
  through: "import { eta as far } from './shared.js';\n\nexport const eta = far;\n",
  throwing: "export const eta = [].at(0)!['step'];\n",
  between: "import { eta as far } from './throwing.js';\n\nexport const eta = far.slice(1);\n",
};

const UNPARSED =
  'theorems/helpers/shared.ts:1:20: expected a module that parses and finds its imports, got Unexpected ";". In: export const eta = ;';
const thrown = (name: string): string =>
  `theorems/${name}.ts: expected a module that loads, got TypeError: Cannot read properties of undefined (reading 'step'). \`boundlab check theorems/${name}.ts\` names the line.`;

it('theorems that can not be read are named with what to do, and the others are there', {
  timeout: 300_000,
}, async () => {
  const root = join(import.meta.dirname, '../..');
  mkdirSync(join(folder, 'theorems', 'mine'), { recursive: true });
  mkdirSync(join(folder, 'theorems', 'helpers'));
  for (const name of ['src', 'scenarios']) symlinkSync(join(root, name), join(folder, name));
  const words = { compilerOptions: { paths: { boundlab: [join(root, 'src/api/publicExports.ts')] } } };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(words));
  for (const [name, [from, to]] of Object.entries(EDITS))
    writeFileSync(join(folder, 'theorems', 'mine', `${name}.ts`), LEAF.replaceAll(from, to));
  for (const [name, text] of Object.entries(SHARED))
    writeFileSync(join(folder, 'theorems', 'helpers', `${name}.ts`), text);
  writeFileSync(join(folder, 'theorems', 'index.ts'), leafIndex(folder));
  /** The handbook as a build leaves it that knows of these. */
  const built = async (suspects: readonly string[]): Promise<LeavesApart> => {
    writeFileSync(join(folder, 'theorems', 'suspects.generated.ts'), suspectIndex(suspects));
    const outfile = `knowing${suspects.length}.mjs`;
    const options = { absWorkingDir: folder, entryPoints: ['theorems/index.ts'], outfile };
    await buildWithLeaves({ ...options, format: 'esm', platform: 'node' });
    return import(pathToFileURL(join(folder, outfile)).href);
  };
  const faults = faultsOf(await built([]));
  const { theorems, unreadable } = await built(Object.keys(faults));

  expect(Object.keys(theorems)).toEqual(['mine/good-sharing', 'mine/good']);
  expect(unreadable).toEqual(faults);
  const sentences = Object.values(unreadable).map(({ message }) => message);
  expect(sentences).toEqual([
    `theorems/mine/a-break-far-away.ts, through ${UNPARSED}`,
    `theorems/mine/a-broken-import.ts, through ${UNPARSED}`,
    expect.stringMatching(/^theorems\/mine\/a-field\.ts, theorem: expected .* got "titel"\. Did you mean "title"\?$/),
    'theorems/mine/a-missing-file.ts:2:21: expected a module that parses and finds its imports, got Could not resolve "./nowhere.js". In: import { eta } from \'./nowhere.js\';',
    'theorems/mine/a-missing-name.ts:1:10: expected names that the imported module has, got "gradientDecent". Did you mean "gradientDescent"?',
    'theorems/mine/a-parameter.ts, method Gradient descent: expected parameters among eta, got "etta". Did you mean "eta"?',
    `theorems/mine/a-shared-throw.ts, through ${thrown('helpers/throwing')}`,
    'theorems/mine/a-syntax-error.ts:2:20: expected a module that parses and finds its imports, got Unexpected ")". In: const eta = \'1/L\';;)',
    `theorems/mine/a-throw-far-away.ts, through ${thrown('helpers/throwing')}`,
    thrown('mine/a-throw'),
    'theorems/mine/no-default-word.ts:4:1: expected a module that parses and finds its imports, got Unexpected "export". In: export defalt theorem({',
    'theorems/mine/no-default.ts: expected an exported theorem, got no exports. Write `export default theorem({ ... })`.',
  ]);
});
