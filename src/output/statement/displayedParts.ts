/** Rewrites the parts of a claim, so that its display has the gradients and the terms that the engines compute. */

import { COMPONENT } from '../../language/check/condition.ts';
import { objectiveNamed } from '../../language/check/oracleFunctions.ts';
import { reference, sampledComponent } from '../../language/ir/build.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { contains, isQuery, rewrite, subexpressions } from '../../language/ir/traverse.ts';
import type { Claim, WorstCaseClaim } from '../../model/definitions/claim.ts';
import { formulasOf, mapFormulas, type Part, partsOfKind } from '../../model/definitions/parts.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { specOf } from '../../model/reader/theorem.ts';
import type { Library } from '../../model/simulation/setup/registry.ts';
import { withoutIdleTerms } from './idleTerms.ts';

export function displayedParts(
  { theorem, library }: { readonly theorem: Theorem; readonly library: Library },
  claim: Claim | WorstCaseClaim,
): readonly Part[] {
  const written = theorem.parts(claim);
  const isBuiltIn = [specOf(theorem)?.method ?? []].flat().some((line) => typeof line !== 'string');
  const parts = isBuiltIn ? withoutIdleTerms(written) : written;
  return withOneFormOfSamples(hasNoise(parts, library) ? parts : withExactGradients(parts));
}

/** The engines add no noise unless a claim assumes some, trains on examples, or is about the long-run variance. */
export function hasNoise(parts: readonly Part[], { assumptions }: Library): boolean {
  const has = (part: Part, test: (expr: Expr) => boolean): boolean =>
    formulasOf(part).some((formula) => contains(formula, test));
  return parts.some(
    (part) =>
      part.kind === 'training' ||
      (part.kind === 'property' && (assumptions[part.name]?.axis ?? 'noise') === 'noise') ||
      (part.kind === 'inequality' && has(part, (expr) => isQuery(expr, 'sample'))) ||
      has(part, (expr) => expr.op === 'statistic' && expr.statistic === 'variance'),
  );
}

export function withExactGradients(parts: readonly Part[]): readonly Part[] {
  const exact = (part: Expr): Expr | undefined =>
    isQuery(part, 'sample') && !part.of
      ? { ...part, query: 'gradient', of: objectiveNamed('f'), args: [part.args[0]], indexCount: 0 }
      : undefined;
  return parts.map((part) => mapFormulas(part, (formula) => rewrite(formula, exact)));
}

/** An assumption has g(x) even if the method writes its stochastic gradients as ∇f(x; ξ). */
function withOneFormOfSamples(parts: readonly Part[]): readonly Part[] {
  const samples = partsOfKind(parts, 'step')
    .flatMap(formulasOf)
    .flatMap((formula) => subexpressions(formula))
    .filter((part) => isQuery(part, 'sample'));
  const written = samples.find(({ of }) => of);
  if (!written) return parts;
  const component = sampledComponent(written) ? [reference(COMPONENT)] : [];
  const asWritten = (part: Expr): Expr | undefined =>
    isQuery(part, 'sample') && !part.of
      ? { ...part, of: written.of, args: [part.args[0], ...component], indexCount: 0 }
      : undefined;
  return parts.map((part) =>
    part.kind === 'inequality' ? mapFormulas(part, (formula) => rewrite(formula, asWritten)) : part,
  );
}
