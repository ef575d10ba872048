/**
 * Replaces a loose bound by the standard bounds from which it may follow, and finds the comparison of the two.
 *
 * An induction cannot use exp(-eta*mu*k), or the sqrt(k) and log(k) that estimate the sums of decaying steps. Each of
 * these is replaced by the other side of an inequality of `checker/numberInequalities.ts`:
 *
 *     claim         exp(-eta*mu*k)*Delta + L*eta*sigma2/mu
 *     bound         (1 - eta*mu)^k*Delta + L*eta*sigma2/mu
 *     comparison    { 'exponential(eta*mu, k)': 'Delta' }
 *
 * The multiplier is the change of the bound, divided by the slack of the inequality. If its sign is not seen, the
 * replacement went in the wrong direction, and is dropped.
 */

import { apply, COUNTER, HORIZON, literal, reference, SCALAR, variable } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { ProofCase } from '../../../model/definitions/proof.ts';
import { casesOf, discharge, goalsOf } from '../checker/check.ts';
import { ProofFacts } from '../checker/facts.ts';
import { isZero } from '../checker/field.ts';
import { CONSTANT } from '../checker/space.ts';
import type { ProofStatement } from '../checker/statement.ts';
import { HINTS } from '../hints.ts';
import { namedObligation } from '../namedObligation.ts';
import { printerOf } from '../notation.ts';
import { unlessCheckerRejects } from '../rejections.ts';
import { divide } from '../squares.ts';
import { methodNodes, type Template } from './templates.ts';

export type StandardBound = Pick<ProofCase, 'bound' | 'comparison'>;

/** A formula that may replace a part of the bound, and the inequality between the two. */
interface Replacement {
  readonly by: Expr;
  readonly inequality: string;
}

/** A bound after some replacements: the formula after each, and its inequality. */
type Chain = readonly { readonly bound: Expr; readonly inequality: string }[];

const MAX_CHAINS = 16;

const ONE = literal(1);

const isInTime = (expr: Expr): boolean => IR.mentions(expr, COUNTER) || IR.mentions(expr, HORIZON);

/** Removes the minus sign in front of a product. */
function unsigned(expr: Expr): Expr {
  if (IR.isApply(expr, 'negate')) return expr.args[0];
  return IR.isApply(expr, 'multiply', 'divide') ? { ...expr, args: expr.args.with(0, unsigned(expr.args[0])) } : expr;
}

/** Writes a product as `rest` times its one factor `count` that depends on the iteration. `rest` has no minus sign. */
function splitExponent(expr: Expr): { rest?: Expr; count: Expr } {
  if (IR.isApply(expr, 'negate')) return splitExponent(expr.args[0]);
  if (!IR.isApply(expr, 'multiply', 'divide')) return { count: expr };
  const position = Number(
    expr.primitive === 'multiply' && !IR.mentions(expr.args[0], COUNTER) && isInTime(expr.args[1]),
  );
  const { rest, count } = splitExponent(expr.args[position]);
  const other = unsigned(expr.args[1 - position]);
  if (!rest && expr.primitive === 'multiply') return { rest: other, count };
  return { rest: apply(expr.primitive, position === 0 ? [rest ?? ONE, other] : [other, rest!]), count };
}

/** For steps that decay like 1/sqrt(k + s): the sums of these numbers, and of their squares, over the claim's range. */
function stepSums(statement: ProofStatement) {
  const root = methodNodes(statement).find((node) => IR.isApply(node, 'sqrt') && IR.mentions(node, COUNTER));
  const range = IR.subexpressions(statement.claim.args[0]).find(
    (part) => part.op === 'reduce' && part.index.sort === 'iteration',
  );
  const from = range && IR.constantIndex(range.args[0]);
  if (!root || !range || from === undefined) return undefined;
  // The printer renames an index that is called like the counter.
  const index = variable(statement.rule.notation.counter, 'index', { isInteger: true, sort: 'iteration' });
  const count = IR.plus(range.args[1], 1 - from);
  const sumOver = (divisor: Expr): Expr => {
    const term = apply('divide', [ONE, IR.substitute(divisor, COUNTER, reference(index))]);
    const args = [literal(0), IR.plus(count, -1), term];
    return { op: 'reduce', by: 'sum', index, args, type: SCALAR, span: range.span };
  };
  const firstRoot = IR.substitute(root, COUNTER, literal(0));
  return { steps: sumOver(root), squares: sumOver(root.args[0]), count, firstRoot };
}

function replacementsOf(statement: ProofStatement, part: Expr): Replacement[] {
  const print = printerOf(statement);
  const named = (name: string, ...args: Expr[]): string => `${name}(${args.map(print).join(', ')})`;
  const [operand] = part.args;
  if (!isInTime(part)) return [];
  if (IR.isApply(part, 'exp')) {
    const { rest = ONE, count } = splitExponent(operand);
    const by = apply('power', [apply('subtract', [ONE, rest]), count]);
    return [{ by, inequality: named('exponential', rest, count) }];
  }
  const logarithm = IR.isApply(part, 'add') && part.args.find((_, i) => IR.isLiteral(part.args[1 - i], 1));
  const isHarmonic = logarithm && IR.isApply(logarithm, 'log');
  const sums = (isHarmonic || IR.isApply(part, 'log', 'sqrt')) && stepSums(statement);
  if (!sums) return [];
  const { steps, squares, count, firstRoot } = sums;
  if (isHarmonic) return [{ by: squares, inequality: named('harmonic', squares, logarithm.args[0]) }];
  if (IR.isApply(part, 'log'))
    return [{ by: apply('subtract', [squares, ONE]), inequality: named('harmonic', squares, operand) }];
  const leastTerm = named('least-term', steps, operand);
  return [
    { by: steps, inequality: leastTerm },
    { by: apply('divide', [count, steps]), inequality: leastTerm },
    { by: apply('add', [apply('divide', [steps, literal(2)]), firstRoot]), inequality: named('integral', steps) },
  ];
}

/** Lists the ways to replace, one after the other, all parts of a bound that have a replacement. */
function chainsFrom(statement: ProofStatement, bound: Expr): Chain[] {
  const outsideSums = (expr: Expr): Expr[] => (expr.op === 'reduce' ? [] : [expr, ...expr.args.flatMap(outsideSums)]);
  const part = outsideSums(bound).find((candidate) => replacementsOf(statement, candidate).length > 0);
  if (!part) return [[]];
  const chains = replacementsOf(statement, part).flatMap(({ by, inequality }) => {
    const next = IR.rewrite(bound, (other) => (other === part ? by : undefined));
    return chainsFrom(statement, next).map((rest) => [{ bound: next, inequality }, ...rest]);
  });
  return chains.slice(0, MAX_CHAINS);
}

/** Returns the fields of the proof for a chain, if the checker accepts its comparison. */
function compared(statement: ProofStatement, within: Template['within'], chain: Chain): StandardBound | undefined {
  const print = printerOf(statement);
  const bound = print(chain.at(-1)!.bound);
  const { setting } = casesOf(statement, [within({ bound })]).cases.at(-1)!;
  const named = namedObligation(setting, { kind: 'conclusion', first: 0, history: 0 });
  if (!named) return undefined;
  const { obligation, names } = named;
  const { region } = obligation;
  const facts = new ProofFacts(obligation, new Map());
  const numberOf = (expr: Expr) => obligation.runs[0].number(expr, obligation.environment());
  const comparison: Record<string, string> = {};
  let before = numberOf(setting.statement.claim.args[1]);
  for (const step of chain) {
    const after = numberOf(statement.withConstants(obligation.parse(print(step.bound))));
    const change = region.subtract(before, after);
    const slack = facts.named(step.inequality).form.get(CONSTANT);
    const weight = slack && divide(region, change, slack);
    if (!weight && !isZero(change)) return undefined;
    if (weight)
      comparison[step.inequality] = [comparison[step.inequality] ?? [], names.text(weight)].flat().join(' + ');
    before = after;
  }
  discharge(obligation, goalsOf(setting.statement, { conclusion: comparison })[0], HINTS);
  return { bound, comparison };
}

/** Lists the standard bounds that imply the claim in one case. If there are none, it has one entry without a bound. */
export function standardBounds(statement: ProofStatement, within: Template['within']): StandardBound[] {
  const { claim, withConstants } = statement;
  const chains = IR.isApply(claim, '<=') ? chainsFrom(statement, withConstants(claim.args[1])) : [];
  const found = chains.flatMap(
    (chain) => (chain.length > 0 && unlessCheckerRejects(() => compared(statement, within, chain))) || [],
  );
  return found.length > 0 ? found : [{}];
}
