/** States the theorem that the answers to a query give. */

import type { AnsweredQuestion } from '../../engines/inference/answers.ts';
import { withRight } from '../../engines/inference/query.ts';
import { apply, literal } from '../../language/ir/build.ts';
import { symbolic } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { rewrite } from '../../language/ir/traverse.ts';
import { mapFormulas, type Part } from '../../model/definitions/parts.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';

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

function restriction(name: string, low: number, high: number): Part {
  const symbol = symbolic(name);
  const holds =
    low === high
      ? apply('=', [symbol, literal(low)])
      : apply('and', [apply('<=', [literal(low), symbol]), apply('<=', [symbol, literal(high)])]);
  return { kind: 'condition', text: `${low} <= ${name} <= ${high}`, holds };
}
