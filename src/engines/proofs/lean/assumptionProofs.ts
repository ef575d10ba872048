/**
 * Derives the conditions that a proof uses, such as an interpolation inequality, from the hypotheses of the Lean
 * theorem.
 *
 * The methods return Lean proof terms, which apply the lemmas of the prelude in `Boundlab/`. A fact is the name of an
 * assumption, such as 'smooth', or 'smooth@each' for every component of a finite sum. `name` is the function that is
 * meant: 'f', its components 'each', the regularizer 'h', or one of the operators 'A', 'B' and 'T'.
 */

import { COUNT, reference } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { Numbers } from './numbers.ts';
import type { Printer } from './printer.ts';
import { applied, atom, decline } from './script.ts';

/** Prints that a point is feasible. In least squares, this means that it lies in x* plus the range of the Hessian. */
export function feasibleText({ problem, model }: Printer, point: string): string {
  if (!model.statement.assumptions.conditions.has('range-interpolation')) return applied(problem.set, point);
  return `Across ${problem.gradient('f')} ${problem.center} (${point} - ${problem.center})`;
}

/** Prints proofs of the consequences of a theorem's assumptions. */
export class AssumptionProofs {
  readonly size = reference(COUNT);
  private readonly numbers: Numbers;

  constructor(numbers: Numbers) {
    this.numbers = numbers;
  }

  private get printer(): Printer {
    return this.numbers.printer;
  }

  /** Returns the name of the Lean hypothesis that states a fact. */
  private hypothesis(fact: string): string {
    return this.printer.model.hypothesis(fact);
  }

  constant(fact: string): Expr {
    return this.printer.model.statement.assumptions.constantsOf(fact)![0];
  }

  /** Proves that the constant of an assumption is nonnegative ('weak') or positive ('strict'). */
  sign(fact: string, sign: 'weak' | 'strict' = 'weak'): string {
    return this.numbers.prove(this.constant(fact), {}, sign);
  }

  /** Returns a proof of an assumption, which is a hypothesis or follows from one. */
  proveAssumption(fact: string, component?: string): string {
    const { model, problem } = this.printer;
    const hypothesis = (property: string) => this.hypothesis(property);
    const has = problem.has;
    const derivations: Readonly<Record<string, () => string | false>> = {
      'strongly-convex': () =>
        `StronglyConvex.of_each ${hypothesis('mean_value')} ${this.proveAssumption('strongly-convex@each')}`,
      'convex@each': () =>
        `fun i' => (${this.proveAssumption('strongly-convex@each')} i').convex ${this.sign('strongly-convex@each')}`,
      convex: () =>
        has('strongly-convex')
          ? `${this.proveAssumption('strongly-convex')}.convex ${this.sign('strongly-convex')}`
          : `StronglyConvex.of_each ${hypothesis('mean_value')} ${this.proveAssumption('convex@each')}`,
      'mean-squared-smooth': () => `Lipschitz.mean_squared ${this.proveAssumption('smooth@each')}`,
      smooth: () =>
        `Lipschitz.of_mean_squared ${hypothesis('mean_gradient')} ${this.proveAssumption('mean-squared-smooth')}`,
      lipschitz: () =>
        `bounded_of_each ${hypothesis('mean_gradient')} ${this.sign('lipschitz')} ${this.proveAssumption('lipschitz@each')}`,
    };
    const isStated = model.isDeclared(`assumed ${fact}`) || (fact === 'convex@h' && model.isDeclared('value h'));
    const proof = isStated
      ? hypothesis(fact)
      : `(${derivations[fact]?.() ?? decline(`the condition ${fact} is not exported`)})`;
    return component ? `(${proof} ${component})` : proof;
  }

  private gradient(name: string, component?: string): string {
    const fact = this.hypothesis(this.printer.problem.about('gradient', name));
    return component ? `(${fact} ${component})` : fact;
  }

  /**
   * Proves a quadratic lower and upper bound on a function at each point (`Between` in Lean). The lower curvature is
   * the largest one that is assumed, or 0 with `isConvex`.
   */
  proveQuadraticBounds(name: string, component?: string, isConvex = false): string {
    const { problem } = this.printer;
    const smooth = problem.about('smooth', name);
    const strong = problem.about('strongly-convex', name);
    const convex = problem.about('convex', name);
    const weak = problem.about('weakly-convex', name);
    const gradient = this.gradient(name, component);
    const proof = `(between_of_lipschitz ${this.sign(smooth)} ${gradient} ${this.proveAssumption(smooth, component)})`;
    if (problem.has(strong) && !isConvex)
      return `(${proof}.strong ${gradient} ${this.proveAssumption(strong, component)} ${this.sign(strong)})`;
    if (problem.has(convex))
      return `(${proof}.strong ${gradient} ${this.proveAssumption(convex, component)} (le_refl 0))`;
    return problem.has(weak) ? `(${proof}.weak ${this.proveAssumption(weak, component)})` : proof;
  }

  /** Proves that the gradient, or the chosen subgradient, is a subgradient. */
  subgradient(name: string, point: string, component?: string): string {
    const { problem } = this.printer;
    if (!problem.isDifferentiable(name))
      return applied(this.hypothesis(problem.about('subgradient', name)), ...(component ? [component] : []), point);
    return `${this.gradient(name, component)}.subgradient ${this.proveAssumption(problem.about('convex', name), component)} ${atom(point)}`;
  }

  /** Proves that 0 is a subgradient of f at x*, or that -∇f(x*) is one of h. */
  optimality(name: string): string {
    const minimizer = this.hypothesis('minimizer');
    if (name === 'f') return `Subgradient.zero ${minimizer}`;
    if (!this.printer.problem.has('smooth'))
      decline(
        'the optimality condition for a nonsmooth f needs the sum rule for subgradients, which the prelude lacks',
      );
    const proof = this.proveQuadraticBounds('f');
    return this.printer.problem.isSum
      ? `${proof}.optimal ${this.proveAssumption('convex@h')} ${minimizer}`
      : `${proof}.constrained ${this.hypothesis('convex_set')} ${this.hypothesis('solution_feasible')} ${minimizer}`;
  }

  /** Returns an equation for the gradient or an operator at x*, if the assumptions give one. */
  atSolution(name: string, component: string): string | undefined {
    const { problem, model } = this.printer;
    if (name === 'each')
      return model.isDeclared('assumed interpolation') ? `${this.hypothesis('interpolation')} ${component}` : undefined;
    if (name === 'T') return model.statement.assumptions.hasFixedPoint ? this.hypothesis('fixed_point') : undefined;
    if (name === 'B') return problem.hasZero ? `opposite ${this.hypothesis('zero')}` : undefined;
    if (name === 'A')
      return problem.hasZero && !model.statement.hasSecondOperator ? this.hypothesis('zero') : undefined;
    const isStationary = name === 'f' && problem.has('smooth') && problem.has('minimizer') && !problem.has('composite');
    return isStationary
      ? `${this.proveQuadraticBounds('f')}.stationary ${this.sign('smooth', 'strict')} ${this.hypothesis('minimizer')}`
      : undefined;
  }

  /** Returns a proof that a stochastic gradient or a compressor is unbiased at a point, if the theorem assumes that. */
  unbiased(call: Expr, point: string, worker: string): string | undefined {
    const { problem, model } = this.printer;
    const isSample = IR.isQuery(call, 'sample');
    if (isSample && problem.isUniformSampling)
      return `(Unbiased.of_mean (${this.hypothesis('mean_gradient')} ${point}).symm)`;
    const fact = isSample ? 'unbiased' : 'compressor_mean';
    if (!model.isDeclared(`assumed ${fact}`) || IR.isQuery(call, 'inexactGradient')) return undefined;
    const isPerWorker = problem.isOfWorker(isSample ? 'sample' : 'compress');
    const args = isPerWorker ? `${worker} ${point}` : point;
    return `(${this.hypothesis(fact)} ${args})`;
  }

  get isLeastSquares(): boolean {
    return this.printer.model.statement.assumptions.conditions.has('range-interpolation');
  }

  /** Proves that x_0 and all gradients are in the range of the Hessian, and the interpolation condition there. */
  get leastSquares(): string {
    const { numbers, printer } = this;
    const L = this.constant('smooth');
    const mu = this.constant('pl');
    const width = numbers.coordinates.region.subtract(numbers.value(L, {}), numbers.value(mu, {}));
    const widthIsPositive = numbers.coordinates.prove(width, 'strict', `${printer.text(L)} - ${printer.text(mu)}`);
    const facts = ['quadratic', 'minimizer', 'pl', 'nearest-minimizer']
      .map((property) => this.hypothesis(property))
      .join(' ');
    const signs = `${this.sign('pl', 'strict')} ${this.sign('smooth', 'strict')} ${widthIsPositive}`;
    return `(least_squares ${this.hypothesis('complete')} ${this.proveQuadraticBounds('f', undefined, true)} ${signs} rfl ${facts})`;
  }

  /**
   * Proves an instance of a condition.
   *
   * @param args - The values of its free variables, and then the proofs of its premises.
   * @param positive - Proves that the last divisor of the condition is positive.
   */
  condition(
    key: string,
    name: string,
    component: string | undefined,
    args: readonly string[],
    positive: () => string,
  ): string {
    const { problem, model } = this.printer;
    const [property] = key.split('@');
    const [x, y, ...rest] = args;
    const minimizer = this.hypothesis('minimizer');
    const allArgs = args.join(' ');
    const sublevelPremises = (): string => `${this.hypothesis('gradient')} ${this.sign('sublevel-smooth', 'strict')}`;
    switch (property) {
      case 'interpolation':
      case 'convex-interpolation':
        return `${this.proveQuadraticBounds(name, component, property !== 'interpolation')}.interpolation ${positive()} ${allArgs}`;
      case 'range-interpolation':
        return `of_above ${positive()} (${this.leastSquares}.2.2 ${y} ${x} ${rest[1]} ${rest[0]})`;
      case 'nonexpansive-step':
        model.modules.add('Norms');
        return `${this.proveQuadraticBounds(name, component, true)}.nonexpansive ${this.sign(problem.about('smooth', name), 'strict')} ${allArgs}`;
      case 'descent':
        return `${this.proveQuadraticBounds(name, component)}.high ${allArgs}`;
      case 'smooth':
        return `Lipschitz.norm ${this.proveAssumption(key, component)} ${this.sign(key)} ${allArgs}`;
      case 'gradient-bound':
        return `${this.proveQuadraticBounds(name)}.gradient_bound ${this.sign('smooth', 'strict')} ${minimizer} ${x}`;
      case 'sublevel-descent':
        return `${this.proveAssumption('sublevel-smooth')}.step ${sublevelPremises()} ${rest[1]} ${rest[0]} ${positive()}`;
      case 'sublevel-gradient-bound':
        return `${this.proveAssumption('sublevel-smooth')}.gradient_bound ${sublevelPremises()} ${minimizer} ${y}`;
      case 'growth':
        return `(${this.subgradient('f', x)}).growth ${this.sign('quadratic-growth')} (${this.proveAssumption('quadratic-growth')} ${allArgs})`;
      case 'bounded-below':
      case 'optimality':
        return problem.has('feasible-set')
          ? `le_trans (${minimizer} ${allArgs}) (le_of_eq (by algebra))`
          : `${minimizer} ${x}`;
      default:
        return `${this.proveAssumption(key, component)} ${allArgs}`;
    }
  }
}
