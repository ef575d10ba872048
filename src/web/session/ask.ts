/** Answers the queries that a user types into the page: the parsed statement, the inferred bound, and a proof. */

import { BoundlabError, UnsupportedError } from '../../common/errors.js';
import type { Answer } from '../../inference/answer.js';
import { answerQuestions } from '../../inference/answers.js';
import { proved } from '../../inference/confirm.js';
import { type Question, withRight } from '../../inference/query.js';
import { rangeText } from '../../inference/validity.js';
import { type Observation, worstValue } from '../../inference/values.js';
import { type TheoremUnderTest, theoremUnderTest } from '../../simulation/experiment.js';
import type { Library } from '../../simulation/registry.js';
import { formatTheoremFile, theoremFromJson } from '../../theorem/json.js';
import type { AskAnswer, AskFound, AskRequest, QueryStatement } from './askProtocol.js';
import { attainingCurve } from './attaining.js';
import { parseQuery } from './parseQuery.js';
import { symbolText } from './symbols.js';

const ID = 'query';
/** The number of iterations that the figure of the worst-case function shows. */
const FIGURE_STEPS = 6;

/** Answers a query in three stages: it parses the statement, infers the tight bound, and searches for a proof. */
export class QuerySession {
  /** The last answered query, which the proof stage reuses. */
  private last: { readonly text: string; readonly question: Question; readonly answer: Answer } | undefined;

  /** @param typeset - Typesets a theorem for the page. */
  constructor(
    private readonly library: Library,
    private readonly typeset: (underTest: TheoremUnderTest) => Omit<QueryStatement, 'file' | 'inferred'>,
  ) {}

  answer({ text, stage, number }: AskRequest): AskAnswer {
    const base = { kind: 'ask', number, stage } as const;
    try {
      if (stage === 'proof') return { ...base, ...this.proof(text) };
      const { underTest, ...parsed } = this.read(text);
      const statement = this.stated(underTest, parsed);
      if (stage === 'read') return { ...base, statement };
      // The proof is a separate request, so that the page can show the formula first.
      const { question, answer } = answerQuestions(underTest, { proof: false }).at(-1)!;
      this.last = { text, question, answer };
      const isOpen = question.published === undefined;
      const { result, bound, claim } = answer;
      // If the step size was inferred too, the last query has its value substituted.
      const sharp =
        bound === undefined
          ? question.underTest
          : withRight(question.underTest, claim, underTest.theorem.parse(bound, Object.keys(answer.symbols ?? {})));
      const solved = result === undefined ? undefined : this.stated(sharp, parsed);
      const attaining = bound === undefined ? undefined : attainingCurve(sharp, FIGURE_STEPS);
      const math = solved?.terms.join('').replaceAll(' display="block"', '');
      return {
        ...base,
        statement: solved && isOpen ? solved : statement,
        found: { ...foundOf(question, answer), attaining, ...(math && { math }) },
      };
    } catch (error) {
      if (error instanceof BoundlabError || error instanceof UnsupportedError)
        return { ...base, error: messageFor(error) };
      throw error;
    }
  }

  private read(text: string): { underTest: TheoremUnderTest } & Pick<QueryStatement, 'file' | 'inferred'> {
    const json = { title: 'Your question', ...parseQuery(text) };
    const theorem = theoremFromJson(json);
    return {
      underTest: theoremUnderTest(ID, theorem, this.library),
      file: formatTheoremFile(json),
      inferred: theorem.inferred,
    };
  }

  private stated(underTest: TheoremUnderTest, parsed: Pick<QueryStatement, 'file' | 'inferred'>): QueryStatement {
    return { ...parsed, ...this.typeset(underTest) };
  }

  private proof(text: string): Pick<AskAnswer, 'region' | 'unproved'> {
    if (this.last?.text !== text) return {};
    const { region, unproved } = proved(this.last.question, this.last.answer);
    return { region, unproved };
  }
}

/** Replaces the names of measures by the formulas that a user would type. */
const claimAsTyped = (found: string): string =>
  found
    .replace(/\bgap\b/, 'f(x) - f*')
    .replace(/\bdistSquared\b/, '|x - x*|^2')
    .replace(/\bdist\b/, '|x - x*|')
    .replace(/\bgradSquared\b/, '|∇f(x)|^2')
    .replace(/\bgradNorm\b/, '|∇f(x)|');

/**
 * Selects worst cases with the same parameters, to be plotted against k. It prefers parameters that violate the bound,
 * and then those with the most points.
 */
function curveOf(question: Question, values: readonly Observation[]): Observation[] {
  // If a parameter is inferred, the values are those of the parameter, and not worst cases.
  if (values.length === 0 || question.parameter !== undefined) return [];
  const groups = values.map(({ at }) => values.filter((one) => parametersText(one.at) === parametersText(at)));
  const rank = (group: readonly Observation[]): number =>
    group.length + (group.some((one) => one.exceedsBound) ? values.length : 0);
  const group = new Map(groups.reduce((a, b) => (rank(b) > rank(a) ? b : a)).map((one) => [one.k, one]));
  const [{ at }] = group.values();
  for (let k = 1; k <= FIGURE_STEPS; k++) {
    const more = group.get(k) ?? worstIfAny(question, at, k);
    if (more) group.set(k, more);
  }
  return [...group.values()].sort((a, b) => a.k - b.k);
}

function worstIfAny(...args: Parameters<typeof worstValue>): Observation | undefined {
  try {
    const value = worstValue(...args);
    return typeof value === 'string' ? undefined : value;
  } catch (error) {
    if (error instanceof BoundlabError || error instanceof UnsupportedError) return undefined;
    throw error;
  }
}

const parametersText = (at: Observation['at']): string =>
  Object.entries(at)
    .map(([name, value]) => `${symbolText(name)} = ${Number(Number(value).toPrecision(3))}`)
    .sort()
    .join(', ');

function foundOf(question: Question, answer: Answer): AskFound {
  const claim = answer.result && claimAsTyped(answer.result);
  const { points = 0, tests = 0, why, where, published, status } = answer;
  const curve = curveOf(question, answer.values);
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

/** Returns the message that the page shows for an error. */
function messageFor(error: Error): string {
  if (!(error instanceof BoundlabError))
    return `Cannot formulate a performance estimation problem for this: ${error.message}.`;
  const { problem, advice } = error;
  return advice || `${problem[0]!.toUpperCase()}${problem.slice(1)}.`;
}
