import { UnsupportedError } from '../../common/errors.js';
import type { Requirement } from '../../problems/assumption.js';
import { OPERATOR_LETTERS, type OperatorLetter } from '../../problems/problem.js';
import type { InterpolationPoint } from '../classes/functionClass.js';
import { type Chosen, chosen, OPERATOR_CLASSES, PROXIMAL, SET_CLASSES } from '../classes/index.js';
import { nonexpansive } from '../classes/nonexpansive.js';
import { minus } from '../gram/gramRow.js';
import type { GramSpace } from '../gram/gramSpace.js';
import type { Premises } from '../query/premises.js';
import { sumsOfLetters } from './functionSums.js';
import type { Functions } from './functions.js';
import { InexactGradient } from './inexactGradient.js';
import { LinearMap } from './linearMap.js';
import { NoisyGradient } from './noisyGradient.js';
import { type Declared, NoNoise } from './noNoise.js';
import type { PolyakStep } from './polyakStep.js';
import { UnknownFunction } from './unknownFunction.js';
import { UnknownLosses } from './unknownLosses.js';

/** What a mean is where each of its terms is. */
const AVERAGED = new Set(['convex', 'strongly-convex', 'weakly-convex', 'smooth', 'lipschitz', 'quadratic']);

/**
 * The functions of a problem, each of the class that the assumptions about it make.
 *
 * @throws Refusal if they make none
 */
export function functionsOf(premises: Premises, space: GramSpace, polyak: PolyakStep, silent?: Declared): Functions {
  premises.expectOfFunctions();
  const each = premises.about('each');
  const whole = premises.beyond(premises.about('', 'set'), each);
  const count = each.length > 0 ? premises.components : 0;
  const ofEach = count > 0 ? componentClass(premises, each, whole, count) : undefined;
  const online = premises.states('online-losses');
  const operators = operatorsOf(premises, space);
  const maps = Object.entries(premises.maps).map(([letter, known]) => new LinearMap(letter, known, space));
  const letters = lettersOf(premises, maps, space);
  const isMade = letters.f !== undefined;
  const isOther = Object.keys({ ...operators, ...letters }).length > 0;
  const objective = count === 0 && !online && !isMade && (whole.length > 0 || !isOther);
  const f = objective ? new UnknownFunction('f', premises.classOf(whole), space) : undefined;
  const constrained = premises.states('constrained') || premises.states('bounded-set');
  const proximal = proximalClass(premises, constrained);
  const h = proximal && new UnknownFunction('h', proximal, space);
  return {
    f,
    components: Array.from({ length: count }, (_, i) => new UnknownFunction(`f[${i + 1}]`, ofEach!, space)),
    sum:
      (count > 0 || isMade) && whole.length > 0
        ? premises.classOf([...each.filter(({ property }) => AVERAGED.has(property)), ...whole])
        : undefined,
    h,
    losses: online
      ? UnknownLosses.from(
          premises.facts(whole),
          whole.map(({ property }) => property),
          space,
        )
      : undefined,
    operators: premises.states('splittable') ? { A: f, B: h } : operators,
    letters,
    maps,
    constrained,
    proximable: isMade || premises.states('proximable'),
    noise: noiseOf(premises, silent),
    inexact: InexactGradient.of(premises.facts(premises.aboutNoise)),
    polyak,
    stored: premises.states('stored-points') ? [] : undefined,
  };
}

/**
 * The class of each of n functions, with what their mean adds to its conditions: where that has curvature mu at least, and none of
 * them more than L, n mu - (n - 1) L is left for each.
 */
function componentClass(
  premises: Premises,
  each: readonly Requirement[],
  whole: readonly Requirement[],
  n: number,
): Chosen {
  const declared = premises.classOf(each);
  const [L] = premises.facts(each).smooth ?? [];
  const [mu] = premises.facts(whole)['strongly-convex'] ?? [];
  const left = L - n * (L - mu);
  if (!(left > 0)) return declared;
  return { ...declared, conditions: premises.classOf(each, undefined, { 'strongly-convex': [left] }).conditions };
}

/** Functions with letters of the theorem's own, and what it makes of them. */
function lettersOf(premises: Premises, maps: readonly LinearMap[], space: GramSpace): Functions['letters'] {
  const unknown = new Map(
    Object.entries(premises.ofLetters).flatMap(([letter, needs]) => {
      if (letter === 'h' || letter in premises.maps) return [];
      const found = premises.classOf(needs);
      return [[letter, new UnknownFunction(letter, found, space)] as const];
    }),
  );
  return sumsOfLetters(premises.made, unknown, maps, premises.symbols);
}

function noiseOf(premises: Premises, silent: Declared | undefined): Functions['noise'] {
  if (silent !== undefined) return new NoNoise(silent);
  return premises.states('uniform-sampling') ? 'sampled' : NoisyGradient.of(premises.facts(premises.aboutNoise));
}

function operatorsOf(premises: Premises, space: GramSpace): Partial<Record<OperatorLetter, UnknownFunction>> {
  const operators: Partial<Record<OperatorLetter, UnknownFunction>> = {};
  for (const letter of OPERATOR_LETTERS) {
    const needs = premises.about(letter);
    if (needs.length === 0) continue;
    const found = premises.classOf(needs, OPERATOR_CLASSES);
    operators[letter] = new UnknownFunction(letter, letter === 'T' ? ofMap(found) : found, space);
  }
  return operators;
}

/** A class as one of maps T, which are known here by x - T x. What the nonexpansive ones satisfy is written in that already. */
function ofMap({ of, conditions }: Chosen): Chosen {
  const { between, beyond } = conditions;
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

/** The class of the h of a problem f + h, if it has one. */
function proximalClass(premises: Premises, constrained: boolean): Chosen | undefined {
  if (constrained) return premises.classOf(premises.aboutSet, SET_CLASSES, { constrained: [] });
  const ofPart = premises.ofLetters.h;
  if (premises.states('composite')) return ofPart ? premises.classOf(ofPart) : chosen(PROXIMAL, {});
  if (ofPart)
    throw new UnsupportedError(
      'h is reserved for the proximal term of f + h, but the theorem does not assume a composite problem; use another name for this function',
    );
  return undefined;
}
