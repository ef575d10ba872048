import { scenarios } from '../../scenarios/index.generated.js';
import { works } from '../../theorems/bibliography.generated.js';
import { book } from '../../theorems/book.js';
import { theorems } from '../../theorems/index.generated.js';
import { surveys } from '../../theorems/surveys.js';
import { DefinitionError } from '../common/errors.js';
import { didYouMean, under } from '../common/suggestions.js';
import { checkFields } from '../common/validateFields.js';
import { assumptions } from '../library/assumptions/index.generated.js';
import { idOf } from '../library/loadTheorem.js';
import type { WorstCaseQuery } from '../pep/query/query.js';
import { type WorstCase, type WorstCaseOptions, worstCase as worstCaseIn } from '../pep/worstCase.js';
import type { Assumption } from '../problems/assumption.js';
import type { Scenario } from '../problems/scenario.js';
import { subject } from '../simulation/experiment.js';
import type { ReadingOrder } from '../simulation/readingOrder.js';
import type { Library } from '../simulation/registry.js';
import type { Theorem } from '../simulation/theorem.js';
import { type CheckOptions, check as checkIn } from '../testing/check.js';
import { type Replay, type ReplayOptions, replay as replayIn, replayInputs } from '../testing/replay.js';
import type { Counterexample, Verdict } from '../testing/verdict.js';
import { leaves } from './builtinRegistry.js';
import { engines } from './engines.js';
import { OPTION_FIELDS } from './optionFields.js';
import { type RunOptions, type RunTable, simulate, tableOf } from './run.js';
import { type Scan, type ScanOptions, scanOf } from './scan.js';
import { type Series, type SeriesOptions, seriesOf } from './series.js';

/** All leaves of the handbook, as the engine wants them. */
export const library: Library = { ...leaves, works, book };

/** Orders in which to read: that of the book, and of surveys by the keys of their works. */
export const readingOrders: Readonly<Record<string, ReadingOrder>> = { book, ...surveys };

/** What a theorem of one's own brings along. */
export interface UserDefinitions {
  /** Its file, such as './my-bound.ts': then suggested commands name it, and runs are those of `boundlab check` on it. */
  readonly file?: string;
  readonly scenarios?: Readonly<Record<string, Scenario>>;
  readonly assumptions?: Readonly<Record<string, Assumption>>;
}

/** Judges a theorem of the handbook by its id, or one's own, on all scenarios that fit it. */
export function check(theorem: string | Theorem, options: CheckOptions & UserDefinitions = {}): Verdict {
  const { id, leaf, joined, called } = subjectOf(theorem, options);
  return checkIn(id, leaf, joined, {
    called,
    isNew: called !== undefined,
    ...engines,
    ...options,
  });
}

/**
 * Recomputes one comparison, in float64 and with 60 digits.
 *
 * @param testCase - The `counterexample` of a verdict, or an instance with its parameters.
 * @example replay(myTheorem, check(myTheorem).counterexample!)
 */
export function replay(
  theorem: string | Theorem,
  testCase: (ReplayOptions | Counterexample) & UserDefinitions,
): Replay {
  const { file, scenarios, assumptions } = testCase ?? {};
  const isCounterexample = (testCase as Partial<Counterexample> | undefined)?.measured !== undefined;
  const options = isCounterexample
    ? { ...replayInputs(testCase as Counterexample), file, scenarios, assumptions }
    : (testCase as ReplayOptions & UserDefinitions);
  const { id, leaf, joined } = subjectOf(theorem, options);
  return replayIn(id, leaf, joined, options);
}

/** Simulates a theorem at one point, row by row. */
export function run(theorem: string | Theorem, options: RunOptions & UserDefinitions = {}): RunTable {
  const { id, leaf, joined } = subjectOf(theorem, options);
  return tableOf(simulate(id, leaf, joined, options));
}

/** Both sides of one claim along a run, for a plot: single runs, mean or worst of them, and the bound. */
export function series(theorem: string | Theorem, options: SeriesOptions & UserDefinitions = {}): Series {
  const { id, leaf, joined } = subjectOf(theorem, options);
  return seriesOf(id, leaf, joined, options);
}

/** The largest measured/bound over a grid of two symbols, such as the step size and the condition number. */
export function scan(theorem: string | Theorem, options: ScanOptions & UserDefinitions): Scan {
  const { id, leaf, joined } = subjectOf(theorem, options);
  return scanOf(id, leaf, joined, options);
}

/** The exact worst case of a claim over its whole class of functions, with a function that attains it unless `valueOnly`. */
export function worstCase(
  theorem: string | Theorem,
  question: WorstCaseQuery & WorstCaseOptions & UserDefinitions & { readonly valueOnly?: boolean },
): WorstCase {
  const { id, leaf, joined, called } = subjectOf(theorem, question);
  const { valueOnly, accuracy, lowDimension } = question;
  return worstCaseIn(subject(id, leaf, joined), question, { construct: !valueOnly, called, accuracy, lowDimension });
}

/** A theorem as the engine wants it, with the leaves it may use. */
export function subjectOf(
  theorem: string | Theorem,
  own: UserDefinitions,
): { id: string; leaf: Theorem; joined: Library; called?: string } {
  checkFields(own, OPTION_FIELDS, 'options', 'an object of options');
  // The prover knows the built-in assumptions by their names.
  const redefined = Object.entries(own.assumptions ?? {}).find(
    ([name, one]) => (under(assumptions, name) ?? one) !== one,
  );
  if (redefined)
    throw new DefinitionError({
      where: 'options.assumptions',
      expected: 'a name that is not built in',
      received: `"${redefined[0]}"`,
      advice: 'Choose another name for the assumption.',
    });
  const joined: Library = {
    theorems,
    scenarios: { ...scenarios, ...own.scenarios },
    assumptions: own.assumptions ? { ...assumptions, ...own.assumptions } : assumptions,
    works,
  };
  if (typeof theorem !== 'string') return { leaf: theorem, joined, ...named(theorem, own) };
  const leaf = under(theorems, theorem);
  if (leaf) return { id: theorem, leaf, joined };
  throw new DefinitionError({
    where: 'boundlab',
    expected: 'a theorem, or the id of one in the handbook',
    received: `"${theorem}"`,
    advice: didYouMean(theorem, Object.keys(theorems)),
  });
}

/** The id and the name in suggested commands: of the handbook, of the file, or made of the title. */
function named(theorem: Theorem, { file }: UserDefinitions): { id: string; called?: string } {
  const known = idOf(theorem);
  if (known !== undefined) return { id: known };
  if (file !== undefined) return { id: fileId(file), called: file };
  const id =
    theorem.title
      .toLowerCase()
      .match(/[a-z0-9]+/g)
      ?.join('-') ?? 'theorem';
  return { id, called: 'FILE.ts' };
}

/** 'my-bound' of './mine/my-bound.ts', 'other' of './my-bound.ts#other': the id the command line gives. */
function fileId(file: string): string {
  const [path, one] = file.split('#');
  return one ?? path.replace(/^.*\//, '').replace(/\.\w+$/, '');
}
