/**
 * Evaluates oracle calls (gradients, proximal steps, compressors, ...) to Lean terms, and proves what is known of them.
 *
 * Vectors are linear combinations of Lean terms, and forms are linear combinations of inner products and function
 * values. A table has one vector for each component or worker. It is written as its mean plus a deviation, with the
 * placeholder `HOLE` as its index (`space.ts`). Functions are named 'f', 'each' for the components of f, 'h' for the
 * regularizer or the feasible set, and 'A', 'B' and 'T' for operators. The center is the solution x*.
 */

import { literal, oracleIndices, sampledComponent } from '../../../language/ir/build.ts';
import type { Expr, ExprOf } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { type Fraction, fraction, MINUS_ONE, negate, ONE } from '../checker/field.ts';
import { NOTHING, single } from '../checker/space.ts';
import { AssumptionProofs, feasibleText } from './assumptionProofs.ts';
import { type Bindings, Evaluator, type Value } from './evaluator.ts';
import { gossipStep } from './printer.ts';
import { OPERATORS } from './problem.ts';
import { cast } from './scope.ts';
import { applied, atom, decline } from './script.ts';
import {
  type Basis,
  type Draw,
  type Form,
  filled,
  HOLE,
  type LeanVector,
  type MeanFact,
  type Weighted,
} from './space.ts';

type Call = ExprOf<'oracle'>;

/**
 * A subgradient that an implicit step or the optimality of x* provides, with a proof that it is a subgradient of the
 * function `name`, or a normal vector of the feasible set.
 */
interface Provided {
  readonly name: string;
  readonly point: Value;
  readonly value: Value;
  readonly proof: () => string;
}

/** An inequality or equation that holds for every outcome of the draws. */
export interface PointFact {
  readonly sign: 'zero' | 'weak';
  readonly form: Form;
  readonly proof: string;
}

/** One symbolic run of a method: the evaluator of formulas, completed by the oracles of the problem. */
export class Oracles extends Evaluator {
  readonly assumptionProofs = new AssumptionProofs(this.numbers);
  private readonly provided: Provided[] = [];
  /** The vectors that the checker identifies only by the kind of step that produced them and by its argument. */
  readonly answers: { readonly kind: string; readonly operand: LeanVector; readonly value: LeanVector }[] = [];
  /**
   * The facts that hold by the definition of a step. The key is the name of the fact followed by the Lean term of the
   * step.
   */
  readonly recorded = new Map<string, PointFact | MeanFact>();

  private get problem() {
    return this.printer.problem;
  }

  /** x*, or 0 if the problem has no solution. */
  get center(): LeanVector {
    const { model, problem } = this.printer;
    if (!model.isDeclared('center')) return NOTHING;
    return this.terms.vector(problem.center, { feasible: () => model.hypothesis('solution_feasible') });
  }

  get start(): LeanVector {
    const { assumptionProofs, problem } = this;
    const feasible = (): string =>
      assumptionProofs.isLeastSquares
        ? `${assumptionProofs.leastSquares}.1`
        : this.printer.model.hypothesis('start_feasible');
    return this.terms.vector(problem.start, { feasible });
  }

  /** Proves that a point is a convex combination of feasible points, or in least squares that it is in the range. */
  feasible({ text, vector }: Value): string {
    const { terms, assumptionProofs, printer } = this;
    const { coordinates } = terms;
    const inside = (basis: Basis): string => basis.feasible?.() ?? decline('a point is not seen to be feasible');
    const [center] = this.center.keys();
    if (assumptionProofs.isLeastSquares) {
      const directions = [...vector].filter(([basis]) => basis !== center);
      const sum = directions.reduce(
        (total, [basis, weight]) => `(Across.add ${total} ${coordinates.text(weight)} ${inside(basis)})`,
        'Across.zero',
      );
      return this.script.have(feasibleText(printer, text), `Across.of_eq ${sum} (by algebra)`);
    }
    const convex = printer.model.hypothesis('convex_set');
    const sum = [...vector].reduce(
      (total, [basis, weight]) => `(${total}.add ${convex} ${coordinates.prove(weight, 'weak')} ${inside(basis)})`,
      `(Weighted.zero ${inside(center)})`,
    );
    return this.script.have(feasibleText(printer, text), `${sum}.inside (by algebra) (by algebra)`);
  }

  /** Writes a point as a table at {@link HOLE} if it or the function depends on an index. */
  private asTable(point: LeanVector, index?: string) {
    const free = this.terms.free(point);
    const over = index ?? free?.index;
    const size = index ? this.problem.size : free?.table?.size;
    return { over: over ?? '', size, stored: over ? this.terms.reindex(point, over, HOLE) : point };
  }

  /** Adds the equation between a call as it is written and the same call with its argument expanded. */
  private link(literalText: string, canonical: string, head: string): void {
    this.script.rewrite(literalText, canonical, `congrArg ${atom(head)} (by algebra)`);
  }

  /** The number c, if the Hessian of f is known to be c times the identity. */
  private get curvature(): Fraction | undefined {
    const { model } = this.printer;
    if (!model.isDeclared('assumed quadratic_value')) return undefined;
    const falling = model.statement.assumptions.constantsOf('falling')?.[0];
    const isotropic = model.statement.assumptions.constantsOf('isotropic')?.[0];
    return isotropic ? this.numbers.value(isotropic, {}) : negate(this.numbers.value(falling!, {}));
  }

  /** Evaluates the gradient of a function, or an operator, and returns its term. */
  gradient(name: string, point: LeanVector, subscript?: string): Value {
    const { terms, space, problem, script, assumptionProofs } = this;
    const { model } = this.printer;
    const { over, size, stored } = this.asTable(point, name === 'each' ? subscript : undefined);
    const head = applied(problem.gradient(name), ...(subscript ? [name === 'each' ? HOLE : subscript] : []));
    const entry = terms.apply(head, stored);
    const text = filled(entry, over);
    const argument = `(${filled(entry, over).slice(filled(head, over).length + 1)})`;
    const equalTo = (vector: LeanVector, proof: string): Value => {
      script.rewrite(text, terms.print(vector), `Eq.trans (${proof}) (by algebra)`);
      return { text, vector };
    };
    const curvature = name === 'f' && this.curvature;
    if (curvature)
      return equalTo(
        space.scale(space.subtract(point, this.center), curvature),
        `${model.hypothesis('quadratic_gradient')} ${argument}`,
      );
    const isSingle = OPERATORS.includes(name) || problem.has(problem.about('smooth', name));
    const provided = isSingle && this.providedAt(name, point);
    if (provided)
      return equalTo(
        provided.value.vector,
        `(congrArg ${atom(filled(head, over))} (by algebra)).trans (${provided.proof()})`,
      );
    const atCenter =
      model.isDeclared('center') && space.equals(point, this.center) && assumptionProofs.atSolution(name, over);
    if (atCenter) return equalTo(this.valueAtSolution(name, point), atCenter);
    if (name !== 'each' || terms.free(stored)) {
      const details =
        name === 'f' && assumptionProofs.isLeastSquares
          ? { feasible: () => `(${assumptionProofs.leastSquares}.2.1 ${argument})` }
          : {};
      return { text, vector: terms.reindex(terms.unknown(entry, size, details), HOLE, over) };
    }
    const mean = this.gradient('f', point);
    const centered = `(${model.hypothesis('mean_gradient')} _).symm`;
    const deviation = terms.deviation({ entry, size: size!, mean: mean.text, centered });
    return { text, vector: space.add(mean.vector, terms.reindex(deviation, HOLE, over)) };
  }

  /** At the solution, T returns its argument, the two parts of a splitting cancel, and any other gradient is 0. */
  private valueAtSolution(name: string, point: LeanVector): LeanVector {
    if (name === 'T') return point;
    if (name !== 'B' && name !== 'h') return NOTHING;
    return this.space.scale(this.gradient(name === 'B' ? 'A' : 'f', point).vector, MINUS_ONE);
  }

  private providedAt(name: string, point: LeanVector): Provided | undefined {
    return this.provided.find((entry) => entry.name === name && this.space.equals(entry.point.vector, point));
  }

  /** Returns some subgradient of a convex function, or a normal vector of the feasible set, with its proof. */
  subgradient(name: string, point: Value, subscript?: string): Omit<Provided, 'name'> {
    const { problem, assumptionProofs, space } = this;
    const isAtCenter = this.printer.model.isDeclared('center') && space.equals(point.vector, this.center);
    const provided = !problem.isDifferentiable(name) && this.providedAt(name, point.vector);
    if (provided) return provided;
    if (
      isAtCenter &&
      !problem.isDifferentiable(name) &&
      (name === 'h' || (name === 'f' && !problem.has('composite')))
    ) {
      const center = { text: problem.center, vector: point.vector };
      const proof = (): string => assumptionProofs.optimality(name);
      if (name === 'f') return { point: center, value: { text: '(0 : E)', vector: NOTHING }, proof };
      const { text, vector } = this.gradient('f', point.vector);
      return { point: center, value: { text: `(-1 : R) * ${text}`, vector: space.scale(vector, MINUS_ONE) }, proof };
    }
    const value = this.gradient(name, point.vector, subscript);
    const head = applied(problem.gradient(name), ...(subscript ? [subscript] : []));
    const text = applied(head, point.text);
    this.link(text, value.text, head);
    return { point, value: { ...value, text }, proof: () => assumptionProofs.subgradient(name, point.text, subscript) };
  }

  private subscriptOf(expr: Call, scope: Bindings): [name: string, subscript?: string] {
    const [index] = oracleIndices(expr);
    if (index && expr.of?.role !== 'loss') this.index(index, scope);
    return this.problem.functionOf(expr, scope);
  }

  protected functionValue(expr: Call, scope: Bindings): Form {
    const { problem } = this;
    if (problem.isZero(expr, scope)) return NOTHING;
    if (expr.query === 'minimum') return this.minimum;
    const [name, subscript] = this.subscriptOf(expr, scope);
    const { text, form } = this.valueAt(name, this.vector(expr.args[0], scope), subscript);
    this.link(this.printer.text(expr, scope), text, problem.head(expr, scope));
    return form;
  }

  get minimum(): Form {
    return this.printer.model.isDeclared('minimum')
      ? this.terms.number(this.problem.minimum)
      : this.objective(this.center);
  }

  objective(point: LeanVector): Form {
    return (this.problem.isSum ? ['f', 'h'] : ['f']).reduce<Form>(
      (sum, name) => this.space.add(sum, this.valueAt(name, point).form),
      NOTHING,
    );
  }

  private valueAt(name: string, point: LeanVector, subscript?: string): { text: string; form: Form } {
    const { terms, space, problem } = this;
    const { model } = this.printer;
    const head = applied(problem.value(name), ...(subscript ? [subscript] : []));
    const text = terms.apply(head, point);
    const curvature = name === 'f' && this.curvature;
    const offset = space.subtract(point, this.center);
    if (curvature && (offset.size > 0 || !problem.has('minimizer'))) {
      const half = this.terms.coordinates.region.multiply(curvature, fraction(1, 2));
      const base = problem.has('minimizer') ? this.minimum : NOTHING;
      const value = `${terms.print(base, '0')} + ${terms.coordinates.text(half)} * ${applied('sq', terms.print(offset))}`;
      this.script.rewrite(text, value, `(${model.hypothesis('quadratic_value')} _).trans (by algebra)`);
      return { text, form: space.add(base, terms.square(offset), half) };
    }
    if (name !== 'each' || terms.free(point)) return { text, form: terms.number(text) };
    // f(x) is the mean of the components, so f_i(x) is f(x) minus a difference whose mean is 0.
    const mean = this.valueAt('f', point);
    if (subscript !== terms.slot(problem.size)) decline('the value of a drawn component is not exported');
    const difference = terms.mean(
      mean.text,
      problem.size,
      () => ({ text, form: NOTHING }),
      `(${model.hypothesis('mean_value')} _).symm`,
    );
    return { text, form: space.subtract(mean.form, difference) };
  }

  protected call(expr: Call, scope: Bindings): LeanVector {
    const { problem, printer } = this;
    if (expr.query === 'minimizer') return this.center;
    const point = this.vector(expr.args[0], scope);
    const text = printer.text(expr, scope);
    const head = problem.head(expr, scope);
    if (expr.query === 'prox' && !problem.isProjection(expr)) {
      const [name, subscript] = this.subscriptOf(expr, scope);
      const { end } = this.prox(name, point, this.numbers.value(expr.args[1], scope), subscript);
      this.script.rewrite(text, end.text, `congr (congrArg ${atom(head)} (by algebra)) (by algebra)`);
      return end.vector;
    }
    if (expr.query === 'partial') return this.partial(expr, point, scope);
    const answer = IR.isQuery(expr, 'gradient', 'operator')
      ? this.gradient(this.subscriptOf(expr, scope)[0], point, this.subscriptOf(expr, scope)[1])
      : IR.isQuery(expr, 'sample', 'compress', 'inexactGradient')
        ? this.random(expr, point, scope)
        : this.onSet(expr.query === 'linearMinimizer' ? 'vertex' : 'projection', point);
    this.link(text, answer.text, head);
    return answer.vector;
  }

  /** Evaluates a proximal step or a resolvent. The result `end` is `from - step*slope` for a new vector `slope`. */
  prox(name: string, from: LeanVector, step: Fraction, subscript?: string): { end: Value; slope: LeanVector } {
    const { terms, space, problem, assumptionProofs } = this;
    const { coordinates } = terms;
    const { region } = coordinates;
    const { model } = this.printer;
    const { over, size, stored } = this.asTable(from, subscript);
    const t = coordinates.text(step);
    const positive = coordinates.prove(step, 'strict');
    const prox = model.name(`prox ${name}`);
    const entry = terms.apply(`${prox}${subscript ? ` ${HOLE}` : ''} ${t}`, stored);
    const start = entry.slice(entry.indexOf(t) + t.length + 1);
    const text = filled(entry, over);
    const definition = `(${model.hypothesis(`is_${prox}`)} ${subscript ?? ''} ${t} ${filled(start, over)} ${positive})`;
    const curvature = name === 'f' && this.curvature;
    if (curvature) {
      const denominator = region.add(ONE, region.multiply(step, curvature));
      const [h] =
        model.statement.assumptions.constantsOf('isotropic') ?? decline('a proximal step of a concave function');
      coordinates.prove(denominator, 'strict', `1 + ${t} * ${this.printer.text(h)}`);
      const vector = space.add(this.center, space.subtract(from, this.center), region.inverse(denominator));
      const proof = `${definition}.isotropic ${model.hypothesis('quadratic_value')} ${positive} ${this.numbers.prove(h, {}, 'strict')}`;
      this.script.rewrite(text, terms.print(vector), `(${proof}).trans (by algebra)`);
      return { end: { text, vector }, slope: NOTHING };
    }
    const quotient = `((${start} - ${entry}) / ${t})`;
    const slope = terms.reindex(terms.unknown(quotient, size), HOLE, over);
    const end = { text, vector: space.add(from, slope, negate(step)) };
    const proof = (): string => {
      if (OPERATORS.includes(name)) return `resolvent_value ${definition} ${positive}`;
      if (problem.isDifferentiable(name))
        return `${definition}.value ${assumptionProofs.proveQuadraticBounds(name, subscript)} ${positive}`;
      return `${definition}.step ${assumptionProofs.proveAssumption(problem.about('convex', name), subscript)} ${positive}`;
    };
    this.provided.push({ name, point: end, value: { text: filled(quotient, over), vector: slope }, proof });
    return { end, slope };
  }

  /** Evaluates a projection or a linear minimization. */
  onSet(kind: 'projection' | 'vertex', operand: LeanVector): Value {
    const { terms, space, problem } = this;
    const { model } = this.printer;
    const text = terms.apply(problem[kind], operand);
    const argument = text.slice(problem[kind].length + 1);
    const definition = `(${model.hypothesis(`is_${problem[kind]}`)} ${argument})`;
    const point = { text, vector: terms.vector(text, { feasible: () => `${definition}.1` }) };
    const [value, proof] =
      kind === 'vertex'
        ? [
            { text: `(-1 : R) * ${argument}`, vector: space.scale(operand, MINUS_ONE) },
            `Normal.of_vertex ${definition}.2`,
          ]
        : [
            { text: `${argument} - ${text}`, vector: space.subtract(operand, point.vector) },
            `${definition}.step ${model.hypothesis('convex_set')}`,
          ];
    this.provided.push({ name: 'h', point, value, proof: () => proof });
    return point;
  }

  /**
   * Evaluates a partial derivative. The coordinate parts of a gradient form a table with a known mean and mean square.
   */
  private partial(expr: Call, point: LeanVector, scope: Bindings): LeanVector {
    const { terms, space, problem, printer } = this;
    const gradient = this.gradient('f', point);
    const index = this.index(expr.args[1], scope);
    const size = problem.size;
    const entry = applied(problem.coordinate, HOLE, gradient.text);
    const reciprocal = this.numbers.divisor(this.assumptionProofs.size, {});
    const head = `fun x' => ${applied(problem.coordinate, index)} (${problem.gradient('f')} x')`;
    this.link(printer.text(expr, scope), filled(entry, index), head);
    const complete = (deviation: Basis, i: string): void => {
      const own = space.add(single(deviation), gradient.vector, reciprocal);
      const form = space.subtract(space.scale(terms.square(gradient.vector), reciprocal), terms.square(own));
      const text = `sq (${gradient.text}) / ${cast(size)} - sq (${filled(entry, i)})`;
      const proof = `Chance.value _ (${printer.model.hypothesis('parts_squares')} _)`;
      deviation.square = () => [[ONE, { sign: 'zero', text, form, over: i, proof }]];
    };
    const centered = `${printer.model.hypothesis('parts_mean')} _`;
    const deviation = terms.deviation({ entry, size, mean: `${gradient.text} / ${cast(size)}`, centered, complete });
    const noise = terms.reindex(deviation, HOLE, index);
    this.answers.push({ kind: 'coordinate', operand: point, value: noise });
    return space.add(noise, gradient.vector, reciprocal);
  }

  /**
   * Returns the draws of a random oracle call: `family` has those of all workers, and `own` is that of the calling
   * worker.
   */
  drawsOf(expr: Call, scope: Bindings): { family?: Draw; own?: Draw; worker?: string; size?: string } {
    const site = this.printer.model.siteOf(expr);
    const { worker, outcome } = this.problem.outcomeOf(expr, scope);
    if (!site) return {};
    const family = this.draw(site, this.printer.now(scope), scope);
    const size = worker && (site.workers ? this.printer.natural(site.workers) : this.problem.size);
    const own = site.workers ? { text: outcome, proof: `(${family.proof}.member ${worker} ${worker}.isLt)` } : family;
    return { family, own, worker, size };
  }

  /** Evaluates a stochastic or inexact gradient, or a compressor, as the exact answer plus an error. */
  private random(expr: Call, point: LeanVector, scope: Bindings): Value {
    const { terms, space, problem, assumptionProofs } = this;
    const { family, worker, size } = this.drawsOf(expr, scope);
    const isUniform = expr.query === 'sample' && problem.isUniformSampling;
    if (isUniform && !worker) {
      terms.randomIndices.set(family!.text, family!);
      return this.gradient('each', point, family!.text);
    }
    const stored = worker ? terms.reindex(point, worker, HOLE) : point;
    const hasOwnDraw = this.printer.model.siteOf(expr)?.workers !== undefined;
    const outcome = hasOwnDraw ? `(${family!.text} ${HOLE})` : problem.outcomeOf(expr, scope).outcome;
    const head = problem.randomOracle(expr, outcome, HOLE);
    // Each point of an inner loop contains all earlier answers, so the expanded terms would grow exponentially.
    const isAbbreviated = scope.round !== undefined && !worker && expr.query === 'sample';
    const answer = isAbbreviated
      ? terms.abbreviate(head, { text: this.printer.text(expr.args[0], scope), vector: point })
      : terms.apply(head, stored);
    const argument = answer.slice(head.length + 1);
    const isOfComponent = sampledComponent(expr) !== undefined;
    const gradient = (): Value => (isOfComponent ? this.gradient('each', point, worker) : this.gradient('f', point));
    const exact = expr.query === 'compress' ? { text: argument, vector: point } : gradient();
    const isTable = worker && exact.text !== argument && terms.free(stored);
    let mean = isTable ? terms.apply(problem.gradient('f'), stored) : exact.text;
    if (isOfComponent) mean = terms.apply(applied(problem.gradient('each'), HOLE), stored);
    else if (isAbbreviated) {
      mean = `${problem.gradient('f')} ${argument}`;
      this.link(mean, exact.text, problem.gradient('f'));
    }
    const entry = `(${answer} - ${mean})`;
    const unbiased = family && assumptionProofs.unbiased(expr, argument, HOLE);
    const variance = (own: Draw, i: string, error: LeanVector): MeanFact | undefined => {
      const fact =
        expr.query === 'sample' && this.variance(point, filled(isOfComponent ? `${HOLE} ${argument}` : argument, i));
      if (!fact) return undefined;
      const form = space.subtract(fact.form, terms.square(error));
      return {
        sign: 'zero',
        text: `${fact.text} - sq ${filled(entry, i)}`,
        form,
        over: own,
        proof: `Chance.value _ (${fact.proof})`,
      };
    };
    let error: LeanVector;
    if (!unbiased) error = terms.unknown(entry, size);
    else if (!worker) {
      error = terms.vector(entry, { noise: { draw: family, proof: `${unbiased}.noise` } });
      const fact = variance(family, '', error);
      if (fact) terms.basis(entry).square = () => [[ONE, fact]];
    } else {
      const each = `(fun n' : Fin (${size}) => ${filled(unbiased, "n'")}.noise)`;
      const reciprocal = this.numbers.divisor(this.printer.model.siteOf(expr)!.workers!, {});
      const at = (i: string): LeanVector => terms.reindex(error, HOLE, i);
      this.numbers.script.have(`Has .strict (${cast(size!)})`, 'count_pos _');
      const independent = (): MeanFact => {
        const mean = `vectorMean ${terms.lambda(entry, size!)}`;
        const squares = `mean ${terms.lambda(`sq ${entry}`, size!)}`;
        const meanSquare = terms.mean(squares, size!, (i) => ({
          text: `sq ${filled(entry, i)}`,
          form: terms.square(at(i)),
        }));
        const form = space.add(terms.square(terms.vector(mean)), meanSquare, negate(reciprocal));
        return {
          sign: 'zero',
          text: `sq (${mean}) - 1 / ${cast(size!)} * ${squares}`,
          form,
          over: family,
          proof: `Unbiased.independent ${each}`,
        };
      };
      const ofMean = (): Weighted[] => {
        const i = terms.slot(size!);
        const fact = variance({ text: filled(outcome, i), proof: `(${family.proof}.member ${i} ${i}.isLt)` }, i, at(i));
        return fact
          ? [
              [ONE, independent()],
              [negate(reciprocal), fact],
            ]
          : [];
      };
      const noise = { draw: family, proof: `(Unbiased.workers ${each})` };
      error = terms.unknown(entry, size, { noise, square: ofMean }, (deviation, i) => {
        deviation.noise = { draw: family, proof: `((Unbiased.worker ${each} ${i}).sub ${noise.proof})` };
        deviation.square = () => [[ONE, independent()]];
      });
    }
    if (!this.answers.some(({ value }) => space.equals(value, error)))
      this.answers.push({ kind: expr.query === 'sample' ? 'noise' : 'error', operand: stored, value: error });
    return { text: filled(answer, worker ?? ''), vector: space.add(exact.vector, terms.reindex(error, HOLE, worker)) };
  }

  /** Returns the variance of a stochastic gradient, if the assumptions determine it. */
  private variance(point: LeanVector, argument: string): { text: string; form: Form; proof: string } | undefined {
    const { problem, terms, space, printer } = this;
    const [sigma] = printer.model.statement.assumptions.constantsOf('additive-noise') ?? [];
    if (sigma)
      return {
        text: printer.text(sigma),
        form: this.form(sigma, {}),
        proof: `${printer.model.hypothesis('additive-noise')} ${argument}`,
      };
    if (!problem.isUniformSampling || terms.free(point)) return undefined;
    const mean = this.gradient('f', point);
    const square = `sq (${problem.gradient('each')} ${HOLE} ${argument} - ${mean.text})`;
    const text = `mean ${terms.lambda(square, problem.size)}`;
    const term = (i: string) => ({
      text: filled(square, i),
      form: terms.square(space.subtract(this.gradient('each', point, i).vector, mean.vector)),
    });
    return { text, form: terms.mean(text, problem.size, term), proof: 'rfl' };
  }

  protected gossip(expr: ExprOf<'reduce'>, scope: Bindings): LeanVector {
    const { terms, space, problem, printer } = this;
    const { row, entry: body } = gossipStep(expr)!;
    const size = problem.size;
    const W = problem.mixingMatrix;
    const { vector, pointwise } = this.table(expr, body, scope);
    const i = this.index(row, scope);
    const mean = terms.reindex(vector, HOLE);
    const before = terms.print(vector);
    const table = terms.lambda(before, size);
    const entry = `mix ${W} ${table} ${HOLE}`;
    const text = printer.text(expr, scope);
    this.script.rewrite(text, filled(entry, i), () => `congrArg (mix ${W} · ${atom(i)}) (funext ${pointwise()})`);
    if (space.equals(vector, mean)) {
      this.script.rewrite(filled(entry, i), before, `mix_const ${printer.model.hypothesis('rows')} _ _`);
      return mean;
    }
    const hasMean = `(${this.meanOf(vector, size, '(fun _ => by algebra)')} : vectorMean ${table} = ${terms.print(mean)})`;
    const centered = `(mix_mean ${printer.model.hypothesis('columns')} _).trans ${hasMean}`;
    const after = terms.deviation({ entry, size, mean: atom(terms.print(mean)), centered });
    this.answers.push({ kind: 'mixed', operand: space.subtract(vector, mean), value: after });
    const [rho] = printer.model.statement.assumptions.constantsOf('mixing') ?? [];
    if (rho && i === terms.slot(size)) {
      const spread = (of: string): string => `sq (${filled(of, i)} - (${terms.print(mean)}))`;
      const square = (of: LeanVector): Form => terms.square(terms.reindex(of, HOLE, i));
      const bound = space.scale(
        square(space.subtract(vector, mean)),
        terms.coordinates.region.power(this.numbers.value(rho, {}), 2),
      );
      const proof = `mix_bound (${printer.model.hypothesis('mixing')} ${table}) ${hasMean}`;
      const difference = `${printer.text(rho)} ^ 2 * ${spread(before)} - ${spread(entry)}`;
      this.recorded.set(`mixing ${text}`, {
        sign: 'weak',
        text: difference,
        form: space.subtract(bound, square(after)),
        over: i,
        proof,
      });
    }
    return space.add(mean, terms.reindex(after, HOLE, i));
  }

  protected adaptiveStep(expr: Expr, scope: Bindings): LeanVector | undefined {
    const [first, second] = expr.args;
    const [factor, direction] = IR.isScalar(first) ? [first, second] : [second, first];
    if (!this.printer.model.dependsOnRun(factor)) return undefined;
    if (factor.op === 'norm') return this.normalized(expr, scope);
    return factor.op === 'variable'
      ? this.lineSearch(expr, factor, direction, scope)
      : this.polyak(expr, factor, direction, scope);
  }

  private normalized(expr: Expr, scope: Bindings): LeanVector {
    const { terms, space, printer } = this;
    const [top, norm] = expr.args;
    const factor = IR.isSame(top, norm.args[0]) ? undefined : top.args[0];
    const direction = this.value(norm.args[0], scope);
    const text = printer.text(expr, scope);
    const own = applied('unit', direction.text);
    const canonical = terms.apply('unit', direction.vector);
    this.script.rewrite(
      text,
      factor ? `${printer.typed(factor, scope)} * ${own}` : own,
      factor ? 'unit_scaled _ _' : 'rfl',
    );
    this.link(own, canonical, 'unit');
    const unit = terms.vector(canonical);
    this.answers.push({ kind: 'normalized', operand: direction.vector, value: unit });
    const form = space.subtract(single(terms.one), terms.square(unit));
    this.recorded.set(`normalized ${text}`, {
      sign: 'weak',
      form,
      proof: this.script.have(`Has .weak (1 - sq (${canonical}))`, 'unit_le _'),
    });
    return space.scale(unit, this.numbers.value(factor ?? literal(1), scope));
  }

  private lineSearch(expr: Expr, size: ExprOf<'variable'>, direction: Expr, scope: Bindings): LeanVector {
    const { terms, space, printer } = this;
    const equation = printer.model.equation(size.variable, 'step');
    const search =
      equation?.line?.kind === 'assign' && equation.line.value.op === 'minimize'
        ? equation.line.value
        : printer.unsupported(expr);
    const instance = printer.instance(equation!, printer.count(IR.timeOf(size)!, scope), this.origin, '');
    const start = this.value(search.args[0].args[0].args[0], instance.scope);
    const along = this.value(direction, scope);
    const text = printer.text(expr, scope);
    const t = printer.text(size, scope);
    const step = terms.vector(`((${t}) * (${along.text}))`);
    const end = `(${start.text}) - (${t}) * (${along.text})`;
    const gradient = this.gradient('f', space.subtract(start.vector, step));
    const head = this.problem.gradient('f');
    this.link(`${head} (${end})`, gradient.text, head);
    const least = applied(printer.equationName(equation!), ...instance.args);
    const proof = this.script.have(
      `Has .zero ⟪${head} (${end}), ${along.text}⟫`,
      `${this.assumptionProofs.proveQuadraticBounds('f')}.search rfl (${least})`,
    );
    this.answers.push({ kind: 'line search', operand: start.vector, value: step });
    this.recorded.set(`orthogonal-direction ${text}`, {
      sign: 'zero',
      form: terms.inner(gradient.vector, along.vector),
      proof,
    });
    this.recorded.set(`orthogonal-step ${text}`, {
      sign: 'zero',
      form: terms.inner(gradient.vector, step),
      proof: `(Has.times (${t}) ${proof})`,
    });
    return step;
  }

  /** Introduces Polyak's step size as a new unknown number. It may be 0, at a minimizer with a nonzero subgradient. */
  private polyak(expr: Expr, factor: Expr, direction: Expr, scope: Bindings): LeanVector {
    const { terms, space, printer, numbers, assumptionProofs } = this;
    const { coordinates } = terms;
    const [run] = numbers.obligation!.runs;
    const size = run.iteration(printer.now(scope).offset).stepSize ?? printer.unsupported(expr);
    const point = this.value(direction.args[0], scope);
    const gradient = this.value(direction, scope);
    const top = this.form(factor.args[0], scope);
    const text = printer.text(expr, scope);
    const c = top.get([...this.objective(point.vector).keys()][0])!;
    const fact = this.recorded.get(`polyak ${text}`);
    if (!fact) {
      const given = `(w := ${printer.text(factor.args[0], scope)}) (s := ${coordinates.text(c)})`;
      const premises = `${printer.model.hypothesis('minimizer')} (by algebra) ${coordinates.prove(c, 'weak')}`;
      const subgradient = `(${assumptionProofs.subgradient('f', point.text)})`;
      const { assumptions } = printer.model.statement;
      const L = assumptions.constantsOf('smooth')?.[0];
      const mu = assumptions.constantsOf('strongly-convex')?.[0];
      let names: string[];
      if (L && mu) {
        const wide = coordinates.prove(
          coordinates.region.subtract(numbers.value(L, {}), numbers.value(mu, {})),
          'weak',
          `${printer.text(L)} - ${printer.text(mu)}`,
        );
        const signs = `${numbers.prove(mu, {}, 'strict')} ${numbers.prove(L, {}, 'strict')} ${wide}`;
        names = numbers.script.obtain(
          'uhhuhhh',
          `${assumptionProofs.proveQuadraticBounds('f')}.polyak ${given} ${subgradient} ${premises} ${signs}`,
        );
      } else names = numbers.script.obtain('uhhh', `${subgradient}.polyak_ray ${given} ${premises}`);
      coordinates.adopt(size, { name: names[0], low: names[1] }, true);
      const form = space.add(top, terms.square(gradient.vector), negate(size));
      this.recorded.set(`polyak ${text}`, { sign: 'zero', form, proof: names.at(-1)! });
    }
    return space.scale(gradient.vector, size);
  }
}
