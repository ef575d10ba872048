/**
 * Reads a statement with some of its formulas as they are written, although they define assumptions of the library.
 *
 * `c*(f(x) - f*) <= |∇f(x)|^2` is read as pl(c/2). A stored proof may cite it as `assumption3(x_k)`, and a stored
 * certificate may have its rows, because the version that wrote them did not recognize it. All these readings have the
 * same meaning, so a proof of one is a proof of the statement.
 */

import { BoundlabError } from '../../../common/errors.ts';
import { namingOnly } from './namedAssumptions.ts';

/** The number of readings doubles with each formula. */
const MAX_FORMULAS = 6;

/** Yields the result of `read` for each nonempty set of formulas without a name. A set that is refused is left out. */
export function* unnamedReadings<T>(read: () => T): Generator<T> {
  const named = new Set<string>();
  namingOnly((formula) => Boolean(named.add(formula)), read);
  const formulas = [...named].slice(0, MAX_FORMULAS);
  for (let set = 1; set < 1 << formulas.length; set++) {
    const unnamed = formulas.filter((_, i) => set & (1 << i));
    try {
      yield namingOnly((formula) => !unnamed.includes(formula), read);
    } catch (error) {
      if (!(error instanceof BoundlabError)) throw error;
    }
  }
}
