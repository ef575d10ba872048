/** Moves the controls of the page's figures at random, and compares what is shown with the run and with the library. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { seriesOf } from '../../../src/api/experiments/seriesData.ts';
import { library } from '../../../src/api/handbook.ts';
import { withOnlyClaim } from '../../../src/model/simulation/cases/applyMutant.ts';
import { ruledOut } from '../../../src/model/simulation/cases/userTestCase.ts';
import type { TestCase } from '../../../src/model/simulation/setup/testCase.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { readingOf } from '../../../src/web/app/theorem/reading.ts';
import { type Control, type ControlValue, mainSlider, positionOf, valueAt } from '../../../src/web/session/control.ts';
import type { LiveAnswer } from '../../../src/web/session/protocol.ts';
import { oneIn } from '../../support/tiers.ts';
import { answer, session } from './opened.ts';

const THEOREMS = [
  ...['gd/convex-last-iterate-exact', 'gd/pl-linear', 'gd/strongly-convex-distance', 'gd/nonconvex-min-gradient'],
  ...['sgd/pl-constant-step', 'sgd/strongly-convex-additive-noise', 'sgd/nonconvex-fixed-step'],
  ...['momentum/heavy-ball-strongly-convex', 'momentum/nesterov-convex', 'momentum/nesterov-strongly-convex'],
  ...['momentum/heavy-ball-quadratic', 'adam/reddi-online-counterexample', 'adam/amsgrad-regret'],
  ...['adaptive/adagrad-diagonal-regret', 'variance-reduction/saga-strongly-convex', 'distributed/local-sgd-pl'],
  ...['second-order/newton-local-quadratic', 'second-order/cubic-regularization-convex'],
  ...['decentralized/gossip-linear-consensus', 'compression/qsgd-variance'],
];

const BRIEF = { isBrief: true, runs: 3, seed: 1 };
const settingAt = (control: Control, position: number): ControlValue =>
  control.kind === 'slider'
    ? valueAt(control, position)
    : control.options[Math.floor(position * control.options.length)];

/** Runs the unchanged theorem on the test case of an answer, as `boundlab run` would. */
function judge({ theorem: id, series }: LiveAnswer, claim: number) {
  const theorem = library.theorems[id];
  const underTest = withOnlyClaim(theoremUnderTest(id, theorem, library), theorem.claims[claim]);
  const testCase = { instance: series.instance, parameters: series.params } as TestCase;
  if (ruledOut(underTest, testCase) !== undefined) return undefined;
  return seriesOf(id, theorem, library, { instance: testCase.instance, params: series.params, claim, ...BRIEF });
}

function expectShownAsRun(shown: LiveAnswer, claim: number): void {
  const { controls, series, dropped, reading } = shown;
  for (const { key, value } of controls) {
    const [, part, name] = /^(\w+)\.(\w+)$/.exec(key) ?? [];
    const instance = (series.instance as Record<string, { instance: object }>)[part];
    const values = part === 'parameters' ? series.params : part === 'own' ? instance : instance?.instance;
    if (name) expect(value, key).toBe(Reflect.get(values, name));
  }
  const { word } = readingOf(shown);
  if (series.measured.values.some(Number.isNaN) && reading.violated === undefined) expect(word).toBe('No verdict');
  if (dropped.length > 0) expect(word).not.toMatch(/Holds|Attained|Violated|agree/);
  // Only the preset knows that it has changed the method or the claim.
  if (dropped[0]?.startsWith('this is a run without') || shown.otherClaim) return;
  const ofLibrary = judge(shown, claim);
  if (dropped.length > 0) expect(ofLibrary?.at ?? [], dropped.join()).toEqual([]);
  else expect(ofLibrary).toMatchObject({ at: series.at, bound: series.bound, measured: series.measured });
}

const fraction = fc.nat(999).map((n) => n / 1000);

it.each(oneIn(4, THEOREMS))('shows the run and its hypotheses for any settings of %s', async (theorem) => {
  const pick = <T>(items: readonly T[], position: number): T => items[Math.floor(position * items.length)];
  const settings = fc.tuple(fraction, fraction, fc.array(fc.tuple(fraction, fraction), { maxLength: 3 }));
  let answered = 0;
  const property = fc.property(settings, ([claimAt, presetAt, moves]) => {
    const claim = pick([...library.theorems[theorem].claims.keys()], claimAt);
    const keys = answer(theorem, { ...BRIEF, claim }).testCases.map(({ key }) => key);
    // The presets that satisfy the assumptions are many, and would crowd out the others.
    const presets = [
      ...keys.filter((key) => !key.startsWith('fits')),
      ...keys.filter((key) => key.startsWith('fits')).slice(0, 2),
    ];
    const request = { ...BRIEF, number: 1, theorem, claim, testCase: pick(presets, presetAt) };
    const preset = session.answer({ ...request, controlValues: {} });
    if (preset.kind === 'failure') return;
    const controlValues = Object.fromEntries(
      moves.map(([which, position]) => [
        pick(preset.controls, which).key,
        settingAt(pick(preset.controls, which), position),
      ]),
    );
    const shown = session.answer({ ...request, controlValues });
    if (shown.kind === 'failure') return;
    answered++;
    expectShownAsRun(shown, claim);
    const common = (a: LiveAnswer, b: LiveAnswer): string[] =>
      a.controls.map(({ key }) => key).filter((key) => b.controls.some((other) => other.key === key));
    expect(common(shown, preset)).toEqual(common(preset, shown));
  });
  await fc.assert(property, { numRuns: 12 });
  expect(answered).toBeGreaterThan(6);
});

describe('a preset', () => {
  it('holds again once its values are within the hypotheses', () => {
    const at = (eta: number) =>
      answer('sgd/strongly-convex-additive-noise', { testCase: 'drops 1', controlValues: { 'parameters.eta': eta } });
    expect([1.95, 0.8].map((eta) => readingOf(at(eta)).word)).toEqual(['Above the bound', 'Holds on this run']);
  });

  it('shows the parameters with which its method runs', () => {
    const reddi = answer('adam/reddi-online-counterexample', { ...BRIEF, claim: 1, testCase: 'drops 1' });
    expect(reddi.computed.filter(({ symbol }) => symbol === 'β₂')).toMatchObject([{ value: 1 - 1 / 401 }]);
    const { computed, controls } = answer('momentum/heavy-ball-strongly-convex', { ...BRIEF, testCase: 'drops 2' });
    expect(computed).toMatchObject([
      { symbol: 'η', value: expect.closeTo(1 / 9, 12) },
      { symbol: 'β', value: expect.closeTo(4 / 9, 12) },
      { symbol: 'η', value: 0.04, isOnlyInBound: true },
    ]);
    expect(mainSlider(controls)).toMatchObject({ key: 'parameters.h', isOnlyInBound: true });
  });

  it('says that the variance of exact gradients is only in the bound', () => {
    const { controls } = answer('sgd/pl-constant-step', { ...BRIEF, testCase: 'drops 0' });
    expect(controls.find(({ key }) => key === 'noise.sigma2')).toMatchObject({ isOnlyInBound: true });
  });

  it('names its sliders by the symbols of the theorem', () => {
    const { controls } = answer('adam/reddi-online-counterexample', BRIEF);
    expect(controls.map(({ label }) => label)).toEqual(expect.arrayContaining(['C', 'G', 'R']));
  });

  it('keeps the slider of the dimension in its place', () => {
    const placeAt = (d: number): number =>
      answer('gd/strongly-convex-distance', {
        ...BRIEF,
        testCase: 'fits strongly-convex/quadratic',
        controlValues: { 'objective d': d },
      }).controls.findIndex(({ key }) => key === 'objective d');
    expect(placeAt(1)).toBeGreaterThan(0);
    expect(placeAt(2)).toBe(placeAt(1));
  });
});

it('covers the step sizes that the chosen claim allows, and draws the run beyond them', () => {
  const shown = answer('sgd/pl-constant-step', { sweep: 'parameters.eta', controlValues: { 'parameters.eta': 1.54 } });
  // The theorem allows steps up to 2/L, and this claim up to 1/L = 1.
  expect(shown.sweep!.covered).toEqual([
    [expect.closeTo(0, 2), expect.closeTo(positionOf(mainSlider(shown.controls)!, 1), 2)],
  ]);
  expect(readingOf(shown).summary).toMatch(/Nothing is claimed here: .*η.L ≤ 1/);
  expect(shown.series.at.length).toBeGreaterThan(1);
});

it('says why a run has no verdict', () => {
  const summaryAt = (theorem: string, controlValues: Record<string, number>): string =>
    readingOf(answer(theorem, { ...BRIEF, controlValues })).summary;
  expect(summaryAt('momentum/heavy-ball-strongly-convex', { 'parameters.h': 1.5 })).toMatch(/^The run is not a number/);
  expect(summaryAt('adam/reddi-online-counterexample', { 'parameters.T': 2 })).toContain('it needs k ≥ 3');
});

it('ignores a value that is no number', () => {
  const controlValues = { 'parameters.eta': 'abc', 'noise.sigma2': 'abc' };
  expect(answer('sgd/pl-constant-step', { controlValues })).toEqual(answer('sgd/pl-constant-step'));
});
