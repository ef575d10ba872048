/** Gives L, mu, G and beta their usual meaning in a theorem that is given on a command line or in a form. */

import type { Default } from '../defaults.js';
import { namedSystemOf } from '../system/namedSystem.js';
import { systemFeatureOf } from '../system/text.js';
import type { AssumptionText, Rules, TheoremSpec } from '../theoremSpec.js';
import { undefinedSymbols } from './openSymbols.js';
import { sortHypotheses } from './sort.js';

/** The assumptions that the standard constants belong to. */
const CONSTANTS: Readonly<Record<string, string>> = { L: 'smooth(L)', mu: 'strongly-convex(mu)', G: 'lipschitz(G)' };

/** The usual names of momentum parameters. */
const MOMENTUM = ['beta', 'beta1', 'beta2', 'theta'];

const isSystem = (spec: TheoremSpec<Rules>): boolean =>
  (namedSystemOf(spec.method) ?? systemFeatureOf(spec, (field) => field)) !== undefined;

/**
 * Declares the standard symbols that a theorem uses, if it asks for that.
 *
 * @throws {@link FormulaError} if a formula has no meaning.
 */
export function withStandardSymbols({ standardSymbols, ...spec }: TheoremSpec<Rules>): {
  declared: TheoremSpec<Rules>;
  defaults: Default[];
} {
  if (!standardSymbols || isSystem(spec)) return { declared: spec, defaults: [] };
  const { symbols, steps, lacksScale, isInUse } = undefinedSymbols(sortHypotheses(spec, (field) => field));
  const used =
    spec.method === undefined && !spec.assumes?.length
      ? []
      : [...(lacksScale && !spec.strict ? ['L'] : []), ...symbols];
  const assumptions = Object.keys(CONSTANTS).flatMap((name) =>
    used.includes(name) && !isInUse(name) ? CONSTANTS[name] : [],
  );
  const momenta = symbols.filter(
    (name) => spec.method && MOMENTUM.includes(name) && !steps.includes(name) && !isInUse(name),
  );
  const texts = [...assumptions, ...momenta.map((name) => `${name} in [0, 1)`)];
  return {
    declared: {
      ...spec,
      ...(assumptions.length > 0 && { assumes: [...(spec.assumes ?? []), ...assumptions] as AssumptionText[] }),
      ...(momenta.length > 0 && {
        parameters: { ...Object.fromEntries(momenta.map((name) => [name, '[0, 1)'])), ...spec.parameters },
      }),
    },
    defaults: texts.map((text) => ({ id: 'standard symbol', text })),
  };
}

/** Returns the symbols that neither a theorem nor a default declares. */
export function undeclaredSymbols(spec: TheoremSpec<Rules>): string[] {
  if (isSystem(spec)) return [];
  const { symbols, steps } = undefinedSymbols(sortHypotheses(withStandardSymbols(spec).declared, (field) => field));
  return symbols.filter((name) => !steps.includes(name) && !Object.hasOwn(CONSTANTS, name));
}
