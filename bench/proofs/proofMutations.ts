/**
 * Changes constants, signs and conditions of the ordinary theorems at random, and looks for a false proof:
 * `npm run bench -- proof-mutations [SEED] [CHANGES]`. Each change gets the proof of the original, and the search of
 * `check`. If either succeeds, the searches for a counterexample judge the changed theorem.
 */

import { library } from '../../src/api/handbook.ts';
import { BoundlabError } from '../../src/common/errors.ts';
import { check } from '../../src/engines/check/check.ts';
import { proofStage } from '../../src/engines/check/proofStage.ts';
import { checkClaim, proveClaim } from '../../src/engines/proofs/prove.ts';
import type { Proof } from '../../src/model/definitions/proof.ts';
import type { Theorem } from '../../src/model/definitions/theorem.ts';
import { theoremFromJson } from '../../src/model/reader/json.ts';
import { DEVELOPMENT_SET } from '../../test/engines/proofs/search/developmentSet.ts';
import { INDEPENDENT_SET } from '../../test/engines/proofs/search/independentSet.ts';
import { type Statement, statementOf } from '../../test/engines/proofs/search/ordinaryTheorem.ts';

const [seed = 1, changes = 4] = process.argv.slice(2).map(Number);

let state = seed;

function pick<T>(options: readonly T[]): T {
  state = (state * 48271) % 2147483647;
  return options[(state >> 4) % options.length];
}

const FACTORS = ['0.1', '0.5', '0.9', '1.1', '2', '10'];

/** Replaces one match of a pattern. */
function changeText(text: string, pattern: RegExp, by: (match: string) => string): string {
  const matches = [...text.matchAll(pattern)];
  if (matches.length === 0) return text;
  const match = pick(matches);
  return text.slice(0, match.index) + by(match[0]) + text.slice(match.index + match[0].length);
}

const CHANGES: readonly ((text: string) => string)[] = [
  (text) =>
    changeText(text, /\b(L|eta|mu|rho|beta|Delta|c|sigma|D)\b(?! =|\()/g, (name) => `(${pick(FACTORS)}*${name})`),
  (text) => changeText(text, /(?<![\w^{,.]|k \+ )[1-9]\d*\b(?!\.)/g, (number) => `(${pick(FACTORS)}*${number})`),
  (text) => changeText(text, / [+-] (?!1\}|f\*|x\*)/g, (sign) => (sign === ' + ' ? ' - ' : ' + ')),
  (text) => changeText(text, /\b(min|max)\(/g, (name) => (name === 'min(' ? 'max(' : 'min(')),
  (text) => changeText(text, /xi_\{2/g, () => 'xi_{1'),
];

function changed(original: Statement): Statement {
  const { method, where, claim } = original;
  const change = pick(CHANGES);
  const i = pick([...where.keys()]);
  const [left, right] = claim.split(/(?<= <= )/);
  const candidate = pick<Statement>([
    { ...original, claim: left + change(right) },
    { ...original, claim: left + change(right) },
    { ...original, where: where.with(i, change(where[i])) },
    { ...original, where: where.with(-1, change(where.at(-1)!)) },
    { ...original, where: where.toSpliced(i, 1) },
    { ...original, method: change(method) },
  ]);
  return JSON.stringify(candidate) === JSON.stringify(original) ? changed(original) : candidate;
}

/** Returns undefined if the change has made the text invalid. */
function read(statement: Statement): Theorem | undefined {
  try {
    return theoremFromJson(statement);
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

function judge(statement: Statement, proof: Proof): string {
  const theorem = read(statement);
  if (!theorem) return 'refused';
  const isProved =
    checkClaim(theorem, { ...theorem.claims[0], proof }).status === 'proved' ||
    proofStage(theorem, [0]).outcome === 'holds';
  if (!isProved) return 'not proved';
  return `proved, ${check('changed', theorem, library, { quick: true, skip: ['proof'], seed }).verdict}`;
}

const counts = new Map<string, number>();
for (const [name, ordinary] of Object.entries({ ...DEVELOPMENT_SET, ...INDEPENDENT_SET })) {
  const original = statementOf(ordinary);
  const theorem = theoremFromJson(original);
  const { proof } = proveClaim(theorem, theorem.claims[0], { work: 3e8, simplify: false, partial: false });
  for (let i = 0; proof && i < changes; i++) {
    const statement = changed(original);
    const outcome = judge(statement, proof);
    counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
    const fields = (['method', 'where', 'claim'] as const)
      .map((field) => String(statement[field]))
      .filter((text) => !Object.values(original).map(String).includes(text));
    console.log(`${name.padEnd(28)} ${outcome.padEnd(22)} ${fields.join('; ')}`);
  }
}
console.log([...counts].map(([outcome, count]) => `${count} ${outcome}`).join('; '));
if (counts.has('proved, violated')) process.exitCode = 1;
