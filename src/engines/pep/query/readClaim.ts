/**
 * Extracts from a claim, once, what all its performance estimation problems (PEPs) need: the method, the assumptions
 * with their constants, and the symbols that it uses.
 */

import { BoundlabError, UnsupportedError } from '../../../common/errors.ts';
import { freeSymbols, keysOfMeasure, previousKey } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Measure } from '../../../model/definitions/measure.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { type Assumption, distinctRequirements, type Requirement } from '../../../model/problems/assumption.ts';
import { NO_NOISE_SCENARIO } from '../../../model/problems/scenario.ts';
import { resolveDeclaredCase } from '../../../model/simulation/setup/declaredCase.ts';
import { describeHypothesis, isOfFamily, listWorkerCounts } from '../../../model/simulation/setup/hypotheses.ts';
import {
  GRADIENT_LENGTHS,
  type Library,
  lookUpAssumption,
  satisfiesAll,
} from '../../../model/simulation/setup/registry.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { symbolDimensions } from '../../testing/dimensions/units.ts';
import type { Declared } from '../functions/noNoise.ts';

/** A named constant of an assumption. */
export interface AssumedConstant {
  readonly symbol: string;
  readonly is: 'upper' | 'lower' | 'exact';
  /** Its unit, or '' if the assumption declares none. */
  readonly dimension: string;
  /** Whether it is the number of components of a sum. */
  readonly isCount: boolean;
}

/** The data of a claim and its theorem that PEPs need. It is cached, because one claim may lead to hundreds of them. */
export interface ReadClaim extends Pick<Theorem, 'method' | 'methodArguments' | 'parameters' | 'functions'> {
  /** The location for error messages. */
  readonly where: string;
  readonly claim: Claim;
  readonly library: Library;
  /** The parsed assumptions. */
  readonly needs: readonly Requirement[];
  assumptionOf(need: Requirement): Assumption;
  readonly constants: readonly AssumedConstant[];
  /** The hypotheses on constants and parameters. */
  readonly hypotheses: readonly { readonly formula: Expr; readonly isOfIterations: boolean; describe(): string }[];
  readonly isOfFamily: (symbol: string) => boolean;
  /** The values of each parameter in the test cases on which the bound is nearly attained. */
  readonly near: Readonly<Record<string, readonly number[]>>;
  /** The symbols that count the workers of the method, such as p in `i = 1..p`. */
  readonly workerCounts: readonly string[];
  /** Returns the units of the symbols, or undefined if they are inconsistent. The units stage reports that. */
  dimensions(): Readonly<Record<string, string>> | undefined;
  /** The symbols that the step sizes use. `usedSymbols` adds those of the bound. */
  readonly inSteps: ReadonlySet<string>;
  readonly usedSymbols: ReadonlySet<string>;
  /** The measures that the claim uses, and whether it uses one at the previous iteration. */
  readonly measures: readonly Measure[];
  readonly previous: boolean;
}

const cache = new WeakMap<TheoremUnderTest, WeakMap<Claim, ReadClaim>>();

export function readClaim(underTest: TheoremUnderTest, claim: Claim): ReadClaim {
  const claims = cache.getOrInsertComputed(underTest, () => new WeakMap());
  return claims.getOrInsertComputed(claim, () => parseClaim(underTest, claim));
}

function parseClaim(underTest: TheoremUnderTest, claim: Claim): ReadClaim {
  const { theorem, library, id } = underTest;
  const { method, parameters, functions, tight } = theorem;
  const where = `theorem ${id}`;
  const symbolsIn = (formulas: readonly Expr[]): string[] => formulas.flatMap(freeSymbols);
  const needs = distinctRequirements([...theorem.assumptions, ...claim.assumes]);
  const assumptionOf = (need: Requirement): Assumption => lookUpAssumption(library, need, where);
  const computed = Object.values(parameters).flatMap((rule) => (rule.kind === 'formula' ? [rule.formula] : []));
  const inSteps = symbolsIn([...computed, ...Object.values(theorem.methodArguments)]);
  const inClaim = symbolsIn([claim.left, claim.right, claim.when ?? []].flat());
  let dimensions: ReturnType<ReadClaim['dimensions']>;
  return {
    where,
    claim,
    library,
    method,
    methodArguments: theorem.methodArguments,
    parameters,
    functions,
    needs,
    assumptionOf,
    dimensions: () => (dimensions ??= fittingDimensions(underTest)),
    constants: needs.flatMap((need) => constantsOf(need, assumptionOf(need))),
    hypotheses: theorem.statement.hypotheses.map((hypothesis) => ({
      formula: theorem.proposals.formulaOf(hypothesis),
      describe: () => describeHypothesis(theorem, hypothesis),
      isOfIterations: hypothesis.forAllIterations !== undefined,
    })),
    isOfFamily: (symbol) => isOfFamily(theorem, symbol),
    near: Object.fromEntries(
      Object.keys(parameters).map((name) => [
        name,
        tight.flatMap((declaredCase) => resolveDeclaredCase(underTest, declaredCase).parameters[name] ?? []),
      ]),
    ),
    workerCounts: listWorkerCounts(theorem),
    inSteps: new Set(inSteps),
    usedSymbols: new Set([...symbolsIn([claim.right]), ...inSteps]),
    measures: theorem.measures.filter(({ symbol }) => keysOfMeasure(symbol).some((name) => inClaim.includes(name))),
    previous: theorem.measures.some(({ symbol }) => inClaim.includes(previousKey(symbol))),
  };
}

const constantsOf = ({ property, symbols }: Requirement, { constants = [] }: Assumption): AssumedConstant[] =>
  symbols.map((symbol, i) => {
    const { is = 'upper', dimension = '' } = constants[i] ?? {};
    return { symbol, is, dimension, isCount: property === 'finite-sum' };
  });

function fittingDimensions(underTest: TheoremUnderTest): ReturnType<ReadClaim['dimensions']> {
  try {
    return symbolDimensions(underTest);
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

/** The assumptions of a theorem, specialized to instances without noise. */
export interface NoiselessAssumptions {
  readonly needs: readonly Requirement[];
  /** The values of the constants that bound only the noise. */
  readonly constants: Readonly<Record<string, number>>;
}

/**
 * Specializes the assumptions to exact gradients. Zero noise satisfies a variance bound, so a counterexample without
 * noise is a counterexample. Unlike noise that is modeled by its moments, this case has a worst-case function that can
 * be constructed.
 *
 * @param declared - The declared noise level. If it is missing, the assumptions stay as they are.
 * @throws {@link UnsupportedError} if the theorem has no noise, or exact gradients violate its assumptions.
 */
export function withoutNoise({ library, needs, assumptionOf }: ReadClaim, declared?: Declared): NoiselessAssumptions {
  if (declared === undefined) return { needs, constants: {} };
  const isNoise = (need: Requirement): boolean => assumptionOf(need).axis === 'noise';
  const ofNoise = needs.filter(isNoise);
  if (ofNoise.length === 0) throw new UnsupportedError('the theorem has no noise');
  const none = library.scenarios[NO_NOISE_SCENARIO];
  const other = ofNoise.find(({ fact }) => !none || !satisfiesAll(library, none, [fact]));
  if (other) throw new UnsupportedError(`it assumes ${other.fact}, which exact gradients do not satisfy`);
  // A bound on the norm of the stochastic gradients becomes a Lipschitz constant.
  const lengths = ofNoise.filter(({ property }) => GRADIENT_LENGTHS.includes(property));
  const own = ofNoise.filter((need) => !lengths.includes(need)).flatMap(({ symbols }) => symbols);
  return {
    needs: [
      ...needs.filter((need) => !ofNoise.includes(need)),
      ...lengths.filter(({ symbols }) => symbols.length > 0).map(({ symbols: [G] }) => lipschitz(G)),
    ],
    constants: Object.fromEntries(own.map((symbol) => [symbol, declared])),
  };
}

/** The assumption that f is G-Lipschitz. */
function lipschitz(G: string): Requirement {
  return { text: `lipschitz(${G})`, property: 'lipschitz', symbols: [G], target: '', fact: 'lipschitz' };
}
