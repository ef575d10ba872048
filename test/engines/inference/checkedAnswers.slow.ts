/** Each formula that `ask` finds for our examples and benchmarks must pass `check`, exactly as it is printed. */

import { expect, it } from 'vitest';
import { type AskResult, ask } from '../../../src/api/ask.ts';
import { type TheoremJson, theoremFromJson } from '../../../src/model/reader/json.ts';
import { QUESTIONS } from '../../../src/web/app/ask/examples.ts';
import { oneIn } from '../../support/tiers.ts';
import { verdictWithoutSearch } from '../../support/verdictWithoutSearch.ts';
import { OWN_QUESTIONS, QUESTIONS_TO_PROVE } from './questionSets.ts';

const ofPage = Object.values(QUESTIONS)
  .filter(({ claim }) => !claim.includes('O('))
  .map(({ assumes, method, claim }) => ({ assumes: assumes.split('\n'), method, claim }));
// An argmin of f has no PEP unless the theorem assumes `proximable`.
const ofBenchmarks = ([...OWN_QUESTIONS, ...Object.values(QUESTIONS_TO_PROVE)] as TheoremJson[]).map((question) =>
  String(question.method).includes('argmin')
    ? { ...question, assumes: [...question.assumes!, 'proximable'] }
    : question,
);

/** Types the answers into their question, with the ranges that are printed after them. */
function answered(question: TheoremJson, answers: readonly AskResult[]): TheoremJson {
  const { result, when, where = {}, sums = {} } = answers.at(-1)!;
  const ranges = Object.entries(where).map(([name, [low, high]]) => `${low} <= ${name} and ${name} <= ${high}`);
  const [step] = answers.flatMap(({ bound, formula }) => (bound === undefined && formula) || []);
  const definitions = Object.entries(sums).map(([name, term]) => `${name} = sum_{j<k} (${term})`);
  return {
    ...question,
    method: (question.method as string).replace('?', `(${step})`),
    where: definitions,
    claim: [result, ...ranges].reduce((claim, range, i) => `${claim} ${when || i > 1 ? 'and' : 'when'} ${range}`),
  };
}

it.each(
  oneIn(
    4,
    [...ofPage, ...oneIn(6, ofBenchmarks)].map((question) => ({
      ...question,
      method: [question.method].flat().join('; '),
    })),
  ),
)('passes the answer to $claim for $method', (question) => {
  const answers = ask(theoremFromJson(question), { proof: false });
  const { result, symbols = {}, sums = {} } = answers.at(-1)!;
  // A symbol that the answer describes in words cannot be typed.
  if (result === undefined || Object.keys(symbols).some((name) => !(name in sums))) return;
  expect(verdictWithoutSearch(theoremFromJson(answered(question, answers))), result).toBe('holds');
});

it('is refuted at k = 0 without its condition', () => {
  const question = ofPage.find(({ method }) => method.includes('x-'))!;
  const [{ result, when }] = ask(theoremFromJson(question), { proof: false });
  expect(when).toBe('k >= 1');
  const claim = result!.replace(` when ${when}`, '');
  expect(verdictWithoutSearch(theoremFromJson({ ...question, claim }))).toBe('violated');
});
