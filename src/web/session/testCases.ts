/**
 * Lists the test cases that the page offers for a theorem. A test case is a problem instance, drawn from a family of
 * problems (a scenario), with values for the theorem's parameters. An ablation is the theorem with one assumption
 * removed. testCaseGroup.ts explains the kinds 'fits', 'attains', 'drops' and 'lacks'.
 */

import { BoundlabError, InstanceError, UnsupportedError } from '../../common/errors.js';
import { AXES } from '../../problems/assumption.js';
import { closureOfNames } from '../../problems/facts.js';
import { changedSubject, perClaimChanges } from '../../simulation/applyMutant.js';
import { type Subject, scenarioLabel, type Trial, trialOf } from '../../simulation/experiment.js';
import {
  drawTrial,
  NeverFits,
  type ScenarioCombination,
  scenarioCombinations,
} from '../../simulation/generateTestCase.js';
import { candidates, type Library, requirementsOf, rules } from '../../simulation/registry.js';
import type { Ablation } from '../../simulation/theorem.js';
import { outsideTheorem } from '../../simulation/userTestCase.js';
import { type Series, seriesOf } from '../../api/seriesData.js';
import type { TestCaseGroup } from './testCaseGroup.js';

/** A test case in the page's menu. */
export interface TestCaseOption {
  /** Identifies the test case in a link, such as 'fits convex/huber', 'attains 0' or 'drops 1'. */
  readonly key: `${TestCaseGroup} ${string}`;
  /** For example, 'Huber function of one variable'. */
  readonly description: string;
}

/** A test case with its theorem, which an ablation may have changed. */
export interface OpenedTestCase {
  readonly about: Subject;
  readonly trial: Trial;
  /** The assumption that an ablation removes. */
  readonly drops?: string;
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

  constructor(private readonly about: Subject) {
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
  open(key: string | undefined, seed: number, claim = 0): OpenedTestCase & { readonly testCase: TestCaseOption } {
    const hasKey = (other: Openable): boolean => other.key === key;
    const testCase =
      this.near.find(hasKey) ?? (key?.startsWith('lacks ') ? this.all().find(hasKey) : undefined) ?? this.near[0];
    if (!testCase) throw new InstanceError({ where: this.about.id, problem: 'no scenario satisfies the assumptions' });
    return { ...testCase.open(seed, claim), testCase };
  }

  /**
   * Returns, for each scenario that attains the bound, the longest run to which the claim applies. Limit cases outside
   * the theorem's hypotheses are omitted.
   */
  private attaining(): Openable[] {
    const { about } = this;
    const cases = new Map<string, Trial[]>();
    for (const testCase of about.theorem.tight) {
      const trial = trialOf(about.library, testCase);
      if (outsideTheorem(about, trial) !== undefined) continue;
      const name = scenarioLabel(trial.instance);
      // Custom instances have no scenario name, so each is listed separately.
      const label = trial.instance.own !== undefined && cases.has(name) ? `${name} ${cases.size + 1}` : name;
      cases.set(label, [trial, ...(cases.get(label) ?? [])]);
    }
    const horizon = ({ parameters }: Trial): number => parameters.T ?? 0;
    return [...cases].map(([label, trials]) => {
      const longestFirst = trials.sort((a, b) => horizon(b) - horizon(a));
      return {
        key: `attains ${label}`,
        description: describeInstance(about.library, trials[0].instance),
        open: (_, claim) => ({ about, trial: firstApplicable(about, longestFirst, claim) }),
      };
    });
  }

  private fitting(): Openable[] {
    return scenarioCombinations(this.about).map((setting) => ({
      key: `fits ${setting.name}`,
      description: titles(
        this.about.library,
        setting.parts.map(([, name]) => name),
      ),
      open: (seed) => ({ about: this.about, trial: longTrial(this.about, setting, seed) }),
    }));
  }

  private counterexamples(): Openable[] {
    const { about } = this;
    return about.theorem.ablations.flatMap((example, index) => {
      const trials = [example.on].flat().map((testCase) => trialOf(about.library, testCase));
      if (trials.length === 0) return [];
      const description = `without ${example.drops}`;
      const opened = new Map<number, OpenedTestCase>();
      const open = (_: number, claim: number): OpenedTestCase => {
        const cached = opened.get(claim) ?? { ...whereItFails(about, example, trials, claim), drops: example.drops };
        opened.set(claim, cached);
        return cached;
      };
      return [{ key: `drops ${index}`, description, open }];
    });
  }

  /**
   * Returns the scenarios that lack only assumptions without constants, so that the bound can still be evaluated. A
   * theorem with a custom experiment has none, because its code may rely on the assumptions.
   */
  private lacking(): Openable[] {
    const { about } = this;
    if (about.theorem.observe) return [];
    const [base] = scenarioCombinations(about);
    const [first] = candidates(about.library, about.theorem, `theorem ${about.id}`);
    if (!base || !first) return [];
    const fitting = new Set(first.scenarios.map(([name]) => name));
    const needed = requirementsOf(about.library, about.theorem, `theorem ${about.id}`)
      .filter(({ assumption }) => assumption.axis === first.axis)
      .map(({ requirement }) => requirement);
    return Object.entries(about.library.scenarios).flatMap(([name, scenario]): Openable[] => {
      if (scenario.axis !== first.axis || scenario.demoOnly || fitting.has(name) || scenario.needs.length > 0)
        return [];
      const facts = factNames(about.library, scenario.satisfies);
      const lacks = needed.filter(({ fact }) => !facts.has(fact));
      if (lacks.some(({ symbols }) => symbols.length > 0)) return [];
      const setting: ScenarioCombination = {
        name,
        parts: base.parts.map((part) => (part[0] === first.axis ? [first.axis, name, scenario] : part)),
      };
      if (!canRun(about, setting)) return [];
      return [
        {
          key: `lacks ${name}`,
          description: `without ${lacks.map(({ fact }) => fact).join(', ')}: ${scenario.title}`,
          open: (seed) => ({ about, trial: longTrial(about, setting, seed) }),
        },
      ];
    });
  }
}

/** Returns the first test case to which a claim applies. For a false claim, it is the first that violates it. */
function firstApplicable(about: Subject, trials: readonly Trial[], claim: number): Trial {
  const [first, ...others] = trials;
  if (others.length === 0) return first;
  const isFalse = about.theorem.claims[claim]?.expected === 'violated';
  const applicable = trials.flatMap((trial) => {
    const series = shortSeries(about, trial, claim, 1);
    return series && series.at.length > 0 ? [{ trial, isViolated: series.violated.includes(true) }] : [];
  });
  return (applicable.find(({ isViolated }) => isViolated === isFalse) ?? applicable[0])?.trial ?? first;
}

/** Finds a claim and a test case that an ablation violates, preferring the displayed claim. */
function whereItFails(about: Subject, example: Ablation, trials: readonly Trial[], claim: number): OpenedTestCase {
  const isOther = (one: Ablation): number => Number(one.claim !== claim);
  const each = perClaimChanges(about.theorem, example).toSorted((a, b) => isOther(a) - isOther(b));
  const candidates = each.flatMap((one) => {
    const other = changedSubject(about, one);
    return trials.map((trial) => ({ about: other, trial }));
  });
  const isViolated = (opened: OpenedTestCase): boolean =>
    shortSeries(opened.about, opened.trial, 0, FEW_RUNS)?.violated.includes(true) ?? false;
  return candidates.length === 1 ? candidates[0] : (candidates.find(isViolated) ?? candidates[0]);
}

/** Simulates a claim, or returns undefined if it cannot be evaluated. */
function shortSeries(about: Subject, trial: Trial, claim: number, runs: number): Series | undefined {
  const { id, theorem, library } = about;
  const { instance, parameters: params } = trial;
  try {
    return seriesOf(id, theorem, library, { instance, params, outside: true, claim, runs, shownRuns: 0 });
  } catch (error) {
    if (error instanceof BoundlabError || error instanceof UnsupportedError) return undefined;
    throw error;
  }
}

/** Joins the titles of scenarios, without trivial ones such as "No noise". */
function titles({ scenarios }: Library, names: readonly string[]): string {
  const all = names.flatMap((name) => scenarios[name]?.title ?? []);
  return all.filter((title, i) => i === 0 || !/^no\b/i.test(title)).join(', ') || 'The experiment of the theorem';
}

function describeInstance(library: Library, instance: Trial['instance']): string {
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
function canRun(about: Subject, setting: ScenarioCombination): boolean {
  try {
    const { instance, parameters } = drawTrial(about, setting, 1, 0, undefined, {}, FEW_DRAWS);
    const { id, theorem, library } = about;
    seriesOf(id, theorem, library, { instance, params: parameters, outside: true, runs: 1 });
    return true;
  } catch {
    // Any error is possible outside the assumptions.
    return false;
  }
}

/** Samples a test case with the longest horizon that the theorem's conditions allow. */
function longTrial(about: Subject, setting: ScenarioCombination, seed: number): Trial {
  const [shortest, longest] = about.theorem.horizon;
  // A loosened constant would shift the thresholds that a reader explores with the sliders.
  const exact = { instance: { slack: undefined } };
  try {
    return drawTrial(about, setting, seed, 0, [longest, longest], exact);
  } catch (error) {
    if (!(error instanceof NeverFits)) throw error;
    return drawTrial(about, setting, seed, 0, [shortest, longest], exact);
  }
}
