/**
 * Chooses the parameter values at which `ask` computes worst cases by performance estimation (PEP).
 *
 * The symbols of a theorem fall into three groups. Up to two, such as L and D, are the units and are normalized to 1.
 * Up to three, such as mu and a step size, are the variables of the fitted formula and are sampled. The others are
 * fixed at their default values. A point has the values of all these symbols.
 */

import { maxOf, minOf } from '../../common/arrays.ts';
import { InstanceError } from '../../common/errors.ts';
import { type Dimension, isPure } from '../../language/ir/dimension.ts';
import { freeSymbols, numeralValue } from '../../language/ir/formula.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import { parameterFormula } from '../../model/definitions/method.ts';
import { checkRule, ruleOf } from '../../model/definitions/parameterRules.ts';
import type { ParameterRule } from '../../model/definitions/theorem.ts';
import { lookUpAssumption } from '../../model/simulation/setup/registry.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { pow } from '../../numerics/pow.ts';
import { readClaim } from '../pep/query/readClaim.ts';
import { completed, STARTS, type Symbols, valueIn } from '../pep/query/symbols.ts';
import { symbolDimensions } from '../testing/dimensions/units.ts';
import { agree } from './regression/samples.ts';
import { type Measured, Units, unitOf } from './units.ts';

/** A variable of the regression, with the range in which it is sampled. */
interface SampledVariable {
  readonly name: string;
  /** An interval, or the rule of a parameter. */
  readonly range: readonly [number, number] | Exclude<ParameterRule, { kind: 'formula' }>;
}

/** The number of variables besides k. More would need too many sample points. */
const MAX_VARIABLES = 3;
/**
 * The sampled ranges at L = D = 1: `LOWER` for lower bounds such as mu, `FRACTION` for dimensionless constants, and
 * `SIZE` for magnitudes such as a variance.
 */
const LOWER = [0.05, 0.6] as const;
const FRACTION = [0.05, 0.5] as const;
const SIZE = [0.3, 2] as const;
/** The sampled numbers of components of a finite sum. */
const COUNTS = { kind: 'choice', values: [2, 3, 4] } as const;
/** The number of different values of an integer parameter that are sampled. The PEP grows with such a parameter. */
const INTEGER_VALUES = 3;
/** The horizon at which the default values of the parameters are evaluated. */
const DEFAULT_HORIZON = 2;
/** The largest length of a sampled range. `MARGIN` is the fraction that is left out at each end. */
const MAX_RANGE = 3;
const MARGIN = 0.08;
/** The smaller margin for the corners of the space, whose values are used only for validation. */
const EDGE = 0.02;

/** Restricted ranges of some variables. */
export type Narrowed = Readonly<Record<string, readonly [number, number]>>;

/** The restrictions of a sample space. */
export interface SpaceOptions {
  /** The symbols whose values are fixed. */
  readonly given?: Symbols;
  /** The variables whose ranges are restricted. */
  readonly narrow?: Narrowed;
  /** The parameters to optimize, which have no value here. */
  readonly unknowns?: readonly string[];
  /**
   * Computed parameters, such as a tuned step size, that are treated as variables in place of the method's free
   * parameters.
   */
  readonly frozen?: readonly string[];
  /** Whether all symbols vary, including integers and choices, however many there are. */
  readonly isWide?: boolean;
}

/**
 * Returns the theorem with its definitions as default values instead of hypotheses. A frozen step size needs this,
 * because it keeps its value while the noise in its definition varies.
 */
export function withOptionalDefinitions(underTest: TheoremUnderTest): TheoremUnderTest {
  const hypothesis = checkRule(ruleOf('(-inf, inf)', underTest.id));
  const rules = Object.entries(underTest.theorem.parameters).map(([name, rule]) => [
    name,
    rule.kind === 'formula' ? { hypothesis, ...rule } : rule,
  ]);
  return { ...underTest, theorem: { ...underTest.theorem, parameters: Object.fromEntries(rules) } };
}

/** The variables of a question with their ranges, and the values of the other symbols. */
export class SampleSpace {
  readonly units: Units;
  readonly variables: readonly string[];
  /** The variables that bound a magnitude, such as the noise variance. */
  readonly sizes: readonly string[];
  /** The variables that are parameters of the method. */
  readonly parameters: readonly string[];
  /** The default values of the variables, and the range of each when the others have their defaults. */
  readonly usual: Symbols;
  readonly ranges: Narrowed;
  /** The symbols that neither vary nor are normalized to 1. */
  readonly fixed: Symbols;
  /** Whether there is a lower bound such as mu, or a contraction. Otherwise no method converges linearly. */
  readonly hasLower: boolean;
  private readonly varied: readonly SampledVariable[];
  private readonly dimensions: Readonly<Record<string, string>>;
  private readonly underTest: TheoremUnderTest;
  private readonly claim: Claim;
  readonly options: SpaceOptions;

  constructor(underTest: TheoremUnderTest, claim: Claim, options: SpaceOptions = {}) {
    this.underTest = underTest;
    this.claim = claim;
    this.options = options;
    const { given = {}, unknowns = [], frozen, isWide } = options;
    const symbols = completed(readClaim(underTest, claim), DEFAULT_HORIZON, given);
    this.dimensions = symbolDimensions(underTest);
    const constants = readClaim(underTest, claim).needs.flatMap((needed) => {
      const { axis, constants: all = [] } = lookUpAssumption(underTest.library, needed, `theorem ${underTest.id}`);
      return needed.symbols.map((name, i) => ({ name, axis, isOfMap: needed.target === 'T', ...all[i] }));
    });
    const measured = (name: string): Measured => ({ name, unit: this.unitOf(name) });
    const starts = STARTS.filter((name) => name in symbols);
    const upper = constants.filter(({ is }) => is === 'upper');
    this.hasLower = constants.some(({ is, isOfMap }) => is === 'lower' || isOfMap);
    const ofProblem = upper.filter(({ axis }) => axis === 'objective').map(({ name }) => name);
    const isFree = (name: string): boolean => !(name in given) && !unknowns.includes(name);
    // If the class has no constant, as for the proximal point method, the step size is normalized instead.
    const lengths = Object.entries(underTest.theorem.parameters).flatMap(([name, rule]) =>
      starts.length > 0 &&
      upper.length === 0 &&
      rule.kind === 'range' &&
      numeralValue(rule.low) < 1 &&
      numeralValue(rule.high) > 1
        ? [name]
        : [],
    );
    this.units = new Units(
      [...ofProblem.slice(0, 1), ...starts, ...upper.map(({ name }) => name), ...lengths].filter(isFree).map(measured),
    );
    const isVaried = (name: string): boolean => isFree(name) && !this.units.names.includes(name);
    const sizes = [...new Map(constants.map((constant) => [constant.name, constant])).values()]
      .filter(({ name, is }) => isVaried(name) && (is !== 'exact' || (isWide && !this.hasUnit(name))))
      .map(({ name, is }): SampledVariable => {
        const range = is === 'exact' ? COUNTS : is === 'lower' ? LOWER : this.hasUnit(name) ? SIZE : FRACTION;
        return { name, range };
      });
    const parameters = Object.entries(underTest.theorem.parameters).flatMap(([name, rule]): SampledVariable[] =>
      rule.kind !== 'formula' && isVaried(name) && (isWide || (rule.kind === 'range' && !rule.isInteger))
        ? [{ name, range: rule }]
        : [],
    );
    this.varied = [
      ...sizes,
      ...starts.filter(isVaried).map((name): SampledVariable => ({ name, range: LOWER })),
      ...parameters,
    ].slice(0, isWide ? undefined : MAX_VARIABLES);
    const varied = this.varied.map(({ name }) => name);
    this.parameters = parameters.map(({ name }) => name).filter((name) => varied.includes(name));
    this.variables = frozen ? [...varied.filter((name) => !this.parameters.includes(name)), ...frozen] : varied;
    this.sizes = sizes.flatMap(({ name, range }) => (range === SIZE && varied.includes(name) ? [name] : []));
    this.usual = Object.fromEntries(varied.map((name) => [name, symbols[name]]));
    this.ranges = Object.fromEntries(this.varied.map((constant) => [constant.name, this.ends(constant, given)]));
    const computed = (name: string): boolean => underTest.theorem.parameters[name]?.kind === 'formula';
    this.fixed = Object.fromEntries(
      Object.entries(symbols).filter(
        ([name]) => !['T', 'kappa', ...unknowns, ...this.units.names, ...varied].includes(name) && !computed(name),
      ),
    );
  }

  /** Returns the space with further restrictions. */
  with({ given, narrow, ...others }: SpaceOptions): SampleSpace {
    const { underTest, claim, options } = this;
    const both = { given: { ...options.given, ...given }, narrow: { ...options.narrow, ...narrow } };
    return new SampleSpace(underTest, claim, { ...options, ...others, ...both });
  }

  /**
   * Returns point number i of a deterministic low-discrepancy sequence.
   *
   * @returns Undefined if the point violates the theorem's hypotheses.
   */
  at(i: number): Symbols | undefined {
    return this.within(
      quasiRandomSteps(this.varied.length).map((by) => MARGIN + (1 - 2 * MARGIN) * ((0.5 + (i + 1) * by) % 1)),
    );
  }

  /**
   * Returns the corners: the points at which every variable is near an end of its range. A different worst-case
   * function usually appears there first.
   */
  corners(): Symbols[] {
    const all = this.varied.reduce<number[][]>(
      (before) => before.flatMap((fractions) => [EDGE, 1 - EDGE].map((fraction) => [...fractions, fraction])),
      [[]],
    );
    return this.varied.length === 0
      ? []
      : all.map((fractions) => this.within(fractions)).filter((point) => point !== undefined);
  }

  /** Returns the point at which each variable has a given position in its range, from 0 to 1. */
  private within(fractions: readonly number[]): Symbols | undefined {
    const point: Record<string, number> = { ...this.fixed };
    for (const name of this.units.names) point[name] = 1;
    try {
      this.varied.forEach((constant, j) => {
        point[constant.name] = this.valueOf(constant, fractions[j], point);
      });
      this.symbolsAt(point, 1);
      for (const name of this.options.frozen ?? [])
        point[name] = Number(this.symbolsAt(point, DEFAULT_HORIZON)[name].toPrecision(3));
      return point;
    } catch (error) {
      if (error instanceof InstanceError) return undefined;
      throw error;
    }
  }

  private valueOf(sampled: SampledVariable, fraction: number, point: Symbols): number {
    const { range } = sampled;
    if ('kind' in range && range.kind === 'choice') return range.values[Math.floor(fraction * range.values.length)];
    const [low, high] = this.ends(sampled, point);
    if ('isInteger' in range && range.isInteger) return Math.floor(low + fraction * (high + 1 - low));
    return Number((low + fraction * (high - low)).toPrecision(3));
  }

  /** Returns the values of all symbols at a point, including the computed ones. */
  symbolsAt(point: Symbols, k: number): Symbols {
    return completed(readClaim(this.underTest, this.claim), k, point);
  }

  /** Returns the equivalent point at which the normalized symbols have other values. */
  scaled(point: Symbols, sizes: Symbols): Symbols {
    const by = Object.fromEntries(this.units.names.map((name) => [name, (sizes[name] ?? point[name]) / point[name]]));
    return Object.fromEntries(
      Object.entries(point).map(([name, value]) => [
        name,
        this.units.names.includes(name) ? (sizes[name] ?? value) : value * this.units.sizeOf(this.unitOf(name), by),
      ]),
    );
  }

  /**
   * Tests whether the ranges of the parameters scale as their units require. The range (0, 1/L] of a step size does,
   * and (0, 1] does not.
   */
  rangesScale(point: Symbols, sizes: Symbols): boolean {
    const rescaled = this.scaled(point, sizes);
    return this.varied.every(({ name, range }) => {
      if (!('high' in range)) return true;
      const relativeEnds = (at: Symbols): number[] =>
        [range.low, range.high].map((end) => valueIn(end, this.symbolsAt(at, 1)) / at[name]);
      const before = relativeEnds(point);
      const after = relativeEnds(rescaled);
      return before.every((end, i) => end === after[i] || agree(after[i], end));
    });
  }

  /**
   * Returns the computed parameters of the method that depend on a variable, such as a step size that is tuned to the
   * noise.
   */
  tunedTo(variable: string): string[] {
    const { method, parameters, methodArguments: own } = this.underTest.theorem;
    const inMethod = Object.keys(method?.parameters ?? {}).flatMap((name) =>
      freeSymbols(parameterFormula({ method: method!, with: own }, name)),
    );
    const depends = (name: string): boolean => {
      const rule = parameters[name];
      return name === variable || (rule?.kind === 'formula' && freeSymbols(rule.formula).some(depends));
    };
    return inMethod.filter((name) => name !== variable && depends(name));
  }

  /**
   * The symbols that are 0 at the first sample point. A method whose momentum is 0, for example, is a different method.
   */
  get vanishing(): readonly string[] {
    const symbols = this.symbolsAt(this.at(0) ?? this.fixed, DEFAULT_HORIZON);
    return Object.keys(symbols).filter((name) => symbols[name] === 0);
  }

  /**
   * The integers that are fixed at 1 or 0 but could be larger. With one worker or one local step, the method is a
   * simpler one.
   */
  get single(): readonly string[] {
    return Object.entries(this.underTest.theorem.parameters).flatMap(([name, rule]) => {
      const isCount =
        rule.kind === 'choice'
          ? rule.values.every(Number.isInteger) && maxOf(rule.values) > 1
          : rule.kind === 'range' && rule.isInteger;
      return isCount && this.fixed[name] <= 1 ? [name] : [];
    });
  }

  /** Tests whether a symbol has a unit, so that its sampled value depends on the normalization. */
  hasUnit(name: string): boolean {
    return !isPure(this.unitOf(name));
  }

  unitOf(name: string): Dimension {
    return unitOf(this.dimensions[name]);
  }

  /** Returns the range of a variable given the values of the others. A long range is truncated. */
  private ends({ name, range }: SampledVariable, point: Symbols): readonly [number, number] {
    const narrow = this.options.narrow?.[name];
    if (narrow) return narrow;
    if (!('kind' in range)) return range;
    if (range.kind === 'choice') return [minOf(range.values), maxOf(range.values)];
    const symbols = this.symbolsAt(point, 1);
    const from = valueIn(range.low, symbols);
    const to = valueIn(range.high, symbols);
    return [from, Math.min(to, from + (range.isInteger ? INTEGER_VALUES - 1 : MAX_RANGE))];
  }
}

/** Returns the increments modulo 1 of the additive low-discrepancy sequence of Roberts (2018). */
function quasiRandomSteps(dimension: number): number[] {
  let ratio = 2;
  for (let i = 0; i < 30; i++) ratio = pow(1 + ratio, 1 / (dimension + 1));
  return Array.from({ length: dimension }, (_, j) => pow(ratio, -(j + 1)) % 1);
}
