/**
 * Creates the unknown functions of a performance estimation problem (PEP) from the assumptions of a claim, which
 * `Premises` holds. Each function gets the class whose interpolation conditions express its assumptions.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import type { Requirement } from '../../../model/problems/assumption.ts';
import { OPERATOR_NAMES, type OperatorName } from '../../../model/problems/problem.ts';
import type { InterpolationPoint } from '../classes/functionClass.ts';
import { convex } from '../classes/functions.ts';
import { type Chosen, chosen } from '../classes/index.ts';
import { SET_CLASSES } from '../classes/indicator.ts';
import { nonexpansive, OPERATOR_CLASSES } from '../classes/operators.ts';
import type { GramSpace } from '../gram/gramSpace.ts';
import { minus } from '../gram/gramVector.ts';
import type { Premises } from '../query/premises.ts';
import { namedSumsOf } from './functionSums.ts';
import type { Functions } from './functions.ts';
import { InexactGradient } from './inexactGradient.ts';
import { LinearMap } from './linearMap.ts';
import { NoisyGradient } from './noisyGradient.ts';
import { type Declared, NoNoise } from './noNoise.ts';
import type { PolyakStep } from './polyakStep.ts';
import { UnknownFunction } from './unknownFunction.ts';
import { UnknownLosses } from './unknownLosses.ts';

/** The properties that a mean inherits from its terms. */
const AVERAGED = new Set(['convex', 'strongly-convex', 'weakly-convex', 'smooth', 'lipschitz', 'quadratic']);

/**
 * Returns the functions of a problem, each with the class that its assumptions define.
 *
 * @throws {@link UnsupportedError} if the assumptions match no class.
 */
export function functionsOf(premises: Premises, space: GramSpace, polyak: PolyakStep, silent?: Declared): Functions {
  premises.expectOfFunctions();
  const each = premises.about('each');
  const ofObjective = premises.beyond(premises.about('', 'set'), each);
  const count = each.length > 0 ? premises.components : 0;
  const ofEach = count > 0 ? componentClass(premises, each, ofObjective, count) : undefined;
  const online = premises.states('online-losses');
  const operators = operatorsOf(premises, space);
  const maps = Object.entries(premises.maps).map(([symbol, facts]) => new LinearMap(symbol, facts, space));
  const namedSums = namedFunctionsOf(premises, maps, space);
  const isDefined = namedSums.f !== undefined;
  const isOther = Object.keys({ ...operators, ...namedSums }).length > 0;
  const objective = count === 0 && !online && !isDefined && (ofObjective.length > 0 || !isOther);
  const f = objective ? new UnknownFunction('f', premises.classOf(ofObjective), space) : undefined;
  const constrained = premises.states('constrained') || premises.states('bounded-set');
  const proximal = proximalClass(premises, constrained);
  const h = proximal && new UnknownFunction('h', proximal, space);
  return {
    f,
    components: Array.from({ length: count }, (_, i) => new UnknownFunction(`f[${i + 1}]`, ofEach!, space)),
    sum:
      (count > 0 || isDefined) && ofObjective.length > 0
        ? premises.classOf([...each.filter(({ property }) => AVERAGED.has(property)), ...ofObjective])
        : undefined,
    h,
    losses: online
      ? UnknownLosses.from(
          premises.facts(ofObjective),
          ofObjective.map(({ property }) => property),
          space,
        )
      : undefined,
    operators: premises.states('splittable') ? { A: f, B: h } : operators,
    namedSums,
    maps,
    constrained,
    proximable: isDefined || premises.states('proximable'),
    noise: noiseOf(premises, silent),
    inexact: InexactGradient.of(premises.facts(premises.aboutNoise)),
    polyak,
    arbitraryPoints: [],
    stored: premises.states('stored-points') ? [] : undefined,
  };
}

/**
 * Returns the class of each of n components. If their mean is mu-strongly convex and each is L-smooth, each has a
 * curvature of at least n*mu - (n - 1)*L.
 */
function componentClass(
  premises: Premises,
  each: readonly Requirement[],
  ofObjective: readonly Requirement[],
  n: number,
): Chosen {
  const declared = premises.classOf(each);
  const [L] = premises.facts(each).smooth ?? [];
  const [mu] = premises.facts(ofObjective)['strongly-convex'] ?? [];
  const left = L - n * (L - mu);
  if (!(left > 0)) return declared;
  return { ...declared, conditions: premises.classOf(each, undefined, { 'strongly-convex': [left] }).conditions };
}

/** Returns the functions that the theorem names or defines. */
function namedFunctionsOf(premises: Premises, maps: readonly LinearMap[], space: GramSpace): Functions['namedSums'] {
  const unknown = new Map(
    Object.entries(premises.ofNamed).flatMap(([symbol, needs]) => {
      if (symbol === 'h' || symbol in premises.maps) return [];
      const found = premises.classOf(needs);
      return [[symbol, new UnknownFunction(symbol, found, space)] as const];
    }),
  );
  return namedSumsOf(premises.definitions, unknown, maps, premises.symbols);
}

function noiseOf(premises: Premises, silent: Declared | undefined): Functions['noise'] {
  if (silent !== undefined) return new NoNoise(silent);
  return premises.states('uniform-sampling') ? 'sampled' : NoisyGradient.of(premises.facts(premises.aboutNoise));
}

function operatorsOf(premises: Premises, space: GramSpace): Partial<Record<OperatorName, UnknownFunction>> {
  const operators: Partial<Record<OperatorName, UnknownFunction>> = {};
  for (const symbol of OPERATOR_NAMES) {
    const needs = premises.about(symbol);
    if (needs.length === 0) continue;
    const found = premises.classOf(needs, OPERATOR_CLASSES);
    operators[symbol] = new UnknownFunction(symbol, symbol === 'T' ? ofMap(found) : found, space);
  }
  return operators;
}

/**
 * Rewrites the conditions of a class for a map T, which is represented by x - T(x). Those of nonexpansive maps already
 * have this form.
 */
function ofMap({ of, conditions }: Chosen): Chosen {
  const { between, shift: beyond } = conditions;
  if (of === nonexpansive || !between) return { of, conditions };
  const image = (a: InterpolationPoint): InterpolationPoint => ({
    ...a,
    g: minus(minus(a.x, a.g), a.x, beyond?.mu ?? 0),
  });
  const own = {
    between: (a: InterpolationPoint, b: InterpolationPoint) => between(image(a), image(b)),
    setValued: conditions.setValued,
  };
  return { of, conditions: own };
}

/** Returns the class of h in a problem f + h, if there is an h. */
function proximalClass(premises: Premises, constrained: boolean): Chosen | undefined {
  if (constrained) return premises.classOf(premises.aboutSet, SET_CLASSES, { constrained: [] });
  const ofPart = premises.ofNamed.h;
  if (premises.states('composite')) return ofPart ? premises.classOf(ofPart) : chosen(convex, {});
  if (ofPart)
    throw new UnsupportedError(
      'h is reserved for the proximal term of f + h, but the theorem does not assume a composite problem; use another name for this function',
    );
  return undefined;
}
