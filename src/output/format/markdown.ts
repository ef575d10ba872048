/** Writes a selected theorem, a verdict and an answer as Markdown, for the notebooks of both languages. */

import { resolveWithCell } from '../../api/experiments/cells.ts';
import { explainSolverFault } from '../../api/experiments/checkWithRate.ts';
import { withClaimOfCell } from '../../api/experiments/curves.ts';
import type { TheoremInput } from '../../api/handbook.ts';
import { originalOf } from '../../api/theoremAt.ts';
import type { Answer } from '../../engines/inference/answer.ts';
import type { ParameterValues } from '../../engines/reproduce/curves/parameterValues.ts';
import type { Verdict } from '../../engines/testing/verdict/verdict.ts';
import { Typesetter } from '../../model/simulation/text/claimLatex.ts';
import { wholeLatex } from '../statement/claimTerms.ts';
import { codeBlock, folded, paragraphs, plain, statementMarkdown, theoremMarkdown } from '../statement/markdown.ts';
import { type Stated, typesetTheorem } from '../statement/typesetTheorem.ts';
import { explainFindings, headline } from './explain.ts';

/** States a theorem, or only the claim of its cell of the survey, with the values that `at` has set. */
export function selectionMarkdown(input: TheoremInput, values: ParameterValues = {}): string {
  const loaded = resolveWithCell(input);
  const { claim } = withClaimOfCell({ loaded, name: loaded.id, values: {}, named: [] });
  const chosen = Object.entries(values).map(([name, value]) => `${name} = ${[value].flat().join(', ')}`);
  return paragraphs([theoremMarkdown(loaded, { claim }), chosen.length > 0 && plain(`Set: ${chosen.join('; ')}.`)]);
}

/**
 * Writes the verdict, the theorem, and the evidence or the counterexample. The theorem is folded if only its method was
 * replaced.
 *
 * @param stated - Missing for a verdict that was read from a file.
 */
export function verdictMarkdown(verdict: Verdict, stated?: Stated): string {
  const { label, warning, remark } = headline(verdict);
  const { counterexample, title, reading } = verdict;
  const claim = counterexample && stated?.theorem.claims[counterexample.claim];
  const statement = stated ? statementMarkdown(stated, { claim }) : codeBlock(reading.join('\n'));
  const fault = stated && explainSolverFault(stated.theorem, counterexample);
  const findings = explainFindings(verdict);
  return paragraphs([
    `**${label}${warning ? `, ${warning}` : ''}:** ${plain(title)}${remark ? ` (${plain(remark)})` : ''}`,
    fault && plain(`Note: ${fault}.`),
    stated && originalOf(stated.theorem) ? folded('Theorem', statement) : statement,
    findings && codeBlock(findings),
  ]);
}

/** Typesets the formulas that `ask` found: the best parameters, and the claim with its bound. */
export function answerFormulas(stated: Stated, { claim, bound, when, formulas = {}, symbols = {} }: Answer): string[] {
  const { theorem } = stated;
  const typesetter = new Typesetter(theorem);
  const settings = Object.entries(formulas).map(
    ([name, text]) => `${typesetter.symbol(name)} = ${typesetter.formula(theorem.parse(text))}`,
  );
  if (bound === undefined) return settings;
  const right = theorem.parse(bound, Object.keys(symbols));
  const { terms, closing } = typesetTheorem(stated, {
    ...theorem.claims[claim],
    right,
    ...(when && { when: theorem.parse(when) }),
  });
  return [...settings, wholeLatex(terms) + (closing && ` \\quad \\text{${closing}}`)];
}
