/**
 * Defines assumptions such as smooth(L), and parses references to them in theorems.
 *
 * A "fact" is an assumption that a concrete problem satisfies, with the values of its constants. The "target" of a
 * reference is the text after the @, which says what the assumption is about: 'each' component, the feasible 'set', or
 * a named function or operator. Without one, the target is f.
 */

import { Definitions } from '../../common/definitions.ts';
import { DefinitionError } from '../../common/errors.ts';
import type { CheckedCondition } from '../../language/check/condition.ts';
import { checkCondition, START } from '../../language/check/condition.ts';
import { parseFormula } from '../../language/check/formula.ts';
import { apply, literal } from '../../language/ir/build.ts';
import { isPure, showDimension } from '../../language/ir/dimension.ts';
import { symbolic } from '../../language/ir/formula.ts';
import { asInequality } from '../../language/ir/inequalities.ts';
import { signOf } from '../../language/ir/intervals.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { symbolFor } from '../../language/ir/symbols.ts';
import { contains, isQuery, mentions } from '../../language/ir/traverse.ts';
import { nameLatex } from '../../language/print/latexLayout.ts';
import type { Stream } from '../../numerics/random.ts';
import type { BoundDirection } from './conditions/constants.ts';
import { directionOf, impliedUnit } from './conditions/constants.ts';
import { mapConditionIn, withoutMap } from './conditions/linearMaps.ts';
import { conditionsLatex, conditionText } from './conditions/print.ts';
import { aboutObjective } from './conditions/targets.ts';
import type { Rule } from './facts.ts';
import type { ProblemSetup } from './problemSetup.ts';

/** The components of a problem setup. Each has its own scenarios and assumptions. */
export const AXES = ['objective', 'noise', 'network', 'compressor'] as const;
export type Axis = (typeof AXES)[number];

/** The field of a `ProblemSetup` that holds what a scenario on this axis builds. */
export const fieldOf = (axis: Axis) => (axis === 'objective' ? 'problem' : axis);

/** A property with constants, such as smooth(L): its definition, and how to test it on a concrete problem. */
export interface Assumption {
  /** The component of the problem that the assumption is about. */
  readonly axis: Axis;
  /** One sentence that uses the symbols of `constants`. */
  readonly definition: string;
  readonly latex: string;
  /**
   * For an assumption in code: the whole definition as a sentence of a theorem, with its formulas between dollar signs.
   * #1 and #2 stand for the constants. Default: `definition` and `latex`.
   */
  readonly statement?: string;
  readonly constants?: readonly {
    readonly symbol: string;
    /** Its unit, such as 'F/X^2'. It is missing if it depends on an exponent, as in L*|x - y|^nu. */
    readonly dimension?: string;
    readonly is: BoundDirection;
    /** Whether it counts something. A counterexample must survive a rounding error in every other constant. */
    readonly isCount?: boolean;
  }[];
  /**
   * The values of a constant for which the class is defined, such as `{ sigma2: 'sigma2 >= 0' }`. Default: positive.
   */
  readonly ranges?: Readonly<Record<string, string>>;
  /**
   * Whether it restricts the initial point beyond being feasible, or its constants depend on that point. Otherwise the
   * tests also move the start. Default: whether a condition has x0.
   */
  readonly isAboutStart?: boolean;
  /** Facts that follow from this one. */
  readonly implies?: readonly Rule[];
  /** The interpolation conditions of the function class, from which worst cases are computed. */
  readonly interpolation?: Interpolation;
  /** The conditions that hold for all x and y, if they define the assumption completely. */
  readonly holds?: readonly AssumedCondition[];
  /**
   * Tests an assumption that is not defined by conditions, on a problem that declares it. Returns a description of the
   * violation, if it finds one. `target` is the text after the @, such as 'each'.
   */
  readonly audit?: (
    setup: ProblemSetup,
    constants: readonly number[],
    stream: Stream,
    target: string,
  ) => string | undefined;
}

/** Returns the condition that the definition of a class puts on one of its constants. */
export function rangeOfConstant({ ranges }: Assumption, symbol: string): Expr {
  const range = ranges?.[symbol];
  return range ? parseFormula(range) : apply('>', [symbolic(symbolFor(symbol)), literal(0)]);
}

/**
 * Tests whether the only constant of a class bounds a norm or another size, as the L of smooth(L) does. No problem
 * satisfies such a definition with a negative constant, so `L ∈ ℝ` adds nothing to the class.
 */
export function boundsSize(assumption: Assumption | undefined): boolean {
  const [constant, another] = assumption?.constants ?? [];
  const lesser = assumption?.holds && asInequality(assumption.holds[0].holds)?.lesser;
  return constant?.is === 'upper' && !another && (!lesser || signOf(lesser, new Map()) > 0);
}

/** Returns the name of an assumption with its constants, such as 'smooth(L)'. */
export function signature(name: string, { constants = [] }: Assumption): string {
  const symbols = constants.map(({ symbol }) => symbol);
  return symbols.length > 0 ? `${name}(${symbols.join(', ')})` : name;
}

/** Tests whether an assumption can be lost if a problem is started from another feasible point. */
export const restrictsStart = ({ isAboutStart, holds = [] }: Assumption): boolean =>
  isAboutStart ??
  holds.some((condition) => [condition.holds, condition.when].some((part) => part && mentions(part, START)));

/** A condition on all x and y, with its source text. */
export interface AssumedCondition extends CheckedCondition {
  readonly text: string;
}

export interface Interpolation {
  /** One or several conditions such as 'f(x) >= f(y) + <∇f(y), x - y>'. Default: the conditions of the assumption. */
  readonly holds?: string | readonly string[];
  /** The source that proves these conditions sufficient. Without it, computed worst cases are only upper bounds. */
  readonly source?: string;
}

/** An assumption that is given by inequalities. Its LaTeX, constants and test are derived from them. */
export interface ConditionAssumption extends Omit<Assumption, 'latex' | 'statement' | 'constants' | 'holds' | 'audit'> {
  /** One or several conditions for all x and y, such as '|∇f(x) - ∇f(y)| <= L*|x - y|'. */
  readonly holds: string | readonly string[];
  /** The constants in order, such as `{ L: 'upper' }`. Default: inferred from the conditions. */
  readonly constants?: Readonly<Record<string, BoundDirection>>;
}

type AssumptionInCode = Assumption & Required<Pick<Assumption, 'audit'>>;

/** Its LaTeX consists of the formulas of its statement. */
type AssumptionWithStatement = Omit<AssumptionInCode, 'latex'> & Required<Pick<Assumption, 'statement'>>;

/**
 * Defines an assumption by an inequality that holds for all x and y. Export it from a theorem file, and refer to it
 * with {@link custom}: its name is that of the export, in kebab case.
 *
 * @param definition - `holds` is the inequality, and `implies` relates it to other assumptions, which decides the
 *   scenarios that test it.
 * @throws {@link BoundlabError} if a field is unknown or the inequality cannot be read.
 * @example
 * assumption({
 *   axis: 'objective',
 *   definition: 'Restricted secant inequality.',
 *   holds: '<∇f(x), x - x*> >= mu*|x - x*|^2',
 *   implies: [implication(['strongly-convex', 'minimizer'], 'restricted-secant', ([mu]) => [mu])],
 * });
 */
export function assumption(definition: ConditionAssumption): Assumption;
/** Defines an assumption by a function that tests it. */
export function assumption(definition: AssumptionInCode | AssumptionWithStatement): AssumptionInCode;
export function assumption(definition: Assumption | ConditionAssumption | AssumptionWithStatement): Assumption {
  if (hasConditionText(definition)) return definedAssumptions.add(fromConditions(definition));
  return definedAssumptions.add('latex' in definition ? definition : { ...definition, latex: formulasOf(definition) });
}

function formulasOf({ statement = '', constants = [] }: AssumptionWithStatement): string {
  const formulas = statement.split('$').filter((text, i) => i % 2 === 1 && /[=<>]|\\[lgn]e\b/.test(text));
  return formulas.join(',\\; ').replace(/#(\d)/g, (_, number) => `{${nameLatex(constants[number - 1].symbol)}}`);
}

export const definedAssumptions = new Definitions<Assumption>();

const hasConditionText = (definition: { readonly holds?: unknown }): definition is ConditionAssumption =>
  [definition.holds].flat().some((condition) => typeof condition === 'string');

/**
 * Parses and checks conditions.
 *
 * @param constants - By default, all names that are not points.
 */
export const conditionsOf = (
  texts: string | readonly string[],
  constants: readonly string[] | undefined,
  where: string,
): AssumedCondition[] => [texts].flat().map((text) => ({ text, ...checkCondition({ text, where }, constants) }));

/** Parses the conditions lazily, because most assumptions of a library are only listed. */
function fromConditions({ holds, constants, ...all }: ConditionAssumption, name = all.definition): Assumption {
  let parsed: ParsedConditions | undefined;
  const parse = (): ParsedConditions => (parsed ??= parseConditions([holds].flat(), constants, `assumption "${name}"`));
  return {
    ...all,
    get holds() {
      return parse().holds;
    },
    get latex() {
      return parse().latex;
    },
    get constants() {
      return parse().constants;
    },
  };
}

type ParsedConditions = Required<Pick<Assumption, 'holds' | 'latex' | 'constants'>>;

function parseConditions(
  texts: readonly string[],
  directions: ConditionAssumption['constants'],
  where: string,
): ParsedConditions {
  const holds = conditionsOf(texts, directions && Object.keys(directions), where);
  const conditions = holds.map(withoutMap);
  const names = directions
    ? Object.keys(directions)
    : conditions.flatMap((condition) => condition.constants.map(({ name }) => name));
  const constants = [...new Set(names)].map((symbol) => {
    const unit = impliedUnit(symbol, conditions);
    if (!unit)
      throw new DefinitionError({
        where,
        problem: `cannot infer the unit of ${symbol}`,
        source: texts.join(', '),
        advice:
          'Both sides must have the same unit, and every constant must occur in the condition. The number of components is n.',
      });
    return {
      symbol,
      ...(unit !== 'varies' && { dimension: isPure(unit) ? '1' : showDimension(unit) }),
      is: directions?.[symbol] ?? directionOf(symbol, conditions),
    };
  });
  return { holds, constants, latex: conditionsLatex(holds) };
}

/** The targets that name no further function: the objective, its components and the feasible set. */
export const BUILT_IN_TARGETS: readonly string[] = ['', 'f', 'each', 'set'];

/** A parsed reference to an assumption, such as 'smooth(L)@each'. */
export interface Requirement {
  /** The reference in standard form, for display. */
  readonly text: string;
  readonly property: string;
  readonly symbols: readonly string[];
  readonly target: string;
  /** The key of the corresponding fact, such as 'smooth@each'. */
  readonly fact: string;
}

/**
 * Parses a reference to an assumption. Theorems and claims carry the result, so engines never call this.
 *
 * @throws {@link DefinitionError} if the text is neither a property nor a condition.
 */
export function requirement(text: string): Requirement {
  if (isCondition(text)) return conditionRequirement(text);
  const match = /^([a-z][a-z0-9-]*)(?:\(([^)]*)\))?(?:@([a-z]\w*))?$/i.exec(text.trim());
  if (!match)
    throw new DefinitionError({
      where: 'assumption',
      expected: "a property such as smooth(L) or smooth(L)@each, or a condition such as '|∇f(x)| <= G'",
      received: JSON.stringify(text),
    });
  const [, property, symbols, target = ''] = match;
  return {
    text,
    property: property!,
    symbols: symbols ? symbols.split(',').map((name) => symbolFor(name.trim())) : [],
    target,
    fact: target ? `${property}@${target}` : property!,
  };
}

/** Returns the texts of some assumptions, for messages and JSON. */
export const textsOf = (requirements: readonly Requirement[]): string[] => requirements.map(({ text }) => text);

/** Tests whether one of some assumptions has a key such as 'smooth@each'. Implied facts do not count. */
export const hasFact = (requirements: readonly Requirement[], key: string): boolean =>
  requirements.some(({ fact }) => fact === key);

/** Keeps one of several references to the same assumption with the same constants. */
export const distinctRequirements = (requirements: readonly Requirement[]): Requirement[] => [
  ...new Map(requirements.map((need) => [need.text, need])).values(),
];

/** Tests whether an assumption is written as a formula, such as '|∇f(x)| <= G', and not by name. */
export const isCondition = (text: string): boolean => /[<>=≤≥⩽⩾≦≧＜＞＝]|\\[lg]eq?\b/.test(text);

const conditions = new Map<string, Assumption>();

/** Returns the assumption for a condition that a theorem states directly. */
export function conditionAssumption(text: string): Assumption {
  let cached = conditions.get(text);
  if (!cached) {
    const isOfNoise = contains(conditionsOf(text, undefined, `assumption "${text}"`)[0].holds, (part) =>
      isQuery(part, 'sample'),
    );
    const axis = isOfNoise ? 'noise' : 'objective';
    conditions.set(text, (cached = fromConditions({ axis, definition: 'At every x and y.', holds: text }, text)));
  }
  return cached;
}

/**
 * Parses an assumption that is written as a formula. A condition on another function p is rewritten as the same
 * condition on f, with the target p.
 */
function conditionRequirement(text: string): Requirement {
  const { constants, holds } = conditionAssumption(text);
  const symbols = constants!.map(({ symbol }) => symbolFor(symbol));
  const map = mapConditionIn(holds![0])?.map.name;
  if (map) return { text, property: text, symbols, target: map, fact: `${text}@${map}` };
  const other = holds!.length === 1 ? aboutObjective(holds![0]) : undefined;
  if (!other) return { text, property: text, symbols, target: '', fact: text };
  const property = conditionText(other.plain);
  return { text, property, symbols, target: other.target, fact: `${property}@${other.target}` };
}
