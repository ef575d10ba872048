/**
 * Answers the requests of the Ask page with the use cases of the command line.
 *
 * The page sends its form once for each stage: `read` typesets it, `check` tests a complete claim, `answer` infers a
 * formula for each `?` from computed worst cases (observations), and `proof` tries to prove that formula.
 */

import { answerUnknowns, hasUnknowns } from '../../api/ask.ts';
import { check } from '../../api/check.ts';
import { type Control, reporter } from '../../common/control.ts';
import { BoundlabError, UnsupportedError } from '../../common/errors.ts';
import { unicodeSymbol } from '../../common/greek.ts';
import { mathml } from '../../common/mathml.ts';
import type { Answer } from '../../engines/inference/answer.ts';
import type { AnsweredQuestion } from '../../engines/inference/answers.ts';
import { proved } from '../../engines/inference/confirm.ts';
import type { Question } from '../../engines/inference/query.ts';
import { rangeText } from '../../engines/inference/validity.ts';
import { type Observation, worstValue } from '../../engines/inference/values.ts';
import { leftSideTitle } from '../../engines/reproduce/plan/sharedMeasure.ts';
import { partsOfKind } from '../../model/definitions/parts.ts';
import { allClaims } from '../../model/definitions/theorem.ts';
import type { LoadedTheorem } from '../../model/simulation/setup/registry.ts';
import { explainFindings, headline } from '../../output/format/explain.ts';
import { answerFormulas } from '../../output/format/markdown.ts';
import { theoremLatex } from '../../output/statement/latex.ts';
import { prose } from '../../output/statement/prose.ts';
import { typesetTheorem } from '../../output/statement/typesetTheorem.ts';
import { statementEntry } from '../data/statementEntry.ts';
import { answeredFile, answeredTheorem, claimAsTyped } from './answeredTheorem.ts';
import type { AskAnswer, AskFound, AskRequest, Checked, QueryStatement, TheoremForm } from './askProtocol.ts';
import { attainingCurve } from './attaining.ts';
import { formError, readForm } from './form.ts';
import { attempt } from './simulate.ts';

/** The number of iterations that the figure of the worst-case function shows. */
const FIGURE_STEPS = 6;

export class QuerySession {
  /** The last answered query, which the proof stage reuses. */
  private lastAnswer: { readonly answered: readonly AnsweredQuestion[]; readonly file: string } | undefined;

  answer({ form, stage, number }: AskRequest, control?: Control): AskAnswer {
    const base = { kind: 'ask', number } as const;
    try {
      const { loaded, file } = readForm(form);
      const { theorem } = loaded;
      switch (stage) {
        case 'read':
          return { ...base, statement: { ...readingOf(loaded), isQuestion: hasUnknowns(theorem), file } };
        case 'check':
          return { ...base, checked: runCheck(loaded, form.quick, control) };
        case 'answer': {
          // The proof is a separate request, so that the page can show the formula first.
          const answered = answerUnknowns(loaded, { proof: false }, control);
          this.lastAnswer = { answered, file };
          return { ...base, found: presentAnswers(answered), copies: copiesOf(form, answered) };
        }
        case 'proof': {
          if (this.lastAnswer?.file !== file) return base;
          return { ...base, ...proveAnswer(form, this.lastAnswer.answered, control) };
        }
      }
    } catch (error) {
      if (error instanceof BoundlabError || error instanceof UnsupportedError)
        return { ...base, error: formError(error, form) };
      throw error;
    }
  }
}

/** The form has one claim. */
function readingOf(loaded: LoadedTheorem): Pick<QueryStatement, 'reading' | 'defaults'> {
  const { parts, asWritten = String } = loaded.theorem;
  const [claim] = allClaims(loaded.theorem);
  return {
    reading: statementEntry(typesetTheorem(loaded, claim)),
    defaults: partsOfKind(parts(), 'default').map(({ text }) => prose(asWritten(text))),
  };
}

function runCheck(loaded: LoadedTheorem, quick: boolean | undefined, control?: Control): Checked {
  const verdict = check(loaded, { quick }, control);
  const report = explainFindings(verdict, loaded.theorem.unused);
  return { ...headline(verdict), verdict: verdict.verdict, report, hasBound: verdict.order === undefined };
}

function proveAnswer(form: TheoremForm, answered: readonly AnsweredQuestion[], control?: Control): Partial<AskAnswer> {
  const last = answered.at(-1)!;
  const answer = proved(last.question, last.answer, reporter(control));
  const { region, unproved } = answer;
  return { region, unproved, copies: copiesOf(form, answered.with(-1, { ...last, answer })) };
}

function copiesOf(form: TheoremForm, answered: readonly AnsweredQuestion[]): AskAnswer['copies'] {
  const { claim, bound, published } = answered.at(-1)!.answer;
  const stated = answeredTheorem(answered);
  const objection = bound === undefined && published?.verdict === 'violated' ? 'refuted' : undefined;
  return { latex: theoremLatex(stated, stated.theorem.claims[claim], objection), file: answeredFile(form, answered) };
}

function presentAnswers(answered: readonly AnsweredQuestion[]): AskFound {
  // If the step size was inferred too, the last query has its value substituted.
  const { question, answer } = answered.at(-1)!;
  const { bound, claim, symbols = {} } = answer;
  const stated = answeredTheorem(answered);
  return {
    ...summarizeAnswer(question, answer),
    measure: prose(leftSideTitle(stated.theorem, stated.theorem.claims[claim])),
    relaxation: answer.relaxationReason,
    symbols,
    attaining: bound === undefined ? undefined : attainingCurve(stated, FIGURE_STEPS),
    formulas: [...new Set(answered.flatMap((each) => answerFormulas(question.underTest, each.answer)))].map((latex) =>
      mathml(latex),
    ),
  };
}

/**
 * Selects worst cases with the same parameters, to be plotted against k. It prefers parameters that violate the bound,
 * and then those with the most points.
 */
function worstCaseCurve(question: Question, values: readonly Observation[]): Observation[] {
  // If a parameter is inferred, the values are those of the parameter, and not worst cases.
  if (values.length === 0 || question.parameter !== undefined) return [];
  const groups = values.map(({ at }) => values.filter((value) => parametersText(value.at) === parametersText(at)));
  const rank = (group: readonly Observation[]): number =>
    group.length + (group.some((value) => value.exceedsBound) ? values.length : 0);
  const bestGroup = groups.reduce((a, b) => (rank(b) > rank(a) ? b : a));
  const byIteration = new Map(bestGroup.map((value) => [value.k, value]));
  const [{ at }] = byIteration.values();
  for (let k = 1; k <= FIGURE_STEPS; k++) {
    const observation = byIteration.get(k) ?? tryWorstCase(question, at, k);
    if (observation) byIteration.set(k, observation);
  }
  return [...byIteration.values()].sort((a, b) => a.k - b.k);
}

function tryWorstCase(...args: Parameters<typeof worstValue>): Observation | undefined {
  return attempt(() => {
    const value = worstValue(...args);
    return 'reason' in value ? undefined : value;
  });
}

const parametersText = (at: Observation['at']): string =>
  Object.entries(at)
    .map(([name, value]) => `${unicodeSymbol(name)} = ${Number(Number(value).toPrecision(3))}`)
    .sort()
    .join(', ');

/** Summarizes an answer for the page. `published` compares it with a stated bound, and `slack` is bound/worst case. */
function summarizeAnswer(question: Question, answer: Answer): Omit<AskFound, 'formulas' | 'symbols' | 'measure'> {
  const claim = answer.result && claimAsTyped(answer.result, question.underTest.theorem.notation);
  const { points = 0, tests = 0, why, where, published, status } = answer;
  const curve = worstCaseCurve(question, answer.values);
  const worst = curve.map(({ k, value, slack }) => ({
    k,
    value,
    ...(slack !== undefined && { bound: slack * value }),
  }));
  const best = question.parameter === undefined ? undefined : answer.numbers;
  const [first] = best ?? curve;
  const parameters = first ? parametersText(first.at) : '';
  const base = { claim, status, points, tests, why, worst, best, parameters, ...(where && { only: rangeText(where) }) };
  if (published === undefined) return { ...base, summary: claim ? 'bound' : 'numbers' };
  if (published.counterexample) return { ...base, summary: 'false', failsAt: published.counterexample.k };
  if (published.verdict !== 'holds') return { ...base, summary: 'inconclusive' };
  return { ...base, summary: published.tight ? 'sharp' : 'loose', slack: published.slack };
}
