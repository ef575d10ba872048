/** Turns the limits of the free parameters into ranges, in an order in which they can be drawn. */

import type { Notation } from '../../language/ir/nodes.js';
import type { ArbitrarySequence, UpperBound } from '../../simulation/theorem.js';
import type { Hypotheses, Limit, Limits } from './hypotheses.js';

export interface Ranges {
  readonly parameters: Record<string, string>;
  readonly testRanges: Record<string, string>;
  readonly definitions: Record<string, string>;
  readonly conditions: string[];
  /** The parameters and definitions that stand in for a hypothesis, and those hypotheses. */
  readonly auxiliary: string[];
  readonly stated: string[];
  readonly sequences: ArbitrarySequence<string>[];
  readonly bounds: UpperBound[];
}

export interface RangeSetting {
  readonly notation: Notation;
  /** Returns the largest value to test, if a parameter is a step size on a smooth function. */
  readonly longestStep: (name: string) => string | undefined;
}

const extreme = (limits: readonly Limit[], of: 'min' | 'max'): string =>
  limits.length === 1 ? bracketed(limits[0].text) : `${of}(${limits.map(({ text }) => text).join(', ')})`;

const areStrict = (limits: readonly Limit[]): boolean => limits.every(({ isStrict }) => isStrict);

/** A comma outside parentheses would end the limit of a range. */
const bracketed = (text: string): string => (text.includes('\\') && text.includes(',') ? `(${text})` : text);

export function rangesOf({ limits, uses }: Hypotheses, setting: RangeSetting): Ranges {
  const ranges: Ranges = {
    parameters: {},
    testRanges: {},
    definitions: {},
    conditions: [],
    auxiliary: [],
    stated: [],
    sequences: [],
    bounds: [],
  };
  const [started, finished] = [new Set<string>(), new Set<string>()];
  /** Adds a symbol after those that it depends on. Returns false if it depends on itself. */
  const add = (name: string): boolean => {
    if (started.has(name)) return finished.has(name);
    started.add(name);
    const isAcyclic = (uses.get(name) ?? []).map(add).every(Boolean);
    const own = limits.get(name);
    if (own) {
      const usable = (side: 'lower' | 'upper'): Limit[] =>
        own[side].filter(({ text, symbols, isStrict }) => {
          if (symbols.map(add).every(Boolean)) return true;
          ranges.conditions.push(`${name} ${side === 'lower' ? '>' : '<'}${isStrict ? '' : '='} ${text}`);
          return false;
        });
      (own.sequence ? addSequence : addParameter)(
        name,
        { ...own, lower: usable('lower'), upper: usable('upper') },
        setting,
        ranges,
      );
    }
    if (isAcyclic) finished.add(name);
    return isAcyclic;
  };
  for (const name of limits.keys()) add(name);
  return ranges;
}

function addParameter(name: string, limits: Limits, setting: RangeSetting, ranges: Ranges): void {
  const { lower, upper, isInteger, isSigned, sizes } = limits;
  const ofPoints = upper.length === 0 ? lower.filter(({ isOfPoints }) => isOfPoints) : [];
  if (ofPoints.length === 1 && lower.every((limit) => limit.isOfPoints || limit.text === '0')) {
    addMultipleOf(name, ofPoints[0], ranges);
    return;
  }
  if (isInteger) {
    addInteger(name, limits, ranges);
    return;
  }
  // A parameter is positive unless the hypotheses allow something else.
  const from = lower.length > 0 ? extreme(lower, 'max') : isSigned ? '-inf' : '0';
  const to = upper.length > 0 ? extreme(upper, 'min') : 'inf';
  const [isOpenBelow, isOpenAbove] = [lower, upper].map(areStrict);
  // A closed end may coincide with one of the strict limits.
  for (const [sign, some] of [
    ['>', lower],
    ['<', upper],
  ] as const)
    for (const { text, isStrict } of some)
      if (isStrict && !areStrict(some)) ranges.conditions.push(`${name} ${sign} ${text}`);
  const table = sizes ? `^(${sizes.join(' x ')})` : '';
  const opening = isOpenBelow ? '(' : '[';
  ranges.parameters[name] = `${opening}${from}, ${to}${isOpenAbove ? ')' : ']'}${table}`;
  const longest = upper.length === 0 && from === '0' ? setting.longestStep(name) : undefined;
  if (longest) ranges.testRanges[name] = `(0, ${longest}]`;
}

/** Tests draw the R of `R >= |x_0 - x*|` as a multiple of that distance, so that R keeps its unit. */
function addMultipleOf(name: string, { text, isStrict }: Limit, ranges: Ranges): void {
  ranges.parameters[`${name}Slack`] = isStrict ? '(1, inf)' : '[1, inf)';
  ranges.auxiliary.push(name, `${name}Slack`);
  ranges.bounds.push({ name, testParameter: `${name}Slack` });
  ranges.stated.push(`${text.replaceAll('$', '')} ${isStrict ? '<' : '<='} ${name}`);
  ranges.testRanges[`${name}Slack`] = isStrict ? '(1, 4]' : '[1, 4]';
  ranges.definitions[name] =
    text.startsWith('$') || text.includes('\\')
      ? `$\\mathrm{${name}Slack} \\cdot (${text})$`
      : `${name}Slack*(${text})`;
}

/** Numerals among the limits become the ends of the range, and other limits become conditions. */
function addInteger(name: string, { lower, upper }: Limits, ranges: Ranges): void {
  const isNumeral = ({ text }: Limit): boolean => Number.isInteger(Number(text));
  const least = Math.max(
    ...lower.filter(isNumeral).map(({ text, isStrict }) => Number(text) + Number(isStrict)),
    lower.some(isNumeral) ? 0 : 1,
  );
  const most = Math.min(...upper.filter(isNumeral).map(({ text, isStrict }) => Number(text) - Number(isStrict)));
  ranges.parameters[name] = `${least}..${Number.isFinite(most) ? most : 'inf'}`;
  for (const [sign, some] of [
    ['>', lower],
    ['<', upper],
  ] as const)
    for (const { text, isStrict } of some.filter((limit) => !isNumeral(limit)))
      ranges.conditions.push(`${name} ${sign}${isStrict ? '' : '='} ${text}`);
}

/**
 * An arbitrary sequence is drawn from a family that the search can move: a level, a power of the iteration, a sudden
 * drop after a milestone, an irregular factor, and one spike. A nonincreasing one has only the first three.
 */
function addSequence(name: string, limits: Limits, setting: RangeSetting, ranges: Ranges): void {
  const { counter, first } = setting.notation;
  const count = first === 1 ? counter : `(${counter} + 1)`;
  const parts = ['Top', 'Decay', 'Drop', 'Milestone', 'Level', 'Jitter', 'Phase', 'Spike'];
  const testParameters = parts.map((part) => name + part);
  const [top, decay, drop, milestone, level, jitter, phase, spike] = testParameters;
  const { lower, upper } = limits;
  const from = lower.filter(({ text }) => text !== '0');
  if (upper.length > 0) ranges.parameters[top] = upper.some(({ isStrict }) => isStrict) ? '(0, 1)' : '(0, 1]';
  else
    addParameter(top, { lower: [], upper: [] }, { ...setting, longestStep: () => setting.longestStep(name) }, ranges);
  Object.assign(ranges.parameters, { [decay]: '[0, 1]', [drop]: '(0, 1]', [milestone]: '1..40' });
  const isMonotone = limits.sequence === 'nonincreasing';
  if (!isMonotone)
    Object.assign(ranges.parameters, { [level]: '(0, 1]', [jitter]: '[0, 1)', [phase]: '[0, 3]', [spike]: '1..40' });
  const envelope = `${count}^(-${decay})*(1 if ${count} <= ${milestone} else ${drop})`;
  const shape = isMonotone
    ? envelope
    : `(1 if ${count} = ${spike} else ${level}*${envelope}*(1 - ${jitter}*sin(${phase}*${count}^2)^2))`;
  const start = from.length > 0 ? `(${extreme(from, 'max')})` : undefined;
  const width = upper.length > 0 ? `(${extreme(upper, 'min')}${start ? ` - ${start}` : ''})*` : '';
  ranges.definitions[`${name}_${counter}`] = `${start ? `${start} + ` : ''}${width}${top}*${shape}`;
  ranges.auxiliary.push(name, ...testParameters);
  ranges.sequences.push({
    term: `${name}_${counter}`,
    low: start ?? (areStrict(lower) ? undefined : '0'),
    high: upper.length > 0 ? extreme(upper, 'min') : undefined,
    isBelowHigh: upper.length > 0 && upper.every(({ isStrict }) => isStrict),
    testParameters,
  });
  const most =
    upper.length > 0 ? `${extreme(upper, 'min')}${upper.some(({ isStrict }) => isStrict) ? ')' : ']'}` : 'inf)';
  ranges.stated.push(
    `${name}_${counter} any ${isMonotone ? 'nonincreasing ' : ''}sequence in ${areStrict(lower) ? '(' : '['}${start ?? 0}, ${most}`,
  );
}
