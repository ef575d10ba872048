/**
 * Writes the Lean file for a proved claim. The file imports or contains the prelude, which is our Lean library of
 * definitions, lemmas and tactics in `Boundlab/`.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { soleSymbol } from '../../../language/ir/formula.ts';
import type { Proof } from '../../../model/definitions/proof.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { argumentStability } from '../../../model/library/measures/generalization.ts';
import { readStatement } from '../checker/statement.ts';
import { SOURCES } from './prelude.generated.ts';
import { writeTheorem } from './theorem.ts';

/** The version of Lean that the files are for. */
export const LEAN_VERSION = '4.33';

const OPTIONS = ['unusedVariables', 'unusedSimpArgs', 'unusedSectionVars'].map(
  (linter) => `set_option linter.${linter} false`,
);

const IMPORT = 'import Boundlab\n';

/** The modules in `Boundlab/` that form the prelude. Each imports only earlier ones. */
const MODULES = ['Basic', 'Polynomial', 'Tactics', 'Convexity', 'Sublevel', 'Probability', 'Rules', 'Arithmetic'];

const isImport = (line: string): boolean => line.startsWith('import ');

/** Returns the text of a module without its imports. */
const moduleText = (name: string): string =>
  SOURCES[name]
    .split('\n')
    .filter((line) => !isImport(line))
    .join('\n');

/** Returns the prelude as one text. Compiled, it is the module `Boundlab` that the files import. */
export function preludeText(): string {
  const lines = MODULES.flatMap((name) => SOURCES[name].split('\n'));
  const imports = new Set(lines.filter((line) => isImport(line) && !line.startsWith('import Boundlab.')));
  return [...imports, ...OPTIONS, ...MODULES.map(moduleText)].join('\n');
}

/**
 * Writes a claim of a theorem and its proof as the text of a Lean 4 file that follows the prelude.
 *
 * @param index - The index of the claim, from 0.
 * @param proof - A proof that the checker accepts for all parameter values.
 * @throws {@link UnsupportedError} if the theorem or the proof uses something that the export does not translate.
 */
export function theoremText(id: string, theorem: Theorem, index: number, proof: Proof): string {
  const restricted = theorem.statement.recognitions?.find(({ impliesClassOn }) => impliesClassOn !== 'space');
  if (restricted) throw new UnsupportedError(`the export would assume ${restricted.text} at all points`);
  // The prover restates these claims as bounds on the distance of two runs, and Lean would check only that bound.
  if (theorem.training && soleSymbol(theorem.claims[index].left) !== argumentStability.symbol)
    throw new UnsupportedError('the export does not translate the step from the distance of two runs to their losses');
  const name = `${id.replace(/[«»\n]/g, '')}${index > 0 ? `, claim ${index + 1}` : ''}`;
  const { text, modules } = writeTheorem(name, readStatement(theorem, theorem.claims[index]), proof);
  return [
    `\n/-! Written by boundlab for Lean ${LEAN_VERSION}. Read the statement of the theorem: Lean checks the rest. -/`,
    ...OPTIONS,
    'set_option maxHeartbeats 0\nset_option maxRecDepth 100000',
    ...modules.map(moduleText),
    'namespace Boundlab\nopen Lean.Grind Std Classical\nvariable {R : Type} [Reals R] {E : Type} [Space R E]\n',
    text,
    `end Boundlab\n#print axioms Boundlab.«${name}»\n`,
  ].join('\n');
}

/**
 * Completes a {@link theoremText} to a file, which contains the prelude if it is `standalone` and otherwise imports it.
 */
export const leanFile = (text: string, standalone = false): string => (standalone ? preludeText() : IMPORT) + text;

export const importsPrelude = (file: string): boolean => file.startsWith(IMPORT);
