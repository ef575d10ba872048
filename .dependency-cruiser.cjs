/**
 * Imports point one way (docs: STYLE, section 2); a folder may skip levels but not climb.
 *
 *   numerics, random <- core <- spaces <- pieces <- assumptions, methods, measures        (what leaves are made of)
 *                                 ^         ^                      ^
 *                                 |     scenarios  <-----------  theorems                 (leaves)
 *                               trial <- judge <- views, worstCase <- questions <-  handbook  <-  cli      (engines, and who feeds them)
 */
const levels = [
  ['src/numerics', 'src/random'],
  ['src/core'],
  ['src/spaces'],
  ['src/pieces'],
  ['src/assumptions', 'src/methods', 'src/measures'],
];
/** Statistics know nothing of theorems, trials run and compare, the judge decides, views show runs. */
const rooms = ['src/statistics', 'src/trial', 'src/judge', 'src/views'];
const engines = [...rooms, 'src/worstCase', 'src/proof', 'src/questions'];
const leaves = ['scenarios', 'theorems', 'src/assumptions', 'src/methods', 'src/measures'];
const tops = [
  'src/search',
  'src/plots',
  'src/live',
  'src/report',
  'src/outside',
  'src/cli',
  'src/mcp',
  'src/build',
  'src/handbook',
  'src/leaves',
  'src/index',
  'src/worstCaseApi',
  'src/vitest',
  'src/fastCheck',
  'src/notebook',
];

const verifiers = '(rational|definite|program|verify|certificate|sameProgram)[.]ts$';

const under = (folders) => folders.map((folder) => `^${folder}(/|\\.|$)`).join('|');
const never = (name, from, to, comment) => ({
  name,
  comment,
  severity: 'error',
  from: { path: under(from) },
  to: { path: under(to) },
});

const climbing = levels.map((folders, i) => {
  const above = [...levels.slice(i + 1).flat(), ...engines, 'scenarios', 'theorems', ...tops];
  return never(
    `${folders.at(-1)}-climbs`,
    folders,
    above,
    `${folders.join(', ')} know nothing of what is built on them`,
  );
});

module.exports = {
  forbidden: [
    ...climbing,
    ...rooms
      .slice(0, -1)
      .map((room, i) =>
        never(
          `${room.slice(4)}-climbs`,
          [room],
          [...rooms.slice(i + 1), 'src/worstCase'],
          `${room} comes before these`,
        ),
      ),
    {
      ...never('engine-knows-leaves', engines, [...leaves, ...tops], 'an engine is handed leaves and imports none'),
      // Proofs tell the methods of this library, which may be made of several texts, from those of others.
      from: { path: under(engines), pathNot: '^src/proof/ownText[.]ts$' },
    },
    never(
      'scenario-climbs',
      ['scenarios'],
      ['src/methods', 'src/measures', 'src/assumptions', ...engines, 'theorems', ...tops],
      'a scenario is a problem: what is tried on it is not its business',
    ),
    {
      name: 'plots-are-handed-data',
      comment: 'a figure is made of plain data: of the engine it knows types only, and Greek letters',
      severity: 'error',
      from: { path: '^src/plots/' },
      to: { pathNot: '^src/plots/|^src/core/greek[.]ts$', dependencyTypesNot: ['type-only'] },
    },
    {
      ...never(
        'live-climbs',
        ['src/live'],
        [...leaves, ...tops],
        'a session is handed its leaves, by its worker and what that brings',
      ),
      from: { path: '^src/live/', pathNot: '^src/live/(worker|ownTheorem)[.]ts$' },
      to: { path: under([...leaves, ...tops.filter((folder) => folder !== 'src/live')]) },
    },
    {
      name: 'page-holds-no-engine',
      comment: 'the page of a report draws what it is handed, and asks the worker for more',
      severity: 'error',
      from: { path: '^src/report/app/' },
      to: { path: under([...engines, 'src/handbook', ...leaves]), dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'lists-read-no-theorem',
      comment: 'the list and the search are there at once, on the page too: the build reads the theorems for them',
      severity: 'error',
      from: { path: '^src/cli/(list|names|handbook)[.]ts$|^src/search/(?!findables|claims|basic)' },
      to: {
        path: under([
          ...engines,
          ...leaves,
          'src/handbook',
          'src/cli/listEntry',
          'src/cli/open',
          'src/search/findables',
        ]),
        dependencyTypesNot: ['type-only', 'dynamic-import'],
      },
    },
    {
      name: 'formulas-are-found-from-numbers',
      comment: 'what finds a formula knows nothing of theorems: proofs look for formulas too',
      severity: 'error',
      from: { path: '^src/questions/finder/' },
      to: { pathNot: '^src/(questions/finder|mathematics|core)/' },
    },
    never('theorem-climbs', ['theorems'], [...engines, ...tops], 'a theorem states; it does not check'),
    {
      name: 'methods-and-measures-apart',
      comment: 'a method does not know how it is measured, nor a measure what it measures',
      severity: 'error',
      from: { path: '^src/(methods|measures)/(?!index\\.generated)' },
      to: { path: '^src/(methods|measures)/', pathNot: '^src/$1/' },
    },
    {
      name: 'only-the-command-line-is-node',
      comment: 'everything else runs in a browser worker',
      severity: 'error',
      from: {
        path: '^(src|theorems|scenarios)/',
        pathNot:
          '^src/(cli|mcp|build)/|^src/outside/(process|program|thread|waiting)\\.ts$|^src/(vitest|notebook)\\.ts$',
      },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'mathematics-comes-first',
      comment: 'a text is read before anything is known of problems, methods and runs',
      severity: 'error',
      from: { path: '^src/mathematics/' },
      to: {
        pathNot: '^src/mathematics/|^src/core/(arithmetic|dimension|errors|greek|letters|notation|suggestions)[.]ts$',
      },
    },
    {
      name: 'verification-stands-alone',
      comment: 'what verifies a certificate shares no code with what found it',
      severity: 'error',
      from: { path: `^src/worstCase/certificate/${verifiers}` },
      to: { pathNot: `^src/worstCase/certificate/${verifiers}` },
    },
    {
      name: 'proof-files-are-checked-apart',
      comment: 'what checks a proof file shares no code with the engine that found the proof',
      severity: 'error',
      from: { path: '^src/proof/checker/' },
      to: { pathNot: '^src/proof/checker/' },
    },
    {
      name: 'no-circles',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    { name: 'not-found', severity: 'error', from: { pathNot: '^src/cli/templates/' }, to: { couldNotResolve: true } },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '^dist/|^src/cli/templates/' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'test/tsconfig.json' },
    enhancedResolveOptions: {
      extensions: ['.ts', '.tsx', '.mjs', '.js', '.json'],
      exportsFields: ['exports'],
      conditionNames: ['import', 'default', 'types'],
    },
  },
};
