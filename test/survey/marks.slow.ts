/**
 * Tests that row, column, order and the word after it are a true statement as printed.
 *
 * A cell without a word is about the method of its row, on the class of its column, and with the noise of its row. The
 * word of any other cell is derived here from the method, the assumptions and the conditions of its theorem.
 */

import { describe, expect, it } from 'vitest';
import { findClaim } from '../../src/api/experiments/declaredExperiments.ts';
import { type GridCell, isMethodRow, listCells, listPositions, surveyRows } from '../../src/api/survey/rows.ts';
import { evaluate, freeSymbols } from '../../src/language/ir/formula.ts';
import { wolfeBfgs } from '../../src/methods.ts';
import type { MethodPosition, Restriction, SurveySetting } from '../../src/model/definitions/surveyPosition.ts';
import type { Theorem } from '../../src/model/definitions/theorem.ts';
import type { MethodRow } from '../../src/model/reader/fields/surveyRow.ts';
import { formatOverviewEnd, formatOverviewRow } from '../../src/output/format/surveyOverview.ts';
import { formatRowDetails } from '../../src/output/format/surveyRowText.ts';
import { library } from '../support/library.ts';
import { itInSuite, selectedRows } from '../support/selection.ts';

/** Every column may assume a smooth loss, noise of bounded variance, and the usual network of workers. */
const STANDING = [
  ...['smooth', 'sublevel-smooth', 'minimizer', 'bounded-below', 'finite-sum', 'component-minima'],
  ...['unbiased', 'bounded-variance', 'variance-at-minimizer', 'uniform-sampling'],
  ...['doubly-stochastic', 'mixing', 'expected-mixing', 'dissimilarity'],
];

/**
 * Bounded gradients, a projection, a Lipschitz Hessian and additive noise get no word in the overview, but `variant`
 * names them.
 */
const TEXTBOOK = [
  ...['lipschitz', 'bounded-second-moment', 'surely-bounded-gradient', 'coordinate-lipschitz-losses'],
  ...['constrained', 'bounded-set', 'box', 'online-losses'],
  ...['twice-differentiable', 'hessian-lipschitz', 'regularizable', 'sublevel-radius'],
  'additive-noise',
];

const CLASSES: Readonly<Record<SurveySetting, readonly string[]>> = {
  'strongly-convex': ['strongly-convex', 'strongly-convex-losses', 'convex', 'pl'],
  convex: ['convex'],
  pl: ['pl'],
  'non-convex': [],
  generalization: ['convex', 'lipschitz'],
  scaling: ['strongly-convex', 'convex', 'pl'],
};

/** The words for assumptions that a column lacks. Any other such assumption needs a new word. */
const OF_ASSUMPTION: Readonly<Record<string, Restriction>> = {
  quadratic: 'quadratics',
  isotropic: 'quadratics',
  'nondegenerate-minimizer': 'locally',
  'same-noise': 'variant',
};

/** A theorem with its own problem has no assumption from which to read its class. It is about one model, or is here. */
const OF_OWN_PROBLEM: Readonly<Record<string, Restriction>> = {
  'gd/barzilai-borwein-quadratic': 'quadratics',
  'second-order/bfgs-superlinear-rodomanov-nesterov': 'quadratics',
  'second-order/lbfgs-equals-cg': 'quadratics',
  'second-order/natural-gradient-quadratic': 'quadratics',
  'generalization/pac-bayes-sam': 'any method',
  'stability/lpf-sgd': 'non-convex',
};

/** The parameters with which the method of a theorem is that of a row, whose `methods` lack it. */
const SPECIAL_CASES: Readonly<Record<string, (theorem: Theorem) => boolean>> = {
  'sgd-decaying': ({ method }) => method?.title === 'Projected stochastic gradient descent',
  rmsprop: (theorem) => theorem.method?.title === 'Adam, online' && fixedValue(theorem, 'beta1') === 0,
};

/** The value of a parameter that the theorem fixes. */
function fixedValue({ parameters }: Theorem, name: string, scope = {}): number | undefined {
  const rule = parameters[name];
  return rule?.kind === 'formula' ? evaluate(rule.formula, scope) : undefined;
}

type Place = Pick<GridCell, 'method' | 'setting' | 'theorem' | 'claim'> & { readonly order?: string };

function readClaim({ theorem: id, claim: name, setting }: Place) {
  const theorem = library.theorems[id];
  const claim = findClaim(id, name);
  const assumed = [...theorem.assumptions, ...claim.assumes].map(({ property }) => property);
  const further = assumed.filter((property) => ![...STANDING, ...CLASSES[setting]].includes(property));
  const isExact = claim.quantifier.kind === 'every-run';
  const isAnyNoise = assumed.includes('unbiased') || assumed.includes('online-losses');
  return { theorem, claim, assumed, further, noise: isAnyNoise ? 'yes' : isExact ? 'no' : 'sum' };
}

function isOwnMethod(place: Place): boolean {
  const { theorem, assumed } = readClaim(place);
  // Only a step that reveals non-convexity triggers the restart of this method.
  if (theorem.method === wolfeBfgs) return assumed.includes('convex') || assumed.includes('strongly-convex');
  const { methods } = surveyRows[place.method] as MethodRow;
  return methods.some(({ title }) => title === theorem.method?.title) || !!SPECIAL_CASES[place.method]?.(theorem);
}

/** A counterexample in a smaller class is one for the column, so only its parameters restrict it. Adam gets no word
 * for its small β₂, since `adam/reddi-stochastic-counterexample` defeats every fixed β₂. */
function wordOfFailure(place: Place): Restriction | undefined {
  const { theorem } = readClaim(place);
  // Polyak's momentum is the square of the contraction factor q.
  return fixedValue(theorem, 'beta', { q: 0.5 }) === 0.25 ? 'Polyak’s β' : undefined;
}

function wordOfGeneralization(place: Place): Restriction | undefined {
  const { theorem, claim, assumed } = readClaim(place);
  const left = freeSymbols(claim.left);
  if (left.includes('onAverageStability')) return 'distance';
  // A weight decay mu makes the losses strongly convex.
  if ('mu' in theorem.parameters) return 'strongly convex';
  // B is the range of the losses. Without smoothness, the proof only counts the draws of the replaced example.
  if (left.includes('B')) return assumed.includes('smooth') ? 'non-convex' : 'any method';
  return isOwnMethod(place) ? undefined : 'variant';
}

/** Derives the first way in which a claim says something else than its row and its column. */
function deriveWord(place: Place): string | undefined {
  const { theorem, assumed, further, noise } = readClaim(place);
  // These computations run the method of each row that lists them.
  if (place.theorem === 'adaptive/overfitting') return undefined;
  if (place.theorem === 'stability/nesterov-exponential') return 'distance';
  if (place.order === 'can fail') return isOwnMethod(place) ? wordOfFailure(place) : 'variant';
  const ofClass = further.filter((property) => !TEXTBOOK.includes(property));
  const known = ofClass.map((property) => OF_ASSUMPTION[property]).find(Boolean);
  if (known) return known;
  if (!theorem.method) return OF_OWN_PROBLEM[place.theorem] ?? 'one model';
  if (place.setting === 'generalization') return ofClass[0] ?? wordOfGeneralization(place);
  if (!isOwnMethod(place)) return 'variant';
  if (theorem.problem) return 'one model';
  const { gamma } = theorem.parameters;
  const isLargeScope = gamma?.kind === 'range' && String(freeSymbols(gamma.low)) === 'L';
  if (isLargeScope && evaluate(gamma.low, { L: 1 }) === 3) return 'γ ≥ 3L';
  if (ofClass.length > 0) return ofClass[0];
  const row = surveyRows[place.method] as MethodRow;
  const { alpha } = theorem.parameters;
  const needsLargeEps = alpha?.kind === 'range' && freeSymbols(alpha.high).includes('eps');
  if (noise === 'no' && needsLargeEps) return 'no noise, big ε';
  if (noise !== row.noise) return noise === 'no' ? 'no noise' : 'variant';
  const hasOneLoss = row.group === surveyRows.easgd.group && !assumed.includes('finite-sum');
  return hasOneLoss ? 'iid' : undefined;
}

/** Every bound restricts its parameters, and one for non-convex losses also holds for convex ones. */
const CHANGES_NO_CONCLUSION: readonly Restriction[] = ['γ ≥ 3L', 'non-convex'];

/** With other parameters, or from a nearer start, the same method has a rate on the class. The cell names the cycle. */
const BEHIND_A_RATE: Readonly<Record<string, readonly string[]>> = {
  'heavy-ball': ['momentum/heavy-ball-counterexample'],
  newton: ['second-order/newton-cycle'],
};

describe.each(selectedRows.filter(isMethodRow))('the row %s', (row) => {
  const cells = listCells([row]);
  const claims = (listPositions([row]) as MethodPosition[]).map((claim) => ({ ...claim, theorem: claim.id }));

  it('gives each claim the word that follows from its theorem', () => {
    for (const claim of claims) {
      const word = deriveWord(claim);
      const advice = word ? `Set \`restriction: '${word}'\`.` : 'Remove `restriction`.';
      expect.soft(claim.restriction, `${claim.setting}, ${claim.id}: ${advice}`).toBe(word);
    }
  });

  it('prints the word of each cell, in the overview and in its details', () => {
    const overview = { methods: [row], quick: false };
    const line = formatOverviewRow(overview, row, []).split('\n').at(-1)!;
    const [name, ...printed] = [...line.split('…'), formatOverviewEnd(overview, []).split('\n')[1]];
    const details = formatRowDetails(row, [], 120).split('\n');
    for (const { setting, restriction } of cells.filter(({ restriction }) => restriction))
      expect(details.find((text) => text.startsWith(`  ${setting} `))).toContain(`(${restriction})`);
    const inOverview = cells.filter(({ setting, implied }) => setting !== 'scaling' && !implied);
    for (const [i, { setting, restriction }] of inOverview.entries())
      if (restriction && !CHANGES_NO_CONCLUSION.includes(restriction))
        expect(name.includes(' variant') ? name : printed[i], setting).toContain(
          { distance: 'instability', quadratics: 'quadratic f' }[restriction as string] ?? restriction,
        );
  });

  it('has the assumption of its rates in its name', () => {
    const rates = cells.filter(({ setting }) => setting !== 'generalization' && setting !== 'scaling').map(readClaim);
    const needsHessian = rates.length > 1 && rates.every(({ assumed }) => assumed.includes('hessian-lipschitz'));
    const needed = needsHessian ? 'Lipschitz Hessian' : undefined;
    expect((surveyRows[row] as MethodRow).assumes, 'Correct `assumes`.').toBe(needed);
  });

  it('names the variant or the further hypothesis of each cell', () => {
    // The word iid says all that there is to say.
    const isRestricted = (cell: GridCell) =>
      (cell.restriction ?? 'iid') !== 'iid' || readClaim(cell).further.length > 0;
    const unnamed = cells.filter((cell) => isRestricted(cell) && !cell.variant).map(({ setting }) => setting);
    expect(unnamed, `${unnamed}: Add a \`variant\`.`).toEqual([]);
  });

  it('leads with a counterexample to its own method', () => {
    const hidden = claims
      .filter(
        ({ order, setting }) => order === 'can fail' && cells.find((cell) => cell.setting === setting)!.order !== order,
      )
      .map(({ id }) => id);
    const expected = BEHIND_A_RATE[row] ?? [];
    expect(hidden, 'Move the counterexample to `cells`, and the rate to `otherTheorems`.').toEqual(expected);
  });

  it('lists each counterexample of the survey that is about its method', () => {
    const failures = listCells().filter(({ order }) => order === 'can fail');
    for (const { theorem, claim, setting } of failures)
      if (isOwnMethod({ method: row, setting, theorem, claim }))
        expect(cells.find((cell) => cell.setting === setting)?.theorem, `${setting}: Add ${theorem}.`).toBe(theorem);
  });

  it('has a cell with the noise that it declares', () => {
    const noises = cells.map((cell) => readClaim(cell).noise);
    expect(noises, 'Correct `noise`.').toContain((surveyRows[row] as MethodRow).noise);
  });
});

// Each of these would be false without its word.
itInSuite.each([
  ['barzilai-borwein', 'strongly-convex', 'gd/barzilai-borwein-quadratic', 'quadratics'],
  ['heavy-ball', 'strongly-convex', 'momentum/nesterov-strongly-convex', 'variant'],
  ['newton', 'convex', 'second-order/cubic-regularization-convex', 'variant'],
  ['sgd', 'pl', 'gd/pl-linear', 'variant'],
  ['gd', 'non-convex', 'gd/pl-linear', 'pl'],
] as const)('finds that %s, %s needs a word for %s', (method, setting, theorem, word) => {
  expect(deriveWord({ method, setting, theorem })).toBe(word);
});
