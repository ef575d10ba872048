/**
 * Edits of an optimizer's update rule that describe errors in handling state: a wrong order of statements, or an
 * in-place operation. A state is a variable that is kept between steps, such as `m` in the line `m+ = beta*m + g(x)`.
 * There `m` has the time NOW, and `m+` the time NEXT.
 */

import { NOW } from '../../language/ir/build.js';
import type { Expr, Reference } from '../../language/ir/nodes.js';
import { hasSameShape } from '../../language/ir/shape.js';
import { isApply } from '../../language/ir/traverse.js';
import type { OptimizerRule } from './openRun.js';
import type { RuleLine } from './ruleLines.js';
import { atTime, hasTimeOf, isNamed, mapNodes, NEXT, nodesOf, operandsOf } from './ruleLines.js';

type Lines = readonly RuleLine[];

/** Yields the update rule with each such error. One of the edited lines names the error in its `cause`. */
export function* stateBugs(rule: OptimizerRule): Generator<OptimizerRule> {
  for (const [index, { target }] of rule.lines.entries()) {
    if (!hasTimeOf(target, NEXT) || isNamed(target, 'x')) continue;
    for (const bug of [staleReads, earlyUpdates, overwrites])
      for (const lines of bug(rule.lines, index)) yield { ...rule, lines };
  }
}

const reads = (expr: Expr, variable: Reference): boolean => nodesOf(expr).some((part) => hasSameShape(part, variable));
const substitute = (expr: Expr, variable: Reference, value: Expr): Expr =>
  mapNodes(expr, (part) => (hasSameShape(part, variable) ? value : undefined));
const oldValue = (variable: Reference): Reference => atTime(variable, NOW);

/** Later lines use the value from before the update in line `index`: one of them, or all. */
function* staleReads(lines: Lines, index: number): Generator<Lines> {
  const { target } = lines[index];
  const cause = `${target.variable.name} is read one step early, before it is updated`;
  const readers = lines.filter(({ value }) => reads(value, target));
  for (const stale of [...readers.map((line) => [line]), ...(readers.length > 1 ? [readers] : [])])
    yield lines.map((line) =>
      stale.includes(line) ? { ...line, value: substitute(line.value, target, oldValue(target)), cause } : line,
    );
}

/** The update in line `index` runs before a line that needs the old value. */
function* earlyUpdates(lines: Lines, index: number): Generator<Lines> {
  const update = lines[index];
  const old = oldValue(update.target);
  const cause = `${old.variable.name} is updated one step early, before its old value is used`;
  for (let first = index - 1; first >= 0 && !reads(update.value, lines[first].target); first--) {
    if (!reads(lines[first].value, old)) continue;
    const overtaken = lines
      .slice(first, index)
      .map((line) =>
        reads(line.value, old) ? { ...line, value: substitute(line.value, old, update.target), cause } : line,
      );
    yield [...lines.slice(0, first), update, ...overtaken, ...lines.slice(index + 1)];
  }
}

/** An intermediate result of the next line that reads the state is stored in the state, as by `m /= 1 - beta^t`. */
function* overwrites(lines: Lines, index: number): Generator<Lines> {
  const { target, value } = lines[index];
  const next = lines.findIndex((line) => reads(line.value, target));
  if (next <= index) return;
  const cause = `${target.variable.name} is overwritten in place, so the next step starts from the modified value`;
  const formula = mapNodes(lines[next].value, divideFirst);
  for (const result of nodesOf(formula)) {
    const involvesWeights = nodesOf(result).some((part) => isNamed(part, 'x'));
    if (operandsOf(result).length === 0 || involvesWeights || !reads(result, target)) continue;
    yield [
      ...lines.slice(0, index),
      ...lines.slice(index + 1, next),
      { ...lines[index], value: substitute(result, target, value), cause },
      { ...lines[next], value: mapNodes(formula, (part) => (part === result ? target : undefined)) },
      ...lines.slice(next + 1),
    ];
  }
}

/** Regroups (a*m+)/c as a*(m+/c), so that the bias-corrected m+ is a subexpression. */
function divideFirst(tree: Expr): Expr | undefined {
  const [product, divisor] = tree.args;
  if (!isApply(tree, 'divide', 'divideOrZero') || !isApply(product, 'multiply') || !hasTimeOf(product.args[1], NEXT))
    return undefined;
  return { ...product, args: [product.args[0], { ...tree, args: [product.args[1], divisor] }] };
}
