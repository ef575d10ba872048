/**
 * Chooses the letters of a typeset theorem, so that none has two meanings.
 *
 * A method of the library may have a variable v_k in a theorem whose bound has a constant v. The constant keeps its
 * letter, which the author's prose may use, and the variable becomes ṽ_k. A schedule may share the letter of a
 * constant, as in α_k = α/√(k + 1). A sum over m gets another index if m is also a parameter.
 */

import { DEFAULT_NOTATION } from '../../language/check/prelude.ts';
import { COUNT, COUNTER, HORIZON, NOW, reference, variable } from '../../language/ir/build.ts';
import type { Expr, ExprOf, Notation, Reference, Variable } from '../../language/ir/nodes.ts';
import { ORACLE_NAMES } from '../../language/ir/primitives.ts';
import { hasTime, references, rewrite, subexpressions, substitute } from '../../language/ir/traverse.ts';
import { LatexPrinter } from '../../language/print/latex.ts';
import { atIteration, nameLatex } from '../../language/print/latexLayout.ts';
import { formulasOf, type Part, partsOfKind } from '../../model/definitions/parts.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { OF_METHOD } from '../../model/reader/parts/partsPrinter.ts';
import { declaredLatex } from '../../model/simulation/text/claimLatex.ts';
import { lettersOfAssumption } from './assumptionPhrases.ts';
import { assignedLetters } from './pseudocode.ts';

const ACCENTS = ['\\tilde', '\\hat', '\\check', '\\breve'];
const INDEX_LETTERS = [...'ijlrsuvzpq'];

export const isBound = ({ role }: Variable): boolean => role === 'index' || role === 'argument';

/** A system whose lines have no variable for it has its initial point as a symbol such as x_0. */
export const isInitialPoint = ({ symbol }: Variable): boolean => symbol === '#start';

export class Symbols {
  readonly notation: Notation;
  readonly printer: LatexPrinter;
  /** The first use of each free variable, by its name. */
  readonly uses = new Map<string, Reference>();
  readonly oracles: readonly ExprOf<'oracle'>[];
  /** It is undefined unless the method is in code. */
  readonly pseudocode?: string;
  private readonly accents = new Map<string, string>();
  /** The letters in use, each with its variables. A letter of the problem, such as f, has none. */
  private readonly owners = new Map<string, Variable[]>();
  private readonly theorem: Theorem;

  constructor(theorem: Theorem, parts: readonly Part[]) {
    this.theorem = theorem;
    this.notation = theorem.notation ?? DEFAULT_NOTATION;
    this.printer = new LatexPrinter({ notation: this.notation, spelling: (of) => this.spelling(of), isExplicit: true });
    this.pseudocode = partsOfKind(parts, 'code').map(({ latex = '' }) => latex)[0];
    const isOfMethod = ({ kind }: Part): boolean => kind === 'step' || kind === 'setting' || kind === 'code';
    const formulas = [...parts.filter((part) => !isOfMethod(part)), ...parts.filter(isOfMethod)].flatMap(formulasOf);
    for (const use of formulas.flatMap(references))
      if (!isBound(use.variable) && !this.uses.has(use.variable.name)) this.uses.set(use.variable.name, use);
    this.oracles = formulas.flatMap((formula) => subexpressions(formula)).filter((part) => part.op === 'oracle');
    for (const letter of this.lettersOfProblem(parts)) this.owners.set(letter, []);
    const variables = [...this.uses.values()].map((use) => use.variable);
    for (const of of variables.toSorted((a, b) => rankOf(a) - rankOf(b))) this.claimLetter(of);
  }

  formula = (expr: Expr): string => this.printer.expression(this.withFreshIndices(expr)).text;

  /** Typesets a variable in the iteration k and for the index i. */
  generic = (of: Variable): string =>
    this.formula(
      reference(
        of,
        of.axes.map(({ isTime }) => (isTime ? NOW : reference(variable('i', 'index')))),
      ),
    );

  /** Tests whether a variable has only a word for its name. */
  isWord = (of: Variable): boolean => this.letterOf(of).startsWith('\\mathrm');

  /** Gives a sum or a minimum another index, if its own is the letter of something else. */
  withFreshIndices = (formula: Expr): Expr =>
    rewrite(formula, (part) => {
      const bound = part.op === 'reduce' ? part.index : part.op === 'minimize' ? part.variable : undefined;
      if (!bound || !isBound(bound) || !this.isTaken(bound.name)) return undefined;
      const inside = references(formula).map((use) => use.variable.name);
      const nested = references(part).map((use) => use.variable.name);
      const letters = bound.role === 'index' ? INDEX_LETTERS : INDEX_LETTERS.slice(5);
      const name = letters.find((letter) => !this.isTaken(letter) && ![...inside, ...nested].includes(letter));
      const fresh = { ...bound, name: name ?? `${bound.name}'` };
      const args = part.args.map((arg) => substitute(arg, bound, reference(fresh)));
      return { ...part, args, ...(part.op === 'reduce' ? { index: fresh } : { variable: fresh }) } as Expr;
    });

  /** A sum over the iterations may have the letter of the counter. */
  private isTaken(name: string): boolean {
    return name !== this.notation.counter && this.owners.has(nameLatex(name));
  }

  private lettersOfProblem(parts: readonly Part[]): string[] {
    const ofOracles = this.oracles.flatMap(({ query, of }) => {
      if (query === 'sample' && of) return ['xi', this.notation.objective];
      if (query === 'project' || query === 'linearMinimizer') return 'X';
      return of?.role === 'objective' ? this.notation.objective : (of?.name ?? ORACLE_NAMES[query] ?? []);
    });
    const hasRisk = ['genGap', 'excessRisk', 'testLoss'].some(
      (name) => this.uses.get(name)?.variable.role === 'measure',
    );
    const ofAssumptions = partsOfKind(parts, 'property').flatMap(lettersOfAssumption);
    const letters = [...ofOracles, ...ofAssumptions, ...(hasRisk ? ['R'] : [])].map((name) => nameLatex(name));
    return [...letters, ...assignedLetters(this.pseudocode ?? '')];
  }

  private claimLetter(of: Variable): void {
    const letter = this.letterOf(of).replace(/_k$|_\{k\}$/, '');
    // The variables of a method in code are those of its pseudocode.
    const isOfCode = this.pseudocode !== undefined && (['state', 'local'].includes(of.role) || of.symbol === 'step');
    const others = isOfCode ? undefined : this.owners.get(letter);
    if (others === undefined || (others.length > 0 && others.every((other) => this.mayShare(of, other)))) {
      this.owners.set(letter, [...(others ?? []), of]);
      return;
    }
    const accent = ACCENTS.find((candidate) => !this.owners.has(accented(letter, candidate))) ?? ACCENTS[0];
    this.accents.set(of.name, accent);
    this.owners.set(accented(letter, accent), [of]);
  }

  /** The number of subscripts tells a schedule from its constant, and the author's own x_r from x_{i,r,j}. */
  private mayShare(a: Variable, b: Variable): boolean {
    const isSameAsWritten = this.asWritten(a.name) === this.asWritten(b.name);
    return a.axes.length !== b.axes.length && (isSameAsWritten || a.role === 'schedule' || b.role === 'schedule');
  }

  private asWritten(name: string): string {
    return this.theorem.asWritten?.(name) ?? name;
  }

  private letterOf(of: Variable): string {
    if (of === COUNTER) return nameLatex(this.notation.counter);
    if (of === COUNT && this.notation.count) return nameLatex(this.notation.count);
    if (isInitialPoint(of)) return nameLatex(of.name.split('_')[0], of.name.split('_').slice(1));
    if (of === HORIZON) return declaredLatex(this.theorem, of) ?? nameLatex(this.notation.horizon);
    const name = this.asWritten(of.name.endsWith(OF_METHOD) ? of.symbol : of.name);
    // What the theorem declares is about its own symbol of that name.
    const isForeign = of.name.endsWith(OF_METHOD) && of.role !== 'schedule';
    return (isForeign ? undefined : declaredLatex(this.theorem, { ...of, name })) ?? nameLatex(name);
  }

  private spelling(of: Variable): string | undefined {
    const accent = this.accents.get(of.name);
    const letter = accent ? accented(this.letterOf(of), accent) : this.letterOf(of);
    if (letter === nameLatex(of.name)) return undefined;
    // The printer gives a declared symbol its iteration only in place of a k.
    if (!hasTime(of) || of.axes.length > 1 || of.role === 'measure' || atIteration(letter, 'k')) return letter;
    const [, head, subscript] = /^(.*)_(?:\{([^{}]*)\}|(?=\w$))/.exec(letter) ?? [];
    return head ? `${head}_{${subscript ?? letter.at(-1)},k}` : `${letter}_k`;
  }
}

/** The symbols of the problem keep their letters, and then the author's. */
function rankOf(of: Variable): number {
  if (['counter', 'count', 'dimension'].includes(of.role) || of === HORIZON || of.symbol === 'x') return 0;
  return of.name.endsWith(OF_METHOD) ? 3 : ['state', 'local', 'schedule'].includes(of.role) ? 2 : 1;
}

/** Puts an accent on the first letter of a symbol. */
const accented = (latex: string, accent: string): string =>
  latex.replace(/^(\\[a-zA-Z]+(\{[^{}]*\})?|.)/, (letter) => `${accent}{${letter}}`);
