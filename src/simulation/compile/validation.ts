/** Rejects update rules that would otherwise run with a meaning other than the one that is written. */
import { expectEntrywise } from '../../language/check/ambiguity.js';
import { textOf } from '../../language/print/printer.js';
import { type Unread, unread } from '../../language/syntax/syntaxError.js';
import { BIG, type Line, parts, type Tree } from '../../language/syntax/tree.js';
import { validateExpression } from './expressions.js';
import { validateInitialValues } from './initialValues.js';
import { eachValue, everyLine, keyOf, kindIn, type Named, partsIn } from './nameResolution.js';

/**
 * Checks the parsed statements of an update rule before any back end uses them.
 *
 * @param text - The source that the positions in the statements refer to.
 * @throws FormulaError that says what to write instead.
 */
export function validateUpdateRule(lines: readonly Line[], named: Named, text: string, where: string): void {
  const reject = unread(text, where);
  const all = everyLine(lines);
  const assignments = all.filter((line) => line.is === 'set');
  for (const line of all) {
    validateTarget(line, reject);
    if (line.value) validateExpression(line.value, reject);
    for (const part of partsIn(line)) validateOperands(part, named, reject);
  }
  if (!assignments.some(({ what }) => keyOf(what) === 'x' && what.mark === '+'))
    reject(
      'a line that updates the iterate x',
      { from: 0, to: text.length },
      'Give the name x to the sequence that the claim is about, as in x+ = x - eta*∇f(x) or x_{k+1} = x_k - ...',
    );
  const [divisor] = assignments
    .flatMap(({ what, value }) => (what.name === 'x' ? unguardedDivisors(value) : []))
    .filter(isZeroAtStart);
  if (divisor)
    reject(
      'a divisor that is not zero in the first iteration',
      divisor,
      'Iterations are counted from 0. If your source counts from 1, add 1 to the index, as in 1/(k + 1).',
    );
  const nodes = all.flatMap(partsIn);
  const minimized = nodes.flatMap((node) => (node.is === 'argmin' ? parts(node) : []));
  const loss = nodes.find(
    (node) =>
      node.name === 'l' && node.index && (node.is === 'gradient' || (node.is === 'call' && !minimized.includes(node))),
  );
  if (loss) reject('the loss of the current round', loss, 'Write l(x) or ∇l(x).');
  validateOrder(all, reject);
  validateRanges(all, reject);
  validateInitialValues(assignments, all, named, reject);
}

/** Checks the left side of a statement, and the range or distribution that it names. */
function validateTarget(line: Line, reject: Unread): void {
  if (!('what' in line)) return;
  const { what, value } = line;
  const { is, name = '', mark, index } = what;
  if (line.is === 'set') {
    if (mark === '-' || mark === '*') reject(`${name}, ${name}+ or ${name}0 on the left`, what, `Write ${name}+ = ...`);
    if (keyOf(what) === 'x' && mark === '0')
      reject(
        'no line for x0',
        what,
        "The problem provides the initial point. To choose it, write parameters: { x0: '...' }.",
      );
  } else if (is !== 'name' || index || (mark && (mark !== 'k' || line.last)))
    reject('a name without a subscript', what, 'Write i ~ 1..n, i = 1..n or u ~ normal.');
  if (name === 'k' || name === 'n' || name === 'pi' || (keyOf(what) === 'x' && line.is !== 'set'))
    reject('a name that is not built in', what, `${name} already has a value. Choose another name.`);
  if (line.is === 'runs' && textOf(value) !== '1') reject('a range that starts at 1', value, `Write ${name} = 1..n.`);
  if (line.is === 'drawn' && !line.last && (value.is !== 'name' || value.index || value.mark))
    reject('a range or a distribution without arguments', value, 'Write i ~ 1..n, or u ~ normal and then sigma*u.');
}

/** Checks the nodes whose meaning depends on which operands are vectors. */
function validateOperands(tree: Tree, { kinds }: Named, reject: Unread): void {
  const { is, name, args, index = [] } = tree;
  const [a, b] = args;
  const isVector = (part: Tree): boolean => kindIn(part, kinds) === 'vector';
  expectEntrywise(tree, isVector, reject);
  if (is === '^' && isVector(a)) {
    // x0^0 is a vector of ones, but x^0 could be the initial point.
    if ((b.name === '0' && a.mark !== '0') || parts(b).some((part) => part.name === 'k'))
      reject('a constant exponent on a vector', tree, 'Write the iteration as a subscript: x_k, x_{k+1}, x_0.');
  }
  if (is === 'name' && index.length > (name === 'W' ? 2 : 1))
    reject(`fewer subscripts on ${name}`, tree, `Write ${name}_i.`);
  if (is === 'gradient' && b && isVector(b)) reject('a coordinate as the subscript of ∇', b, 'Write ∇f(x).');
}

/** Checks that names are assigned before they are used, and that no assignment overwrites a value that it still needs. */
function validateOrder(lines: readonly Line[], reject: Unread): void {
  const targets = lines.flatMap((line) => (line.is === 'any' ? line.names : 'what' in line ? line.what : []));
  const states = new Set(targets.filter(({ mark }) => mark === '+' || mark === '0').map(keyOf));
  const initialized = new Set(targets.filter(({ mark }) => mark === '0').map(keyOf));
  const repeated = new Set(lines.flatMap((line) => (line.is === 'times' ? line.lines : [])));
  const label = (tree: Tree): string => `${keyOf(tree)}${tree.mark ?? ''}`;
  const pending = new Set(lines.flatMap((line) => (line.is === 'set' && !line.what.mark ? keyOf(line.what) : [])));
  const assigned = new Set<string>();
  for (const line of lines) {
    if (line.is === 'any') for (const name of line.names) assigned.add(label(name));
    if (line.is === 'drawn') assigned.add(label(line.what));
    if (line.is !== 'set') continue;
    const { what, value } = line;
    const key = keyOf(what);
    if (!what.mark && states.has(key))
      reject(`${what.name}+ on the left`, what, `${what.name} is kept between iterations. Write ${what.name}+ = ...`);
    if (what.mark && repeated.has(line) && !assigned.has(label(what)))
      reject('a local variable on the left in a loop', what, 'Write y = x; m times: y = y - eta*∇f(y); x+ = y.');
    const bound = new Set(parts(value).flatMap(({ is, index }) => (BIG.has(is) ? index![0].name! : [])));
    eachValue(value, (part) => {
      if (part.is !== 'name') return;
      if (pending.has(label(part)) && !assigned.has(label(part)) && !bound.has(part.name!) && !states.has(keyOf(part)))
        reject(
          `a value of ${part.name} before its use`,
          part,
          `Move the line that defines ${part.name} before this one.`,
        );
      if (what.mark === '0' && initialized.has(keyOf(part)) && !assigned.has(`${keyOf(part)}0`))
        reject(
          `the initial value of ${part.name} before its use`,
          part,
          'Move the line that defines it before this one.',
        );
      if (what.index && label(part) === label(what) && textOf(part) !== textOf(what) && what.mark !== '0')
        reject('no other entry of the table that is being assigned', part, 'Assign the result to a new name.');
    });
    assigned.add(label(what));
  }
}

/** An index without a range runs over all components, which is ambiguous if another index has a range. */
function validateRanges(lines: readonly Line[], reject: Unread): void {
  const range = lines.find((line) => line.is === 'runs');
  if (!range) return;
  const known = new Set(lines.flatMap((line) => ('what' in line && !line.what.index ? line.what.name : [])));
  const running = lines.flatMap((line) => [
    ...(line.is === 'set' ? (line.what.index ?? []) : []),
    ...partsIn(line).flatMap(({ is, index = [] }) => (BIG.has(is) && is !== 'argmin' ? index : [])),
  ]);
  const index = running.find(({ is, name }) => is === 'name' && !known.has(name));
  if (index)
    reject(
      `a range for ${index.name}, since ${range.what.name} has one`,
      index,
      `Add ${index.name} = 1..${textOf(range.last)}, or ${index.name} = 1..n for all components.`,
    );
}

/** Divisors whose zero makes the whole expression non-finite. An `if`, a `min` or a second division can absorb an infinity. */
function unguardedDivisors({ is, args }: Tree): Tree[] {
  if (is === '/') return [...unguardedDivisors(args[0]), args[1]];
  return is === '+' || is === '-' || is === '*' || is === 'negative' ? args.flatMap(unguardedDivisors) : [];
}

/** Whether an expression is zero at k = 0 for all values of its other symbols, as L*k, sqrt(k) and k^2 are. */
function isZeroAtStart({ is, name, args, index, mark }: Tree): boolean {
  if (is === 'name') return name === 'k' && !index && !mark;
  if (is === '*') return args.some(isZeroAtStart);
  if (is === '^') return isZeroAtStart(args[0]) && args[1].is === 'number' && Number(args[1].name) > 0;
  return is === 'call' && name === 'sqrt' && isZeroAtStart(args[0]);
}
