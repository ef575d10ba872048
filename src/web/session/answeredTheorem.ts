/** States the theorem that the answers to a query give. */

import type { AnsweredQuestion } from '../../engines/inference/answers.ts';
import { withRight } from '../../engines/inference/query.ts';
import { DEFAULT_NOTATION } from '../../language/check/prelude.ts';
import { apply, literal } from '../../language/ir/build.ts';
import { symbolic } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { rewrite } from '../../language/ir/traverse.ts';
import { formulaText } from '../../language/print/formula.ts';
import { mapFormulas, type Part } from '../../model/definitions/parts.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import type { TheoremForm } from './askProtocol.ts';
import { readForm } from './form.ts';
import { attempt } from './simulate.ts';

/**
 * Puts the inferred parameters in place of each `?`, and the inferred bound in place of the stated one. If the bound
 * was found only for some values of the parameters, these become hypotheses.
 */
export function answeredTheorem(answered: readonly AnsweredQuestion[]): TheoremUnderTest {
  const { question, answer } = answered.at(-1)!;
  const { bound, claim, when, proof, symbols = {}, where = {} } = answer;
  const { parse } = question.underTest.theorem;
  const underTest =
    bound === undefined ? question.underTest : withRight(question.underTest, claim, parse(bound, Object.keys(symbols)));
  const { theorem } = underTest;
  const formulas = answered.flatMap((each) => Object.entries(each.answer.formulas ?? {}));
  const filled = (part: Part): Part => {
    const [, text] = formulas.find(([name]) => part.text.split(/[ _]/)[0] === name) ?? [];
    const fill = (expr: Expr): Expr | undefined => (text && expr.op === 'placeholder' ? parse(text) : undefined);
    return mapFormulas(part, (formula) => rewrite(formula, fill));
  };
  const restrictions = Object.entries(bound === undefined ? {} : where).map(([name, [low, high]]) =>
    restriction(name, low, high),
  );
  const described = Object.entries(symbols).map(([name, description]) => [name, { description }]);
  return {
    ...underTest,
    theorem: {
      ...theorem,
      title: 'An inferred bound',
      claims: theorem.claims.map((stated, i) =>
        i === claim ? { ...stated, proof, ...(when && { when: parse(when) }) } : stated,
      ),
      symbolInfo: { ...theorem.symbolInfo, ...Object.fromEntries(described) },
      parts: (stated) => [...theorem.parts(stated).map(filled), ...restrictions],
    },
  };
}

/** Replaces the names of measures by the formulas that a user would type. */
export const claimAsTyped = (claim: string, { objective: f, iterate: x } = DEFAULT_NOTATION): string =>
  claim
    .replace(/\bgap\b/, `${f}(${x}) - ${f}*`)
    .replace(/\bdistSquared\b/, `|${x} - ${x}*|^2`)
    .replace(/\bdist\b/, `|${x} - ${x}*|`)
    .replace(/\bgradSquared\b/, `|∇${f}(${x})|^2`)
    .replace(/\bgradNorm\b/, `|∇${f}(${x})|`);

const PLACEHOLDER = /\?(?:_k|_\{k\})?/g;

/**
 * Writes the same theorem as a file. Returns undefined if the answer introduces a symbol, or if it is unclear which
 * formula belongs to which `?`.
 */
export function answeredFile(form: TheoremForm, answered: readonly AnsweredQuestion[]): string | undefined {
  const { question, answer } = answered.at(-1)!;
  const { bound, result, proof, where = {} } = answer;
  const formulas = answered.flatMap((each) => Object.values(each.answer.formulas ?? {}));
  const places = `${form.method} ${form.where}`.match(PLACEHOLDER) ?? [];
  if (formulas.length > 1 || places.length !== formulas.length || Object.keys(answer.symbols ?? {}).length > 0)
    return undefined;
  const fill = (text: string): string => text.replace(PLACEHOLDER, () => `(${formulas[0]})`);
  const { notation } = question.underTest.theorem;
  const ranges = Object.entries(bound === undefined ? {} : where).map(([name, [low, high]]) =>
    formulaText(restriction(name, low, high).holds, notation),
  );
  const typed = bound === undefined ? form.claim : claimAsTyped(result!, notation);
  const claim = ranges.length > 0 ? `${typed} ${/ when /.test(typed) ? 'and' : 'when'} ${ranges.join(' and ')}` : typed;
  return attempt(() => readForm({ ...form, method: fill(form.method), where: fill(form.where), claim }, proof).file);
}

function restriction(name: string, low: number, high: number): Extract<Part, { kind: 'condition' }> {
  const symbol = symbolic(name);
  const holds =
    low === high
      ? apply('=', [symbol, literal(low)])
      : apply('and', [apply('<=', [literal(low), symbol]), apply('<=', [symbol, literal(high)])]);
  return { kind: 'condition', text: `${low} <= ${name} <= ${high}`, holds };
}
