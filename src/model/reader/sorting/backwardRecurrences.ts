/**
 * Finds the recurrences among the hypotheses that run backward from the horizon, as the coefficients of OGM-G do:
 *
 *     θ_T = 1,   θ_k = (1 + sqrt(1 + 4θ_{k+1}^2))/2,   θ_0 = (1 + sqrt(1 + 8θ_1^2))/2
 *
 * A run cannot compute them along the way, so they become an entry of `where`. The equation for θ_0 is optional, and
 * becomes a case of the rule.
 */

import { offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import type { Notation } from '../../../language/ir/nodes.ts';
import { allNodes, type DefinitionNode, type Node } from '../../../language/syntax/ast.ts';
import { fail, spanText } from '../../../language/syntax/source.ts';
import { parseDefinition } from '../../../language/syntax/statements.ts';
import type { Equation } from '../formulas/relations.ts';

type Equality = Extract<Equation, { kind: 'equation' }>;

export interface BackwardRecurrence {
  readonly name: string;
  readonly equations: readonly Equation[];
  readonly definition: DefinitionNode;
}

/** Returns the name of a term such as θ_{k+1}, if it has the given index. */
function nameAt(node: Node, symbol: string | undefined, offset: number): string | undefined {
  const use = node.kind === 'name' ? scriptsOf(node) : undefined;
  const index = use?.scripts.length === 1 ? offsetOf(use.scripts[0]) : undefined;
  return index && index.symbol === symbol && index.offset === offset ? use!.head.name : undefined;
}

export function backwardRecurrences(
  all: readonly Equation[],
  { counter, horizon, first }: Notation,
): BackwardRecurrence[] {
  const equations = all.filter((equation): equation is Equality => equation.kind === 'equation');
  return equations.flatMap((rule) => {
    const name = nameAt(rule.left, counter, 0);
    const at = (symbol: string | undefined, offset: number): Equality | undefined =>
      equations.find(({ left }) => nameAt(left, symbol, offset) === name);
    const next = name && allNodes(rule.right).find((node) => nameAt(node, counter, 1) === name);
    const last = at(horizon, 0);
    if (!name || !next || !last) return [];
    const start = at(undefined, first);
    const general = spanText(rule.right.span);
    const special =
      start && replaced(start.right, (node) => nameAt(node, undefined, first + 1) === name, spanText(next.span));
    const value = special ? `(${special}) if ${counter} = ${first} else (${general})` : general;
    const text = `${spanText(last.left.span)} = ${spanText(last.right.span)}, ${spanText(rule.left.span)} = ${value}`;
    const definition = parseDefinition({ text, where: rule.span.source.where });
    return { name, equations: start ? [last, rule, start] : [last, rule], definition };
  });
}

/** Rejects `h_T = 1` next to a line of the method that computes h_k, which has no last term to set. */
export function expectNoLastTerm(lines: readonly Equation[], { counter, horizon }: Notation): void {
  for (const { left, span } of lines) {
    const name = nameAt(left, horizon, 0);
    if (name && lines.some((other) => [0, 1].some((offset) => nameAt(other.left, counter, offset) === name)))
      fail(
        span,
        `the run computes ${name} forward, so its last term cannot be given`,
        `A recurrence from the horizon has the form ${name}_${counter} = ... ${name}_{${counter}+1} ..., without values of the run.`,
      );
  }
}

/** Returns the text of a formula, with another text in place of some of its symbols. */
function replaced(formula: Node, isReplaced: (node: Node) => boolean, replacement: string): string {
  const { source, from, to } = formula.span;
  const spans = allNodes(formula)
    .filter(isReplaced)
    .map(({ span }) => span)
    .sort((a, b) => a.from - b.from);
  const ends = [from, ...spans.map((span) => span.to)];
  return ends.map((end, i) => source.text.slice(end, spans[i]?.from ?? to)).join(replacement);
}
