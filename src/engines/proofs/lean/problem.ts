/**
 * Declares the functions, oracles and constants of a theorem in Lean, each with the hypotheses that define it.
 *
 * Most methods return a Lean name. At the first call they also add its binders, which are the variables and hypotheses
 * in the header of the Lean theorem. `R` is the type of real numbers, `E` that of vectors, and a `Chance` is a
 * probability distribution (see `Boundlab/`). A fact is the name of an assumption, such as 'smooth'.
 */

import { COUNT, COUNTER, HORIZON, reference, sampledComponent } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Query, Reference, Variable } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { ArbitrarySequence } from '../checker/hypotheses.ts';
import type { Model, Site } from './model.ts';
import type { Count, Scope } from './scope.ts';
import { applied, atom, decline } from './script.ts';

type Call = ExprOf<'oracle'>;

/** The part of the printer that prints the formulas inside declarations and oracle calls. */
interface Printer {
  readonly model: Model;
  text(expr: Expr, scope?: Scope): string;
  natural(expr: Expr): string;
  now(scope: Scope): Count;
  draw(site: Site, k: Count, scope: Scope): string;
  subscript(call: Call, scope: Scope): string | undefined;
  isRandom(of: Variable): boolean;
  unsupported(expr: Expr): never;
}

export const OPERATORS = ['A', 'B', 'T'];

/**
 * The problem of one Lean theorem. Functions are identified as in the checker: 'f', 'each' for the components of f, 'h'
 * for the regularizer, 'l' for online losses, or one of {@link OPERATORS}.
 */
export class LeanProblem {
  private readonly model: Model;
  readonly has: (fact: string) => boolean;
  /** The definitions that only the proof uses, as tactics that introduce them. */
  readonly auxiliary: string[] = [];
  private readonly printer: Printer;

  constructor(printer: Printer) {
    this.printer = printer;
    this.model = printer.model;
    this.has = this.model.statement.assumptions.has;
  }

  /** Prints a named hypothesis as a binder. */
  assume(fact: string, statement: string): string {
    return `(${this.model.hypothesis(fact)} : ${statement})`;
  }

  /** Declares a parameter, or a symbol with a definition. */
  symbol(symbol: string): string {
    const { model } = this;
    const { definitions, symbols, rule } = model.statement;
    const isFree = symbols.has(symbol) || symbol === HORIZON.symbol || symbol === COUNT.symbol;
    const isInitial = !isFree && (symbol === 'D' || symbol === 'Delta');
    const preferred = symbol === HORIZON.symbol ? rule.notation.horizon : symbol;
    if (!definitions.has(symbol) && !isInitial) {
      const type = model.naturals.has(symbol) ? 'Nat' : 'R';
      return model.declare(
        symbol,
        preferred,
        (x) => `{${x} : ${type}}${model.counts.has(symbol) ? ` [NeZero ${x}]` : ''}`,
      );
    }
    const value = (): string => {
      if (!isInitial) return this.printer.text(definitions.get(symbol)!);
      return symbol === 'D' ? `‖${this.start} - ${this.center}‖` : `${this.objective(this.start)} - ${this.minimum}`;
    };
    if (!model.isClosed || model.isDeclared(symbol))
      return model.declare(symbol, preferred, (x) => `{${x} : R} ${this.assume(`${symbol}_def`, `${x} = ${value()}`)}`);
    const x = model.name(symbol);
    const fact = model.hypothesis(`${symbol}_def`);
    const line = `obtain ⟨${x}, ${fact}⟩ : ∃ ${x} : R, copy (${x} = ${value()}) := ⟨_, rfl⟩`;
    if (!this.auxiliary.includes(line)) this.auxiliary.push(line);
    return x;
  }

  /** Declares a sequence of parameters, with one hypothesis for each limit of its terms. */
  arbitrarySequence({ term, lower, upper }: ArbitrarySequence): string {
    const { model, printer } = this;
    const { variable } = term as Reference;
    return model.declare(variable, variable.name, (name) => {
      const k = model.name(COUNTER, model.statement.rule.notation.counter);
      const ranges = [lower ?? [], upper ?? []].flat().map(({ side, value, isStrict }) => {
        // Such a limit may be meant only up to the horizon, and contradict the other one after it.
        if (IR.mentions(value, COUNTER))
          decline(`the export does not translate a limit of ${name} that depends on ${k}`);
        const sides = side === 'lower' ? [printer.text(value), `${name} ${k}`] : [`${name} ${k}`, printer.text(value)];
        return this.assume(`${name}_${side}`, `∀ ${k}, ${sides.join(isStrict ? ' < ' : ' ≤ ')}`);
      });
      return [`{${name} : Nat → R}`, ...ranges].join(' ');
    });
  }

  get size(): string {
    return this.printer.natural(reference(COUNT));
  }

  /** Declares a variable of the method. */
  sequence(of: Variable): string {
    const { model, printer } = this;
    if (of.role === 'measure' && !model.equation(of, 'start')) model.addSequence(of);
    const size = model.sizeOf(of);
    const preferred = model.variableName(of);
    // A sequence that only the proof uses is defined by recursion there.
    if (model.isClosed && of.role === 'measure') return preferred;
    return model.declare(of, preferred, (name) => {
      const types = [
        ...(printer.isRandom(of) ? [`(Nat → ${this.outcomes.type})`] : []),
        ...(model.equation(of, 'round') ? ['Nat', 'Nat'] : ['Nat']),
        ...(size ? [applied('Fin', printer.natural(size))] : []),
      ];
      return `{${name} : ${[...types, of.type.kind === 'scalar' ? 'R' : 'E'].join(' → ')}}`;
    });
  }

  /** The initial point. */
  get start(): string {
    const { iterate } = this.model.statement.rule;
    if (!this.model.statement.inExpectation) return `${this.sequence(iterate)} 0`;
    return this.model.declare('start', `${iterate.name}_0`, (name) => `{${name} : E}`);
  }

  /** The feasible set. The initial point is assumed to lie in it, unless the claim is about all points. */
  get set(): string {
    return this.model.declare('set', 'C', (C) =>
      [
        `{${C} : E → Prop}`,
        this.assume('convex_set', `ConvexSet ${C}`),
        ...(this.model.statement.isAboutAllPoints ? [] : [this.assume('start_feasible', applied(C, this.start))]),
      ].join(' '),
    );
  }

  /** x*, with the hypothesis that makes it a solution. */
  get center(): string {
    const { has, model } = this;
    const { assumptions, hasSecondOperator } = model.statement;
    return model.declare('center', `${model.statement.rule.iterate.name}_star`, (star) => {
      const y = model.boundName('y');
      const premise = has('feasible-set') ? `${this.set} ${y} → ` : '';
      const operators = hasSecondOperator ? ['A', 'B'] : ['A'];
      return [
        `{${star} : E}`,
        has('feasible-set') && this.assume('solution_feasible', `${this.set} ${star}`),
        assumptions.isAttained &&
          this.assume('minimizer', `∀ ${y}, ${premise}${this.objective(star)} ≤ ${this.objective(y)}`),
        this.hasZero &&
          this.assume('zero', `${operators.map((operator) => `${this.gradient(operator)} ${star}`).join(' + ')} = 0`),
        assumptions.hasFixedPoint && this.assume('fixed_point', `${this.gradient('T')} ${star} = ${star}`),
      ]
        .filter(Boolean)
        .join(' ');
    });
  }

  get hasZero(): boolean {
    return this.has('zero') && !this.has('splittable');
  }

  /** Whether the objective is f + h for a real-valued h, and not f on a set. */
  get isSum(): boolean {
    return this.has('composite') && !this.has('feasible-set');
  }

  objective(x: string): string {
    return (this.isSum ? ['f', 'h'] : ['f']).map((symbol) => applied(this.value(symbol), x)).join(' + ');
  }

  /** f*: the value at the minimizer, or else any lower bound. */
  get minimum(): string {
    if (this.model.statement.assumptions.isAttained)
      return this.isSum ? `(${this.objective(this.center)})` : this.objective(this.center);
    return this.model.declare('minimum', `${this.value('f')}_star`, (star) => {
      const y = this.model.boundName('y');
      return `{${star} : R} ${this.assume('minimizer', `∀ ${y}, ${star} ≤ ${this.objective(y)}`)}`;
    });
  }

  private domain(name: string): string {
    return name === 'each' ? `Fin ${this.size} → E` : name === 'l' ? 'Nat → E' : 'E';
  }

  /** States that a function is the mean of its components. */
  private ofComponents(fact: string, objective: string, mean: string, each: string): string {
    const x = this.model.boundName('y');
    const i = this.model.boundName('i');
    return ` ${this.assume(fact, `∀ ${x}, ${objective} ${x} = ${mean} fun ${i} => ${each} ${i} ${x}`)}`;
  }

  value(name: string): string {
    const { objective, regularizer = 'h' } = this.model.statement.rule.notation;
    const preferred = { f: objective, each: objective.toUpperCase(), h: regularizer }[name] ?? name;
    return this.model.declare(`value ${name}`, preferred, (f) => {
      const mean = name === 'each' ? this.ofComponents('mean_value', this.value('f'), 'mean', f) : '';
      const convex = name === 'h' ? ` ${this.assume('convex@h', `Convex ${f}`)}` : '';
      return `{${f} : ${this.domain(name)} → R}${mean}${convex}`;
    });
  }

  /** Returns the name of an assumption about one function, such as 'smooth@each'. */
  about(property: string, name: string): string {
    return name === 'f' ? property : `${property}@${name}`;
  }

  isDifferentiable(name: string): boolean {
    return ['smooth', 'sublevel-smooth'].some((property) => this.has(this.about(property, name)));
  }

  /** Declares the gradient of a function, a choice of its subgradients, or an operator. */
  gradient(name: string): string {
    const { model } = this;
    if (OPERATORS.includes(name)) return model.declare(`operator ${name}`, name, (A) => `{${A} : E → E}`);
    const f = this.value(name);
    return model.declare(`gradient ${name}`, `${f}'`, (g) => {
      const x = model.boundName('y');
      const i = name === 'each' ? ` ${model.boundName('i')}` : '';
      const fi = atom(f + i);
      const gi = atom(g + i);
      const meaning = this.isDifferentiable(name)
        ? ` ${this.assume(this.about('gradient', name), `${i && `∀${i}, `}Gradient ${fi} ${gi}`)}`
        : this.has(this.about('convex', name))
          ? ` ${this.assume(this.about('subgradient', name), `∀${i} ${x}, Subgradient ${fi} ${x} (${g}${i} ${x})`)}`
          : '';
      const mean = i && this.ofComponents('mean_gradient', this.gradient('f'), 'vectorMean', g);
      return `{${g} : ${this.domain(name)} → E}${meaning}${mean}`;
    });
  }

  /** Declares the proximal step of a function, or the resolvent of an operator. */
  private prox(name: string): string {
    const { model } = this;
    const isOperator = OPERATORS.includes(name);
    const f = isOperator ? this.gradient(name) : this.value(name);
    return model.declare(`prox ${name}`, `${isOperator ? 'resolvent' : 'prox'}_${f}`, (prox) => {
      const t = model.boundName('t');
      const z = model.boundName('z');
      const index = model.boundName('i');
      const i = name === 'each' ? ` ${index}` : '';
      const x = `(${prox}${i} ${t} ${z})`;
      const meaning = isOperator ? `${x} + ${t} * ${f} ${x} = ${z}` : `Prox ${t} ${atom(f + i)} ${z} ${x}`;
      const type = `${i && `Fin ${this.size} → `}R → E → E`;
      return `{${prox} : ${type}} ${this.assume(`is_${prox}`, `∀${i} (${t} : R) ${z}, 0 < ${t} → ${meaning}`)}`;
    });
  }

  /** Declares an oracle that maps vectors into the feasible set. `meaning` prints the property of its answers. */
  private onSet(preferred: string, meaning: (C: string, z: string, x: string, y: string) => string): string {
    const C = this.set;
    const z = this.model.boundName('z');
    const y = this.model.boundName('y');
    const binders = (name: string): string =>
      `{${name} : E → E} ${this.assume(`is_${name}`, `∀ ${z}, ${meaning(C, z, `(${name} ${z})`, y)}`)}`;
    return this.model.declare(`oracle ${preferred}`, preferred, binders);
  }

  get projection(): string {
    return this.onSet('proj', (C, z, x) => `Projection ${C} ${z} ${x}`);
  }

  get vertex(): string {
    return this.onSet('lmo', (C, z, x, y) => `${C} ${x} ∧ ∀ ${y}, ${C} ${y} → ⟪${z}, ${x}⟫ ≤ ⟪${z}, ${y}⟫`);
  }

  /**
   * Declares the projections onto the coordinates. They are modeled as any n parts that add up to the vector, and whose
   * squared norms add up to its squared norm.
   */
  get coordinate(): string {
    const v = this.model.boundName('v');
    const i = this.model.boundName('i');
    const n = this.size;
    return this.model.declare('coordinate', 'part', (P) =>
      [
        `{${P} : Fin ${n} → E → E}`,
        this.assume('parts_mean', `∀ ${v}, (vectorMean fun ${i} => ${P} ${i} ${v}) = ${v} / (${n} : R)`),
        this.assume('parts_squares', `∀ ${v}, (mean fun ${i} => sq (${P} ${i} ${v})) = sq ${v} / (${n} : R)`),
      ].join(' '),
    );
  }

  get mixingMatrix(): string {
    const u = this.model.boundName('u');
    const i = this.model.boundName('i');
    const j = this.model.boundName('j');
    const [rho] = this.model.statement.assumptions.constantsOf('mixing') ?? [];
    const spread = (entry: string): string => `(mean fun ${i} => sq (${entry} ${i} - vectorMean ${u}))`;
    return this.model.declare('mixing matrix', 'W', (W) => {
      const index = `Fin ${this.size}`;
      const bound = rho && `${spread(`mix ${W} ${u}`)} ≤ ${this.printer.text(rho)} ^ 2 * ${spread(u)}`;
      const columns = this.assume('columns', `∀ ${j}, (sum fun ${i} => ${W} ${i} ${j}) = 1`);
      const rows = this.assume('rows', `∀ ${i}, (sum fun ${j} => ${W} ${i} ${j}) = 1`);
      return `{${W} : ${index} → ${index} → R} ${rows} ${columns}${rho ? ` ${this.assume('mixing', `∀ ${u} : ${index} → E, ${bound}`)}` : ''}`;
    });
  }

  get isUniformSampling(): boolean {
    return this.model.statement.inExpectation && this.has('uniform-sampling') && this.has('finite-sum');
  }

  /** Returns the distribution of one draw for a random integer or oracle, and the type of its outcomes. */
  private distribution(expr: Expr): { chance: string; type: string } {
    const isSample = IR.isQuery(expr, 'sample');
    if (expr.op === 'draw' || (isSample && this.isUniformSampling)) {
      const n = atom(isSample ? this.size : this.printer.natural(expr.args[1]));
      return { chance: `(uniform R ${n})`, type: `Fin ${n}` };
    }
    const [preferred, type] = isSample ? ['sampling', 'Ω'] : ['compression', 'Θ'];
    const chance = this.model.declare(
      `chance ${type}`,
      preferred,
      (name) => `{${type} : Type} (${name} : Chance R ${type})`,
    );
    return { chance, type };
  }

  /** Returns the distribution of the random oracle in a formula. */
  chanceOf(formula: Expr): string {
    const call = IR.subexpressions(formula).find((part) => IR.isQuery(part, 'sample', 'compress'));
    return this.distribution(call ?? this.printer.unsupported(formula)).chance;
  }

  /** The joint distribution of the independent draws of one iteration. */
  get outcomes(): { chance: string; type: string } {
    const ofSite = ({ expr, workers, isInLoop }: Site) =>
      [workers ?? [], isInLoop ? this.model.loop!.count : []].flat().reduce(
        ({ chance, type }, size) => ({
          chance: `(${applied(`${chance}.several`, this.printer.natural(size))})`,
          type: `(Nat → ${type})`,
        }),
        this.distribution(expr),
      );
    if (this.model.sites.length === 0) return { chance: '(sure R)', type: 'Unit' };
    return this.model.sites.map(ofSite).reduceRight((rest, site) => ({
      chance: `(${site.chance}.and ${rest.chance})`,
      type: `${site.type} × ${rest.type}`,
    }));
  }

  /** Returns the name of the function that a call is about, and its subscript. */
  functionOf(call: Call, scope: Scope): [name: string, subscript?: string] {
    const subscript = this.printer.subscript(call, scope);
    const { role, symbol } = call.of ?? this.printer.unsupported(call);
    if (role === 'other') this.printer.unsupported(call);
    if (role === 'loss') return ['l', subscript];
    if (subscript || scope.target === 'each') return ['each', subscript ?? scope.component];
    return [this.model.statement.assumptions.nameOf(scope.target || symbol)];
  }

  /** Returns the draw of a call of a random oracle, and the worker that makes the call. */
  outcomeOf(call: Call, scope: Scope): { outcome: string; family?: string; worker?: string } {
    const { model, printer } = this;
    if (scope.outcome) return { outcome: scope.outcome, worker: scope.worker };
    const site = model.siteOf(call);
    const worker = printer.subscript(call, scope);
    if (site && call.query !== 'inexactGradient') {
      const family = printer.draw(site, printer.now(scope), scope);
      return site.workers ? { outcome: `(${family} ${worker})`, family, worker } : { outcome: family, worker };
    }
    // Without expectations, an adversary chooses the oracle of each iteration.
    if (model.statement.inExpectation || worker || scope.round) printer.unsupported(call);
    const { base, offset } = printer.now(scope);
    return { outcome: base ? (offset ? `${base} + ${offset}` : base) : `${offset}` };
  }

  /**
   * Tests whether each worker has its own random oracle: its compressor, or the stochastic gradient of its component.
   */
  isOfWorker(query: Query): boolean {
    return this.model.sites.some(
      ({ expr }) => IR.isQuery(expr, query) && (query === 'compress' ? expr.indexCount > 0 : sampledComponent(expr)),
    );
  }

  /** Prints a random oracle for one outcome of its draw. */
  randomOracle(call: Call, outcome: string, worker?: string): string {
    if (call.query === 'sample' && this.isUniformSampling) return applied(this.gradient('each'), outcome);
    const hasWorker = this.isOfWorker(call.query);
    const preferred = call.query === 'sample' ? 'g' : call.query === 'compress' ? 'Q' : 'd';
    const name = this.model.declare(`oracle ${call.query}`, preferred, (g) => {
      const type = this.model.statement.inExpectation ? this.distribution(call).type : 'Nat';
      return `{${g} : ${hasWorker ? `Fin ${this.size} → ` : ''}${type} → E → E}`;
    });
    return applied(name, ...(hasWorker ? [worker ?? decline('both workers and a server compress')] : []), outcome);
  }

  /** Prints the function of an oracle call, without its arguments (the point, and the step size of a proximal step). */
  head(call: Call, scope: Scope): string {
    if (IR.isQuery(call, 'sample', 'compress', 'inexactGradient')) {
      const { outcome, worker } = this.outcomeOf(call, scope);
      return this.randomOracle(call, outcome, worker);
    }
    if (call.query === 'project' || this.isProjection(call)) return this.projection;
    if (call.query === 'linearMinimizer') return this.vertex;
    const [name, subscript] = this.functionOf(call, scope);
    const head =
      call.query === 'value' ? this.value(name) : call.query === 'prox' ? this.prox(name) : this.gradient(name);
    if (!IR.isQuery(call, 'value', 'prox', 'gradient', 'operator', 'partial')) this.printer.unsupported(call);
    return subscript ? applied(head, subscript) : head;
  }

  isProjection(call: Call): boolean {
    return call.query === 'prox' && call.of?.symbol === 'h' && this.has('feasible-set');
  }

  /**
   * Tests whether a call is a value h(x) that is 0: the problem has no h, or h is the indicator of a set that contains
   * x.
   */
  isZero(call: Call, scope: Scope): boolean {
    if (call.query !== 'value' || this.isSum || this.functionOf(call, scope)[0] !== 'h') return false;
    return !this.has('feasible-set') || scope.target !== undefined || this.printer.unsupported(call);
  }

  call(call: Call, scope: Scope): string {
    if (call.query === 'minimizer' && !call.of) return this.center;
    if (call.query === 'minimum' && call.indexCount === 0) return this.minimum;
    if (this.isZero(call, scope)) return '(0 : R)';
    const [point, second] = call.args.map((arg) => () => this.printer.text(arg, scope));
    const head = this.head(call, scope);
    if (call.query === 'partial') return applied(this.coordinate, second(), applied(head, point()));
    return call.query === 'prox' && !this.isProjection(call)
      ? applied(head, second(), point())
      : applied(head, point());
  }
}
