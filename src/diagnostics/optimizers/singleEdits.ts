/**
 * Enumerates the update rules of an optimizer that differ from a given one by a single edit. A rule consists of
 * hyperparameters (`settings`) and of lines such as `m+ = beta*m + g(x)`; see ruleLines.ts. A state is a variable such
 * as `m` that is kept from one step to the next.
 */

import { literal } from '../../language/ir/build.js';
import { operation, symbolic } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { hasSameShape } from '../../language/ir/shape.js';
import { isApply } from '../../language/ir/traverse.js';
import { editedLines } from './edits.js';
import { withGradientTransforms } from './gradientTransforms.js';
import type { OptimizerRule } from './openRun.js';
import type { RuleLine } from './ruleLines.js';
import {
  atTime,
  GRADIENT,
  hasTimeOf,
  INITIAL,
  isNamed,
  mapNodes,
  NEXT,
  operandsOf,
  shortText,
  WEIGHTS,
} from './ruleLines.js';
import { stateBugs } from './stateBugs.js';

/** Common values of hyperparameters. */
const COMMON_VALUES = [
  0, 0.5, 0.9, 0.95, 0.98, 0.99, 0.995, 0.999, 0.9999, 1, 0.1, 0.01, 0.001, 1e-4, 1e-5, 1e-6, 1e-7, 1e-8,
];
const TINY = [1e-10, 1e-12, 1e-15, 1e-16];
const DECAYS = [0.01, 1e-4, 0.1, 0.001];

/**
 * Yields the rule with one change: to a hyperparameter, the handling of state, the gradient, the weight decay, an
 * initial value or a line.
 */
export function* singleEditVariants(rule: OptimizerRule): Generator<OptimizerRule> {
  const { lines, settings } = rule;
  for (const [name, current] of Object.entries(settings))
    for (const value of new Set([...COMMON_VALUES, ...TINY, 2 * current, current / 2, 10 * current, current / 10]))
      if (value !== current) yield { ...rule, settings: { ...settings, [name]: value } };
  yield* stateBugs(rule);
  yield* withGradientTransforms(rule);
  if (!rule.gradient) for (const other of gradients(settings)) yield { ...rule, gradient: other };
  yield* weightDecayVariants(rule);
  yield* initialValueVariants(rule);
  for (const { at, by } of editedLines(rule)) yield { ...rule, lines: lines.with(at, by) };
}

/** Returns the gradient with the optimizer's weight decay added, and with the wrong sign. */
const gradients = (settings: OptimizerRule['settings']): Expr[] => [
  ...('decay' in settings ? [operation('add', GRADIENT, operation('multiply', symbolic('decay'), WEIGHTS))] : []),
  operation('negate', GRADIENT),
];

/** Yields the rule with a weight decay that it does not have, or with its two parts applied one after the other. */
function* weightDecayVariants(rule: OptimizerRule): Generator<OptimizerRule> {
  const { lines, settings } = rule;
  const at = lines.findIndex(({ target }) => isNamed(target, 'x'));
  const line = lines[at];
  const withValue = (value: Expr): OptimizerRule => ({ ...rule, lines: lines.with(at, { ...line, value }) });
  if (!('decay' in settings))
    for (const decay of DECAYS) {
      const factor = 'lr' in settings ? operation('multiply', symbolic('lr'), decay) : decay;
      yield withValue(operation('subtract', line.value, operation('multiply', factor, WEIGHTS)));
    }
  if (!isApply(line.value, 'subtract')) return;
  const [first, second] = line.value.args;
  const sequential = mapNodes(second, (part) => (hasSameShape(part, WEIGHTS) ? first : undefined));
  if (sequential !== second) yield withValue(operation('subtract', first, sequential));
}

/** Yields the rule with other initial values of its states. */
function* initialValueVariants(rule: OptimizerRule): Generator<OptimizerRule> {
  const { lines, settings } = rule;
  const targets = lines.map(({ target }) => target);
  const initialized = ['x', ...targets.filter((one) => hasTimeOf(one, INITIAL)).map(({ variable }) => variable.name)];
  const states = targets.filter((one) => hasTimeOf(one, NEXT) && !initialized.includes(one.variable.name));
  for (const value of [literal(0.1), literal(1), literal(1e-6), ...('eps' in settings ? [symbolic('eps')] : [])]) {
    const first = states.map((state): RuleLine => ({ target: atTime(state, INITIAL), value }));
    for (const one of first) yield { ...rule, lines: [one, ...lines] };
    if (first.length > 1) yield { ...rule, lines: [...first, ...lines] };
  }
}

/**
 * Yields the rules that have the same edit in two positions. For example, code that counts steps from 0 instead of 1
 * does so in both bias corrections.
 *
 * @param all - The single edits of the rule.
 */
export function* repeatedEdits(rule: OptimizerRule, all: readonly OptimizerRule[]): Generator<OptimizerRule> {
  const byKind = new Map<string, OptimizerRule[]>();
  for (const one of all) {
    const at = one.lines.length === rule.lines.length ? one.lines.findIndex((line, i) => line !== rule.lines[i]) : -1;
    if (at < 0) continue;
    const kind = kindOf(rule.lines[at].value, one.lines[at].value);
    const others = byKind.get(kind) ?? [];
    for (const other of others) {
      const values = rule.lines.map(({ value }, i) => mergeEdits(value, one.lines[i].value, other.lines[i].value));
      if (values.every((value) => value !== undefined))
        yield { ...rule, lines: rule.lines.map((line, i) => ({ ...line, value: values[i]! })) };
    }
    byKind.set(kind, [...others, one]);
  }
}

/** Returns the operation of a node, without its operands. */
const labelOf = (expr: Expr): string =>
  expr.op === 'apply' ? expr.primitive.replace('divideOrZero', 'divide') : expr.op;

const hasSameOperation = (a: Expr, b: Expr): boolean =>
  operandsOf(a).length > 0 && a.args.length === b.args.length && labelOf(a) === labelOf(b);

/** Combines the changes of two versions of an expression, if they are in different operands. */
function mergeEdits(original: Expr, one: Expr, other: Expr): Expr | undefined {
  if (one === original) return other;
  if (other === original) return one;
  if (!hasSameOperation(original, one) || !hasSameOperation(original, other)) return undefined;
  const args = original.args.map((arg, i) => mergeEdits(arg, one.args[i], other.args[i]));
  return args.every((arg) => arg !== undefined) ? { ...original, args } : undefined;
}

/** Describes an edit regardless of where it was made. */
function kindOf(before: Expr, after: Expr): string {
  const side = operandsOf(before).indexOf(after);
  if (side >= 0) return `${labelOf(before)} ${side}`;
  const changed = hasSameOperation(before, after) ? before.args.findIndex((arg, i) => arg !== after.args[i]) : -1;
  return changed < 0 ? `${shortText(before)} > ${shortText(after)}` : kindOf(before.args[changed], after.args[changed]);
}
