import { InstanceError, UnsupportedError } from '../../common/errors.js';
import { didYouMean } from '../../common/suggestions.js';
import type { Answer } from '../../inference/answer.js';
import { answering } from '../../inference/answering.js';
import type { BestSchedule } from '../../inference/bestSchedule.js';
import type { KeptWork } from '../../inference/cache.js';
import { certified, proved } from '../../inference/confirm.js';
import { openQuestions } from '../../inference/open.js';
import type { Question } from '../../inference/query.js';
import { hasChoice, isQuestion } from '../../inference/unknown.js';
import { rangeText } from '../../inference/valid.js';
import type { AskedValue } from '../../inference/values.js';
import { spoken } from '../../simulation/describe.js';
import { type Subject, subject } from '../../simulation/experiment.js';
import type { Theorem } from '../../simulation/theorem.js';
import type { Telling } from '../inlineTheorem.js';
import { calledOf, open, selectOne } from '../loadTheoremFiles.js';
import { KeptFile } from '../resultLog.js';
import { sourceOf } from '../results.js';
import { stderr, stdout } from '../streams.js';
import { bold, shortNumber } from '../table.js';
import { EXIT, UsageError } from '../usage.js';
import { writeAnswer } from '../writeAnswer.js';

interface Options extends Telling {
  readonly claimIndex?: number;
  /** A ? asks for the best value of a parameter. */
  readonly set?: Readonly<Record<string, number | '?'>>;
  /** Whether a proof is looked for. */
  readonly proof?: boolean;
  /** Whether what is found goes into the theorem's file. */
  readonly write?: boolean;
  /** The most steps of a schedule. */
  readonly steps?: number;
  /** A folder that keeps the worst cases. */
  readonly out?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/** Answers what a theorem leaves open; of one that leaves nothing open, whether its bound can be better. */
export async function ask([argument, ...files]: string[], options: Options): Promise<number> {
  const opened = await open([argument, ...files], options.said);
  const selected = selectOne(opened, argument);
  const { id } = selected;
  const theorem = withAsked(selected.theorem, id, options.set);
  const path = options.said ? undefined : opened.calls.get(id)?.split('#')[0];
  if (options.write && (!path || !isQuestion(theorem)))
    throw new UsageError({
      where: '--write',
      expected: 'the path of a theorem file with a ? in it',
      received: `"${argument}"`,
    });
  if (options.steps !== undefined && !hasChoice(theorem))
    throw new UsageError({
      where: '--steps',
      expected: 'a question for a schedule (?_k) or for several parameters',
      received: `"${argument}"`,
    });
  const kept =
    options.out === undefined ? undefined : new KeptFile(options.out, [sourceOf(opened.files), id, options.set]);
  if (kept?.size && !options.quiet) stderr().write(`Resuming: ${kept.size} results are in ${options.out}.\n`);
  const about = subject(id, theorem, opened.library);
  const answers = answerAll(about, calledOf(opened, id), options, kept);
  if (options.write)
    for (const answer of answers.filter(({ found }) => found !== undefined))
      writeAnswer(path!, answer, answer.bound === undefined ? undefined : theorem.claims[answer.claim]);
  return answers.every(({ status }) => status !== 'none') ? EXIT.asExpected : EXIT.inconclusive;
}

/** A theorem that leaves the parameters open that are asked for. */
function withAsked(theorem: Theorem, id: string, set: Options['set'] = {}): Theorem {
  const asked = Object.keys(set).filter((name) => set[name] === '?');
  const known = Object.keys(theorem.parameters);
  const strange = asked.find((name) => !known.includes(name));
  if (strange !== undefined)
    throw new InstanceError({
      where: `theorem ${id}`,
      expected: `a parameter: ${known.join(', ') || 'it has none'}`,
      received: `"${strange}"`,
      advice: didYouMean(strange, known),
    });
  const open = Object.fromEntries(asked.map((name) => [name, { kind: 'formula', formula: '?' } as const]));
  return asked.length > 0 ? { ...theorem, parameters: { ...theorem.parameters, ...open } } : theorem;
}

/** A question that no worst case answers is one that can't be asked. */
function answerable<T>(id: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
    throw new InstanceError({
      where: `question of ${id}`,
      expected: 'a theorem that has exact worst cases',
      received: `one without: ${error.message}`,
    });
  }
}

/**
 * Answers and prints each question of a theorem.
 *
 * @param called  what the command line calls it
 */
export function answerAll(about: Subject, called: string, options: Options, kept?: KeptWork): Answer[] {
  return answerable(about.id, () => answerInOrder(about, called, options, kept));
}

function answerInOrder(about: Subject, called: string, options: Options, kept?: KeptWork): Answer[] {
  const answers: Answer[] = [];
  const questions = openQuestions(about, options.claimIndex);
  for (let next = questions.next(); !next.done; next = questions.next(answers.at(-1)!)) {
    if (answers.length > 0 && !options.json) stdout().write('\n');
    const answer = answered(next.value, called, options, kept);
    if (options.json) stdout().write(`${JSON.stringify(answer)}\n`);
    answers.push(answer);
  }
  return answers;
}

/** Prints what is known as soon as it is. */
function answered(
  question: Question,
  called: string,
  { set, steps, proof = true, write, json, quiet, said }: Options,
  kept?: KeptWork,
): Answer {
  const tell = (line: string): void => void (quiet || json || stderr().write(`  ${line}\n`));
  const print = (lines: readonly string[]): void =>
    void (json || stdout().write(lines.map((line) => `${line}\n`).join('')));
  const values = Object.entries(set ?? {}).filter((one): one is [string, number] => one[1] !== '?');
  const work = answering(question, { symbols: Object.fromEntries(values), steps, kept });
  let next = work.next();
  for (; !next.done; next = work.next()) tell(valueText(next.value));
  const fitting = next.value;
  print(fittingLines(fitting));
  if (fitting.bound === undefined) return fitting;
  const checked = certified(question, fitting, called);
  print(checkedLines(checked));
  if (!proof) return checked;
  const answer = proved(question, checked, tell);
  print([proofLine(answer)]);
  if (question.published === undefined && !write && !said)
    print(['             --write puts the claim into the file, and its proof if there is one']);
  return answer;
}

const placeText = (at: Readonly<Record<string, number>>): string =>
  Object.entries(at)
    .map(([name, x]) => `${name} = ${shortNumber(x)}`)
    .join(', ');

const valueText = ({ k, at, value }: AskedValue): string =>
  `${shortNumber(value, 8).padEnd(12)} ${placeText({ k, ...at })}`;

/** Values that differ in k only. */
function numbersText(numbers: readonly AskedValue[]): string {
  const all = numbers.map(({ k, value }) => `${shortNumber(value, 7)} (k = ${k})`);
  return `${all.join(', ')} at ${placeText(numbers[0].at)}`;
}

const worstCases = (count: number): string => `${count} exact worst case${count === 1 ? '' : 's'}`;

function fittingLines(answer: Answer): string[] {
  const { found, letters = {}, where, why, points = 0, tests = 0, asked, published, values, relaxed } = answer;
  const { numbers = [], above, bound, eachStep, schedules, simpler } = answer;
  const times = published && shortNumber(published.slack, 3);
  const isBest = found !== undefined && bound === undefined;
  const kept = schedules
    ? `the best choices that were found for 1 to ${schedules.length} steps`
    : isBest
      ? `the best value at ${points} places`
      : relaxed
        ? `${values.length} upper limits of the worst case`
        : worstCases(found ? points : values.length);
  return [
    found ? `${bold(spoken(found))}${where ? `   for ${rangeText(where)}` : ''}` : `no formula: ${why}`,
    ...Object.entries(letters).map(([name, says]) => `${`  ${name}`.padEnd(13)}${says}`),
    ...(simpler
      ? [
          `             so few make the method a simpler one: ask with --set ${simpler.map((name) => `${name}=2`).join(' ')}`,
        ]
      : []),
    ...(published
      ? [`published    ${published.bound}, ${times === '1' ? 'which is the same' : `up to ${times} times as much`}`]
      : []),
    found ? `fits         ${kept}, ${tests} of them only to test it; that is no proof` : `asked        ${kept}`,
    ...(relaxed ? [`             ${relaxed}`] : []),
    ...(eachStep ? [`             at each k ? could be ${eachStep}: this is the least that is enough for all`] : []),
    ...(schedules ? scheduleLines(schedules) : []),
    ...(values.length > 0 ? [`asked at     ${rangeText(asked)}`] : []),
    ...(numbers.length > 0 && !schedules ? [`numbers      ${numbersText(numbers)}`] : []),
    ...(above
      ? [
          `above them   ${above.formula}, at most ${shortNumber(above.slack, 4)} times as much up to k = ${numbers.at(-1)!.k}`,
        ]
      : []),
  ];
}

/** What each schedule guarantees, and its steps. */
const scheduleLines = (schedules: readonly BestSchedule[]): string[] =>
  schedules.map(({ steps, value, letters }) => {
    const listed = (all: readonly number[]): string => all.map((step) => shortNumber(step, 5)).join(', ');
    const by = letters ? Object.entries(letters).map(([name, all]) => `${name} = ${listed(all)}`) : [listed(steps)];
    return `${`  T = ${steps.length}`.padEnd(13)}${shortNumber(value, 6).padEnd(12)} by ${by.join('; ')}`;
  });

function checkedLines({ status, checked }: Answer): string[] {
  if (!checked) return [];
  const { k, at, attained, bounded } = checked;
  const place = placeText({ k, ...at });
  return [
    ...(attained
      ? [`attained     by a function of dimension ${attained.dimension}, at ${place}`]
      : [`attained     not shown: no function was run that attains it at ${place}`]),
    ...(attained?.replay ? [`             ${attained.replay}`] : []),
    status === 'certified'
      ? 'certified    there: no function is worse, checked in exact arithmetic'
      : bounded
        ? 'bounded      there: no function is worse, checked in exact arithmetic'
        : 'not certified',
  ];
}

const proofLine = ({ region, unproved }: Answer): string =>
  region ? `proved       for ${region.join(', ')}, in any dimension` : `not proved   ${unproved}`;
