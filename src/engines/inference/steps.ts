/**
 * The worst case as a function of the step sizes, with its gradient from the dual solution.
 *
 * The worst case is the value of a performance estimation problem (PEP), which is a semidefinite program (SDP). A
 * schedule becomes one parameter for each iteration: eta0, eta1, and so on.
 */

import { BoundlabError, UnsupportedError } from '../../common/errors.ts';
import { conditional, literal, NOW } from '../../language/ir/build.ts';
import { operation, symbolic, withValue } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { UNKNOWN } from '../../language/ir/solve.ts';
import { withParameters } from '../../model/definitions/applyChange.ts';
import { parameterFormula } from '../../model/definitions/method.ts';
import type { ParameterRule } from '../../model/definitions/theorem.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import type { LinearForm, Solution } from '../../numerics/sdp/sdp.ts';
import { solveSdp } from '../../numerics/sdp/solve.ts';
import { type FormulatedPep, pose } from '../pep/formulate.ts';
import type { Symbols } from '../pep/query/symbols.ts';
import { formulateTerms, worstTerm } from '../pep/worstCase.ts';
import type { ValueAndGradient } from './descend.ts';
import type { OpenParameter } from './unknown.ts';

/** The range of each value, which is wide enough for any sensible step size at L = D = 1. */
const UNRESTRICTED: ParameterRule = {
  kind: 'range',
  low: literal(-1000),
  high: literal(1000),
  open: { low: false, high: false },
  scale: 'linear',
  isInteger: false,
};
/** The relative duality gap that the solver aims for, and the largest one that is accepted. */
const GAP = 1e-12;
const ACCEPTED_GAP = 1e-7;
/** The relative step of the finite differences. */
const SHIFT = 1e-7;

/** The worst case at one horizon, as a function of the values of the unknown parameters in each iteration. */
export class StepsOfChoice {
  private readonly underTest: TheoremUnderTest;
  private readonly names: readonly string[];
  private readonly claim: number;
  private readonly horizon: number;
  private readonly point: Symbols;

  constructor(
    original: TheoremUnderTest,
    claim: number,
    chosen: readonly OpenParameter[],
    horizon: number,
    point: Symbols,
  ) {
    this.claim = claim;
    this.horizon = horizon;
    this.point = point;
    const namesOf = ({ name, eachStep }: OpenParameter): string[] =>
      eachStep ? Array.from({ length: horizon }, (_, k) => `${name}${k}`) : [name];
    this.names = chosen.flatMap(namesOf);
    const { id, theorem, library } = chosen.reduce(
      (underTest, parameter) =>
        parameter.eachStep ? withSteps(underTest, parameter.name, piecewise(namesOf(parameter))) : underTest,
      original,
    );
    const parameters = Object.fromEntries(this.names.map((name) => [name, UNRESTRICTED]));
    this.underTest = theoremUnderTest(id, withParameters(theorem, parameters), library);
  }

  /** Returns the worst case and its gradient. The value is infinite if the PEP cannot be solved. */
  at(steps: readonly number[]): ValueAndGradient {
    const { underTest, claim, horizon } = this;
    const question = (all: readonly number[]) => ({ horizon, claim, symbols: this.symbols(all) });
    try {
      // Finding a zero of the gradient needs more digits than finding the smallest value.
      const { term, pep, solution } = worstTerm(formulateTerms(underTest, question(steps)), ({ sdp }) =>
        solveSdp(sdp, { gap: GAP }),
      );
      const { value, lower, upper } = solution;
      if (!(upper - lower <= ACCEPTED_GAP * Math.abs(value))) return { value: Number.POSITIVE_INFINITY, gradient: [] };
      // By the envelope theorem, the derivative is that of the Lagrangian at the fixed solution.
      const atSolution = lagrangian(pep, solution);
      const worst = pep.left(value);
      const gradient = steps.map((step, k) => {
        const shift = SHIFT * Math.max(1, Math.abs(step));
        const shifted = lagrangian(pose(underTest, { ...question(steps.with(k, step + shift)), term }), solution);
        // For a distance, the objective of the SDP is its square.
        return (pep.left(value + shifted - atSolution) - worst) / shift;
      });
      return { value: worst, gradient };
    } catch (error) {
      if (error instanceof UnsupportedError || !(error instanceof BoundlabError)) throw error;
      return { value: Number.POSITIVE_INFINITY, gradient: [] };
    }
  }

  private symbols(steps: readonly number[]): Symbols {
    return { ...this.point, ...Object.fromEntries(this.names.map((name, k) => [name, steps[k]])) };
  }
}

/** Returns `eta0 if k = 0 else eta1 if k = 1 else ...`. */
const piecewise = (names: readonly string[]): Expr =>
  names.map<Expr>(symbolic).reduceRight((rest, step, k) => conditional(operation('=', NOW, k), step, rest));

/** Returns the theorem with a formula in k in place of one of its parameters. */
export function withSteps(
  { id, theorem, library }: TheoremUnderTest,
  parameter: string,
  formula: Expr,
): TheoremUnderTest {
  const method = theorem.method!;
  const changes = Object.keys(method.parameters).flatMap((name) => {
    const before = parameterFormula({ method, with: theorem.methodArguments }, name);
    const after = withValue(before, parameter, formula);
    return after === before ? [] : [[name, after]];
  });
  const { [parameter]: _, ...parameters } = theorem.parameters;
  const { statement } = withParameters(theorem, { [parameter]: { kind: 'formula', formula: UNKNOWN } });
  return theoremUnderTest(
    id,
    {
      ...theorem,
      parameters,
      statement,
      methodArguments: { ...theorem.methodArguments, ...Object.fromEntries(changes) },
    },
    library,
  );
}

/** Evaluates the Lagrangian of an SDP at the primal and dual solution of a nearby one. */
function lagrangian({ sdp }: FormulatedPep, solution: Solution): number {
  const { order, objective, constraints } = sdp;
  const sizeOf = ({ constant, gram, free }: LinearForm): number => {
    let total = constant;
    for (const [i, j, value] of gram) total += value * solution.gram[i * order + j];
    for (const [m, value] of free) total += value * solution.free[m];
    return total;
  };
  return constraints.reduce((total, { form }, i) => total - solution.multipliers[i] * sizeOf(form), sizeOf(objective));
}
