/**
 * The result of testing an optimizer's implementation against the published update rules, and how it follows from the
 * rule that was identified (identify.ts, identifyMatrix.ts). There, `paper` is the published rule, and `changed` is the
 * edited rule that reproduces the observed weights.
 */

import { ownValue } from '../../common/suggestions.js';
import { changesOf, type LineChange } from './changes.js';
import { type ObservedRun, ROUNDING } from './firstMismatch.js';
import type { Identity } from './identify.js';
import { MATRIX_PROBES, type MatrixIdentity } from './identifyMatrix.js';
import { OPTIMIZERS } from './optimizers.js';
import { LONG_RUN } from './probes.js';
import { changeOfRates } from './rates.js';
import { namedOptimizer, paperOf } from './referenceUpdateRules.js';
import { lineText } from './ruleLines.js';
import { type SmallestRun, smallestRun } from './shrink.js';

type Settings = Readonly<Record<string, number>>;

/** What the user asks: which implementation is tested, and what it is expected to do. */
export interface OptimizerQuestion {
  /** The expression, command or module path. */
  readonly optimizer: string;
  /** The name of the expected optimizer. */
  readonly as?: string;
  /** The hyperparameters that the implementation was given. */
  readonly settings: Settings;
  /** The expected learning rate of each step. */
  readonly schedule?: readonly number[];
}

/** The result of testing an optimizer. */
export interface OptimizerVerdict {
  readonly schema: 'boundlab/optimizer@2';
  readonly optimizer: string;
  /** Whether its updates match the expected optimizer, or any known optimizer if none was named. See also `diagnostics`. */
  readonly verdict: 'same' | 'differs' | 'unknown';
  readonly expectedOptimizer?: string;
  /** The name of the closest known optimizer; `title` and `source` describe it. */
  readonly identifiedAs?: string;
  readonly title?: string;
  readonly source?: string;
  /** The hyperparameters, both given and inferred. */
  readonly settings: Readonly<Record<string, number>>;
  /** The names of the inferred hyperparameters that differ from the paper's defaults. */
  readonly nonDefaultSettings: readonly string[];
  /** The lines of the update rule, if it was identified. */
  readonly updateRule: readonly string[];
  /** The lines that differ from the paper. Empty for `differs` if no small edit explains the updates. */
  readonly changes: readonly LineChange[];
  /** The name of the optimizer whose paper `changes` refers to, if it is not `identifiedAs`. */
  readonly changedFrom?: string;
  /** A minimal input on which the updates differ. */
  readonly counterexample?: SmallestRun;
  /** The learning rate of each step, if it changes or is expected to. */
  readonly rates?: readonly number[];
  /** Present if the optimizer was compared with the methods on matrices. */
  readonly matrix?: {
    /** The choices of the matching variant, such as 'Nesterov momentum'. */
    readonly features: readonly string[];
    /** The root mean square of the relative errors of the updates, for the matching or the closest variant. */
    readonly error?: number;
    /** Whether the update is computed in bfloat16. */
    readonly isBfloat16: boolean;
  };
  /** Defects that no optimizer should have, such as ignoring the options of a parameter group. Each fails the test. */
  readonly diagnostics: readonly string[];
  /** The names of the robustness checks that ran and passed. */
  readonly passedChecks: readonly string[];
  /** The number of steps that were compared. */
  readonly steps: number;
  /** Whether the updates agree only to single precision. */
  readonly isFloat32: boolean;
}

/** A verdict without the results of the robustness checks. */
export type UpdateVerdict = Omit<OptimizerVerdict, 'diagnostics' | 'passedChecks'>;

/** The fields that follow from the name and the hyperparameters of the identified optimizer. */
function describe({ optimizer, as, settings: given }: OptimizerQuestion, id?: string, settings: Settings = given) {
  const { title, source, settings: defaults = {} } = id === undefined ? {} : namedOptimizer(id);
  const nonDefaultSettings = Object.entries(defaults).flatMap(([name, value]) =>
    name in given || settings[name] === value ? [] : name,
  );
  return {
    schema: 'boundlab/optimizer@2',
    optimizer,
    expectedOptimizer: as,
    identifiedAs: id,
    title,
    source,
    settings,
    nonDefaultSettings,
  } as const;
}

/** The verdict for an optimizer that cannot be compared with anything. */
export const untestableVerdict = (question: OptimizerQuestion): UpdateVerdict => ({
  ...describe(question),
  verdict: 'differs',
  updateRule: [],
  changes: [],
  steps: 0,
  isFloat32: false,
});

export function vectorVerdict(
  question: OptimizerQuestion,
  runs: readonly ObservedRun[],
  identity: Identity,
): UpdateVerdict {
  const { as, settings: given, schedule } = question;
  const { id, paper, changed, bug, isUnexplained = false, tolerance } = identity;
  const rule = isUnexplained ? undefined : (changed ?? paper);
  const rates = rule?.rates?.(rule, runs[LONG_RUN].weights.length);
  const edit = bug ?? identity;
  const changes = [
    ...(edit.paper && edit.changed ? changesOf(edit.paper, edit.changed) : []),
    ...(rates ? changeOfRates(rates, schedule ?? paper!.settings.lr) : []),
  ];
  const isExpected = as === undefined || as === id;
  const isSame = id !== undefined && changes.length === 0 && !isUnexplained && isExpected;
  const expected = isExpected
    ? paper
    : paper && ownValue(OPTIMIZERS, as) && paperOf(as, { ...paper.settings, ...given });
  return {
    ...describe(question, id, paper?.settings),
    verdict: isSame ? 'same' : id === undefined ? 'unknown' : 'differs',
    settings: (rule ?? paper)?.settings ?? given,
    updateRule: (rule?.lines ?? []).map(lineText),
    changes,
    changedFrom: bug?.id,
    rates,
    counterexample:
      isSame || !expected ? undefined : smallestRun({ ...expected, rates: schedule && (() => schedule) }, runs),
    steps: runs.reduce((sum, { weights }) => sum + weights.length, 0),
    isFloat32: tolerance !== ROUNDING,
  };
}

export function matrixVerdict(
  question: OptimizerQuestion,
  { match, closest, isBfloat16 }: MatrixIdentity,
  isFloat32: boolean,
): UpdateVerdict {
  const { as } = question;
  const id = match?.id ?? as;
  const isSame = match !== undefined && (as === undefined || as === id);
  const settings = match?.settings ?? {
    ...(id === undefined ? {} : namedOptimizer(id).settings),
    ...question.settings,
  };
  return {
    ...describe(question, id, settings),
    verdict: isSame ? 'same' : id === undefined ? 'unknown' : 'differs',
    updateRule: match?.variant.updateRule ?? [],
    changes: [],
    matrix: { features: match?.variant.features ?? [], error: (match ?? closest)?.error, isBfloat16 },
    steps: MATRIX_PROBES.reduce((sum, { gradients }) => sum + gradients.length, 0),
    isFloat32,
  };
}
