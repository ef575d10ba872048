/**
 * Everything that is assumed although a theorem does not say it. A default applies only if no hypothesis says
 * otherwise, "Read as" marks it, and a strict theorem may use only those of `OF_CLASSES`. docs/reference/notation.md
 * has the same table.
 */

import { DefinitionError } from '../../../common/errors.ts';

export const DEFAULTS = {
  solution: 'A solution or an optimal value exists if a formula uses it.',
  'feasible set': 'The set of a projection is closed and convex, and contains the initial point.',
  'proximal term': 'The function of a proximal step is closed and convex.',
  sampling: 'A sampled component of a finite sum is drawn uniformly.',
  index: 'An index such as i_k that nothing chooses is drawn uniformly and independently.',
  components: 'Functions f_i are the components of a finite sum, and a distribution of examples is uniform on them.',
  unbiased: 'A gradient with a sample, such as ∇f(x, ξ), is unbiased.',
  'bounded gradient': 'With a projection, a strongly convex function is Lipschitz only on the feasible set.',
  sign: 'A number that is only limited from above is positive, and a count is at least 1.',
  range: 'The constants of a formula lie in the range of its class, which for most means that they are positive.',
  interior: 'If the values of f are Lipschitz on the feasible set, this set has an interior.',
  'asked step size': 'In a question, a step size without conditions is at most 1/L.',
  'standard symbol': 'On the command line, L, mu, G and beta have their usual meaning.',
  'initial value':
    'A point starts at the initial point, and any other variable at 0. Earlier values equal the first one.',
  iterate: 'If a method only updates copies x_i, the iterate is their mean.',
  'first index': 'If no formula has the initial point, its index follows from the sums and the step size.',
  horizon: 'The number of iterations is at least 1.',
} as const;

export type DefaultId = keyof typeof DEFAULTS;

/** One use of a default, with the text that would state it. */
export interface Default {
  readonly id: DefaultId;
  readonly text: string;
  /** Set for an initial value. */
  readonly term?: InitialTerm;
}

/** The y_{i,0} of `y_{i,0} = x_0`. An index that is undefined has all its values. */
export interface InitialTerm {
  readonly name: string;
  readonly indices: readonly (number | undefined)[];
}

export const isOfMethod = ({ id }: Default): boolean =>
  ['initial value', 'iterate', 'first index', 'index'].includes(id);

/** Tests for a default about the problem or the parameters. */
export const isHypothesis = (applied: Default): boolean => !isOfMethod(applied) && applied.id !== 'horizon';

/** These belong to the definition of a class. "Read as" does not state them, and must itself be a strict theorem. */
export const OF_CLASSES: readonly DefaultId[] = ['range', 'interior'];

/** @throws {@link DefinitionError} if there is any other default. */
export function rejectDefaults(applied: readonly Default[], where: string): void {
  const defaults = applied.filter(({ id }) => !OF_CLASSES.includes(id));
  if (defaults.length === 0) return;
  const rules = new Set(defaults.map(({ id }) => DEFAULTS[id]));
  throw new DefinitionError({
    where,
    problem: `the statement is strict, but does not say ${defaults.map(({ text }) => text).join(', ')}`,
    candidates: [
      {
        edits: defaults.map((added) => ({
          kind: 'add',
          field: isOfMethod(added) ? 'method' : 'assumes',
          text: added.text,
        })),
      },
    ],
    advice: `State this, or allow the defaults. ${[...rules].join(' ')}`,
  });
}
