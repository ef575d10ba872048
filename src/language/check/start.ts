/**
 * Decides the first iteration of a method from its syntax, for update rules and systems alike.
 *
 * The initial point is the earliest term of the iterate that the text has. With `x_{k+1} = x_k - m_k` and
 * `m_k = m_{k-1}/2 + ∇f(x_k)`, the first of these that applies decides:
 *
 *     the line k >= 1                        1
 *     x_0 anywhere, as in m_0 = ∇f(x_0)      0, and the rule of m applies from m_1 on
 *     x_1 in the method                      1
 *     m_{-1} = 0                             0, since m_0 needs x_0
 *     x_1 in a claim                         1
 *     m_0 = 0                                1, as a guess: m_0 may precede the first step, or be its direction
 *     a sum from 1, or a step size 1/k       1, as a guess
 *     none of these                          0, as a guess
 *
 * It is not enough to start after the latest given term. With m_0 = ∇f(x_0), that would skip the step from x_0 to x_1.
 */

import { maxOf, minOf } from '../../common/arrays.ts';
import { allNodes, bareName, type Node, type StatementNode, ungrouped } from '../syntax/ast.ts';
import { adding, fail, isSameLine, replacing, type Span, spanText } from '../syntax/source.ts';
import {
  flattened,
  nodesOfStatement,
  offsetOf,
  operandNodes,
  scriptsOf,
  symbolsOfStatement,
  targetNodes,
} from './targets.ts';
import { type Sequence, type Term, Terms } from './terms.ts';

export interface MethodText {
  readonly method: readonly StatementNode[];
  readonly counter: string;
  readonly iterate?: string;
  /** The index of the initial point, if it is declared. */
  readonly first?: number;
  /** The equations outside the method. */
  readonly definitions?: readonly StatementNode[];
  readonly claims?: readonly Node[];
  /** The other formulas outside the method. */
  readonly hypotheses?: readonly Node[];
  /** Tests whether the theorem gives a name its own meaning. */
  readonly isDeclared?: (name: string) => boolean;
}

/** Built-in constants of the initial point. They do not tell what its index is. */
const OF_INITIAL_POINT = ['D', 'Delta'];

interface CounterRange {
  readonly first: number;
  readonly last?: Node;
  readonly span: Span;
}

/** Reads `t = 1, ..., T` and `t >= 1`. */
export function counterRange(statement: StatementNode, counter: string): CounterRange | undefined {
  const { span } = statement;
  if (statement.kind === 'range' && bareName(statement.target) === counter && statement.first.kind === 'number')
    return { first: Number(statement.first.digits), last: statement.last, span };
  if (statement.kind !== 'suppose' || statement.condition.kind !== 'binary') return undefined;
  const { operator, left, right } = statement.condition;
  if (!operator.startsWith('>') || bareName(left) !== counter || right.kind !== 'number') return undefined;
  return { first: Number(right.digits) + Number(operator === '>'), span };
}

/** Without a variable x, the iterate is the only variable that the claims have with a star or as its term 0. */
function iterateOf({ method, claims = [] }: MethodText): string | undefined {
  const names = flattened(method)
    .flatMap(targetNodes)
    .map((target) => scriptsOf(target)?.head.name);
  const uses = claims.flatMap((claim) => allNodes(claim)).flatMap((node) => scriptsOf(node) ?? []);
  const isZero = (script: Node): boolean => script.kind === 'number' && script.digits === '0';
  const marked = uses.filter(
    ({ head, scripts }) => names.includes(head.name) && (head.mark === '*' || scripts.some(isZero)),
  );
  const [name, another] = new Set(marked.map(({ head }) => head.name));
  return names.includes('x') || another ? undefined : name;
}

export class Start {
  readonly terms: Terms;
  /** The first value of the counter. */
  readonly iteration: number;
  /** Whether the text would also fit the other of the indices 0 and 1. */
  isGuessed = false;
  /** 1 if the method computes x_{k+1} in iteration k, and 0 if all its lines compute the terms k. */
  readonly step: number;

  /** The iterate, and the states that no line starts. */
  private readonly leading: readonly Sequence[];
  private readonly ranges: readonly CounterRange[];
  private readonly inMethod: readonly Node[];
  private readonly outside: readonly Node[];
  /** An x_1 beside a constant of the initial point. */
  private unclear?: Term;
  private readonly text: MethodText;

  constructor(text: MethodText) {
    this.text = text;
    const { method, counter, definitions = [], claims = [], hypotheses = [] } = text;
    this.terms = new Terms(method, definitions, counter, text.iterate ?? iterateOf(text));
    this.ranges = method.flatMap((statement) => counterRange(statement, counter) ?? []);
    const { states, sequences } = this.terms;
    // Whoever writes x+ and no counter counts from 0, unless the initial values say otherwise.
    const namesCounter = method.flatMap(symbolsOfStatement).includes(counter);
    const initial = sequences.flatMap(({ given }) => [...given.values()].map(({ statement }) => statement));
    this.inMethod = (namesCounter ? flattened(method) : initial).flatMap((line) => [
      ...targetNodes(line),
      ...operandNodes(line),
    ]);
    this.outside = namesCounter ? [...claims, ...hypotheses] : [];
    const isOpen = (state: Sequence): boolean =>
      [...state.given.values()].every((line) => this.terms.usesOf(line).some(({ sequence }) => sequence === state));
    this.leading = states.filter((state) => state.name === this.terms.iterate || isOpen(state));
    const running = sequences.filter(
      (sequence) => sequence.spelling !== 'none' && (sequence.rules[0].isOfMethod || states.includes(sequence)),
    );
    this.step = Number(running.length === 0 || running.some(({ offset }) => offset > 0));
    this.iteration = this.statedIteration() ?? this.impliedIteration();
  }

  /** Returns the rules that stand before a range on its line. */
  private rulesBefore = ({ span }: CounterRange) =>
    this.terms.sequences.flatMap((sequence) =>
      sequence.rules
        .filter(({ statement }) => statement.span.to <= span.from && isSameLine(statement.span, span))
        .map((rule) => ({ ...rule, sequence })),
    );

  /** A range is that of the whole method if it has its own line, or follows a rule that starts at the initial point. */
  private isOfMethod(range: CounterRange): boolean {
    const rules = this.rulesBefore(range);
    return (
      rules.length === 0 || rules.some(({ sequence }) => this.leading.includes(sequence) && sequence.given.size === 0)
    );
  }

  private statedIteration(): number | undefined {
    const { first } = this.text;
    return first === undefined ? this.ranges.find((range) => this.isOfMethod(range))?.first : first + 1 - this.step;
  }

  /** Returns the iteration that first reads a term, or that computes it if it is not kept. */
  private iterationOf = ({ sequence, index }: Omit<Term, 'node'>): number =>
    index - sequence.offset + Number(this.terms.isKept(sequence));

  private impliedIteration(): number {
    const { terms, leading } = this;
    const firstGiven = terms.states
      .filter(({ given }) => given.size > 0)
      .map((sequence) => ({ sequence, index: minOf(sequence.given.keys()) }));
    if (leading.length === 0 && firstGiven.length > 0) return maxOf(firstGiven.map(this.iterationOf));

    // The terms of the leading sequences decide, except that a claim may mean the result of the first step by x_1.
    const earliest = leading.length > 0 ? Number(leading.every(({ offset }) => offset <= 0)) : 1 - this.step;
    const numberedIn = (formulas: readonly Node[]) =>
      terms.numberedIn(formulas).filter((term) => !terms.isRepeated(term));
    const inMethod = numberedIn(this.inMethod);
    const numbered = [...inMethod, ...numberedIn(this.outside)];
    const decisive = numbered.filter(
      (term) => leading.includes(term.sequence) && term.index <= Number(inMethod.includes(term)),
    );
    const isMixed = decisive.every(({ index }) => index === 1) && numbered.some((term) => this.iterationOf(term) <= 0);
    if (isMixed && this.usesInitialConstant()) this.unclear = decisive[0];
    if (decisive.length > 0) return Math.max(earliest, minOf(decisive.map(this.iterationOf)));
    if (earliest !== 0) return earliest;

    // The other terms, and the ranges of single lines.
    if (firstGiven.some(({ index }) => index === 1)) return 1;
    const iterations = [...numbered.map(this.iterationOf), ...this.ranges.map(({ first }) => first)];
    if (iterations.some((iteration) => iteration <= 0)) return Number(this.mayStartAtOne(numbered));
    if (!iterations.includes(1)) return this.guessedIteration();
    if (this.ranges.length > 0) return 1;
    this.isGuessed = numbered.every(({ index }) => index === 0);
    if (inMethod.length === 0 && (this.usesInitialConstant() || this.hasTermZero()))
      this.unclear = numbered[iterations.indexOf(1)];
    return 1;
  }

  /** Tests whether x_1 is mentioned, and no term such as a_0 leads back to x_0. */
  private mayStartAtOne(numbered: readonly Term[]): boolean {
    const { terms, leading } = this;
    const isMentioned = numbered.some(({ sequence, index }) => leading.includes(sequence) && index === 1);
    if (
      !isMentioned ||
      this.usesInitialConstant() ||
      numbered.some(({ sequence, index }) => index <= 0 && !sequence.given.has(index))
    )
      return false;
    const { missing } = terms.termsBefore(1);
    return missing.every(({ sequence }) => leading.includes(sequence));
  }

  private usesInitialConstant(): boolean {
    const names = [...this.inMethod, ...this.outside].flatMap((formula) => allNodes(formula)).map(bareName);
    return OF_INITIAL_POINT.some((name) => names.includes(name) && !this.text.isDeclared?.(name));
  }

  /** Tests for the first term η_0 of a schedule. The η_0 of `η_k = η_0/k` is a constant instead. */
  private hasTermZero(): boolean {
    const { terms } = this;
    return terms.sequences.some(
      (sequence) =>
        sequence.given.has(0) &&
        !terms.isKept(sequence) &&
        !terms.usesOf(sequence.rules[0]).some((use) => use.sequence === sequence),
    );
  }

  /** Tests for `sum_{t=1}^{T} alpha_t`, where the method has alpha_t. Its last term exists only if t starts at 1. */
  private sumsStepSizesFromOne(): boolean {
    const namesAt = (formulas: readonly Node[], index: string): string[] =>
      formulas
        .flatMap((formula) => allNodes(formula))
        .flatMap((node) => scriptsOf(node) ?? [])
        .filter(({ scripts }) => scripts.length === 1 && bareName(scripts[0]) === index)
        .map(({ head }) => head.name);
    const used = namesAt(this.inMethod, this.text.counter);
    const sums = this.outside.flatMap((formula) => allNodes(formula)).filter((node) => node.kind === 'reduce');
    return sums.some(({ binder: { variable, lower, upper }, body }) => {
      const from = lower && !lower.isStrict ? offsetOf(lower.value) : undefined;
      const isFromOne = from?.symbol === undefined && from?.offset === 1;
      const isToEnd = upper && !upper.isStrict && bareName(ungrouped(upper.value)) !== undefined;
      return isFromOne && isToEnd && namesAt([body], variable.name).some((name) => used.includes(name));
    });
  }

  private guessedIteration(): number {
    const { terms, outside, inMethod } = this;
    const { counter, hypotheses = [] } = this.text;
    const isOfRun = ({ sequence }: Term): boolean => terms.ofRun.includes(sequence) && sequence.spelling !== 'none';
    const mayMatter = outside.length > 0 && (hypotheses.length > 0 || terms.usesIn(outside).some(isOfRun));
    // A constant of the initial point suggests x_0, unless a sequence such as `η_t = D/√t` has no term 0.
    const rules = terms.sequences
      .filter(
        (sequence) => sequence.given.size === 0 && sequence.spelling !== 'none' && !terms.ofRun.includes(sequence),
      )
      .flatMap((sequence) => sequence.rules);
    const lacksTermZero = dividesByCounter(
      rules.flatMap(({ statement }) => operandNodes(statement)),
      counter,
    );
    if (!mayMatter || (this.usesInitialConstant() && !lacksTermZero)) return 0;

    // Next to x+, a sum from 1 leaves out the initial point.
    const hasMarks = terms.sequences.some(({ spelling }) => spelling === 'mark');
    const sums = hasMarks ? [] : terms.firstTermsOfSums([...inMethod, ...outside]).filter(isOfRun);
    if (sums.some(({ index, from }) => Math.min(index, from) <= 0)) return 0;
    if (this.hasTermZero() && sums.length === 0) return 0;
    this.isGuessed = true;
    if (!hasMarks && this.sumsStepSizesFromOne()) return 1;
    const schedules = hypotheses.filter((formula) => !terms.usesIn([formula]).some(isOfRun));
    return Number(sums.length > 0 || dividesByCounter([...inMethod, ...schedules], counter));
  }

  /** @throws {@link FormulaError} if x_1 has two readings, or a range leaves a term of its own line undefined. */
  validate(): this {
    const { counter } = this.text;
    if (this.unclear)
      fail(
        this.unclear.node.span,
        'it is not clear whether this is the initial value or the result of the first iteration',
        'The field notation: { first: 1 } sets the index of the initial value.',
        adding('method', `${counter} >= 1`, 'if it is the initial value'),
        adding('method', `${counter} >= 0`, 'if it is the result'),
      );
    for (const range of this.ranges) {
      if (this.isOfMethod(range) && range.first !== this.iteration)
        fail(
          range.span,
          'the lines of the method start at different iterations',
          'State one range for all of them. A line can have cases, as in "a_k = 1 if k < 5 else 2".',
        );
      for (const { sequence, target, offset } of this.rulesBefore(range))
        for (let index = this.iteration + offset; index < range.first + offset; index++)
          if (!sequence.given.has(index)) rejectUncovered(target, index);
    }
    for (const line of this.terms.ofRun.flatMap(({ given }) => [...given.values()])) {
      const use = this.terms
        .usesOf(line)
        .find(({ symbol, node }) => symbol === counter && allNodes(node).map(bareName).includes(counter));
      if (use && line.isOfMethod)
        fail(
          use.node.span,
          `an initial value cannot depend on ${counter}`,
          `An inner loop starts with both indices, as in y_{${counter},0} = x_${counter}.`,
        );
    }
    // The rule of a_{k+1} would give a_0 only for k = -1.
    const { computed } = this.terms.termsBefore(this.iteration);
    const early = computed.find(
      ({ sequence: { offset, given }, index }) => offset > 0 && index < offset && given.size === 0,
    );
    if (early) this.rejectComputed(early);
    const before = computed.find(({ sequence: { given }, index }) => given.size > 0 && index < minOf(given.keys()));
    if (before)
      fail(
        before.node.span,
        `in the first iteration, "${spanText(before.node.span)}" is before the first term of ${before.sequence.name}`,
        `Shift the indices in the definition of ${before.sequence.name}.`,
        replacing(before.node.span, `${before.sequence.name}_${counter}`, 'if the first iteration uses the first term'),
      );
    return this;
  }

  /** Asks for the line that the rule of a term would give. */
  private rejectComputed({
    sequence: {
      name,
      rules: [rule],
    },
    index,
    node,
  }: Term): never {
    const { source, from, to } = rule.statement.span;
    let line = '';
    let end = from;
    for (const part of nodesOfStatement(rule.statement)) {
      const time = offsetOf(part);
      if (time?.symbol !== this.text.counter || part.span.from < end) continue;
      const value = index - rule.offset + time.offset;
      line += source.text.slice(end, part.span.from) + (value < 0 ? `{${value}}` : value);
      end = part.span.to;
    }
    return fail(
      node.span,
      `"${spanText(node.span)}" has no value in the first iteration`,
      `A line of the method can give ${name}_{${index}}.`,
      adding('method', line + source.text.slice(end, to)),
    );
  }

  /** Returns a term from before the first iteration that a rule computes. An update rule would give it a default. */
  private computedTerm(): Term | undefined {
    const { computed } = this.terms.termsBefore(this.iteration);
    return computed.find(({ sequence }) => this.terms.ofRun.includes(sequence));
  }

  /** Returns the part of the start that only a system can have. In an update rule, all sequences start together. */
  findOtherStart(): { readonly span: Span } | undefined {
    const { terms, iteration, step } = this;
    const lines = terms.ofRun.flatMap((sequence) =>
      [...sequence.given].flatMap(([index, line]) => {
        const isInitial = index === iteration + sequence.offset - 1 || bareName(line.target) !== undefined;
        const isFirstCase = index === iteration && sequence.offset < step && sequence.rank === 1;
        const isCopy = terms.copiedIndex(sequence, line) !== undefined;
        const isOwnStep = !isCopy && terms.usesOf(line).some((use) => use.sequence === sequence && use.index !== index);
        const isOfRule = sequence.rules[0].isOfMethod || terms.states.includes(sequence);
        return isOfRule && (isOwnStep || !(isInitial || isFirstCase || isCopy)) ? line.statement : [];
      }),
    );
    return lines[0] ?? this.computedTerm()?.node;
  }

  /**
   * Returns the index of the initial point of an update rule.
   *
   * @throws {@link FormulaError} unless it is 0 or 1, and no default would contradict an equation.
   */
  indexOfRule(): 0 | 1 {
    const index = this.validate().iteration + this.step - 1;
    if (index !== 0 && index !== 1)
      fail(
        (this.ranges[0] ?? this.text.method[0]).span,
        `this ${this.ranges[0] ? 'range' : 'method'} gives the initial point the index ${index}`,
        'Its index must be 0 or 1, and the same everywhere.',
      );
    const term = this.computedTerm();
    if (term) this.rejectComputed(term);
    return index;
  }
}

export const rejectUncovered = ({ span }: Node, index: number): never =>
  fail(
    span,
    `this range leaves out ${spanText(span)} for the index ${index}`,
    'Add a line for that index, or widen the range.',
  );

/** Tests for a step size such as `1/t` or `c/(L*sqrt(t))`. A definition by cases may avoid the division. */
export function dividesByCounter(formulas: readonly Node[], counter: string): boolean {
  const vanishes = (original: Node): boolean => {
    const node = ungrouped(original);
    if (node.kind === 'product')
      return node.factors.some(({ operator, operand }) => operator !== '/' && vanishes(operand));
    if (node.kind === 'call') return node.callee.name === 'sqrt' && vanishes(node.args[0]);
    return node.kind === 'power' ? vanishes(node.base) : bareName(node) === counter;
  };
  const nodes = formulas.flatMap((formula) => allNodes(formula));
  const inCases = new Set(nodes.flatMap((node) => (node.kind === 'if' ? allNodes(node) : [])));
  const factors = nodes.flatMap((node) => (node.kind === 'product' && !inCases.has(node) ? node.factors : []));
  return factors.some(({ operator, operand }) => operator === '/' && vanishes(operand));
}
