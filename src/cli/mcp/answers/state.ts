import { check } from '../../../api/check.js';
import { library, subjectOf } from '../../../api/handbook.js';
import { glance } from '../../../pep/evidence.js';
import { quantifierText } from '../../../simulation/describe.js';
import { subject } from '../../../simulation/experiment.js';
import { statementOf } from '../../../simulation/statement.js';
import type { Questions } from '../protocol.js';
import { evidence } from './check.js';
import { short } from './named.js';

const MOST_SOURCES = 3;

/** A theorem of the handbook as a paper would state it, judged now. */
export function state({ id }: Questions['state']): Readonly<Record<string, unknown>> {
  const { leaf } = subjectOf(id, {});
  const statement = statementOf(id, leaf, library);
  const { worstCases, whyNoWorstCases } = glance(subject(id, leaf, library));
  return {
    id,
    title: statement.title,
    summary: statement.summary,
    claims: statement.claims.map(({ text, when, quantifier, latex, assumes }) => ({
      claim: text,
      holds: quantifierText(quantifier),
      when,
      ...(assumes.length > 0 ? { if: assumes } : {}),
      latex,
    })),
    assumes: Object.fromEntries(statement.assumptions.map(({ text, definition }) => [text, definition])),
    method: statement.method ? `${statement.method.title}: ${statement.method.latex}` : 'an experiment of its own',
    parameters: [...statement.parameters, ...statement.where.map((condition) => `where ${condition}`)],
    sources: statement.sources.slice(0, MOST_SOURCES).map(({ text }) => text),
    judged: evidence(check(id)),
    worstCases:
      worstCases.length > 0
        ? worstCases.map(({ claim, horizon, value, bound, relaxationReason }) => ({
            ...(statement.claims.length > 1 ? { claim } : {}),
            steps: horizon,
            [relaxationReason ? 'worstAtMost' : 'worst']: short(value),
            bound: short(bound),
          }))
        : `none: ${whyNoWorstCases}`,
  };
}
