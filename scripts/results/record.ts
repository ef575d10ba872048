/**
 * `npm run record -- ID...`: stores the results of new or changed theorems, updates what is generated from them, and tests
 * the requirements of the handbook.
 */
import { spawnSync } from 'node:child_process';
import { library } from '../../src/api/handbook.js';
import { listPositions } from '../../src/api/survey/rows.js';
import type { Theorem } from '../../src/model/definitions/theorem.js';

const ids = process.argv.slice(2);
const missing = ids.filter((id) => !library.theorems[id]);
if (ids.length === 0 || missing.length > 0) {
  const problem = ids.length === 0 ? 'no theorem is given' : `there is no file theorems/${missing[0]}.ts`;
  console.error(`error: ${problem}\n  hint: Give the ids of theorems, as in npm run record -- gd/pl-linear.`);
  process.exit(2);
}

const having = (test: (theorem: Theorem) => unknown): string[] => ids.filter((id) => test(library.theorems[id]));

const inSurvey = ids.filter((id) => listPositions().some((position) => position.id === id));
const withErrata = having(({ claims }) => claims.some(({ expected }) => expected === 'violated'));
const withProof = having(({ claims }) => claims.some(({ proof }) => proof));

const script = (...args: string[]): string[] => ['run', '-s', ...args];

/** Each step has the theorems that need it, and the arguments of npm. */
const steps: readonly (readonly [name: string, ids: readonly string[], args: readonly string[]])[] = [
  ['the recording', ids, script('recording', '--', '--write', ...ids)],
  ["the survey's results", inSurvey, script('survey:store')],
  ['the page of errata', withErrata, script('reference')],
  ['the results of Lean', withProof, script('test:external', '--', 'lean', '--changed', '--write')],
  ['the requirements of the handbook', ids, ['exec', '--', 'vitest', 'run', 'test/handbook/core.slow.ts']],
];

const failed = steps.filter(([name, needing, args]) => {
  if (needing.length === 0) return false;
  console.log(`\n${name}: npm ${args.join(' ')}`);
  return spawnSync('npm', args, { stdio: 'inherit' }).status !== 0;
});
if (failed.length > 0) console.error(`\nfailed: ${failed.map(([name]) => name).join(', ')}`);
process.exitCode = Number(failed.length > 0);
