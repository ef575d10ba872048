/**
 * Checks proofs of the handbook with Lean, one after the other, and fails if Lean rejects one.
 *
 * `npm run test:external -- lean` checks three random proofs. Or give id prefixes, `--all`, or `--changed` for the
 * proofs whose record in scenarios/survey/results/lean.json is out of date. `--write` stores each result at once, so an
 * interrupted run resumes.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { library } from '../../src/api/handbook.ts';
import { checkWithLean, compilePrelude } from '../../src/api/node/lean.ts';
import { leanFile } from '../../src/engines/proofs/lean/file.ts';
import { exportClaim, isCurrent, type LeanRecord, provedClaims } from '../../src/engines/proofs/lean/records.ts';

const SAMPLE_SIZE = 3;
const FLAGS = ['--all', '--changed', '--write'];
const STATUSES = { checked: 'accepted', refused: 'rejected', 'not checked': 'unfinished' } as const;
const PATH = new URL('../../scenarios/survey/results/lean.json', import.meta.url);

function fail(problem: string): never {
  console.error(`npm run test:external -- lean: ${problem}`);
  process.exit(2);
}

/** Returns the processor time of the finished child processes on Linux, and the wall-clock time elsewhere. */
function clock() {
  if (process.platform !== 'linux') return performance.now() / 1000;
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ');
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

function check({ id, claim, text, digest, reason }: ReturnType<typeof exportClaim>): LeanRecord {
  if (!text) return { id, claim, status: 'not exported', reason };
  const prelude = compilePrelude({ onProgress: ({ message }) => console.error(message) });
  if ('why' in prelude) fail(prelude.why);
  const started = clock();
  const answer = checkWithLean(leanFile(text));
  const { status } = answer;
  const why = 'why' in answer ? answer.why : undefined;
  const seconds = Math.ceil(clock() - started);
  const explanation = status === 'not checked' ? `Lean was stopped after ${seconds} s of processor time` : why;
  return { id, claim, status: STATUSES[status], reason: explanation, seconds, digest };
}

const args = process.argv.slice(2);
const [all, changed, write] = FLAGS.map((flag) => args.includes(flag));
const prefixes = args.filter((arg) => !FLAGS.includes(arg));
const claims = provedClaims(library.theorems);
const unknown = prefixes.find((prefix) => !claims.some(({ id }) => id.startsWith(prefix)));
if (unknown) fail(`expected ${FLAGS.join(', ')} or the id of a theorem with a proof, got ${unknown}`);

const label = ({ id, claim }: Pick<LeanRecord, 'id' | 'claim'>) => `${id}${claim > 0 ? `, claim ${claim + 1}` : ''}`;
const stored: LeanRecord[] = JSON.parse(readFileSync(PATH, 'utf8'));
const records = new Map(stored.map((record) => [label(record), record]));

function select() {
  if (prefixes.length > 0) return claims.filter(({ id }) => prefixes.some((prefix) => id.startsWith(prefix)));
  if (all || changed) return claims;
  const accepted = claims.filter((claim) => records.get(label(claim))?.status === 'accepted');
  return Array.from({ length: SAMPLE_SIZE }, () => accepted.splice(Math.random() * accepted.length, 1)).flat();
}

/** Writes one record per line, and drops those of claims that have no proof any more. */
function save() {
  const lines = claims.flatMap((claim) => records.get(label(claim)) ?? []).map((record) => JSON.stringify(record));
  if (write) writeFileSync(PATH, `[\n${lines.join(',\n')}\n]\n`);
}

let hasFailed = false;
for (const { id, claim } of select()) {
  const exported = exportClaim(id, library.theorems[id], claim);
  // The record of a claim that was only renamed or moved is still valid.
  const current =
    changed && [records.get(label(exported)) ?? [], stored].flat().find((record) => isCurrent(record, exported));
  const record = current ? { ...current, id, claim } : check(exported);
  const { status, reason, seconds } = record;
  if (!current)
    console.log(`${label(record)}: ${status}${seconds ? ` in ${seconds} s` : ''}${reason ? `: ${reason}` : ''}`);
  hasFailed ||= status === 'rejected' || (status !== 'accepted' && records.get(label(record))?.status === 'accepted');
  records.set(label(record), record);
  save();
}
const total = (status: string) =>
  `${claims.filter((claim) => records.get(label(claim))!.status === status).length} ${status}`;
if ((all || changed) && prefixes.length === 0)
  console.log([...Object.values(STATUSES), 'not exported'].map(total).join(', '));
process.exit(hasFailed ? 1 : 0);
