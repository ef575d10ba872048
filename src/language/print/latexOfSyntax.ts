/** Typesets a formula that is shown but never evaluated, such as a line of a proof sketch. It is not checked. */

import { type Binder, bareName, COORDINATE, type NameNode, type Node, type NodeOf, ungrouped } from '../syntax/ast.ts';
import { fail } from '../syntax/source.ts';
import * as layout from './latexLayout.ts';
import { atom, type Fragment, nameLatex, PRECEDENCE } from './latexLayout.ts';

export interface SyntaxOptions {
  /** Tests whether a name is a vector. Bars around a vector are a norm. */
  readonly isVector?: (name: string) => boolean;
  /** Writes |a| for both the norm and the absolute value, if the vectors are not known. */
  readonly keepsBars?: boolean;
  /** Tests whether a name without a subscript means its value in iteration k. */
  readonly isSequence?: (name: string) => boolean;
  /** Returns the LaTeX of a name that stands for something else. */
  readonly lookUp?: (name: string) => Fragment | undefined;
}

/** The functions whose value is a vector. */
const VECTOR_FUNCTIONS = ['g', 'd', 'A', 'B', 'C', 'T', 'prox', 'proj', 'lmo', 'steepest'];

/** @example latexOfSyntax(parseExpression({ text: 'a/b <= c', where: 'note' })); // '\\frac{a}{b} \\le c' */
export const latexOfSyntax = (node: Node, options: SyntaxOptions = {}): string =>
  new SyntaxPrinter(options, false, new Set()).print(node).text;

class SyntaxPrinter {
  private readonly options: SyntaxOptions;
  private readonly isSmall: boolean;
  private readonly iterations: ReadonlySet<string>;

  /** @param iterations - The indices of the enclosing sums that have an upper limit. */
  constructor(options: SyntaxOptions, isSmall: boolean, iterations: ReadonlySet<string>) {
    this.options = options;
    this.isSmall = isSmall;
    this.iterations = iterations;
  }

  private small = (node: Node): string => new SyntaxPrinter(this.options, true, this.iterations).print(node).text;

  private call(node: NodeOf<'call'>): Fragment {
    const { name, subscripts } = node.callee;
    const args = node.args.map(this.print);
    if (name === COORDINATE) return atom(args[0].text + layout.fenced('[', args[1].text, ']'));
    if (!node.isTight && args.length === 1) return layout.product(this.name(node.callee), args[0]);
    return subscripts.length > 0 ? layout.call(name, args, subscripts.map(this.small)) : layout.builtInCall(name, args);
  }

  print = (node: Node): Fragment => {
    switch (node.kind) {
      case 'number':
        return node.subscripts.length === 0
          ? layout.numeral(Number(node.digits))
          : atom(node.digits + layout.subscript(node.subscripts.map(this.small).join(',')));
      case 'name':
        return this.name(node);
      case 'call':
        return this.call(node);
      case 'bracket': {
        const { name } = node.callee;
        const args = node.args.map(this.print);
        if (name === 'E' || name === 'P' || name === 'Var') return layout.statistic(name, args[0]);
        return atom(this.name(node.callee).text + layout.fenced('[', args.map(({ text }) => text).join(', '), ']'));
      }
      case 'derivative': {
        const value = layout.call(node.callee.name, node.args.map(this.print), node.callee.subscripts.map(this.small));
        return layout.nabla(node.order, node.subscript && this.small(node.subscript), value);
      }
      case 'binary':
        return this.binary(node);
      case 'product':
        return this.product(node);
      case 'power':
        return layout.raised(this.print(node.base), this.small(node.exponent));
      case 'negate':
        return layout.negation(this.print(node.operand));
      case 'not':
        return layout.complement(this.print(node.operand));
      case 'prime':
        return atom(`${layout.within(this.print(node.operand), PRECEDENCE.atom)}'`);
      case 'group':
        return this.print(node.operand);
      case 'list':
        return layout.matrix(node.items.map((row) => (row.kind === 'list' ? row.items : [row]).map(this.print)));
      case 'bars': {
        const inside = this.print(node.operand);
        if (!node.subscript)
          return !this.options.keepsBars && this.isVector(node.operand)
            ? layout.norm(inside)
            : layout.builtInCall('abs', [inside]);
        const label = bareName(node.subscript);
        return layout.norm(inside, label === 'inf' ? '\\infty' : label === '*' ? label : this.small(node.subscript));
      }
      case 'inner':
        return layout.innerProduct(this.print(node.left), this.print(node.right));
      case 'if':
        return layout.cases([[this.print(node.yes), this.print(node.test)]], this.print(node.no));
      case 'reduce': {
        const { variable, upper } = node.binder;
        const iterations = upper ? new Set([...this.iterations, variable.name]) : this.iterations;
        const body = new SyntaxPrinter(this.options, this.isSmall, iterations).print(node.body);
        return layout.reduction(node.operator, this.range(node.binder), body);
      }
      case 'member':
        return this.membership(node);
      case 'conditionalMean':
      case 'slice':
        return fail(node.span, 'this cannot be typeset in a proof sketch');
      case 'placeholder':
        return atom(`?${layout.subscript(node.subscripts.map(this.small).join(','))}`);
    }
  };

  private membership({ element, set, span }: NodeOf<'member'>): Fragment {
    if (set.kind !== 'interval') return fail(span, 'this set cannot be typeset');
    const { lower, upper } = set;
    const ends = `${this.small(lower.value)}, ${this.small(upper.value)}`;
    const interval = layout.fenced(lower.isStrict ? '(' : '[', ends, upper.isStrict ? ')' : ']');
    return { text: `${this.print(element).text} \\in ${interval}`, precedence: PRECEDENCE.relation };
  }

  private name({ name, subscripts, mark }: NameNode): Fragment {
    const indices = subscripts.map(this.small);
    if (mark === '*') return atom(nameLatex(`${name}*`, indices));
    if (mark) return atom(nameLatex(name, [...indices, `k${mark}1`]));
    const declared = this.options.lookUp?.(name);
    if (declared) return indices.length > 0 ? layout.handWritten(declared.text, indices) : declared;
    const isComponent = (index: Node): boolean =>
      index.kind === 'name' && !['k', 't', 'T', ...this.iterations].includes(index.name);
    const isCurrent = this.options.isSequence?.(name) && subscripts.every(isComponent);
    return atom(nameLatex(name, isCurrent ? [...indices, 'k'] : indices));
  }

  private isVector(node: Node): boolean {
    switch (node.kind) {
      case 'name':
        return this.options.isVector?.(node.name) ?? false;
      case 'derivative':
        return true;
      case 'call':
        return (
          VECTOR_FUNCTIONS.includes(node.callee.name) || (!node.isTight && node.args.some((arg) => this.isVector(arg)))
        );
      case 'binary':
        return this.isVector(node.left) || this.isVector(node.right);
      case 'product':
        return node.factors.some(({ operand }) => this.isVector(operand));
      case 'negate':
      case 'group':
        return this.isVector(node.operand);
      case 'reduce':
        return this.isVector(node.body);
      case 'bracket':
        return node.callee.name === 'E' && this.isVector(node.args[0]);
      default:
        return false;
    }
  }

  private binary({ operator, left, right }: NodeOf<'binary'>): Fragment {
    const a = this.print(left);
    const b = this.print(right);
    if (operator === '+' || operator === '-') return layout.sum(a, operator, b, this.isSmall);
    if (operator === 'or') return layout.disjunction(a, b);
    if (operator !== 'and') return layout.relation(operator, a, b);
    // The parser turns `a <= b <= c` into two comparisons that share the node b.
    const last = left.kind === 'binary' && left.operator === 'and' ? left.right : left;
    return last.kind === 'binary' && right.kind === 'binary' && last.right === right.left
      ? layout.chain(a, right.operator, this.print(right.right))
      : layout.conjunction(a, b);
  }

  private product({ factors: [first, ...others] }: NodeOf<'product'>): Fragment {
    return others.reduce((all, { operator, operand }) => {
      const next = this.print(ungrouped(operand));
      if (operator === '/') return layout.quotient(all, next, this.isSmall);
      if (operator === '·' && this.isVector(operand)) return layout.product(all, next, ' \\cdot ');
      if (operator === '⊙') return layout.entrywiseProduct(all, next);
      return operator === 'mod' ? layout.builtInCall('mod', [all, next]) : layout.product(all, next);
    }, this.print(first.operand));
  }

  private range({ variable, lower, upper, domain, except }: Binder): string {
    const name = nameLatex(variable.name);
    const sign = (isStrict: boolean): string => (isStrict ? ' < ' : ' \\le ');
    const from = lower ? this.small(lower.value) + sign(lower.isStrict) : '';
    const conditions = [
      (lower || upper) && from + name + (upper ? sign(upper.isStrict) + this.small(upper.value) : ''),
      domain && `${name} \\in ${nameLatex(domain)}`,
      except && `${name} \\ne ${this.small(except)}`,
    ];
    return conditions.filter(Boolean).join(', ') || name;
  }
}
