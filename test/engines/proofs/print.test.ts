/**
 * Tests that a printed proof states its hypotheses, and that its steps add up when they are read back from the LaTeX.
 */

import { describe, expect, it } from 'vitest';
import { casesOf, goalsOf } from '../../../src/engines/proofs/checker/check.js';
import { COMPONENT, Obligation } from '../../../src/engines/proofs/checker/obligation.js';
import { readStatement } from '../../../src/engines/proofs/checker/statement.js';
import { HINTS } from '../../../src/engines/proofs/hints.js';
import type { Line } from '../../../src/engines/proofs/print/formulas.js';
import { printProof, proofLatex } from '../../../src/engines/proofs/print/latex.js';
import { checkClaim } from '../../../src/engines/proofs/prove.js';
import { library } from '../../support/library.js';

function printed(id: string, index = 0) {
  const theorem = library.theorems[id];
  const claim = theorem.claims[index];
  const checked = checkClaim(theorem, claim);
  return printProof(theorem, claim, claim.proof!, checked.status === 'proved' ? checked.region : []);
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

describe('a printed proof', () => {
  it.each([
    'gd/convex-last-iterate-exact',
    'gd/pl-linear',
    'momentum/triple-momentum',
    'momentum/heavy-ball-strongly-convex',
  ])('has steps that add up: %s', (id) => {
    const theorem = library.theorems[id];
    const [claim] = theorem.claims;
    const statement = readStatement(theorem, claim);
    const [{ setting, part }] = casesOf(statement, claim.proof!).cases;
    const steps = stepsOf(printed(id).proof).filter(({ length }) => length > 0);
    const goals = goalsOf(statement, part).filter(({ stage }) => stage.kind !== 'early');
    const sizes = goals.map(({ stage }, i) =>
      residualSize(steps[i], new Obligation(setting, stage, HINTS.parametrize)),
    );
    expect(sizes).toEqual(goals.map(() => 0));
  });

  it('says which parameters change with the iteration', () => {
    const { proposition } = printed('sgd/bottou-curtis-nocedal-decaying');
    expect(proposition).toContain(String.raw`In each iteration $k$, set $\eta = \frac{\beta}{\gamma + k + 1}$.`);
  });

  it.each([
    ['momentum/nesterov-convex', 0],
    ['distributed/local-sgd-pl', 0],
    ['variance-reduction/saga-convex', 0],
    ['stability/sgd-convex-uniform', 0],
    ['sharpness/entropy-sgd', 0],
  ])('is as reviewed: %s', async (id, index) => {
    await expect(`${proofLatex(printed(id, index))}\n`).toMatchFileSnapshot(`printed/${id.split('/')[1]}.tex`);
  });
});

it('defines the side of a box, and omits an equation with identical sides', () => {
  const text = proofLatex(printed('adaptive/sc-adagrad'));
  expect(text).toContain('sides of length at most } D_\\infty');
  expect(text).not.toMatch(/proofline\{(.+) = \1\}$/m);
});
