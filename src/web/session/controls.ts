/** Builds the controls (sliders) of an interactive figure, and applies the user's settings to its test case. */

import { unicodeSymbol } from '../../common/greek.ts';
import { compile } from '../../language/ir/formula.ts';
import { standardSymbol } from '../../language/ir/symbolTable.ts';
import { formulaText } from '../../language/print/formula.ts';
import type { ParameterRule, TheoremPresentation } from '../../model/definitions/theorem.ts';
import { AXES } from '../../model/problems/assumption.ts';
import { isOfFamily } from '../../model/simulation/setup/hypotheses.ts';
import { scenarioNamed } from '../../model/simulation/setup/registry.ts';
import { floatScopeOf } from '../../model/simulation/setup/symbolValues.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import type { Scalar } from '../../numerics/spaces/space.ts';
import { shortDescription } from './axisName.ts';
import type { Control, ControlValues } from './control.ts';
import { type InstanceControl, instanceControls } from './instanceControls.ts';
import { formulaText as withGreekLetters } from './symbols.ts';

/** The largest number of controls of one figure. */
const MAX_CONTROLS = 8;

/** Returns controls for the parameters and the horizon, and then for the most important numbers of the instance. */
export function controlsOf(underTest: TheoremUnderTest, testCase: TestCase): Control[] {
  const run = [...parameterControls(underTest, testCase), ...horizonControl(underTest, testCase)];
  const instance = partsOf(underTest, testCase).flatMap(({ controls }) => controls);
  instance.sort((a, b) => a.rank - b.rank);
  const chosen = instance.slice(0, Math.max(0, MAX_CONTROLS - run.length)).map(({ control }) => control);
  return [...run, ...partsInOrder(chosen)].map((control) => explained(underTest.theorem, control));
}

/** Adds the description of its symbol to a control. Keys look like 'parameters.h', 'own width' and 'objective.L'. */
function explained({ symbolInfo }: TheoremPresentation, control: Control): Control {
  const [, part, name, ofList] = /^(\w+)[. ](\w+)(?: (\w+))?$/.exec(control.key) ?? [];
  if (name === undefined || name === 'T') return control;
  const own = Object.hasOwn(symbolInfo, name) ? symbolInfo[name] : undefined;
  const isOwn = part === 'parameters' || part === 'own';
  const usual = isOwn && !ofList ? standardSymbol(name, symbolInfo)?.description : undefined;
  const fullText =
    (isOwn ? own?.description : undefined) ?? (part === 'parameters' ? undefined : FIELD_DESCRIPTIONS[name]) ?? usual;
  const description = fullText === name ? undefined : shortDescription(fullText);
  if (ofList) return description ? { ...control, label: `${description} (${ofList})` } : control;
  if (description === undefined)
    return control.label.includes(' ') ? control : { ...control, description: unnamed(control.label) };
  const symbol = isOwn && own?.latex ? singleCharacter(own.latex) : undefined;
  return { ...control, label: symbol ?? unicodeSymbol(name, isOwn ? own?.latex : undefined), description };
}

/** The description of a number that the theorem does not explain. */
const unnamed = (label: string): string =>
  label.length > 2 ? `“${label}” of this example` : 'a constant of this example';

/** The descriptions of common fields of instances. */
const FIELD_DESCRIPTIONS: Readonly<Record<string, string>> = {
  n: 'size of the problem',
  L: 'smoothness constant',
  mu: 'least curvature',
  G: 'largest slope',
  sigma2: 'variance of the noise',
};

/** Converts LaTeX such as '\sigma' to one character, or returns undefined if it is longer. */
function singleCharacter(latex: string): string | undefined {
  const text = unicodeSymbol(latex.replace(/^\\(?:var)?/, ''));
  return text.length === 1 ? text : undefined;
}

/** Returns the test case with the user's values. Keys without a control are ignored. */
export function withControlValues(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  controlValues: ControlValues,
): TestCase {
  const parameters: Record<string, number> = { ...testCase.parameters };
  for (const name of [...Object.keys(underTest.theorem.parameters), 'T']) {
    const value = controlValues[`parameters.${name}`];
    if (typeof value === 'number') parameters[name] = value;
  }
  return AXES_AND_OWN.reduce((done, part) => withPartValues(underTest, done, part, controlValues), {
    ...testCase,
    parameters,
  });
}

const AXES_AND_OWN = [...AXES, 'own'] as const;
type Part = (typeof AXES_AND_OWN)[number];

function partsInOrder(controls: readonly Control[]): Control[] {
  return AXES_AND_OWN.flatMap((part) => controls.filter(({ group }) => group === part));
}

/** Returns the controls of each component of an instance. */
function partsOf(underTest: TheoremUnderTest, testCase: TestCase): { part: Part; controls: InstanceControl[] }[] {
  return AXES_AND_OWN.map((part) => ({ part, controls: controlsOfPart(underTest, testCase, part) }));
}

function controlsOfPart(underTest: TheoremUnderTest, { instance }: TestCase, part: Part): InstanceControl[] {
  if (part === 'own')
    return underTest.theorem.instance
      ? instanceControls(underTest.theorem.instance, instance.own, { group: part })
      : [];
  const located = instance[part];
  if (!located) return [];
  const { instance: shape } = scenarioNamed(underTest.library, located.scenario, `theorem ${underTest.id}`);
  return instanceControls(shape, located.instance, { group: part });
}

/** Applies the values one after another. Lengths come first, since the other controls act on the resized lists. */
function withPartValues(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  part: Part,
  controlValues: ControlValues,
): TestCase {
  let done = testCase;
  for (const { control } of controlsOfPart(underTest, testCase, part)) {
    const value = controlValues[control.key];
    const found =
      value === undefined
        ? undefined
        : controlsOfPart(underTest, done, part).find((k) => k.control.key === control.key);
    if (found) done = { ...done, instance: withPart(done.instance, part, found.set(value)) };
  }
  return done;
}

function withPart(instance: TestCase['instance'], part: Part, data: unknown): TestCase['instance'] {
  if (part === 'own') return { ...instance, own: data };
  return { ...instance, [part]: { ...instance[part], instance: data } };
}

function parameterControls(underTest: TheoremUnderTest, testCase: TestCase): Control[] {
  const scope = floatScopeOf(underTest, testCase);
  return Object.entries(underTest.theorem.parameters).flatMap(([name, rule]): Control[] => {
    const value = testCase.parameters[name];
    if (rule.kind === 'formula' || value === undefined || isOfFamily(underTest.theorem, name)) return [];
    const base = { key: `parameters.${name}`, group: 'parameters', label: unicodeSymbol(name) } as const;
    if (rule.kind === 'choice') {
      const options = [...new Set([...rule.values, value])].sort((a, b) => a - b);
      return options.length > 1 ? [{ ...base, kind: 'choice', value, options }] : [];
    }
    const ends = endsOf(rule, scope);
    if (!ends) return [];
    const [low, high] = ends;
    const [min, max] = wider(rule, low, high);
    return [
      {
        ...base,
        kind: 'slider',
        value,
        min: Math.min(min, value),
        max: Math.max(max, value),
        scale: rule.scale === 'log' && Math.min(min, value) > 0 ? 'log' : 'linear',
        isInteger: rule.isInteger,
        admissible: { low, high, open: rule.open },
      },
    ];
  });
}

type Range = Extract<ParameterRule, { kind: 'range' }>;

function endsOf({ low, high }: Range, scope: Record<string, Scalar>): [number, number] | undefined {
  const from = floatField.toNumber(compile(low, floatField)(scope));
  const to = floatField.toNumber(compile(high, floatField)(scope));
  return Number.isFinite(from) && Number.isFinite(to) && from <= to ? [from, to] : undefined;
}

/**
 * How far a slider extends beyond the admissible range, in widths of that range. It is enough to make a step size of
 * 1/L diverge.
 */
const OVERSHOOT = 1.2;

/** Extends an admissible range on both sides, without changing the sign of its lower end. */
function wider({ scale, isInteger }: Range, low: number, high: number): [number, number] {
  if (scale === 'log' && low > 0) return isInteger ? [low, 2 * high] : [low / 4, high * 4];
  const width = high - low;
  return [low >= 0 ? Math.max(0, low - width) : low - width, isInteger ? 2 * high : high + OVERSHOOT * width];
}

/** A parameter that a formula computes, unless the test case overrides it. */
export interface Computed {
  readonly symbol: string;
  readonly formula: string;
  readonly value: number;
}

export function computedOf(underTest: TheoremUnderTest, testCase: TestCase): Computed[] {
  const scope = floatScopeOf(underTest, testCase);
  return Object.entries(underTest.theorem.parameters).flatMap(([name, rule]) => {
    if (rule.kind !== 'formula' || name in testCase.parameters) return [];
    return [
      {
        symbol: unicodeSymbol(name),
        formula: withGreekLetters(formulaText(rule.formula, underTest.theorem.notation)),
        value: floatField.toNumber(scope[name]),
      },
    ];
  });
}

function horizonControl({ theorem, mentioned }: TheoremUnderTest, { parameters }: TestCase): Control[] {
  const { T } = parameters;
  if (T === undefined || !(theorem.method || mentioned.has('T'))) return [];
  const [, most] = theorem.horizon;
  const base = { key: 'parameters.T', group: 'run', label: 'horizon T' } as const;
  const max = Math.max(2 * most, T);
  return [{ ...base, kind: 'slider', value: T, min: 1, max, scale: max > 200 ? 'log' : 'linear', isInteger: true }];
}
