/**
 * Proposes corrections that change several parts of a statement, or need more of it than the place of the error knows.
 * They are only proposals: `suggest.ts` shows those with which the statement gets past the error.
 */

import type { Suggestion } from '../../../common/edits.ts';
import type { BoundlabError } from '../../../common/errors.ts';
import { replacing, type Source, wholeSpan } from '../../../language/syntax/source.ts';
import type { Rules, TheoremSpec } from '../fields/theoremSpec.ts';
import { sourcesOf } from '../formulas/fieldTexts.ts';
import { withGradientPoint } from './gradientPoints.ts';
import { asNamedAssumption, asSetCurvature } from './namedForms.ts';
import { asOneFunction } from './oneComponent.ts';
import { asSchedule } from './schedules.ts';
import { withoutSupremum } from './suprema.ts';

export function statementCorrections(spec: TheoremSpec<Rules>, error: BoundlabError): Suggestion[] {
  const assumes = sourcesOf(spec.assumes ?? [], 'assumes');
  const where = sourcesOf(Array.isArray(spec.where) ? spec.where : [], 'where');
  const method = sourcesOf([spec.method].flat(), 'method');
  const refused = [...assumes, ...where].filter(({ text }) => text === error.source);
  const ofEntry = (source: Source) =>
    withoutSupremum(source) ?? asNamedAssumption(source) ?? asSetCurvature(source) ?? withRange(source, error);
  return [
    ...refused.map(ofEntry),
    ...withGradientPoint({ text: error.source ?? '', where: error.where }, method),
    ...where.map((source) => asSchedule(source, method, error.source)),
    spec.method ? undefined : asOneFunction([...assumes, ...where, ...sourcesOf([spec.claim], 'claim')]),
  ].filter((suggestion) => suggestion !== undefined);
}

/** A paper leaves out that the i of `g_{t,i}` is any coordinate. */
function withRange(source: Source, { span }: BoundlabError): Suggestion | undefined {
  const isEntry = /[_,[]\{?\s*i\s*[}\]]?$/.test(source.text.slice(span?.from, span?.to).trim());
  return isEntry ? replacing(wholeSpan(source), `${source.text}, i = 1..d`, 'for each coordinate i') : undefined;
}
