/** Reads the form of the Ask page as a theorem, and finds the field that an error is about. */

import { builtinRegistry } from '../../api/builtinRegistry.ts';
import { formatTheoremFile, theoremFromJson, UNTITLED_ID } from '../../api/theoremJson.ts';
import { BoundlabError, type UnsupportedError } from '../../common/errors.ts';
import { splitFormulas } from '../../language/syntax/pasted.ts';
import type { Proof } from '../../model/definitions/proof.ts';
import type { LoadedTheorem } from '../../model/simulation/setup/registry.ts';
import { requirementsOf } from '../../model/simulation/setup/registry.ts';
import { theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { FIELDS, type FormError, type TheoremForm } from './askProtocol.ts';

/**
 * Returns the theorem of a form, and the same as the source code of a file.
 *
 * @throws {@link BoundlabError} if a field is invalid.
 */
export function readForm(form: TheoremForm, proof?: Proof): { loaded: LoadedTheorem; file: string } {
  const json = {
    assumes: splitFormulas(form.assumes),
    method: form.method,
    where: splitFormulas(form.where),
    claim: form.claim.trim(),
    ...(proof && { proof }),
  };
  const theorem = theoremFromJson(json);
  // This assigns an unknown assumption to its field.
  requirementsOf(builtinRegistry, theorem, 'assumes');
  const underTest = theoremUnderTest(UNTITLED_ID, theorem, builtinRegistry);
  return {
    loaded: { ...underTest, displayName: `${UNTITLED_ID}.ts`, isUserTheorem: true },
    file: formatTheoremFile(json),
  };
}

/** Assigns an error to the only field that contains its text, or else to the field that it names. */
export function formError(error: BoundlabError | UnsupportedError, form: TheoremForm): FormError {
  if (!(error instanceof BoundlabError)) return { problem: `not supported: ${error.message}` };
  const { where, problem, advice, suggestions, source, span, reference } = error;
  const path = where.split(', ').at(-1)!;
  const named = FIELDS.find((field) => path.startsWith(field));
  const containing = source ? FIELDS.filter((field) => form[field].includes(source)) : [];
  const field = containing.length === 1 ? containing[0] : named;
  const otherErrors = error.otherErrors.map((other) => formError(other, form));
  return { field, problem, advice, suggestions, source, span, reference, otherErrors };
}
