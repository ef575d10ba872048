/** Finds the methods whose convergence a theorem establishes, so that a search for a method's name ranks it first. */

import { freeSymbols } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import type { SurveyPosition } from '../../model/definitions/surveyPosition.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { surveyRows } from '../survey/rows.ts';

const LOWER_BOUND = /^can fail$|≳/;

/** Returns the methods for which the survey's table shows this theorem as a convergence result. */
export const surveyMethods = (positions: readonly SurveyPosition[]): string[] =>
  positions.flatMap((position) => {
    if (!('method' in position) || position.setting === 'generalization' || LOWER_BOUND.test(position.order)) return [];
    const isShown = !position.implied && (position.principal || !position.restriction);
    return isShown ? surveyRows[position.method].name.split(', ') : [];
  });

/** Returns the names of the method of a convergence theorem, and none for any other theorem. */
export function analyzedMethods(theorem: Theorem, positions: readonly SurveyPosition[]): string[] {
  // A title has the form "Method (abbreviation), setting: kind of result".
  const [subject, result = ''] = theorem.title.split(':');
  // A bound on stability also depends on the number of iterations.
  const isGeneralization = positions.some((position) => 'setting' in position && position.setting === 'generalization');
  const isRate = (boundsByIterations(theorem) && !isGeneralization) || /\b(rate|regret bound)$/.test(result);
  if (surveyMethods(positions).length === 0 && !isRate) return [];
  const [method] = subject.split(/,| (?:on|under) /);
  const names = method.split(/[()]/).map((name) => name.trim());
  return names.filter(Boolean);
}

/** Tests whether the first claim is an upper bound that depends on the number of iterations. */
function boundsByIterations({ claims: [claim], parameters }: Theorem): boolean {
  const dependsOnIterations = (formula: Expr): boolean =>
    freeSymbols(formula).some((name) => {
      const rule = parameters[name];
      return name === 'k' || name === 'T' || (rule?.kind === 'formula' && dependsOnIterations(rule.formula));
    });
  return claim?.is === '<=' && claim.expected === 'holds' && dependsOnIterations(claim.right);
}
