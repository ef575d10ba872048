/**
 * Evaluates both sides of a claim after the last iteration, on the symbolic run of a performance estimation problem
 * (PEP) or on a concrete run. D and Delta stand for the initial distance and the initial gap.
 */

import { BoundlabError, UnsupportedError } from '../../../common/errors.ts';
import { compile, freeSymbols, initialKey } from '../../../language/ir/formula.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { enumeratePaths } from '../../../model/simulation/enumerate.ts';
import { methodParameters } from '../../../model/simulation/run/methodParameters.ts';
import type { Trajectory, TrajectoryPlan } from '../../../model/simulation/run/trajectoryPlan.ts';
import type { Streams } from '../../../numerics/random.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { Affine, gramField } from '../gram/affine.ts';
import type { ReadClaim } from './readClaim.ts';
import { startScalars } from './starts.ts';
import { rejectDimension, STARTS, type Symbols } from './symbols.ts';

/** The largest number of sample paths over which an expectation is taken. */
const MAX_PATHS = 256;

/** Both sides of a claim at the horizon, averaged over the sample paths. */
export interface ClaimSides {
  readonly left: Scalar;
  readonly right: Scalar;
}

/** The condition of a claim is false at the horizon. */
export class InapplicableClaim extends UnsupportedError {}

/** Runs the method along one sample path. */
export type Run = (plan: TrajectoryPlan, scope: Readonly<Record<string, Scalar>>, streams: Streams) => Trajectory;

/**
 * Runs the method, and evaluates both sides of a claim.
 *
 * @param start - The values of D and Delta, if they are variables of the PEP.
 * @throws {@link UnsupportedError} if the claim does not apply at the horizon, or makes several comparisons there.
 */
export function sidesOf(
  parsed: ReadClaim,
  symbols: Symbols,
  A: Field,
  run: Run,
  start: Readonly<Record<string, Scalar>> = {},
): ClaimSides {
  const { claim, method, measures, previous } = parsed;
  const scope = Object.fromEntries(Object.entries(symbols).map(([symbol, value]) => [symbol, A.of(value)]));
  const outsideBound = [claim.left, claim.when ?? []]
    .flat()
    .flatMap(freeSymbols)
    .find((symbol) => STARTS.some((start) => start === symbol) && !(symbol in symbols));
  if (outsideBound)
    throw new UnsupportedError(
      `the claim uses ${outsideBound} outside its bound, but a PEP is normalized by the bound`,
    );
  if (parsed.inSteps.has('d') && !('d' in symbols)) rejectDimension();
  const parameters = methodParameters(method!, parsed.methodArguments, scope, A);
  const plan = {
    method: method!,
    parameters,
    measures,
    at: [symbols.T],
    horizon: symbols.T,
    previous,
    roundingErrors: false,
  };
  const left = compile(claim.left, A);
  const right = compile(claim.right, A);
  const when = claim.when ? compile(claim.when, A) : undefined;
  const usesDimension = [claim.left, claim.right, claim.when ?? []]
    .flat()
    .some((side) => freeSymbols(side).includes('d'));
  const compared = ({ initial, rows }: Trajectory): ClaimSides => {
    const last = rows.filter(({ k }) => k === symbols.T);
    if (last.length !== 1) throw new UnsupportedError('the claim is about each entry of a list, such as coordinates');
    const all = { ...scope, ...start, ...initial, ...last[0], k: A.of(symbols.T) } as Record<string, Scalar>;
    if (usesDimension && !('d' in all)) rejectDimension();
    if (when && A.toNumber(when(all)) === 0)
      throw new InapplicableClaim(
        `the claim does not apply here: "${formulaText(claim.when!, claim.notation)}" is false after ${symbols.T} ${symbols.T === 1 ? 'iteration' : 'iterations'}`,
      );
    return { left: left(all), right: right(all) };
  };
  let total: ClaimSides | undefined;
  let path: ClaimSides | undefined;
  const added = (sum: Scalar | undefined, weight: number, term: Scalar): Scalar => {
    const weighted = A.mul(A.of(weight), term);
    return sum === undefined ? weighted : A.add(sum, weighted);
  };
  enumeratePaths(
    MAX_PATHS,
    (streams) => (path = compared(run(plan, scope, streams))),
    ({ outcomes }) => {
      if (!path) return;
      const probability = 1 / outcomes;
      if (probability === 1) total = path;
      else if (claim.quantifier.kind !== 'in-expectation')
        throw new UnsupportedError('the claim is about each of several sample paths');
      else
        total = {
          left: added(total?.left, probability, path.left),
          right: added(total?.right, probability, path.right),
        };
    },
  );
  return total!;
}

/**
 * Tests whether a bound combines several quantities of the initial point, as f(x0) - f* + mu/2*|x0 - x*|^2 does. The
 * PEP is then normalized by the whole bound, because separate limits on D and Delta would be a different condition.
 *
 * @param given - If it has D or Delta, the worst case is computed for that value instead.
 */
export function isStartMeasured({ claim, measures, inSteps }: ReadClaim, given: Symbols, symbols: Symbols): boolean {
  const { right, is } = claim;
  if (is !== '<=') return false;
  const measured = measures.map(({ symbol }) => initialKey(symbol));
  const initial = freeSymbols(right).filter((symbol) => [...STARTS, ...measured].includes(symbol));
  if (initial.length < 2 || !STARTS.some((symbol) => initial.includes(symbol))) return false;
  if (STARTS.some((symbol) => symbol in given || inSteps.has(symbol))) return false;
  const constants = Object.entries(symbols).map(([symbol, value]) => [symbol, gramField.of(value)]);
  const scope = {
    ...Object.fromEntries(constants),
    k: gramField.of(symbols.T),
    ...Object.fromEntries(measured.map((symbol, i) => [symbol, Affine.value(i + 2) as unknown as Scalar])),
    ...startScalars(Affine.value(0), Affine.value(1)),
  };
  try {
    compile(right, gramField)(scope);
    return true;
  } catch (error) {
    // The bound is not affine in these quantities, or also depends on later iterates.
    if (error instanceof UnsupportedError) return false;
    if (error instanceof BoundlabError && !freeSymbols(right).every((symbol) => symbol in scope)) return false;
    throw error;
  }
}
