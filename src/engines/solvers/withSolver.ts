/** Puts a solver in the place of a theorem's method. */

import { DefinitionError } from '../../common/errors.ts';
import { references } from '../../language/ir/traverse.ts';
import { type Claim, isQualitativeLimit } from '../../model/definitions/claim.ts';
import type { Measure } from '../../model/definitions/measure.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { stepTaken } from '../../model/library/measures/stepTaken.ts';
import { codePart } from '../../model/reader/parts/method.ts';
import { claimFormulas } from '../../model/simulation/setup/theoremUnderTest.ts';
import { claimStatement } from '../../model/simulation/text/describe.ts';
import type { Solver } from './solver.ts';
import { withParameters } from './solverMethod.ts';
import { measuresIn } from './withheldIterates.ts';

/** Tests whether a measure reads a variable of the method other than the one iterate, such as a momentum. */
const readsState = (measure: Measure): boolean =>
  measure === stepTaken ||
  (measure.expression !== undefined &&
    references(measure.expression).some(
      ({ variable: { role, symbol, axes } }) =>
        (role === 'state' || role === 'local') && (symbol !== 'x' || axes.length > 1),
    ));

/** Tests whether the iterates of a finite run decide a claim. */
export const isAboutIterates = (theorem: Theorem, claim: Claim): boolean =>
  !isQualitativeLimit(claim) && !measuresIn(theorem, claimFormulas(claim)).some(readsState);

/**
 * Returns the theorem with its true claims about the iterates, and without its proofs, sources and mutants. The solver
 * gets the parameters of the method, and the theorem's examples remain test cases.
 *
 * @throws {@link DefinitionError} if no such claim is left.
 */
export function withSolver(original: Theorem, solver: Solver): Theorem {
  const { kind, method, system, title, conditions } = original;
  const reject = (problem: string, advice?: string): never => {
    throw new DefinitionError({ where: title, problem, advice });
  };
  if (system) reject(`a solver cannot replace the method, because that has ${system.feature}`);
  if (method?.checked?.scalesNoise) reject('a solver cannot get noise whose size depends on the iteration');
  if (kind !== 'method' || !method) return reject('the theorem has no method to replace');
  const claims = original.claims
    .filter((claim) => claim.expected === 'holds' && isAboutIterates(original, claim))
    .map(({ proof: _proof, proofSketch: _sketch, standing: _standing, ...claim }) => claim);
  const asymptoticClaims = original.asymptoticClaims
    .filter(({ claim }) => isAboutIterates(original, claim))
    .map((claim) => ({ ...claim, mutants: [] }));
  const remaining = [...claims, ...asymptoticClaims.map(({ claim }) => claim)];
  const measures = measuresIn(original, [...remaining.flatMap(claimFormulas), ...conditions]);
  if (remaining.length === 0 || measures.some(readsState))
    reject(
      'the theorem depends on limits, or on variables of the method other than x',
      'A solver returns only x. State a claim about x with withClaim(...) first.',
    );
  const replacement = withParameters(solver, method.parameters);
  return {
    ...original,
    title: 'Your method',
    sources: [],
    method: replacement,
    claims,
    asymptoticClaims,
    worstCaseClaims: [],
    measures,
    // A parameter such as epsilon = 0 asks for 0/0 = 0, which no library provides.
    tight: original.tight.filter(({ parameters = {} }) => !Object.values(parameters).includes(0)),
    mutants: [],
    ablations: [],
    otherReadings: undefined,
    coupledRuns: undefined,
    parts: (claim) => [
      codePart(replacement),
      ...original.parts(claim).filter(({ kind }) => kind !== 'step' && kind !== 'code'),
    ],
    reading: () => [
      `${replacement.title} in place of ${method.title}`,
      ...claims.map(claimStatement),
      ...asymptoticClaims.map(({ text }) => text),
    ],
  };
}
