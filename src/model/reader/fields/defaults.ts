/**
 * Everything that is assumed although a theorem does not say it. A default applies only if no hypothesis says
 * otherwise, "Read as" marks it, and a strict theorem may use none. docs/reference/notation.md has the same table.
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

/** @throws {@link DefinitionError} if there is any default. */
export function rejectDefaults(defaults: readonly Default[], where: string): void {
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
