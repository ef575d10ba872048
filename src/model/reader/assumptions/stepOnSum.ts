/** Rejects a proximal step on f alone that the engines could only take on f + h, or over the feasible set. */

import type { Expr } from '../../../language/ir/nodes.ts';
import { hiddenProximalSteps } from '../../../language/ir/rewrites.ts';
import { isQuery, subexpressions } from '../../../language/ir/traverse.ts';
import { fail, replacing } from '../../../language/syntax/source.ts';
import { tokenize } from '../../../language/syntax/tokenStream.ts';
import { formulasOf, partsOfKind } from '../../definitions/parts.ts';
import { allClaims, type Theorem } from '../../definitions/theorem.ts';
import { consequencesOf } from './assumptions.ts';
import { SET_ASSUMPTIONS } from './implied.ts';

const isStepOnObjectiveAlone = (part: Expr): boolean =>
  isQuery(part, 'prox') && part.of!.role === 'objective' && part.indexCount === 0 && !part.of!.plus;

/** @throws {@link FormulaError} at such a step, with the step on the sum as its correction. */
export function expectSumWritten(theorem: Theorem): void {
  const assumed = [...theorem.assumptions, ...theorem.claims.flatMap(({ assumes }) => assumes)];
  const facts = consequencesOf(assumed.map(({ property }) => ({ name: property, constants: [] })));
  const hasSet = SET_ASSUMPTIONS.some((name) => facts.has(name));
  if (!hasSet && !facts.has('composite')) return;
  const parts = allClaims(theorem).flatMap((claim) => theorem.parts(claim));
  const formulas = parts.flatMap(formulasOf);
  const lines = partsOfKind(parts, 'step').map(({ statement }) => statement);
  const written = formulas.flatMap((formula) => subexpressions(formula));
  const step = [...written, ...hiddenProximalSteps(formulas, lines)].find(isStepOnObjectiveAlone);
  if (!step) return;
  const { objective = 'f', regularizer = 'h' } = theorem.notation ?? {};
  const { span } = step;
  const name = tokenize(span.source, true).find(
    ({ text, from }) => text === objective && span.from <= from && from < span.to,
  );
  const meaning = hasSet ? `, where ${regularizer} is the indicator of the feasible set` : '';
  fail(
    span,
    `this proximal step is on ${objective} alone, which is not supported ${hasSet ? 'with a feasible set' : `in this form next to the term ${regularizer}`}`,
    `The step on the whole problem is prox(eta*(${objective} + ${regularizer}), x)${meaning}.`,
    name &&
      replacing(
        { ...span, from: name.from, to: name.to },
        `(${objective} + ${regularizer})`,
        'for the step on the sum',
      ),
  );
}
