/** A theorem that is given on a command line or in a form. Unlike a file, it may use L, mu, G and beta without declaring them. */

import { ownValue } from '../common/suggestions.js';
import * as methods from '../library/methods/index.generated.js';
import type { Method } from '../simulation/method.js';
import { undefinedSymbols } from './complete/complete.js';
import { namePlaceholders } from './placeholders.js';
import type { AssumptionText, Rules, TheoremSpec } from './theoremSpec.js';

/** A theorem as plain text. */
export interface InlineSpec {
  readonly title?: string;
  readonly assumes?: readonly string[];
  /** Lines such as 'x+ = x - eta*∇f(x)', or the name of a method of the library. A lemma about functions has none. */
  readonly method?: string;
  readonly parameters?: Readonly<Record<string, string>>;
  /** Definitions and conditions, such as 'eta <= 1/L'. */
  readonly where?: readonly string[];
  readonly claim: string | readonly string[];
}

/** The assumptions that the standard constants belong to. */
const CONSTANTS: Readonly<Record<string, string>> = { L: 'smooth(L)', mu: 'strongly-convex(mu)', G: 'lipschitz(G)' };

/** The usual names of momentum parameters. */
const MOMENTUM = ['beta', 'beta1', 'beta2', 'theta'];

/**
 * Declares the standard symbols that a theorem uses.
 *
 * @param values - The values of parameters that have no range.
 * @returns The theorem, and what was added to it.
 * @throws {@link FormulaError} if a formula has no meaning.
 */
export function withStandardSymbols(
  inline: InlineSpec,
  values: Readonly<Record<string, number | '?'>> = {},
): { inline: InlineSpec; added: string[] } {
  const spec = specOf(inline);
  const { symbols, steps, lacksScale, isInUse } = undefinedSymbols(
    { ...spec, ...namePlaceholders(spec.method, spec.parameters) },
    (field) => field,
  );
  const used = inline.method === undefined && !inline.assumes?.length ? [] : [...(lacksScale ? ['L'] : []), ...symbols];
  const assumptions = Object.keys(CONSTANTS).flatMap((name) =>
    used.includes(name) && !isInUse(name) ? CONSTANTS[name] : [],
  );
  const ranges = symbols.flatMap((name) => {
    const value = ownValue(values, name);
    if (steps.includes(name) || Object.hasOwn(CONSTANTS, name)) return [];
    return MOMENTUM.includes(name) && inline.method && !isInUse(name)
      ? [[name, '[0, 1)']]
      : typeof value === 'number'
        ? [[name, String(value)]]
        : [];
  });
  return {
    inline: {
      ...inline,
      assumes: [...(inline.assumes ?? []), ...assumptions],
      parameters: { ...Object.fromEntries(ranges), ...inline.parameters },
    },
    added: [...assumptions, ...ranges.map(([name, range]) => `${name}: ${range}`)],
  };
}

/** Returns the names of the library's methods. */
export const methodNames = (): string[] =>
  Object.entries(methods).flatMap(([name, one]) => (Object.hasOwn(one, 'init') ? [name] : []));

/** Returns the fields of a theorem file, apart from a method of the library. */
function fieldsOf({ title, assumes = [], method, parameters = {}, where = [], claim }: InlineSpec) {
  const lines = method?.split('\n').flatMap((line) => line.trim() || []);
  const claims = [claim].flat();
  const fields = {
    title,
    assumes: assumes.length > 0 ? (assumes as AssumptionText[]) : undefined,
    method: lines?.length === 1 ? lines[0] : lines,
    parameters: Object.keys(parameters).length > 0 ? parameters : undefined,
    where: where.length > 0 ? where : undefined,
    claim: claims.length === 1 ? claims[0] : undefined,
    claims:
      claims.length > 1 ? Object.fromEntries(claims.map((text, i) => [`claim${i + 1}`, { claim: text }])) : undefined,
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Partial<
    typeof fields
  >;
}

/** Returns the argument for `theorem`. */
export function specOf(inline: InlineSpec): TheoremSpec<Rules> {
  const isNamed = methodNames().includes(inline.method!);
  return {
    ...fieldsOf(inline),
    ...(isNamed && { method: (methods as unknown as Record<string, Method>)[inline.method!] }),
  };
}

function sourceOf(value: unknown): string {
  if (typeof value === 'string')
    return `'${value.replaceAll('\\', '\\\\').replaceAll("'", "\\'").replaceAll('\n', '\\n')}'`;
  if (Array.isArray(value)) return `[${value.map(sourceOf).join(', ')}]`;
  const entries = Object.entries(value as object).map(
    ([key, one]) => `${/^\w+$/.test(key) ? key : sourceOf(key)}: ${sourceOf(one)}`,
  );
  return `{ ${entries.join(', ')} }`;
}

/** Returns the source code of a theorem file. */
export function fileOf(inline: InlineSpec): string {
  const name = methodNames().includes(inline.method!) ? inline.method : undefined;
  return [
    "import { theorem } from 'boundlab';",
    ...(name ? [`import { ${name} } from 'boundlab/methods';`] : []),
    '',
    'export default theorem({',
    ...Object.entries(fieldsOf(inline)).map(
      ([field, value]) => `  ${field}: ${(field === 'method' && name) || sourceOf(value)},`,
    ),
    '});',
    '',
  ].join('\n');
}
