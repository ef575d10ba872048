/** The MCP tool `state`: shows how a theorem is read, and the evidence for one of the handbook. */

import { check } from '../../../api/check.js';
import { show } from '../../../api/show.js';
import { resolveJson } from '../../../api/theoremJson.js';
import type { ToolAnswer, ToolArguments } from '../protocol.js';
import { summarizeVerdict } from './check.js';
import { round } from './shared.js';

const MAX_SOURCES = 3;

export function state(request: ToolArguments['state']): ToolAnswer {
  const { id, theorem, isUserTheorem } = resolveJson(request.theorem);
  return isUserTheorem ? { reading: theorem.reading() } : stateFromHandbook(id);
}

/** Returns the statement of a handbook theorem, and the result of checking it. */
function stateFromHandbook(id: string): ToolAnswer {
  const { title, summary, claims, assumptions, method, parameters, where, sources, worstCases, whyNoWorstCases } =
    show(id);
  return {
    id,
    title,
    summary,
    claims: claims.map(({ text, when, quantifierText, latex, assumes, standing }) => ({
      claim: text,
      standing: standing?.text,
      quantifier: quantifierText,
      when,
      ...(assumes.length > 0 && { assumes }),
      latex,
    })),
    assumptions: Object.fromEntries(assumptions.map(({ text, definition }) => [text, definition])),
    method: method ? `${method.title}: ${method.latex}` : 'none; the theorem defines an experiment',
    parameters: [...parameters, ...where.map((condition) => `where ${condition}`)],
    sources: sources.slice(0, MAX_SOURCES).map(({ text }) => text),
    check: summarizeVerdict(check(id)),
    worstCases: worstCases.map(({ claim, horizon, value, bound, relaxationReason }) => ({
      claim,
      steps: horizon,
      [relaxationReason ? 'upperBound' : 'value']: round(value),
      bound: round(bound),
    })),
    whyNoWorstCases,
  };
}
