/**
 * The timed program of bench/questions/index.ts. It answers questions one by one, appends each result to a file, and
 * prints all as JSON.
 */
import { appendFileSync } from 'node:fs';
import { BoundlabError, UnsupportedError } from '../../src/common/errors.ts';
import type { Answer } from '../../src/engines/inference/answer.ts';
import { answering } from '../../src/engines/inference/answering.ts';
import { cached } from '../../src/engines/inference/cache.ts';
import { certified, proved } from '../../src/engines/inference/confirm.ts';
import { openQuestions } from '../../src/engines/inference/open.ts';
import { comparePublished } from '../../src/engines/inference/published.ts';
import { type Question, questionOf } from '../../src/engines/inference/query.ts';
import { theoremFromJson } from '../../src/model/reader/json.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { OWN_QUESTIONS, randomQuestion, SCHEDULE, TO_PROVE } from '../../test/engines/inference/questionSets.ts';
import { statedExample } from '../../test/engines/pep/examples/example.ts';
import { FAMILIES } from '../../test/engines/pep/examples/index.ts';
import { library } from '../../test/support/library.ts';
import { ratioAtNewPoint } from '../../test/support/ratioAtNewPoint.ts';
import { clock, linesOf, TimedWork } from './questionsCache.ts';

/** The result of a question. */
export interface AskedTheorem extends Partial<Omit<Answer, 'status'>> {
  readonly id: string;
  readonly status: Answer['status'] | 'too slow' | 'no worst case';
  /** Whether the published bound is exact at all tested values. */
  readonly isTight?: boolean;
  readonly worstCases?: number;
  /** Processor time of the answer, without certificate and proof. */
  readonly seconds?: number;
  /** The ratio of the inferred bound to the worst case at values that it was not fitted to, by horizon. */
  readonly fresh?: Readonly<Record<number, number>>;
}

/**
 * A set of questions: handbook theorems, our own questions, PEPit's examples with exact bounds, theorems without their
 * proofs, optimal schedules, or random questions.
 */
export interface AskedSeries {
  readonly of:
    | { readonly words: readonly string[] }
    | 'own'
    | 'examples'
    | 'unproved'
    | 'schedules'
    | { readonly random: number };
  /** The file of answers, one per line. */
  readonly file: string;
  /** The folder of solved PEPs, with one file per question. */
  readonly solved: string;
  /** The time limit for a formula, and for a proof. With the limit 0, no proof is searched for. */
  readonly seconds: number;
  readonly proofSeconds: number;
}

const TIGHT = 2e-6;
const SCHEDULE_STEPS = 10;
const FRESH_STEPS = [1, 4, 10];

const series = JSON.parse(process.argv[2]) as AskedSeries;

/** @param index - Selects the values at which the formula is validated. */
function answerQuestion(id: string, question: Question, index: number): AskedTheorem {
  const cache = new TimedWork(series.solved, id);
  const slack: number[] = [];
  const work = answering(question, { cache });
  let next = work.next();
  for (; !next.done && cache.seconds < series.seconds; next = work.next()) slack.push(next.value.slack!);
  if (next.done && next.value.values.length === 0) return { id, status: 'no worst case' };
  const isTight = slack.every((ratio) => Math.abs(ratio - 1) < TIGHT);
  const about = { isTight, worstCases: slack.length, seconds: cache.seconds };
  if (!next.done) return { id, ...about, status: 'too slow' };
  const found = comparePublished(question, next.value);
  const fresh = FRESH_STEPS.flatMap((k, i) => {
    const place = FRESH_STEPS.length * index + i;
    const { ratio } = cached(cache, [found.bound, found.where, k, place], () => ({
      ratio: ratioAtNewPoint(question, found, k, place),
    }));
    return ratio === undefined ? [] : [[k, ratio]];
  });
  const { status, checked } = cached(cache, [found.bound, found.where], () => ({
    ...certified(question, found),
    values: [],
  }));
  return { ...found, id, status, checked, values: [], ...about, fresh: Object.fromEntries(fresh) };
}

/** Whether a formula is still to be proved. */
const isOpen = (theorem: AskedTheorem): theorem is AskedTheorem & Answer =>
  theorem.bound !== undefined && theorem.status !== 'proved' && theorem.unproved === undefined;

function withProof(question: Question, found: Answer): Answer {
  const end = clock() + series.proofSeconds;
  const report = (): void => {
    if (clock() > end) throw new UnsupportedError(`none was found in ${series.proofSeconds} s`);
  };
  return { ...proved(question, found, report), proof: undefined };
}

function questions(of: Exclude<AskedSeries['of'], 'schedules'>): (readonly [id: string, () => TheoremUnderTest])[] {
  if (of === 'examples')
    return Object.entries(FAMILIES).flatMap(([family, all]) =>
      Object.entries(all)
        .filter(([, { found, tooStrong }]) => found === undefined && tooStrong === undefined)
        .map(([name, example]) => [`${family}/${name}`, () => statedExample(name, example)] as const),
    );
  if (of === 'unproved')
    return TO_PROVE.map((id) => {
      const stated = library.theorems[id];
      const claims = stated.claims.map((claim) => ({ ...claim, proof: undefined }));
      return [id, () => theoremUnderTest(id, { ...stated, claims }, library)];
    });
  if (of !== 'own' && 'words' in of)
    return Object.keys(library.theorems)
      .filter((id) => of.words.some((word) => id.includes(word)))
      .map((id) => [id, () => theoremUnderTest(id, library.theorems[id], library)]);
  const texts = of === 'own' ? OWN_QUESTIONS : Array.from({ length: of.random }, (_, i) => randomQuestion(i));
  return texts.map((text) => {
    const id = JSON.stringify(text);
    return [id, () => theoremUnderTest(id, theoremFromJson(text), library)];
  });
}

const cache = new Map(linesOf<AskedTheorem>(series.file).map((theorem) => [theorem.id, theorem]));

/** Appends a result. A later line about the same question replaces an earlier one. */
function keep(outcome: AskedTheorem): AskedTheorem {
  cache.set(outcome.id, outcome);
  appendFileSync(series.file, `${JSON.stringify(outcome)}\n`);
  return outcome;
}

/** Optimizes the step sizes for each horizon, and returns the worst cases and the times. */
function schedules(): AskedTheorem[] {
  const underTest = theoremUnderTest('schedule', theoremFromJson(SCHEDULE), library);
  const cache = new TimedWork(series.solved, 'schedule');
  const question = openQuestions(underTest).next().value!;
  const all: AskedTheorem[] = [];
  let before = 0;
  for (const found of answering(question, { steps: SCHEDULE_STEPS, cache })) {
    all.push({ id: String(found.k), status: 'none', values: [found], seconds: cache.seconds - before });
    before = cache.seconds;
  }
  return all;
}

function outcomeOf([id, stated]: readonly [string, () => TheoremUnderTest], index: number): AskedTheorem {
  const question = (): Question => questionOf(stated(), 0);
  try {
    const before = cache.get(id);
    // A question that ran out of time is tried again if the limit is now higher.
    const isDone = before && (before.status !== 'too slow' || before.seconds! >= series.seconds);
    const outcome = isDone ? before : keep(answerQuestion(id, question(), index));
    return series.proofSeconds > 0 && isOpen(outcome) ? keep(withProof(question(), outcome)) : outcome;
  } catch (error) {
    if (!(error instanceof UnsupportedError || error instanceof BoundlabError)) throw error;
    return keep({ id, status: 'no worst case', why: error.message });
  }
}

const { of } = series;
console.log(JSON.stringify(of === 'schedules' ? schedules() : questions(of).map(outcomeOf)));
