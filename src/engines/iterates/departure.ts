/** Explains a counterexample to a solver by comparing it with the method that it has replaced. */

import { UnsupportedError } from '../../common/errors.ts';
import { freeSymbols } from '../../language/ir/formula.ts';
import { parameterFormula } from '../../model/definitions/method.ts';
import type { MethodTheorem, Theorem } from '../../model/definitions/theorem.ts';
import { rulesBehind } from '../../model/simulation/cases/givenValues.ts';
import { catchUnsupported } from '../../model/simulation/run/testRunner.ts';
import type { LoadedTheorem } from '../../model/simulation/setup/registry.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import { claimFormulas, theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { symbolText } from '../../model/simulation/text/describe.ts';
import { methodSymbols } from '../reproduce/plan/planRun.ts';
import { iterateSpacing } from '../solvers/iterateRounding.ts';
import { iteratesAt } from '../solvers/iteratesAt.ts';
import { solverOf } from '../solvers/solverMethod.ts';
import { areEqual } from '../solvers/userSolver.ts';
import type { Counterexample } from '../testing/verdict/verdict.ts';
import { differingCoordinate, firstStep, stepAfter } from './referenceRun.ts';

/** What a solver did on a counterexample. With noise, it describes one run, which the method shares. */
export interface Departure {
  /** The iterate x_k that violates the claim. */
  readonly k: number;
  readonly iterate: readonly number[];
  /** Whether it equals the one before. */
  readonly standsStill: boolean;
  /** The theorem with its own method, if there is one that can run on this problem. */
  readonly reference?: MethodTheorem;
  /** The first iteration and coordinate in which the two differ by more than rounding, if there is one. */
  readonly difference?: {
    readonly k: number;
    readonly coordinate: number;
    readonly solver: number;
    readonly method: number;
  };
  /** The drawn parameters that change the iterates of the method, and that the solver has never read. */
  readonly unread: readonly string[];
  /** The counterexample without the parameters that neither the solver nor the claim uses. */
  readonly counterexample: Counterexample;
}

/** A solver that returns only its last iterate is run once for each iteration, up to this one. */
const LAST_COMPARED = 2048;

/** Returns undefined unless the theorem's method is a solver. */
export function findDeparture(
  { id, theorem, library }: LoadedTheorem,
  counterexample: Counterexample,
  original?: Theorem,
): Departure | undefined {
  if (!theorem.method || !solverOf(theorem.method)) return undefined;
  const { instance, params, at, seed, run } = counterexample;
  const { k } = at;
  const testCase = { instance, parameters: params } as TestCase;
  const iteratesOf = ({ method }: MethodTheorem, steps: readonly number[]): number[][] =>
    iteratesAt(theoremUnderTest(id, { ...theorem, method }, library), testCase, steps, seed, run);
  const last = iteratesOf(theorem, k > 0 ? [k - 1, k] : [k]);
  const steps = Array.from({ length: Math.min(k, LAST_COMPARED) + 1 }, (_, i) => i);
  // The method may need an oracle that this problem lacks.
  const expected = original?.method && catchUnsupported(() => iteratesOf(original, steps));
  const isCompared = expected !== undefined && !(expected instanceof UnsupportedError);
  return {
    k,
    iterate: last.at(-1)!,
    standsStill: k > 0 && areEqual(last[0], last[1]),
    ...(isCompared &&
      original?.method && { reference: original, difference: firstDifference(iteratesOf(theorem, steps), expected) }),
    ...splitParameters(theorem, counterexample),
  };
}

function firstDifference(actual: readonly number[][], expected: readonly number[][]): Departure['difference'] {
  const known = actual.slice(1).filter((x) => x.length > 0);
  const spacing = iterateSpacing(known);
  let step = firstStep(expected[0]);
  for (let k = 1; k < expected.length; k++) {
    step = stepAfter(step, expected[k], []);
    const coordinate = differingCoordinate(actual[k], step, { spacing });
    if (coordinate >= 0) return { k, coordinate, solver: actual[k][coordinate], method: step.x[coordinate] };
  }
  return undefined;
}

/** A solver that reads eta = h/L has also read h. */
function splitParameters(
  theorem: MethodTheorem,
  counterexample: Counterexample,
): Pick<Departure, 'unread' | 'counterexample'> {
  const { method, parameters, methodArguments, claims } = theorem;
  const read = [...solverOf(method)!.read].flatMap((name) =>
    name in method.parameters
      ? [name, ...freeSymbols(parameterFormula({ method, with: methodArguments }, name))]
      : name,
  );
  const known = rulesBehind(parameters, read);
  const unread = Object.entries(rulesBehind(parameters, methodSymbols(theorem)))
    .filter(([name, { kind }]) => kind !== 'formula' && !(name in known))
    .map(([name]) => symbolText(theorem, name));
  const stated = claimFormulas(claims[counterexample.claim] ?? theorem.asymptoticClaims[0].claim).flatMap((formula) =>
    freeSymbols(formula),
  );
  const used = ['T', ...read, ...Object.keys(rulesBehind(parameters, [...read, ...stated]))];
  const names = new Set(used.map((name) => symbolText(theorem, name)));
  const shown = Object.entries(counterexample.description.parameters).filter(([name]) => names.has(name));
  const description = { ...counterexample.description, parameters: Object.fromEntries(shown) };
  return { unread, counterexample: { ...counterexample, description } };
}
