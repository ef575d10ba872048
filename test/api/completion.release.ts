/** Asks the TypeScript language service what an editor would complete. */
import ts from 'typescript';
import { expect, it } from 'vitest';
import { options, pathOf } from './publicApi.ts';

/** The cursor is at the bar. */
const CASES = [
  ["loadTheorem('|')", 'gd/pl-linear'],
  ["check('|')", 'gd/pl-linear'],
  ["reproduce('|')", 'gd/pl-linear'],
  ["property('|')", 'gd/pl-linear'],
  ["problems('|')", 'gd/pl-linear'],
  ["problems(['|'])", 'smooth(L)'],
  ["Problem.fromScenario('|')", 'convex/huber'],
  ["reproduce('gd:pl', { measure: '|' })", 'dist'],
  ['heavyBall({ | })', 'beta'],
  ["loadMethod('|')", 'heavyBall'],
  ["loadMethod('heavyBall').at({ | })", 'beta'],
  ["expect(0).toMatchIterates('|')", 'heavyBall'],
  ["expect(0).toMatchIterates('heavyBall', { set: { | } })", 'beta'],
  ["expect(0).toMeetBound('|')", 'gd/pl-linear'],
  ["expect(0).toMeetBound(() => 1, { assumes: ['|'], measure: 'gap' })", 'smooth(L)'],
  ["expect(0).toMeetBound(({ | }) => 1, { assumes: ['smooth(M)'], measure: 'gap' })", 'M'],
];

const file = pathOf('test/api/editor.ts');
const text = [
  "import { expect } from 'vitest';",
  "import { problems, property } from '../../src/fast-check.ts';",
  "import { check, loadMethod, loadTheorem, Problem, reproduce, theorem } from '../../src/index.ts';",
  "import { heavyBall } from '../../src/methods.ts';",
  "import '../../src/vitest.ts';",
  ...CASES.map(([line]) => `${line.replace('|', '')};`),
  "theorem({ asumes: ['convex'], method: heavyBall, claim: 'gap <= 1' });",
].join('\n');

const service = ts.createLanguageService({
  ...ts.sys,
  useCaseSensitiveFileNames: () => true,
  getCompilationSettings: () => options,
  getDefaultLibFileName: ts.getDefaultLibFilePath,
  getScriptFileNames: () => [file],
  getScriptVersion: () => '1',
  getScriptSnapshot: (path) => ts.ScriptSnapshot.fromString(path === file ? text : (ts.sys.readFile(path) ?? '')),
});

it.each(CASES)('completes %s with %s', (line, expected) => {
  const position = text.indexOf(line.replace('|', '')) + line.indexOf('|');
  const entries = service.getCompletionsAtPosition(file, position, {})?.entries ?? [];
  expect(entries.map(({ name }) => name)).toContain(expected);
});

it('names a misspelled field of a theorem', () => {
  const errors = service.getSemanticDiagnostics(file).filter(({ start }) => start === text.indexOf('asumes'));
  expect(errors.map(({ messageText }) => messageText)).toEqual([expect.stringMatching(/'asumes'.*'assumes'\?$/)]);
});
