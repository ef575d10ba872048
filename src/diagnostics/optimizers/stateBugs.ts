/** Edits of an update rule that describe errors in handling state: a wrong order of statements, or an in-place operation. */

import { parts, replaced, type Tree } from '../../language/untyped/tree.js';
import type { OptimizerText, SetLine } from './openRun.js';

type Lines = readonly SetLine[];

/** Yields the update rule with each such error. One of the edited lines names the error in its `cause`. */
export function* stateBugs(rule: OptimizerText): Generator<OptimizerText> {
  for (const [index, { what }] of rule.lines.entries()) {
    if (what.mark !== '+' || what.name === 'x') continue;
    for (const bug of [staleReads, earlyUpdates, overwrites])
      for (const lines of bug(rule.lines, index)) yield { ...rule, lines };
  }
}

const isVariable = (tree: Tree, variable: Tree): boolean =>
  tree.is === 'name' && tree.name === variable.name && tree.mark === variable.mark;
const reads = (tree: Tree, variable: Tree): boolean => parts(tree).some((part) => isVariable(part, variable));
const substitute = (tree: Tree, variable: Tree, value: Tree): Tree =>
  replaced(tree, (part) => (isVariable(part, variable) ? value : undefined));
const oldValue = (variable: Tree): Tree => ({ ...variable, mark: undefined });

/** Later lines use the value from before the update in line `index`: one of them, or all. */
function* staleReads(lines: Lines, index: number): Generator<Lines> {
  const { what } = lines[index];
  const cause = `${what.name} is read one step early, before it is updated`;
  const readers = lines.filter(({ value }) => reads(value, what));
  for (const stale of [...readers.map((line) => [line]), ...(readers.length > 1 ? [readers] : [])])
    yield lines.map((line) =>
      stale.includes(line) ? { ...line, value: substitute(line.value, what, oldValue(what)), cause } : line,
    );
}

/** The update in line `index` runs before a line that needs the old value. */
function* earlyUpdates(lines: Lines, index: number): Generator<Lines> {
  const update = lines[index];
  const old = oldValue(update.what);
  const cause = `${old.name} is updated one step early, before its old value is used`;
  for (let first = index - 1; first >= 0 && !reads(update.value, lines[first].what); first--) {
    if (!reads(lines[first].value, old)) continue;
    const overtaken = lines
      .slice(first, index)
      .map((line) =>
        reads(line.value, old) ? { ...line, value: substitute(line.value, old, update.what), cause } : line,
      );
    yield [...lines.slice(0, first), update, ...overtaken, ...lines.slice(index + 1)];
  }
}

/** An intermediate result of the next line that reads the state is stored in the state, as by `m /= 1 - beta^t`. */
function* overwrites(lines: Lines, index: number): Generator<Lines> {
  const { what, value } = lines[index];
  const next = lines.findIndex((line) => reads(line.value, what));
  if (next <= index) return;
  const cause = `${what.name} is overwritten in place, so the next step starts from the modified value`;
  const formula = replaced(lines[next].value, divideFirst);
  for (const result of parts(formula)) {
    const involvesWeights = parts(result).some(({ name }) => name === 'x');
    if (result.args.length === 0 || involvesWeights || !reads(result, what)) continue;
    yield [
      ...lines.slice(0, index),
      ...lines.slice(index + 1, next),
      { ...lines[index], value: substitute(result, what, value), cause },
      { ...lines[next], value: replaced(formula, (part) => (part === result ? what : undefined)) },
      ...lines.slice(next + 1),
    ];
  }
}

/** Regroups (a*m+)/c as a*(m+/c), so that the bias-corrected m+ is a subexpression. */
function divideFirst(tree: Tree): Tree | undefined {
  const [product, divisor] = tree.args;
  if (tree.is !== '/' || product.is !== '*' || product.args[1].mark !== '+') return undefined;
  return { ...product, args: [product.args[0], { ...tree, args: [product.args[1], divisor] }] };
}
