/** Finds the rows of `defaults.ts` that a checked theorem relies on. */

import { append } from '../../../common/arrays.ts';
import { TextPrinter } from '../../../language/print/text.ts';
import type { CheckedTheorem } from '../claims/checkClaims.ts';
import type { Default } from '../fields/defaults.ts';
import { impliedStarts } from '../hypotheses/initialValues.ts';
import { hasOpenHorizon } from './hypotheses.ts';

export function appliedDefaults(context: CheckedTheorem): Default[] {
  const { spec, run, numbers, notation } = context;
  const all = [...spec.defaults, ...numbers.defaults];
  // The initial values of a method of the library are part of its definition.
  if (run && !run.flow && 'statements' in run.spec.method) {
    const claims = context.claims.map(({ checked }) => checked);
    append(
      all,
      impliedStarts(run.method.method.checked!, claims, new TextPrinter(notation), run.spec.method.statements),
    );
  }
  if (spec.isFirstGuessed && run) all.push({ id: 'first index', text: `${notation.counter} >= ${notation.first}` });
  if (hasOpenHorizon(context) && !spec.isHorizonLimited) all.push({ id: 'horizon', text: `${notation.horizon} >= 1` });
  return all;
}
