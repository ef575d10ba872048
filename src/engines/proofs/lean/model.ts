/**
 * Collects what a Lean theorem says about the method: the names of its variables, their equations, and its random
 * draws.
 *
 * Each variable becomes a sequence in Lean, and each line of the update rule a hypothesis. A table is a variable with
 * one vector for each component or worker. A method may have one inner loop, whose passes are called rounds. A binder
 * is a variable or a hypothesis in the header of the Lean theorem.
 */

import { apply, COUNT, conditional, HORIZON, literal, NOW, reference, variable } from '../../../language/ir/build.ts';
import type { Expr, Statement as Line, Reference, Variable } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { isDeterministic } from '../checker/history.ts';
import type { ArbitrarySequence } from '../checker/hypotheses.ts';
import type { ProofStatement } from '../checker/statement.ts';
import { decline } from './script.ts';

/** Lean's keywords, and the names that statements and proofs take from the prelude. */
const RESERVED = [
  'R E at by do else end for from fun have if in let match open show then with where def theorem instance set Type Nat',
  'Fin Has Root Average sq norm sqrt abs max min total least sum mean mix unit copy uniform sure blend indicator rfl',
  'congr fact equals extrema independent expand expanded algebra positivity unroll adapted position ω ξ',
].flatMap((line) => line.split(' '));

/**
 * An equation for a variable: its initial value (`start`), its value after an iteration (`step`), its value before the
 * inner loop (`entry`), or its value after a round of that loop (`round`).
 */
export interface Equation {
  readonly kind: 'start' | 'step' | 'entry' | 'round';
  readonly variable: Variable;
  /** The right side. It is missing if an adversary or a line search chooses the value. */
  readonly value?: Expr;
  readonly each?: Variable;
  readonly line?: Line;
}

/** Tests for a line `any v: ...` that chooses one vector in each iteration, and does not store it as a state. */
export const isChoice = ({ kind, line, variable: { role, axes } }: Equation): boolean =>
  line?.kind === 'choose' && kind === 'step' && role === 'local' && axes.length === 1;

/** A node of the update rule that makes a random draw in every iteration. */
export interface Site {
  readonly expr: Expr;
  /** The variable that holds a random integer. */
  readonly variable?: Variable;
  readonly isInLoop: boolean;
  /** The number of workers, if each has its own draw. */
  readonly workers?: Expr;
}

/** The equations, random draws, names and binders of one Lean theorem. */
export class Model {
  readonly equations: Equation[] = [];
  readonly sites: Site[] = [];
  readonly loop?: Extract<Line, { kind: 'repeat' }>;
  /** The symbols that are natural numbers. `counts` has those that are positive, such as a number of workers. */
  readonly naturals = new Set([HORIZON.symbol]);
  readonly counts = new Set<string>();
  /** The binders of the theorem. Each is added when it is first used. */
  readonly binders: string[] = [];
  /** The modules in `Boundlab/` whose lemmas the proof uses, apart from those of the prelude. */
  readonly modules = new Set<'Norms'>();
  /** Whether the statement has been written. From then on, no binder can be added. */
  isClosed = false;
  private readonly names = new Map<unknown, string>();
  private readonly declared = new Set<unknown>();
  readonly statement: ProofStatement;

  constructor(statement: ProofStatement) {
    this.statement = statement;
    const { rule, choices, expressions, inExpectation } = statement;
    const loops = IR.allStatements(rule.statements).filter((line) => line.kind === 'repeat');
    if (loops.length > 1) decline('the method has several loops');
    [this.loop] = loops;
    for (const line of IR.allStatements(rule.statements)) this.read(line);
    for (const variable of rule.variables.filter(({ role }) => role === 'state')) this.complete(variable);
    if (!inExpectation) this.sites.length = 0;
    const sizes = expressions
      .flatMap((expr) => IR.subexpressions(expr))
      .flatMap((part) =>
        (part.op === 'draw' && part.distribution === 'integers') ||
        (part.op === 'reduce' && part.index.sort !== 'iteration')
          ? part.args[1]
          : [],
      );
    const hasComponents = ['finite-sum', 'coordinates'].some(statement.assumptions.has);
    for (const size of [...sizes, ...loops.map(({ count }) => count), ...(hasComponents ? [reference(COUNT)] : [])])
      for (const { variable: sizeVariable } of IR.references(size))
        if (!statement.definitions.has(sizeVariable.symbol)) this.counts.add(sizeVariable.symbol);
    for (const symbol of this.counts) this.naturals.add(symbol);
    for (const [symbol, values] of choices)
      if (values.every((value) => Number.isInteger(value) && value >= 0)) this.naturals.add(symbol);
    for (const symbol of [...statement.symbols, ...statement.definitions.keys()]) this.name(symbol);
  }

  /** Returns the Lean name for a key, such as a symbol or a variable. It differs from the names of all other keys. */
  name(key: unknown, preferred = String(key)): string {
    let name = preferred.replace(/[^A-Za-z0-9_'α-κμ-ω]/g, '_');
    if (!this.names.has(key)) {
      while (RESERVED.includes(name) || [...this.names.values()].includes(name)) name += '_';
      this.names.set(key, name);
    }
    return this.names.get(key)!;
  }

  /** Returns the name of a variable that a quantifier or a function binds. */
  boundName(preferred: string): string {
    return this.name(`bound ${preferred}`, preferred);
  }

  /** Returns the name of a variable of the method. A table is capitalized if a vector has the same name. */
  variableName(of: Variable): string {
    const isShared =
      this.sizeOf(of) && this.statement.rule.variables.some((variable) => variable !== of && variable.name === of.name);
    return this.name(of, isShared ? of.name.toUpperCase() : of.name);
  }

  /** Returns the Lean name for a key. The first call adds the binders that declare this name to the theorem. */
  declare(key: unknown, preferred: string, binders: (name: string) => string): string {
    const name = this.name(key, preferred);
    if (this.declared.has(key)) return name;
    if (this.isClosed) decline(`the proof uses ${preferred}, which the statement does not mention`);
    this.declared.add(key);
    try {
      this.binders.push(binders(name));
    } catch (error) {
      // The caller may skip the hypothesis that it is printing, and a later use must not find the name declared.
      this.declared.delete(key);
      throw error;
    }
    return name;
  }

  /** Marks a key as declared without a binder, because the proof introduces its name. */
  admit(key: unknown): void {
    this.declared.add(key);
  }

  isDeclared(key: unknown): boolean {
    return this.declared.has(key);
  }

  /** Returns the name of the hypothesis that states a fact. */
  hypothesis(fact: string): string {
    return this.name(`hypothesis ${fact}`, fact);
  }

  equation(of: Variable, kind: Equation['kind']): Equation | undefined {
    return this.equations.find((equation) => equation.variable === of && equation.kind === kind);
  }

  /** Returns the limits of a sequence of parameters, such as the step sizes eta_k. */
  arbitrarySequence(of: Variable): ArbitrarySequence | undefined {
    return this.statement.sequences.find(({ term }) => IR.isVariable(term, of));
  }

  /** Returns the number of entries of a table. */
  sizeOf({ axes }: Variable): Expr | undefined {
    return axes.length > 1 ? this.statement.expand(axes[0].size ?? reference(COUNT)) : undefined;
  }

  /** Tests whether a value depends on the problem or on a draw, and not only on k and the parameters. */
  dependsOnRun(expr: Expr): boolean {
    return !isDeterministic(this.statement, expr);
  }

  private add(equation: Equation): void {
    if (this.equation(equation.variable, equation.kind)) decline(`${equation.variable.name} is assigned twice`);
    this.equations.push(equation);
  }

  private read(line: Line): void {
    const isInLoop = this.loop?.body.includes(line) ?? false;
    const kindOf = ({ variable: target }: Reference): Equation['kind'] => {
      if (isInLoop && target.role === 'state') decline(`the loop assigns the state ${target.name}`);
      const isCarried = this.loop?.body.some((line) => IR.targetsOf(line).some((use) => use.variable === target));
      return IR.isInitial(line) ? 'start' : isInLoop ? 'round' : isCarried ? 'entry' : 'step';
    };
    if (line.kind === 'choose')
      for (const target of line.targets) this.add({ kind: kindOf(target), variable: target.variable, line });
    if (line.kind !== 'assign') return;
    const { target, value, each } = line;
    if (value.op === 'draw') {
      if (IR.isScalar(value)) this.sites.push({ expr: value, variable: target.variable, isInLoop });
      else if (this.statement.inExpectation && !IR.isInitial(line))
        decline(`the export does not translate expectations over the random vector ${target.variable.name}`);
      // A random vector is treated as an arbitrary one: what holds for every vector also holds for a random one.
      else this.add({ kind: kindOf(target), variable: target.variable, line });
      return;
    }
    this.findSites(value, isInLoop, new Map(each && [[each, this.sizeOf(target.variable)!]]));
    const equation = { kind: kindOf(target), variable: target.variable, line, each };
    const [subscript] = IR.indicesOf(target);
    if (!subscript || each) {
      this.add({ ...equation, value: value.op === 'minimize' ? undefined : value });
      return;
    }
    // An update of one entry is written for every entry i: the entry keeps its value unless i is the chosen index.
    const index = componentIndex();
    const i = reference(index);
    const entry = IR.rewrite(value, (part) => (IR.isSame(part, subscript) ? i : undefined));
    const updated = conditional(apply('=', [subscript, i]), entry, reference(target.variable, [i, NOW]));
    this.add({ ...equation, each: index, value: updated });
  }

  private findSites(expr: Expr, isInLoop: boolean, sizes: ReadonlyMap<Variable, Expr>): void {
    const inner = expr.op === 'reduce' ? new Map(sizes).set(expr.index, expr.args[1]) : sizes;
    for (const arg of expr.args) this.findSites(arg, isInLoop, inner);
    if (!IR.isQuery(expr, 'sample', 'compress') || this.siteOf(expr)) return;
    // Compressors that need not be unbiased share a draw, so that they may depend on each other.
    const isIndependent = expr.query === 'sample' || this.statement.assumptions.has('unbiased-compressor');
    const worker = isIndependent && expr.indexCount > 0 ? (expr.args.at(-1) as Reference) : undefined;
    const workers = worker && (sizes.get(worker.variable) ?? decline('a random oracle has an unknown subscript'));
    this.sites.push({ expr, isInLoop, workers });
  }

  /**
   * Returns the draw that an oracle call uses. All stochastic gradients of an iteration share a sample, and equal calls
   * of a compressor share a draw.
   */
  siteOf(call: Expr): Site | undefined {
    return this.sites.find(({ expr }) =>
      IR.isQuery(call, 'sample') ? IR.isQuery(expr, 'sample') : IR.isSame(expr, call),
    );
  }

  /** Adds the equations that the update rule leaves implicit. */
  private complete(state: Variable): void {
    const { iterate } = this.statement.rule;
    const each = this.sizeOf(state) && componentIndex();
    const zero: Expr = { ...literal(0), op: 'fill', isWritten: true, args: [literal(0)], type: state.type };
    const start =
      state.type.kind === 'scalar' ? literal(0) : state.isPosition ? reference(iterate, [literal(0)]) : zero;
    if (!this.equation(state, 'start'))
      this.add({ kind: 'start', variable: state, each, value: state === iterate ? undefined : start });
    if (!this.equation(state, 'step'))
      this.add({ kind: 'step', variable: state, each, value: reference(state, each ? [reference(each), NOW] : [NOW]) });
  }

  /** Adds the equations of a sequence of numbers that a claim or a proof uses, such as FISTA's t_k. */
  addSequence(sequence: Variable): void {
    const found = this.statement.recurrenceOf(sequence) ?? decline(`${sequence.name} is computed by a program`);
    this.add({ kind: 'start', variable: sequence, value: found.boundary });
    this.add({ kind: 'step', variable: sequence, value: found.rule });
  }
}

const componentIndex = (): Variable => variable('i', 'index', { isInteger: true, sort: 'component' });
