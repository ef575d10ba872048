/**
 * Tests a performance estimation problem (PEP) by substituting a real run of the method into its semidefinite program
 * (SDP). The run must satisfy all constraints, and the objective must equal the value that is measured on it.
 */

import { append } from '../../../common/arrays.ts';
import { UnsupportedError } from '../../../common/errors.ts';
import { dimension, scaleOf } from '../../../language/ir/dimension.ts';
import { preciseField } from '../../../model/simulation/arithmetics.ts';
import { claimNumber } from '../../../model/simulation/cases/userTestCase.ts';
import { trajectory } from '../../../model/simulation/run/trajectory.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { scopeOf } from '../../../model/simulation/setup/symbolValues.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { pow } from '../../../numerics/pow.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field } from '../../../numerics/spaces/space.ts';
import { symbolDimensions } from '../../testing/dimensions/units.ts';
import { type FormulatedPep, pose } from '../formulate.ts';
import { TAKEN } from '../functions/polyakStep.ts';
import { SIZE } from '../gram/homogeneous.ts';
import { sidesOf } from '../query/claimSides.ts';
import { readClaim } from '../query/readClaim.ts';
import { COUNT, completed, STARTS, type Symbols } from '../query/symbols.ts';
import { ConcreteRun } from './concreteRun.ts';
import { type InstanceUnits, inAnyArithmetic, TooShort } from './displaced.ts';
import { Evaluation } from './evaluate.ts';
import { listener } from './recordingOracle.ts';
import { type Infeasibility, RecoveredUnknowns } from './unknowns.ts';
import { untilt } from './untilt.ts';

/** The tolerances, relative to the terms of a sum. The SDP's coefficients are float64 in both cases. */
const ROUNDING = { float64: 1e-9, precise: 1e-10 };
/** The relative change of a constant that accounts for the rounding of the SDP's coefficients. */
const PERTURBATION = 1e-14;
/** The rounding error of a difference that is 0, in high precision and at unit scale. */
const NEGLIGIBLE = 1e-40;
/** A run with the hundred components of a data set would take a minute. */
const MAX_COMPONENTS = 8;
/** A PEP with thousands of interpolation conditions would take seconds. */
const MAX_PAIRS = 1000;

/** The value of a claim on a run, for each kind of objective. */
type Measured = Readonly<Record<FormulatedPep['measuredRight'], number>>;

export interface Embedding {
  /** The largest violation, if the run is not feasible. */
  readonly infeasibility?: Infeasibility;
  readonly pep: FormulatedPep;
  /** The SDP's objective at the run, and the value that an independent run measures. */
  readonly objective: number;
  readonly measured: number;
}

/**
 * Substitutes a run into the SDP. All constraints must hold, and the objective must equal the value that a second,
 * independent run measures. A violation in float64 counts only if high precision confirms it.
 *
 * @param units - The units of the instance, which must not affect the result.
 * @throws {@link UnsupportedError} if there is no PEP, or the claim does not apply to the instance.
 */
export function embed(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  claim: number,
  seed = 1,
  units: InstanceUnits = { value: 1, length: 1 },
): Embedding {
  const rough = embedIn(floatField, underTest, testCase, claim, seed, units);
  return rough.infeasibility ? embedIn(preciseField, underTest, testCase, claim, seed, units) : rough;
}

function embedIn(
  A: Field,
  underTest: TheoremUnderTest,
  testCase: TestCase,
  claim: number,
  seed: number,
  units: InstanceUnits,
): Embedding {
  const setup = buildSetup(underTest, testCase.instance);
  if ((setup.problem?.components?.length ?? 0) > MAX_COMPONENTS)
    throw new UnsupportedError(`there are more than ${MAX_COMPONENTS} components`);
  const sampled = underTest.theorem.assumptions.some(({ property }) => property === 'uniform-sampling');
  for (let calls = 1; ; calls++)
    try {
      const plan = { seed, sampled, calls };
      // The number of noisy oracle calls is unknown, and is raised until it suffices. One sample path is enough to test
      // that.
      if (calls > 2) measuredIn(underTest, testCase, claim, new ConcreteRun(A, setup, units, plan, true));
      return compared(underTest, testCase, claim, new ConcreteRun(A, setup, units, plan));
    } catch (error) {
      if (!(error instanceof TooShort)) throw error;
    }
}

function compared(underTest: TheoremUnderTest, testCase: TestCase, claim: number, concrete: ConcreteRun): Embedding {
  const { A } = concrete;
  const horizon = testCase.parameters.T;
  const nearby = A === floatField ? [] : measuredNearby(underTest, testCase, claim, concrete);
  const { given, values, stepSize } = measuredIn(underTest, testCase, claim, concrete);
  const symbols = stepSize === undefined ? given : { ...given, [TAKEN]: stepSize };
  const embedded = (term: number) => {
    let unknowns: RecoveredUnknowns | undefined;
    const pep = pose(underTest, { horizon, symbols, claim, most: MAX_PAIRS, term }, (space, ...rest) => {
      unknowns = new RecoveredUnknowns(concrete, space.blocks);
      return listener(unknowns)(space, ...rest);
    });
    return { pep, ...evaluated(pep, unknowns!, values, nearby) };
  };
  // For a maximum, only the SDP of the largest term has the measured value.
  const first = embedded(0);
  const others = Array.from({ length: first.pep.terms - 1 }, (_, i) => embedded(i + 1));
  const { pep, infeasibility, objective, measured } = others.reduce(
    (best, embedding) => (embedding.infeasibility.violation < best.infeasibility.violation ? embedding : best),
    first,
  );
  const limit = A === floatField ? ROUNDING.float64 : ROUNDING.precise;
  return { infeasibility: infeasibility.violation <= limit ? undefined : infeasibility, pep, objective, measured };
}

/** Returns the constants of an instance, and the value of the claim on it. */
function measuredIn(underTest: TheoremUnderTest, testCase: TestCase, claim: number, concrete: ConcreteRun) {
  const { given, symbols } = constantsOf(underTest, testCase, claim, concrete);
  return { given, ...measure(underTest, claim, symbols, concrete) };
}

/**
 * Measures the claim after a change of each constant by a rounding error. If terms cancel, as in 1 - eta*L at
 * eta = 1/L, the SDP's objective is only accurate up to the effect of these changes.
 */
function measuredNearby(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  claim: number,
  concrete: ConcreteRun,
): Measured[] {
  const { symbols } = constantsOf(underTest, testCase, claim, concrete);
  return Object.entries(symbols)
    .filter(([, value]) => !Number.isInteger(value))
    .map(
      ([name, value]) => measure(underTest, claim, { ...symbols, [name]: value * (1 - PERTURBATION) }, concrete).values,
    );
}

function constantsOf(underTest: TheoremUnderTest, testCase: TestCase, claim: number, concrete: ConcreteRun) {
  const given = symbolsOf(underTest, testCase, claim, concrete);
  return {
    given,
    symbols: completed(readClaim(underTest, claimNumber(underTest, claim)), testCase.parameters.T, given),
  };
}

const worse = (a: Infeasibility, b: Infeasibility): Infeasibility => (a.violation >= b.violation ? a : b);

/** Returns the largest violation of a run, even if it is only a rounding error. */
function evaluated(
  pep: FormulatedPep,
  unknowns: RecoveredUnknowns,
  measured: Measured,
  nearby: readonly Measured[],
): Required<Omit<Embedding, 'pep'>> {
  unknowns.complete(pep);
  let infeasibility = unknowns.worst();
  untilt(pep, unknowns);
  const evaluation = new Evaluation(pep, unknowns);
  const open = evaluation.solveAuxiliaries();
  if (open) return { infeasibility: open, objective: Number.NaN, measured: Number.NaN };
  // If the SDP is normalized by a constraint, the run is scaled to satisfy it with equality.
  let scale = 1;
  const sized = pep.sdp.constraints.find(({ name }) => name === SIZE);
  if (sized) {
    const { value, size } = evaluation.read({ ...sized.form, constant: 0 });
    // A run on which both sides vanish tests nothing.
    if (Math.abs(value) <= ROUNDING.float64 * size)
      return { infeasibility, objective: Number.NaN, measured: Number.NaN };
    if (value < 0)
      return {
        infeasibility: { constraint: `the right side is ${value}, and no scale makes it 1`, violation: 1 },
        objective: Number.NaN,
        measured: Number.NaN,
      };
    scale = -sized.form.constant / value;
  }
  const objectiveOf = ({ none, ratio, difference }: Measured): number =>
    ({ none, ratio, difference: difference * scale + pep.bound })[pep.measuredRight];
  const seen = objectiveOf(measured);
  infeasibility = worse(infeasibility, evaluation.worstViolation(scale));
  const { value, size } = evaluation.read(pep.sdp.objective, scale);
  const objective = pep.left(value);
  const [a, b] = pep.squared ? [value, seen ** 2] : [objective, seen];
  // By Jensen's inequality, the root of a mean is at least the mean of the roots.
  const off = pep.relaxed && pep.squared ? b - a : Math.abs(a - b);
  const changes = nearby.map((other) => Math.abs(pow(objectiveOf(other), pep.squared ? 2 : 1) - b));
  // A difference also has the rounding errors of the terms that its two sides share.
  const ofLeft = [PERTURBATION * measured.none, ...nearby.map(({ none }) => none - measured.none)];
  if (pep.measuredRight === 'difference')
    append(
      changes,
      ofLeft.map((change) => Math.abs(change) * scale),
    );
  const rounding = changes.filter(Number.isFinite).reduce((sum, change) => sum + change, 0);
  const mismatch = (off - rounding) / Math.max(size, Math.abs(b), NEGLIGIBLE);
  const constraint = `the SDP gives ${objective} for a run whose value is ${seen}`;
  return {
    infeasibility: worse(infeasibility, { constraint, violation: Number.isNaN(mismatch) ? 1 : mismatch }),
    objective,
    measured: seen,
  };
}

/** Measures the claim on the instance, and the first Polyak step size if there is one. */
function measure(
  underTest: TheoremUnderTest,
  claim: number,
  symbols: Symbols,
  { A, paths, setup, units }: ConcreteRun,
): { values: Measured; stepSize?: number } {
  const { minimum, ...rest } = setup.problem!;
  const problem = { ...rest, minimum: minimum === undefined ? undefined : minimum * units.value };
  const sides = paths.map((path) => {
    // As in the PEP, the branches of a method's own random choices use consecutive draws of the noise.
    path.restart();
    return sidesOf(readClaim(underTest, claimNumber(underTest, claim)), symbols, A, (plan, scope, streams) =>
      trajectory(plan, problem, scope, path, streams),
    );
  });
  const mean = (side: 'left' | 'right') =>
    A.div(
      sides.reduce((sum, pair) => A.add(sum, pair[side]), A.of(0)),
      A.of(sides.length),
    );
  const left = mean('left');
  const right = mean('right');
  // The sides can share a large term, so they are subtracted before they are rounded to float64.
  const difference = A.toNumber(A.sub(left, right));
  const none = A.toNumber(left);
  return { values: { none, ratio: none / A.toNumber(right), difference }, stepSize: paths[0].lengths[0] };
}

/** Returns the constants of the instance that the PEP uses. */
function symbolsOf(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  index: number,
  { A, setup, units }: ConcreteRun,
): Symbols {
  const withStart = { ...underTest, mentioned: new Set([...underTest.mentioned, ...STARTS]) };
  const scope = scopeOf(withStart, testCase, inAnyArithmetic(A, setup), A);
  const { needs, usedSymbols } = readClaim(underTest, claimNumber(underTest, index));
  const missing = needs.find(({ fact }) => !(`@${fact}` in scope));
  if (missing) throw new UnsupportedError(`the claim assumes ${missing.fact}, which the instance does not satisfy`);
  const { parameters } = underTest.theorem;
  const names = [
    ...needs.flatMap(({ symbols }) => symbols),
    ...STARTS.filter((symbol) => usedSymbols.has(symbol)),
    ...Object.keys(parameters).filter((name) => parameters[name].kind !== 'formula'),
  ];
  const dimensions: Readonly<Record<string, string>> = symbolDimensions(underTest);
  const inUnits = (name: string): number => scaleOf(dimension(dimensions[name] ?? '1'), units.value, units.length);
  const given = names.filter((name) => scope[name] !== undefined);
  const uncounted = needs.some(({ property, symbols }) => property === 'finite-sum' && symbols.length === 0);
  return {
    ...(uncounted && { [COUNT]: setup.problem!.components!.length }),
    ...Object.fromEntries(given.map((name) => [name, A.toNumber(scope[name]) * inUnits(name)])),
  };
}
