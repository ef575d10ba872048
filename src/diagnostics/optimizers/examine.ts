import { changesOf, type LineChange, lineText } from './changes.js';
import { type ObservedRun, ROUNDING } from './firstMismatch.js';
import { spacingOf } from './floatPrecision.js';
import { type Identity, identify } from './identify.js';
import type { RunWeights } from './openRun.js';
import { LONG_RUN, PROBES, UNROUND } from './probes.js';
import type { OutsideProgram } from './program.js';
import { changeOfRates } from './rates.js';
import { namedOptimizer, paperOf } from './referenceUpdateRules.js';
import { coarseness, misbehaviour, moods } from './robustnessChecks.js';
import { type SmallestRun, smallestRun } from './shrink.js';

/** What somebody wants to know of an optimizer. */
export interface OptimizerQuestion {
  /** What it is called: its expression, or the command that starts it. */
  readonly optimizer: string;
  /** The name of the optimizer that it should be. */
  readonly as?: string;
  /** Settings that it was told. */
  readonly settings: Readonly<Record<string, number>>;
  /** The rates that its steps should have. */
  readonly schedule?: readonly number[];
}

/** What an optimizer did: enough to judge it again without it. */
export interface OptimizerRecording extends OptimizerQuestion {
  readonly schema: 'boundlab/recording@1';
  /** With which versions: 'torch 2.10.0'. */
  readonly library?: string;
  /** Weights after the first steps of each of the runs that every optimizer is asked for. */
  readonly weights: readonly RunWeights[];
  /** Relative spacing of weights that are no doubles. */
  readonly spacing?: number;
  readonly complaints: readonly string[];
}

/** The result of testing an optimizer. */
export interface OptimizerVerdict {
  readonly schema: 'boundlab/optimizer@2';
  readonly optimizer: string;
  /** Whether its updates match the expected optimizer, or any known optimizer if none was named. */
  readonly verdict: 'same' | 'differs' | 'unknown';
  readonly expectedOptimizer?: string;
  /** The name of the closest known optimizer; `title` and `source` describe it. */
  readonly identifiedAs?: string;
  readonly title?: string;
  readonly source?: string;
  /** The hyperparameters, both given and inferred. */
  readonly settings: Readonly<Record<string, number>>;
  /** The names of the inferred hyperparameters that differ from the paper's defaults. */
  readonly own: readonly string[];
  /** The lines of the update rule, if it was identified. */
  readonly updateRule: readonly string[];
  /** The lines that differ from the paper. Empty for `differs` if no small edit explains the updates. */
  readonly changes: readonly LineChange[];
  /** A minimal input on which the updates differ. */
  readonly counterexample?: SmallestRun;
  /** The learning rate of each step, if it changes or is expected to. */
  readonly rates?: readonly number[];
  /** Defects that no optimizer should have, such as irreproducible updates. */
  readonly diagnostics: readonly string[];
  /** The number of steps that were compared. */
  readonly steps: number;
  /** Whether the updates agree only to single precision. */
  readonly isFloat32: boolean;
}

/** Steps of each run that a recording keeps. */
const KEPT = 12;

/** Asks an optimizer what it does, and finds out what that is. */
export async function examine(
  program: OutsideProgram,
  question: OptimizerQuestion,
): Promise<{ verdict: OptimizerVerdict; recording: OptimizerRecording }> {
  // A name that nobody knows is told before anything starts to work.
  if (question.as !== undefined) namedOptimizer(question.as);
  const weights = await program.run(PROBES);
  // What isn't the same twice can't be held against anything.
  const unround = (await program.run([UNROUND])).flat(2);
  const odd = [...(await moods(program)), ...coarseness(unround)];
  const spacing = spacingOf(unround) > ROUNDING ? spacingOf(unround) : undefined;
  const seen = odd.length > 0 ? [] : PROBES.map((run, i) => ({ run, weights: weights[i], spacing }));
  const identity = identified(question, seen);
  const text = identity.changed ?? identity.paper;
  const complaints = odd.length > 0 || !text ? odd : await misbehaviour(program, text);
  const kept = seen.map((one) => one.weights.slice(0, KEPT));
  const library = await program.adapter?.library();
  return {
    verdict: verdictOf(question, seen, identity, complaints),
    recording: { schema: 'boundlab/recording@1', ...question, library, weights: kept, spacing, complaints },
  };
}

/** Judges an optimizer by what it did when it was recorded. */
export function examineRecording({
  weights: all,
  spacing,
  complaints,
  ...question
}: OptimizerRecording): OptimizerVerdict {
  const seen = all.map((weights, i) => ({
    run: { ...PROBES[i], gradients: PROBES[i].gradients.slice(0, weights.length) },
    spacing,
    // JSON has null for what is no number.
    weights: weights.map((x) => x.map((xi) => xi ?? Number.NaN)),
  }));
  return verdictOf(question, seen, identified(question, seen), complaints);
}

const identified = ({ settings, as, schedule }: OptimizerQuestion, seen: readonly ObservedRun[]): Identity =>
  seen.length > 0 ? identify(seen, settings, as, schedule !== undefined || 'T' in settings) : { tolerance: ROUNDING };

function verdictOf(
  { optimizer, as, settings: given, schedule }: OptimizerQuestion,
  seen: readonly ObservedRun[],
  { id, paper, changed, isUnexplained = false, tolerance }: Identity,
  complaints: readonly string[],
): OptimizerVerdict {
  const text = isUnexplained ? undefined : (changed ?? paper);
  const rates = text?.rates?.(text, seen[LONG_RUN].weights.length);
  const changes = [
    ...(paper && changed ? changesOf(paper, changed) : []),
    ...(rates ? changeOfRates(rates, schedule ?? paper!.settings.lr) : []),
  ];
  const isSame = id !== undefined && changes.length === 0 && !isUnexplained && (as === undefined || id === as);
  const named = as === undefined || as === id ? paper : paper && paperOf(as, { ...paper.settings, ...given });
  const should = named && { ...named, rates: schedule && (() => schedule) };
  const { title, source, settings: usual } = id === undefined ? { settings: {} } : namedOptimizer(id);
  return {
    schema: 'boundlab/optimizer@2',
    optimizer,
    verdict: isSame ? 'same' : id !== undefined || seen.length === 0 ? 'differs' : 'unknown',
    ...{ expectedOptimizer: as, identifiedAs: id, title, source },
    settings: (text ?? paper)?.settings ?? given,
    own: Object.keys(usual).filter((name) => !(name in given) && paper!.settings[name] !== usual[name as never]),
    updateRule: (text?.lines ?? []).map(lineText),
    changes,
    rates,
    counterexample: isSame || !should ? undefined : smallestRun(should, seen),
    diagnostics: complaints,
    steps: seen.reduce((sum, { weights }) => sum + weights.length, 0),
    isFloat32: tolerance !== ROUNDING,
  };
}
