/** The handbook as a library, and the resolution of a theorem that is given by its id or as an object. */

import { scenarios } from '../../scenarios/index.generated.js';
import { works } from '../../theorems/bibliography.generated.js';
import { book } from '../../theorems/book.js';
import { theorems } from '../../theorems/index.generated.js';
import { surveys } from '../../theorems/surveys.js';
import { DefinitionError } from '../common/errors.js';
import { didYouMean, under } from '../common/suggestions.js';
import { assumptions } from '../library/assumptions/index.generated.js';
import { idOf } from '../library/loadTheorem.js';
import type { Assumption } from '../problems/assumption.js';
import type { Scenario } from '../problems/scenario.js';
import type { ReadingOrder } from '../simulation/readingOrder.js';
import type { Library } from '../simulation/registry.js';
import type { Theorem } from '../simulation/theorem.js';
import { leaves } from './builtinRegistry.js';
import { validateOptions } from './optionFields.js';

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

/** A theorem that the caller has already placed in a library, as the command line does with the user's files. */
export interface LoadedTheorem {
  readonly id: string;
  readonly theorem: Theorem;
  readonly library: Library;
  /** The arguments that select the theorem in suggested commands. */
  readonly called: string;
  /** Whether the theorem comes from the user rather than from the built handbook. */
  readonly isUserTheorem: boolean;
}

/** The first argument of a use case: a handbook id such as 'gd/pl-linear', or a theorem. */
export type TheoremInput = string | Theorem | LoadedTheorem;

/**
 * Validates the options of a use case and resolves its theorem.
 *
 * @param optionNames - The options that the use case accepts, besides the fields of {@link UserDefinitions}.
 * @throws {@link DefinitionError} if the id or an option is unknown, or an option has the wrong type.
 */
export function resolveTheorem(
  input: TheoremInput,
  options: UserDefinitions,
  optionNames: readonly string[],
): LoadedTheorem {
  validateOptions(options, ['file', 'scenarios', 'assumptions', ...optionNames]);
  if (typeof input === 'object' && input !== null && 'isUserTheorem' in input) return input;
  const { file, scenarios, assumptions } = options;
  const { id, leaf, joined, called } = subjectOf(input, { file, scenarios, assumptions });
  return { id, theorem: leaf, library: joined, called: called ?? id, isUserTheorem: called !== undefined };
}

/** A theorem as the engine wants it, with the leaves it may use. */
function subjectOf(
  theorem: string | Theorem,
  own: UserDefinitions,
): { id: string; leaf: Theorem; joined: Library; called?: string } {
  // The prover knows the built-in assumptions by their names.
  const redefined = Object.entries(own.assumptions ?? {}).find(
    ([name, one]) => (under(assumptions, name) ?? one) !== one,
  );
  if (redefined)
    throw new DefinitionError({
      where: 'options.assumptions',
      problem: `"${redefined[0]}" is a built-in name`,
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
