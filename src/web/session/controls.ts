/** Builds the controls (sliders) of an interactive figure, and applies the user's settings to its test case. */

import { unicodeSymbol } from '../../common/greek.ts';
import { methodSymbols } from '../../engines/reproduce/plan/planRun.ts';
import { compile, freeSymbols } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { standardSymbol } from '../../language/ir/symbolTable.ts';
import { formulaText } from '../../language/print/formula.ts';
import type { ParameterRule, Theorem } from '../../model/definitions/theorem.ts';
import { AXES } from '../../model/problems/assumption.ts';
import { isOfFamily } from '../../model/simulation/setup/hypotheses.ts';
import { scenarioNamed } from '../../model/simulation/setup/registry.ts';
import { floatScopeOf } from '../../model/simulation/setup/symbolValues.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import type { Scalar } from '../../numerics/spaces/space.ts';
import { prose } from '../../output/statement/prose.ts';
import { shortDescription } from './axisName.ts';
import { type Control, type ControlValues, widened } from './control.ts';
import { type InstanceControl, instanceControls } from './instanceControls.ts';

/** The largest number of controls of one figure. */
const MAX_CONTROLS = 8;

/** The claim of a figure. An ablation may have changed the method of the `original` theorem. */
interface Shown {
  readonly underTest: TheoremUnderTest;
  readonly claim: number;
  readonly original: Theorem;
}

/**
 * Returns controls for the parameters and the horizon, and then for the most important numbers of the instance. The
 * `preset` decides which these are, so that no control loses its place while the reader moves one.
 */
export function controlsOf(shown: Shown, testCase: TestCase, preset: TestCase): Control[] {
  const { underTest } = shown;
  const { isUnused, isInBound } = usesOf(shown);
  const listControls = (of: TestCase) => ({
    run: [...parameterControls(underTest, of), ...horizonControl(underTest, of)].flatMap((control) => {
      const name = control.key.replace('parameters.', '');
      return isUnused(name) ? (isInBound(name) ? { ...control, isOnlyInBound: true } : []) : control;
    }),
    instance: AXES_AND_OWN.flatMap((part) => controlsOfPart(underTest, of, part))
      .sort((a, b) => a.rank - b.rank)
      .map(({ control }) => control),
  });
  const { run, instance } = listControls(testCase);
  const first = listControls(preset);
  const keys = [...new Set([...first.instance, ...instance].map(({ key }) => key))];
  const chosen = keys.slice(0, Math.max(0, MAX_CONTROLS - run.length));
  // These exist only for some lengths of a list, so they follow the control of the length.
  const isOfList = (key: string): number => Number(/ (spread|size)$/.test(key));
  const ordered = chosen
    .sort((a, b) => isOfList(a) - isOfList(b))
    .flatMap((key) => instance.find((control) => control.key === key) ?? []);
  const byPart = AXES_AND_OWN.flatMap((part) => ordered.filter(({ group }) => group === part));
  const scope = floatScopeOf(underTest, testCase);
  return widened([...run, ...byPart], [...first.run, ...first.instance]).map((control) =>
    explained(underTest.theorem, scope, control),
  );
}

/** Finds the parameters that only the original method uses, and those on which the claim depends. */
function usesOf({ underTest: { theorem }, claim, original }: Shown) {
  const behind = (symbols: readonly string[]): string[] =>
    symbols.flatMap((name) => {
      const rule = theorem.parameters[name];
      return rule?.kind === 'formula' ? [name, ...behind(freeSymbols(rule.formula))] : name;
    });
  const usedBy = (of: Theorem): string[] => (of.method ? behind(methodSymbols(of)) : []);
  const { left, right } = theorem.claims[claim];
  const inBound = behind([left, right].flatMap((side) => freeSymbols(side)));
  return {
    isUnused: (name: string): boolean =>
      name in theorem.parameters && usedBy(original).includes(name) && !usedBy(theorem).includes(name),
    isInBound: (name: string): boolean => inBound.includes(name),
  };
}

/**
 * Names a control by the theorem's symbol and its description. Keys look like 'parameters.h', 'own width' and
 * 'objective.L'. A field of a scenario is such a symbol if it has that name and that value.
 */
function explained({ symbolInfo }: Theorem, scope: Record<string, Scalar>, control: Control): Control {
  const [, part, name, ofList] = /^(\w+)[. ](\w+)(?: (\w+))?$/.exec(control.key) ?? [];
  if (name === undefined || name === 'T') return control;
  const isOwn = part === 'parameters' || part === 'own' || Object.is(scope[name], control.value);
  const own = isOwn && Object.hasOwn(symbolInfo, name) ? symbolInfo[name] : undefined;
  const usual = isOwn && !ofList ? standardSymbol(name, symbolInfo)?.description : undefined;
  const fullText = own?.description ?? (part === 'parameters' ? undefined : FIELD_DESCRIPTIONS[name]) ?? usual;
  const description = fullText === name ? undefined : shortDescription(fullText);
  if (ofList) return description ? { ...control, label: `${description} (${ofList})` } : control;
  if (description === undefined && control.label.includes(' ')) return control;
  const label = (own?.latex && singleCharacter(own.latex)) || unicodeSymbol(name, own?.latex);
  const unexplained = isOwn
    ? `${part === 'parameters' ? 'parameter' : 'constant'} ${label}`
    : `“${label}” of this example`;
  return { ...control, label, description: description ?? unexplained };
}

/** The descriptions of common fields of instances. */
const FIELD_DESCRIPTIONS: Readonly<Record<string, string>> = {
  n: 'size of the problem',
  start: 'initial point',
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

function controlsOfPart(underTest: TheoremUnderTest, { instance }: TestCase, part: Part): InstanceControl[] {
  if (part === 'own')
    return underTest.theorem.instance
      ? instanceControls(underTest.theorem.instance, instance.own, { group: part })
      : [];
  const located = instance[part];
  if (!located) return [];
  const { instance: shape, idle } = scenarioNamed(underTest.library, located.scenario, `theorem ${underTest.id}`);
  const controls = instanceControls(shape, located.instance, { group: part });
  // The scenario "No noise" has a variance, which only the bound uses.
  return idle && part === 'noise'
    ? controls.map((entry) => ({ ...entry, control: { ...entry.control, isOnlyInBound: true } }))
    : controls;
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
      typeof value !== typeof control.value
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
export interface Computed extends Pick<Control, 'isOnlyInBound'> {
  readonly symbol: string;
  readonly formula: string;
  readonly value: number;
}

/** Lists the values that the method gets in place of the theorem's parameters, and then the theorem's own. */
export function computedOf(shown: Shown, testCase: TestCase): Computed[] {
  const { parameters, methodArguments, notation } = shown.underTest.theorem;
  const { isUnused, isInBound } = usesOf(shown);
  const scope = floatScopeOf(shown.underTest, testCase);
  const computed = (name: string, formula: Expr, isOnlyInBound?: boolean): Computed => ({
    symbol: unicodeSymbol(name),
    formula: prose(formulaText(formula, notation)).replace(/ ?\* ?/g, '·'),
    value: floatField.toNumber(compile(formula, floatField)(scope)),
    isOnlyInBound,
  });
  const replaced = Object.entries(methodArguments).filter(
    ([name, formula]) => isUnused(name) && freeSymbols(formula).every((symbol) => symbol in scope),
  );
  const own = Object.entries(parameters).flatMap(([name, rule]) =>
    rule.kind !== 'formula' || name in testCase.parameters || (isUnused(name) && !isInBound(name))
      ? []
      : computed(name, rule.formula, isUnused(name)),
  );
  return [...replaced.map(([name, formula]) => computed(name, formula)), ...own];
}

function horizonControl({ theorem, mentioned }: TheoremUnderTest, { parameters }: TestCase): Control[] {
  const { T } = parameters;
  if (T === undefined || !(theorem.method || mentioned.has('T'))) return [];
  const [, most] = theorem.horizon;
  const base = { key: 'parameters.T', group: 'run', label: 'horizon T' } as const;
  const max = Math.max(2 * most, T);
  return [{ ...base, kind: 'slider', value: T, min: 1, max, scale: max > 200 ? 'log' : 'linear', isInteger: true }];
}
