/**
 * Lists the test cases that the page offers for a theorem. testCaseGroup.ts explains the kinds 'fits', 'attains',
 * 'drops' and 'lacks'.
 */

import { maxOf } from '../../common/arrays.ts';
import { InstanceError } from '../../common/errors.ts';
import type { Ablation } from '../../model/definitions/theorem.ts';
import { AXES } from '../../model/problems/assumption.ts';
import { closureOfNames } from '../../model/problems/facts.ts';
import { changeTheorem, perClaimChanges } from '../../model/simulation/cases/applyMutant.ts';
import {
  AS_GIVEN,
  AttemptsExhausted,
  drawTestCase,
  type ScenarioCombination,
} from '../../model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../model/simulation/cases/scenarioCombinations.ts';
import { outsideTheorem } from '../../model/simulation/cases/userTestCase.ts';
import { resolveDeclaredCase } from '../../model/simulation/setup/declaredCase.ts';
import { candidates, type Library, requirementsOf, rules } from '../../model/simulation/setup/registry.ts';
import { scenarioLabel, type TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { attempt, simulate } from './simulate.ts';
import type { TestCaseGroup } from './testCaseGroup.ts';

/** A test case in the page's menu. */
export interface TestCaseOption {
  /** Identifies the test case in a link, such as 'fits convex/huber', 'attains 0' or 'drops 1'. */
  readonly key: `${TestCaseGroup} ${string}`;
  /** For example, 'Huber function of one variable'. */
  readonly description: string;
}

/** A test case with its theorem, which an ablation may have changed. */
export interface OpenedTestCase {
  readonly underTest: TheoremUnderTest;
  readonly testCase: TestCase;
  /** What an ablation removes, if no setting of the controls can restore it, as for a part of the method. */
  readonly drops?: string;
  /** Set if the ablation does not concern the displayed claim. */
  readonly isOfOtherClaim?: boolean;
}

interface Openable extends TestCaseOption {
  /** @param claim - The index of the displayed claim, which should apply to the test case. */
  open(seed: number, claim: number): OpenedTestCase;
}

/** The number of runs that decide whether a stochastic claim fails on a test case. */
const FEW_RUNS = 20;
/**
 * How often a scenario that lacks an assumption is sampled to satisfy the other hypotheses. It is small because the
 * page waits.
 */
const FEW_DRAWS = 5;

/**
 * The test cases of a theorem: instances that attain its bound, scenarios that satisfy its assumptions, the
 * counterexamples of its ablations, and scenarios that lack an assumption but can be run.
 */
export class TestCaseChoices {
  private readonly near: readonly Openable[];
  /** The test cases that lack an assumption. They are computed on demand, since each takes a run. */
  private far: readonly Openable[] | undefined;
  readonly underTest: TheoremUnderTest;

  constructor(underTest: TheoremUnderTest) {
    this.underTest = underTest;
    this.near = [...this.attaining(), ...this.fitting(), ...this.counterexamples()];
  }

  /** @param isBrief - Omits the test cases that lack an assumption, unless they have been computed. */
  list(isBrief = false): TestCaseOption[] {
    return (isBrief && !this.far ? this.near : this.all()).map(({ key, description }) => ({ key, description }));
  }

  private all(): readonly Openable[] {
    this.far ??= this.lacking();
    return [...this.near, ...this.far];
  }

  /** Opens a test case by its key. A missing or unknown key opens the first. */
  open(key: string | undefined, seed: number, claim = 0): OpenedTestCase & { readonly option: TestCaseOption } {
    const hasKey = (other: Openable): boolean => other.key === key;
    const option =
      this.near.find(hasKey) ?? (key?.startsWith('lacks ') ? this.all().find(hasKey) : undefined) ?? this.near[0];
    if (!option)
      throw new InstanceError({ where: this.underTest.id, problem: 'no scenario satisfies the assumptions' });
    return { ...option.open(seed, claim), option };
  }

  /**
   * Returns, for each scenario that attains the bound, the longest run to which the claim applies. Limit cases outside
   * the theorem's hypotheses are omitted.
   */
  private attaining(): Openable[] {
    const { underTest } = this;
    const cases = new Map<string, TestCase[]>();
    for (const declaredCase of underTest.theorem.tight) {
      const testCase = resolveDeclaredCase(underTest, declaredCase);
      if (outsideTheorem(underTest, testCase) !== undefined) continue;
      const name = scenarioLabel(testCase.instance);
      // Custom instances have no scenario name, so each is listed separately.
      const label = testCase.instance.own !== undefined && cases.has(name) ? `${name} ${cases.size + 1}` : name;
      cases.set(label, [testCase, ...(cases.get(label) ?? [])]);
    }
    const horizon = ({ parameters }: TestCase): number => parameters.T ?? 0;
    return [...cases].map(([label, testCases]) => {
      const longestFirst = testCases.sort((a, b) => horizon(b) - horizon(a));
      return {
        key: `attains ${label}`,
        description: describeInstance(underTest.library, testCases[0].instance) ?? 'chosen by hand',
        open: (_, claim) => ({ underTest, testCase: firstApplicable(underTest, longestFirst, claim) }),
      };
    });
  }

  private fitting(): Openable[] {
    return scenarioCombinations(this.underTest).map((setting) => ({
      key: `fits ${setting.name}`,
      description:
        titles(
          this.underTest.library,
          setting.parts.map(([, name]) => name),
        ) ?? 'drawn at random',
      open: (seed) => ({ underTest: this.underTest, testCase: longTestCase(this.underTest, setting, seed) }),
    }));
  }

  private counterexamples(): Openable[] {
    const { underTest } = this;
    return underTest.theorem.ablations.flatMap((example, index) => {
      const testCases = [example.on].flat().map((declaredCase) => resolveDeclaredCase(underTest, declaredCase));
      if (testCases.length === 0) return [];
      const description = `without ${example.drops}`;
      const opened = new Map<number, OpenedTestCase>();
      const open = (_: number, claim: number): OpenedTestCase => {
        return opened.getOrInsertComputed(claim, () => {
          const found = whereItFails(underTest, example, testCases, claim);
          return { ...found, drops: onlySetsValues(example, found) ? undefined : example.drops };
        });
      };
      return [{ key: `drops ${index}`, description, open }];
    });
  }

  /**
   * Returns the scenarios that lack only assumptions without constants, so that the bound can still be evaluated. A
   * theorem with a custom computation has none, because its code may rely on the assumptions.
   */
  private lacking(): Openable[] {
    const { underTest } = this;
    if (underTest.theorem.computation) return [];
    const [base] = scenarioCombinations(underTest);
    const [first] = candidates(underTest.library, underTest.theorem, `theorem ${underTest.id}`);
    if (!base || !first) return [];
    const fitting = new Set(first.scenarios.map(([name]) => name));
    const needed = requirementsOf(underTest.library, underTest.theorem, `theorem ${underTest.id}`)
      .filter(({ assumption }) => assumption.axis === first.axis)
      .map(({ requirement }) => requirement);
    return Object.entries(underTest.library.scenarios).flatMap(([name, scenario]): Openable[] => {
      if (scenario.axis !== first.axis || scenario.experimentOnly || fitting.has(name) || scenario.needs.length > 0)
        return [];
      const facts = factNames(underTest.library, scenario.properties);
      const lacks = needed.filter(({ fact }) => !facts.has(fact));
      if (lacks.length === 0 || lacks.some(({ symbols }) => symbols.length > 0)) return [];
      const setting: ScenarioCombination = {
        name,
        parts: base.parts.map((part) => (part[0] === first.axis ? [first.axis, name, scenario] : part)),
      };
      if (!canRun(underTest, setting)) return [];
      return [
        {
          key: `lacks ${name}`,
          description: `without ${lacks.map(({ fact }) => fact).join(', ')}: ${scenario.title}`,
          open: (seed) => ({ underTest, testCase: longTestCase(underTest, setting, seed) }),
        },
      ];
    });
  }
}

/** Tests whether an ablation keeps the statement, and leaves the theorem by values that the hypotheses detect. */
function onlySetsValues(ablation: Ablation, { underTest, testCase }: OpenedTestCase): boolean {
  const { factor, left, is, right, when, quantifier, method, with: values, parameters = {}, observe } = ablation;
  const changes = [factor, left, is, right, when, quantifier, method, values, observe, ...Object.values(parameters)];
  return changes.every((change) => change === undefined) && outsideTheorem(underTest, testCase) !== undefined;
}

/** Returns the first test case to which a claim applies. For a false claim, it is the first that violates it. */
function firstApplicable(underTest: TheoremUnderTest, testCases: readonly TestCase[], claim: number): TestCase {
  const [first, ...others] = testCases;
  if (others.length === 0) return first;
  const isFalse = underTest.theorem.claims[claim]?.expected === 'violated';
  const applicable = testCases.flatMap((testCase) => {
    const series = shortSeries(underTest, testCase, claim, 1);
    return series && series.at.length > 0 ? [{ testCase, isViolated: series.violated.includes(true) }] : [];
  });
  return (applicable.find(({ isViolated }) => isViolated === isFalse) ?? applicable[0])?.testCase ?? first;
}

/** Finds a claim and a test case that an ablation violates, preferring the displayed claim. */
function whereItFails(
  underTest: TheoremUnderTest,
  example: Ablation,
  testCases: readonly TestCase[],
  claim: number,
): OpenedTestCase {
  const isOther = (ablation: Ablation): number => Number(ablation.claim !== claim);
  const each = perClaimChanges(underTest.theorem, example).toSorted((a, b) => isOther(a) - isOther(b));
  const candidates = each.flatMap((change) => {
    const other = changeTheorem(underTest, change);
    return testCases.map((testCase) => ({ underTest: other, testCase, isOfOtherClaim: isOther(change) > 0 }));
  });
  if (candidates.length === 1) return candidates[0];
  // In a few runs an excess is often not significant, so the largest ratio decides if none is.
  const ratios: number[] = [];
  for (const opened of candidates) {
    const series = shortSeries(opened.underTest, opened.testCase, 0, FEW_RUNS);
    if (series?.violated.includes(true)) return opened;
    ratios.push(Math.max(0, maxOf(series?.ratio.filter((ratio) => ratio > 0) ?? [])));
  }
  return candidates[ratios.indexOf(maxOf(ratios))];
}

const shortSeries = (underTest: TheoremUnderTest, testCase: TestCase, claim: number, runs: number) =>
  attempt(() => simulate(underTest, testCase, { claim, runs, shownRuns: 0 }));

/** Joins the titles of scenarios, without "No noise" and "No compression". A computation has no scenarios. */
function titles({ scenarios }: Library, names: readonly string[]): string | undefined {
  const shown = names.flatMap((name) => scenarios[name] ?? []).filter(({ idle, axis }) => !idle || axis === 'network');
  return shown.length > 0 ? shown.map(({ title }) => title).join(', ') : undefined;
}

function describeInstance(library: Library, instance: TestCase['instance']): string | undefined {
  return titles(
    library,
    AXES.flatMap((axis) => instance[axis]?.scenario ?? []),
  );
}

function factNames(library: Library, satisfies: readonly string[]): ReadonlySet<string> {
  return closureOfNames(satisfies, rules(library));
}

/**
 * Tests whether a theorem can be run on scenarios that lack its assumptions. A constant or an oracle may be missing.
 */
function canRun(underTest: TheoremUnderTest, setting: ScenarioCombination): boolean {
  try {
    simulate(underTest, drawTestCase(underTest, setting, 1, 0, undefined, {}, FEW_DRAWS), { runs: 1 });
    return true;
  } catch {
    // Any error is possible outside the assumptions.
    return false;
  }
}

/** Samples a test case with the longest horizon that the theorem's conditions allow. */
function longTestCase(underTest: TheoremUnderTest, setting: ScenarioCombination, seed: number): TestCase {
  const [shortest, longest] = underTest.theorem.horizon;
  // A loosened constant would shift the thresholds that a reader explores with the sliders.
  const exact = { instance: AS_GIVEN };
  try {
    return drawTestCase(underTest, setting, seed, 0, [longest, longest], exact);
  } catch (error) {
    if (!(error instanceof AttemptsExhausted)) throw error;
    return drawTestCase(underTest, setting, seed, 0, [shortest, longest], exact);
  }
}
