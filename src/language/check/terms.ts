/**
 * The sequences of a method, and the terms that each term needs. Update rules and systems are both read through it.
 *
 *     y_k = x_k - ∇f(x_k);   m_k = m_{k-1}/2 + y_{k-1};   x_k = x_{k-1} - m_k;   m_0 = 0
 *
 * Each of the first three lines is the rule of a sequence, and the last gives one term. Iteration 1 reads three terms
 * that no iteration has computed, and `termsBefore(1)` sorts them:
 *
 *     m_0    given       it has its own line
 *     x_0    missing     its rule leads back to x_{-1}, x_{-2}, and so on
 *     y_0    computed    its rule needs only x_0
 *
 * Only a missing term can get a default. To start every point at x_0 would contradict the equation of y.
 */

import { minOf } from '../../common/arrays.ts';
import {
  allNodes,
  childNodes,
  inclusiveLimit,
  type Node,
  type NodeOf,
  nameNode,
  type StatementNode,
} from '../syntax/ast.ts';
import { splitIndexSuffix } from './references.ts';
import { flattened, offsetOf, operandNodes, scriptsOf, targetNodes } from './targets.ts';

/** An equation, a draw or a choice. */
export interface Line {
  readonly target: Node;
  readonly statement: StatementNode;
  readonly isOfMethod: boolean;
}

/** A variable with a value in each iteration. All its other indices are ignored. */
export interface Sequence {
  readonly name: string;
  /** The number of its indices, and the position of the iteration among them. */
  readonly rank: number;
  readonly axis: number;
  /** How its rule shows the iteration: as in x_{k+1}, as in x+, or not at all. */
  readonly spelling: 'index' | 'mark' | 'none';
  /** Iteration k computes the term k + offset. */
  offset: number;
  readonly rules: (Line & { readonly offset: number })[];
  /** The lines of single terms, by their index. */
  readonly given: Map<number, Line>;
}

export interface Term {
  readonly sequence: Sequence;
  readonly index: number;
  readonly node: Node;
}

/** A term in a formula. Its index is a numeral, or an offset from a symbol. The symbol of a computed index is ''. */
interface Use extends Term {
  readonly symbol?: string;
}

/** No method reads further than this from its first iteration, so a search along a rule ends there. */
const MAX_LAG = 4;

/** Splits `m_0 = v_0 = 0` into its equations. */
export function unchained(statement: StatementNode): StatementNode[] {
  if (statement.kind !== 'suppose' || statement.condition.kind !== 'binary') return [statement];
  const { operator, left, right, span } = statement.condition;
  if (operator === 'and') return [left, right].flatMap((condition) => unchained({ ...statement, condition }));
  return [operator === '=' && scriptsOf(left) ? { kind: 'assign', target: left, value: right, span } : statement];
}

/** Returns the sum of the terms that `g_{1:T,i}` selects. */
export function sumOverSlice(node: Node, index = "j'"): NodeOf<'reduce'> | undefined {
  const slice = node.kind === 'name' && node.subscripts.find((subscript) => subscript.kind === 'slice');
  if (!slice) return undefined;
  const variable = nameNode(index, slice.span);
  const binder = { variable, lower: inclusiveLimit(slice.first), upper: inclusiveLimit(slice.last) };
  const body = { ...node, subscripts: node.subscripts.with(node.subscripts.indexOf(slice), variable) };
  return { kind: 'reduce', operator: 'sum', binder, body, span: node.span };
}

const linesOf = (statements: readonly StatementNode[], isOfMethod: boolean): Line[] =>
  flattened(statements)
    .flatMap(unchained)
    .flatMap((statement) => targetNodes(statement).map((target) => ({ target, statement, isOfMethod })))
    .filter(({ target }) => scriptsOf(target) && scriptsOf(target)!.head.mark !== '*');

const isSameTerm = (a: Term, b: Term): boolean => a.sequence === b.sequence && a.index === b.index;

/**
 * Tests whether terms that need each other are the steps of an inner loop, as with `y_{k,j+1} = y_{k,j} - v_{k,j}` and
 * `v_{k,j} = ∇f(y_{k,j})`. One of them then has a second rule, which starts the loop.
 */
const isInnerLoop = (cycle: readonly Term[]): boolean =>
  cycle.every(({ sequence, index }) => sequence.rank > 1 && !sequence.given.has(index)) &&
  cycle.some(({ sequence }) => sequence.rules.length > 1);

export class Terms {
  readonly sequences: Sequence[] = [];
  /** The sequences that depend on their own earlier terms, and of which an iteration reads an earlier term. */
  readonly states: readonly Sequence[];
  /** The sequences of the method, and the definitions that depend on a state. A schedule is not among them. */
  readonly ofRun: readonly Sequence[];
  private readonly hasSuperscripts: boolean;
  private readonly usesOfLines = new Map<StatementNode, Use[]>();
  readonly counter: string;
  readonly iterate;

  /**
   * @param definitions - The equations outside the method.
   * @param iterate - The sequence that starts at the initial point, even if other initial values would determine its
   *   own.
   */
  constructor(method: readonly StatementNode[], definitions: readonly StatementNode[], counter: string, iterate = 'x') {
    this.counter = counter;
    this.iterate = iterate;
    const lines = [...linesOf(method, true), ...linesOf(definitions, false)];
    this.hasSuperscripts = lines.some(({ target, isOfMethod }) => isOfMethod && target.kind === 'power');
    for (const line of lines.filter((line) => !this.addRule(line))) {
      const term = this.termOf(line.target);
      if (term && term.symbol === undefined) term.sequence.given.set(term.index, line);
      else this.addRule(line, 'none');
    }
    this.states = this.sequences.filter((sequence) => this.isKept(sequence) && this.sources(sequence).has(sequence));
    this.ofRun = this.sequences.filter(
      (sequence) => sequence.rules[0].isOfMethod || this.states.some((state) => this.sources(sequence).has(state)),
    );
  }

  /** Adds a line if its left side shows the iteration, or if it need not. Returns whether it did. */
  private addRule(line: Line, otherwise?: 'none'): boolean {
    const { head, scripts } = scriptsOf(line.target)!;
    const position = scripts.findIndex((script) => offsetOf(script)?.symbol === this.counter);
    const spelling = position >= 0 ? 'index' : head.mark ? 'mark' : otherwise;
    if (!spelling) return false;
    const axis = position >= 0 ? position : scripts.length;
    const rank = Math.max(axis + 1, this.isIndexAbove(line.target) ? scripts.length : head.subscripts.length);
    const offset = position >= 0 ? offsetOf(scripts[position])!.offset : Number(spelling === 'mark');
    const known = this.sequences.find((other) => other.name === head.name && other.rank === rank);
    const sequence: Sequence = known ?? { name: head.name, rank, axis, spelling, offset, rules: [], given: new Map() };
    if (!known) this.sequences.push(sequence);
    sequence.offset = Math.max(sequence.offset, offset);
    sequence.rules.push({ ...line, offset });
    return true;
  }

  private isIndexAbove(node: Node): boolean {
    const exponent = node.kind === 'power' ? offsetOf(node.exponent) : undefined;
    if (!exponent) return false;
    return exponent.symbol
      ? this.hasSuperscripts
      : exponent.offset === 0 || (this.hasSuperscripts && exponent.offset < 2);
  }

  private termOf(node: Node): Use | undefined {
    const use = node.kind === 'power' && !this.isIndexAbove(node) ? undefined : scriptsOf(node);
    if (!use || use.head.mark === '*') return undefined;
    const { head, scripts } = use;
    const named = this.sequences.filter(({ name }) => name === head.name);
    if (named.length === 0) return this.suffixedTerm(node, head.name);
    const timeIn = ({ axis, rank, spelling }: Sequence) => {
      // The x_0 beside the copies x_{i,k} is their common term.
      const script = scripts[spelling === 'index' && scripts.length < rank ? 0 : axis];
      return script && (offsetOf(script) ?? { symbol: '', offset: 0 });
    };
    const hasTime = scripts.map(offsetOf).some((index) => index && (index.symbol ?? this.counter) === this.counter);
    const sequence = named.find(({ rank }) => rank === scripts.length + Number(!hasTime)) ?? named[0];
    const time = head.mark ? undefined : timeIn(sequence);
    if (time && (time.symbol === this.counter || sequence.spelling !== 'none'))
      return { sequence, node, index: time.offset, symbol: time.symbol };
    return { sequence, node, index: head.mark ? Number(`${head.mark}1`) : 0, symbol: this.counter };
  }

  /** Reads x0 and x1. */
  private suffixedTerm(node: Node, name: string): Use | undefined {
    const { base, suffix } = splitIndexSuffix(name) ?? {};
    const sequence = this.sequences.find((other) => other.name === base && other.spelling !== 'none');
    return sequence && { sequence, node, index: Number(suffix) };
  }

  usesIn(formulas: readonly Node[]): Use[] {
    return formulas.flatMap((node) => {
      const isFactor = node.kind === 'bracket' || (node.kind === 'call' && node.callee.subscripts.length > 0);
      const use = this.termOf(isFactor ? node.callee : node);
      const parts = use && !isFactor ? scriptsOf(node)!.scripts : childNodes(node);
      return [...(use ? [use] : []), ...this.usesIn(parts)];
    });
  }

  /** Returns the terms of the run that have a numeral as their index. */
  numberedIn = (formulas: readonly Node[]): Term[] =>
    this.usesIn(formulas).filter(({ sequence, symbol }) => symbol === undefined && this.ofRun.includes(sequence));

  /** Returns the first term of each sequence in the sums that start at a numeral. */
  firstTermsOfSums(formulas: readonly Node[]): (Term & { readonly from: number })[] {
    return formulas
      .flatMap((formula) => allNodes(formula))
      .map((node) => sumOverSlice(node) ?? node)
      .flatMap((node) => {
        const lower = node.kind === 'reduce' && node.binder.lower && offsetOf(node.binder.lower.value);
        if (!lower || lower.symbol) return [];
        const from = lower.offset + Number(node.binder.lower!.isStrict);
        return this.usesIn([node.body])
          .filter(({ symbol }) => symbol === node.binder.variable.name)
          .map((use) => ({ ...use, from, index: from + use.index }));
      });
  }

  /** A sum needs its first term, and any other computed index may be that of the previous term. */
  usesOf({ statement }: Line): Use[] {
    return this.usesOfLines.getOrInsertComputed(statement, () => {
      const firstTerms = this.firstTermsOfSums(operandNodes(statement));
      const uses = this.usesIn(operandNodes(statement)).map((use): Use => {
        if (use.symbol === undefined || use.symbol === this.counter) return use;
        const first = firstTerms.find(({ node }) => node === use.node);
        return first ? { ...first, symbol: undefined } : { ...use, index: use.sequence.offset - 1, symbol: '' };
      });
      return uses;
    });
  }

  /** Tests whether a term outlasts the iteration that computes it. */
  isKept(sequence: Sequence): boolean {
    // With `x_k = y_{k-1}`, the iterate has a term before the first iteration, although no line reads x_{k-1}.
    const operands = sequence.name === this.iterate ? this.usesOf(sequence.rules[0]) : [];
    const recurring = operands.filter((use) => this.sources(use.sequence).has(sequence));
    if (recurring.length > 0 && recurring.every(({ index }) => index < 0)) return true;
    const isEarlier = (use: Use): boolean => use.sequence === sequence && use.symbol === this.counter && use.index < 0;
    const readers = this.sequences.filter((other) => other === sequence || other.rules[0].isOfMethod);
    return sequence.offset > 0 || readers.some(({ rules }) => rules.some((rule) => this.usesOf(rule).some(isEarlier)));
  }

  /** Tests for the x_0 of `x_1 = x_0` or `x_0 = x_1`, which is a value before the start. */
  isRepeated({ sequence, index }: Omit<Term, 'node'>): boolean {
    return [...sequence.given].some(([own, line]) => {
      const other = this.copiedIndex(sequence, line) ?? own;
      return other !== own && Math.min(own, other) === index;
    });
  }

  /** Counts the terms directly before a term that lines such as `x_0 = x_1` set equal to it. */
  repeatsBefore(name: string, index: number): number {
    const sequence = this.sequences.find((other) => other.name === name && other.rank === 1);
    return sequence && this.isRepeated({ sequence, index: index - 1 }) ? 1 + this.repeatsBefore(name, index - 1) : 0;
  }

  /**
   * Returns the w of `z_0 = w_0`, if there is no variable x to keep, and w is the only state without an initial value.
   */
  commonStart(): string | undefined {
    if (this.sequences.some((sequence) => sequence.name === this.iterate && this.isKept(sequence))) return undefined;
    const [open, another] = this.states.filter((state) =>
      [...state.given.values()].every((line) => this.copiedIndex(state, line) !== undefined),
    );
    if (!open || another || open.rank > 1) return undefined;
    const lines = this.sequences.flatMap((sequence) => (sequence === open ? [] : [...sequence.given.values()]));
    return lines.some((line) => this.copiedIndex(open, line) !== undefined) ? open.name : undefined;
  }

  /** Returns the index on the right side of a line that equates two terms of a sequence. */
  copiedIndex(sequence: Sequence, line: Line): number | undefined {
    const [value] = operandNodes(line.statement);
    return this.usesOf(line).find((use) => use.node === value && use.sequence === sequence)?.index;
  }

  /** Returns the sequences that a rule uses, directly or not. */
  private sources(sequence: Sequence): Set<Sequence> {
    const direct = ({ rules }: Sequence) => rules.flatMap((rule) => this.usesOf(rule)).map((use) => use.sequence);
    const found = new Set(direct(sequence));
    for (const source of found) for (const other of direct(source)) found.add(other);
    return found;
  }

  /** Returns the terms on the right side of a term. The earlier steps of its own inner loop do not count. */
  private operandsOf(term: Term): Term[] {
    const { sequence, index } = term;
    const given = sequence.given.get(index);
    const operands = (given ? [{ ...given, offset: 0 }] : sequence.rules).flatMap((line) =>
      this.usesOf(line).map((use) =>
        use.symbol === undefined ? use : { ...use, index: use.index + index - line.offset },
      ),
    );
    // A schedule has a value at any computed index.
    const isScheduled = (use: Use): boolean => use.symbol === '' && !this.sources(use.sequence).has(use.sequence);
    return operands.filter((operand) => !isScheduled(operand) && (sequence.rank === 1 || !isSameTerm(operand, term)));
  }

  /** Tests for a term that precedes all given terms of a state. Its rule cannot compute it. */
  private precedesGiven = ({ sequence, index }: Term): boolean =>
    this.states.includes(sequence) && sequence.given.size > 0 && index < minOf(sequence.given.keys());

  /** Returns the terms before the first iteration that some terms need, and that have no line of their own. */
  neededBy(roots: readonly Term[], first: number): Term[] {
    const isBefore = (term: Term): boolean =>
      !term.sequence.given.has(term.index) && (term.index < first + term.sequence.offset || this.precedesGiven(term));
    const reached: Term[] = [];
    const visit = (term: Term): void => {
      if (term.index > first + MAX_LAG || reached.some((other) => isSameTerm(other, term))) return;
      reached.push(term);
      const next = { ...term, index: term.index + 1 };
      if (!isBefore(term)) this.operandsOf(term).forEach(visit);
      else if (isBefore(next)) visit(next);
    };
    roots.forEach(visit);
    return reached.filter(isBefore);
  }

  /**
   * Sorts the terms that the run needs from before its first iteration: a rule computes them, or they are missing.
   *
   * @param formulas - They may mention further initial values.
   */
  termsBefore(first: number, formulas: readonly Node[] = []): Record<'computed' | 'missing', Term[]> {
    const { iterate } = this;
    const isInitial = ({ sequence, index }: Term): boolean => index === first + sequence.offset - 1;
    const running = this.sequences.filter((sequence) => sequence.rules[0].isOfMethod || this.states.includes(sequence));
    const roots = running.flatMap((sequence) =>
      [
        first + sequence.offset,
        ...(sequence.name === iterate && this.states.includes(sequence) ? [first + sequence.offset - 1] : []),
        ...[...sequence.given.keys()].flatMap((index) => [index, index + 1]),
      ]
        .map((index) => ({ sequence, index, node: sequence.rules[0].target }))
        .filter((term) => !this.precedesGiven(term)),
    );
    const mentioned = this.numberedIn(formulas).filter(
      (term) => isInitial(term) && this.states.includes(term.sequence),
    );

    const computed: Term[] = [];
    const missing: Term[] = [];
    const hasValue = (term: Term, path: readonly Term[]): boolean => {
      // A default for a still earlier term is no ground for applying a rule.
      if (missing.some((other) => isSameTerm(other, term))) return isInitial(term) || this.precedesGiven(term);
      const visited = path.findIndex((other) => isSameTerm(other, term));
      if (visited >= 0) return isInnerLoop(path.slice(visited));
      const isEndless = Math.abs(term.index - first) > MAX_LAG;
      const { sequence, index } = term;
      // With m_0 and a rule for m_{k+1}, the sequence starts at m_0, even if that rule could give m_{-1}.
      const initial = first + sequence.offset - 1;
      if (index < initial && sequence.given.has(initial) && !sequence.given.has(index)) return false;
      const isInitialPoint = sequence.name === iterate && sequence.offset > 0;
      const hasRule = index >= first + sequence.offset || (!isInitialPoint && this.appliesEarlier(sequence));
      if (
        isEndless ||
        !(hasRule || sequence.given.has(index)) ||
        (this.precedesGiven(term) && this.isRecursive(sequence))
      )
        return false;
      return this.operandsOf(term).every((operand) => hasValue(operand, [...path, term]));
    };
    const order = ({ sequence }: Term): number => (sequence.name === iterate ? 0 : this.isRecursive(sequence) ? 1 : 2);
    const needed = this.neededBy([...roots, ...mentioned], first);
    for (const term of needed.toSorted((a, b) => order(a) - order(b) || b.index - a.index))
      (hasValue(term, []) ? computed : missing).push(term);
    return { computed, missing };
  }

  /**
   * `y+ = ...` is only about the next value, and `y_{m,k+1} = ...` with a chosen m only about one entry.
   * For `y_{k+1} = x_{k+1}`, the default y_0 = x_0 is right anyway.
   */
  private appliesEarlier({ spelling, rules }: Sequence): boolean {
    const [copy] = rules.length === 1 ? operandNodes(rules[0].statement).map((value) => this.termOf(value)) : [];
    if (copy?.sequence.name === this.iterate && copy.index === copy.sequence.offset && copy.sequence.given.size === 0)
      return false;
    return spelling !== 'mark' && rules.every(({ target }) => this.usesIn(scriptsOf(target)!.scripts).length === 0);
  }

  /** Tests whether a rule reads an earlier term of its own sequence. */
  private isRecursive = (sequence: Sequence): boolean =>
    sequence.rules.some((rule) =>
      this.usesOf(rule).some((use) => use.sequence === sequence && use.index < rule.offset),
    );
}
