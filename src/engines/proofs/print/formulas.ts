/** Typesets the formulas of a proof in the symbols of its theorem, and names the inequalities that a proof uses. */

import { apply, COUNTER, literal, NOW, reference, TIME, variable } from '../../../language/ir/build.ts';
import type { Expr, Reference, Variable } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { DefiningLine, Theorem } from '../../../model/definitions/theorem.ts';
import { Typesetter } from '../../../model/simulation/text/claimLatex.ts';
import { isDeterministic } from '../checker/history.ts';
import { COMPONENT, parseIn, STEP_SIZE } from '../checker/obligation.ts';
import { canonicalKey, type ProofStatement } from '../checker/statement.ts';
import { unlessCheckerRejects } from '../rejections.ts';
import { tidy } from './tidy.ts';
import { squared } from './vectors.ts';

/** A paragraph with formulas between dollar signs, a displayed formula, or the heading of a step. */
export type Line = string | { readonly formula: string } | { readonly heading: string };

/**
 * A numerator or denominator with more nodes is written as a factor, since a fraction cannot be broken across lines.
 */
const MAX_FRACTION_NODES = 45;

const TARGETS: Readonly<Record<string, string>> = {
  each: ' of each component',
  drawn: ' of the drawn component',
  set: ' on the feasible set',
};

/** Returns 'smooth, of each component' in two parts, for `smooth@each`. */
export function wordsOf(name: string): [property: string, target: string] {
  const [property, target] = name.split('@');
  const words = property === 'pl' ? 'PL' : property.replaceAll('-', ' ');
  return [words, target ? (TARGETS[target] ?? ` of $${target}$`) : ''];
}

/** The inequalities that papers know by a name. */
const USUAL_NAMES: Readonly<Record<string, string>> = {
  descent: 'the descent lemma',
  smooth: 'the Lipschitz continuity of the gradient',
  convex: 'the convexity',
  'strongly-convex': 'the strong convexity',
  'convex-interpolation': 'the cocoercivity of the gradient',
  'bounded-below': 'the lower bound on the objective',
  'bounded-variance': 'the bound on the variance',
  'bounded-second-moment': 'the bound on the second moment',
};

export function titleOf(name: string): string {
  const [words, target] = wordsOf(name);
  return (USUAL_NAMES[name.split('@')[0]] ?? `the ${words} inequality`) + target;
}

/** The iterations at which a formula is recognized as a term of a named sequence. */
const TIMES = [...[0, 1, -1, -2].map((steps) => IR.plus(NOW, steps)), ...[0, 1, 2].map((k) => literal(k))];

export class FormulaPrinter {
  readonly typesetter: Typesetter;
  /** The numbers that the theorem defines. Formulas show their names. */
  readonly definitions: readonly DefiningLine[];

  /** The sequences that the current case has named, each as its term and its formula at k. */
  sequences: DefiningLine[] = [];
  /** The terms of these sequences, by the keys of their formulas. */
  private readonly terms = new Map<string, Expr>();
  readonly statement: ProofStatement;

  constructor(theorem: Theorem, statement: ProofStatement) {
    this.statement = statement;
    this.typesetter = new Typesetter(theorem);
    this.definitions = Object.entries(theorem.definitions).flatMap(([name, [{ target }]]) => {
      const value =
        target.args.length === 0 && IR.isScalar(target) && unlessCheckerRejects(() => parseIn(statement, name));
      return value && value.op === 'apply' && !IR.isSame(value, target) ? { target, value } : [];
    });
  }

  parse(text: string): Expr {
    return parseIn(this.statement, text, [COMPONENT, STEP_SIZE]);
  }

  latex = (expr: Expr): string => this.typesetter.printer.expression(this.shortened(expr)).text;

  definition({ target, value }: DefiningLine): string {
    const formula = { ...value, args: value.args.map((arg) => this.shortened(arg)) };
    return this.typesetter.printer.expression(apply('=', [target, formula])).text;
  }

  forgetSequences(): void {
    this.sequences = [];
    this.terms.clear();
  }

  /**
   * Shows a formula in k by a name from now on, and returns the definition.
   *
   * @param letters - The first that the theorem does not use is taken. If there is none, the formula gets no name.
   */
  nameSequence(letters: string, value: Expr): string[] {
    const { rule, allFormulas } = this.statement;
    const used = [
      ...rule.variables,
      ...[...allFormulas, ...this.sequences.map(({ target }) => target)]
        .flatMap(IR.references)
        .map((use) => use.variable),
    ];
    const letter = [...letters].find((candidate) => used.every(({ name }) => name !== candidate));
    if (!letter || this.terms.has(canonicalKey(value))) return [];
    const sequence = variable(letter, 'state', { axes: [TIME], type: value.type });
    const line = { target: reference(sequence, [NOW]), value };
    const equation = this.definition(line);
    this.sequences.push(line);
    for (const time of TIMES)
      this.terms.set(canonicalKey(IR.substitute(value, COUNTER, time)), reference(sequence, [time]));
    return [equation];
  }

  /** Returns the equations that define the sequences of numbers in some formulas. */
  recurrences(formulas: readonly Expr[]): string[] {
    const variables = new Set(formulas.flatMap(IR.references).map(({ variable }) => variable));
    return [...variables].flatMap((sequence) => {
      const recurrence = sequence.role === 'measure' && this.statement.recurrenceOf(sequence);
      const equation = (time: Expr, value: Expr): string =>
        this.latex(apply('=', [reference(sequence, [time]), value]));
      return recurrence ? [equation(literal(0), recurrence.boundary), equation(IR.plus(NOW, 1), recurrence.rule)] : [];
    });
  }

  /**
   * A sequence of the library gets a tilde if it would look like a variable of the method, as `tk` does next to `t`.
   */
  private distinguished(use: Reference): Expr {
    const spelled = (variable: Variable): string => this.typesetter.printer.expression(reference(variable, [NOW])).text;
    const twin = this.statement.rule.variables.find(
      (other) => other.axes.length === 1 && spelled(other) === spelled(use.variable),
    );
    return twin ? reference(variable(`${twin.name}tilde`, 'state', { axes: [TIME] }), use.args) : use;
  }

  private shortened(expr: Expr): Expr {
    const key = expr.op === 'apply' && this.definitions.length + this.terms.size > 0 && canonicalKey(expr);
    if (key && this.terms.has(key)) return this.terms.get(key)!;
    const named = key && this.definitions.find(({ value }) => canonicalKey(value) === key);
    if (named) return named.target;
    if (expr.op === 'variable' && expr.variable.role === 'measure' && IR.hasTime(expr.variable))
      return this.distinguished(expr);
    const args = expr.args.map((arg) => this.shortened(arg));
    const [first, second] = args;
    const isLong = (part: Expr): boolean => IR.subexpressions(part).length > MAX_FRACTION_NODES;
    if (IR.isApply(expr, 'divide') && isLong(second))
      return apply('multiply', [first, apply('power', [second, literal(-1)])]);
    if (IR.isApply(expr, 'divide') && isLong(first))
      return apply('multiply', [apply('divide', [literal(1), second]), first]);
    return tidy({ ...expr, args });
  }

  /** Returns a comparison in the form to which its multiplier refers. Without `norms`, the checker compares squares. */
  asCompared(comparison: Expr, { norms }: { readonly norms?: boolean }): Expr {
    const isNorm = (side: Expr): boolean =>
      side.op === 'norm' ||
      (IR.isApply(side, 'sqrt') && !isDeterministic(this.statement, side)) ||
      (IR.isApply(side, 'multiply', 'divide') && side.args.some(isNorm));
    return !norms && comparison.args.some(isNorm) ? { ...comparison, args: comparison.args.map(squared) } : comparison;
  }
}
