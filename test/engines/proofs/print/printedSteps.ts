/** Reads a printed proof back from its LaTeX, and recomputes its steps. */

import { casesOf, goalsOf } from '../../../../src/engines/proofs/checker/check.ts';
import { COMPONENT, Obligation } from '../../../../src/engines/proofs/checker/obligation.ts';
import { readStatement } from '../../../../src/engines/proofs/checker/statement.ts';
import { HINTS } from '../../../../src/engines/proofs/hints.ts';
import type { Line } from '../../../../src/engines/proofs/print/formulas.ts';
import type { Proof } from '../../../../src/model/definitions/proof.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';

/** Writes out the named sequences, such as V_k and z_k, which the lines before the first step define. */
function withoutSequences(lines: readonly Line[]): Line[] {
  const opening = lines.slice(
    0,
    lines.findIndex((line) => typeof line === 'object' && 'heading' in line),
  );
  const definitions = opening.flatMap((line) => {
    const match = typeof line === 'object' && 'formula' in line && /^(\w)_k = (.*)$/.exec(line.formula);
    return match ? [match] : [];
  });
  // At the start k is 0, and the limit of a sum shows that its index is an iteration only if it has a k.
  const atTime = (value: string, time: string) =>
    value.replace(/_k\b|\bk\b/g, (k) => (k === 'k' ? `(${time === '0' ? 'k' : time})` : `_{${time}}`));
  const expanded = (formula: string) =>
    definitions.reduceRight(
      (text, [, name, value]) =>
        text.replace(
          new RegExp(`\\b${name}_(?:\\{([^}]*)\\}|(\\w))`, 'g'),
          (_, long, short) => `(${atTime(value, long ?? short)})`,
        ),
      formula,
    );
  return lines.map((line) =>
    typeof line === 'object' && 'formula' in line ? { formula: expanded(line.formula) } : line,
  );
}

/** Groups the lines after each heading into paragraphs, each with the formulas that follow it. */
function stepsOf(lines: readonly Line[]) {
  const steps: { text: string; formulas: string[] }[][] = [];
  for (const line of lines)
    if (typeof line === 'string') steps.at(-1)?.push({ text: line, formulas: [] });
    else if ('heading' in line) steps.push([]);
    else steps.at(-1)?.at(-1)?.formulas.push(line.formula);
  return steps;
}

/** Returns the number of terms by which a printed step fails to be an identity. */
function residualSize(step: ReturnType<typeof stepsOf>[number], obligation: Obligation): number {
  const { space, runs } = obligation;
  const env = { ...obligation.environment(), anySubgradient: true };
  const definitions =
    step.find(({ text }) => text.startsWith('Define'))?.formulas.map((line) => line.split(' = ')) ?? [];
  const read = (latex: string) =>
    obligation.parse(
      definitions.reduceRight((text, [name, formula]) => text.replaceAll(name, `(${formula})`), latex),
      [COMPONENT],
    );
  const weighted = ({ text, formulas: [formula] }: (typeof step)[number]) => {
    const [, weight = '1'] = /^(?:Multiplier|The goal, whose slack we multiply by) \$([^$]*)\$/.exec(text) ?? [];
    return space.scale(runs[0].relation(read(formula), env).form, runs[0].number(read(weight), env));
  };
  const inequalities = step.filter(({ text }) => text.startsWith('Multiplier'));
  const slack = inequalities.reduce((sum, inequality) => space.subtract(sum, weighted(inequality)), weighted(step[0]));
  const [remainder = '0'] = step.findLast(({ text }) => text.includes('slack'))!.formulas;
  return space.subtract(slack, runs[0].form(read(remainder), env)).size;
}

/** Returns, for each step of a proof with one case, the number of terms by which it fails to be an identity. */
export function residualSizes(theorem: Theorem, proof: Proof, lines: readonly Line[]): number[] {
  const steps = stepsOf(withoutSequences(lines)).filter(({ length }) => length > 0);
  const [{ setting, part }] = casesOf(readStatement(theorem, theorem.claims[0]), proof).cases;
  const goals = goalsOf(setting.statement, part).filter(({ stage }) => stage.kind !== 'early');
  return goals.map(({ stage }, i) => residualSize(steps[i], new Obligation(setting, stage, HINTS.parametrize)));
}
