/**
 * Reads `method({ title, steps })` whose steps are a system: indexed equations that are not a plain update rule.
 * A system gets its meaning only from a theorem, so the steps become the text of the theorem's method, and the formulas
 * of their parameters join its definitions, `spec.where`. Any other `where` is a location for error messages.
 */

import { DefinitionError } from '../../../common/errors.ts';
import { didYouMean } from '../../../common/suggestions.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import type { ConfiguredMethod, Method, MethodText } from '../../definitions/method.ts';
import type { Rules, TheoremSpec } from '../fields/theoremSpec.ts';
import { namesIn, nodesIn } from '../formulas/nodes.ts';
import type { Relation } from '../formulas/relations.ts';
import { headOf, isEquation } from '../formulas/relations.ts';
import { symbolsIn } from '../formulas/scalars.ts';
import { parseEntry } from '../statement/entries.ts';
import { Formulas, Statement } from '../statement/statement.ts';
import type { FieldName } from '../subjects/subject.ts';
import { systemFeatureOf } from './needsSystem.ts';

export interface NamedSystem {
  readonly title: string;
  readonly lines: string;
  /** The formulas of its parameters, including the default ones. */
  readonly formulas: Readonly<Record<string, string>>;
}

/**
 * Returns undefined for a text, an update rule and a method in code.
 *
 * @throws {@link DefinitionError} if a formula is given for a symbol that the steps define or do not have.
 */
export function namedSystemOf(text: MethodText | undefined): NamedSystem | undefined {
  if (text === undefined || typeof text === 'string' || Array.isArray(text)) return undefined;
  const given = text as Method | ConfiguredMethod;
  const { method, with: overrides } = 'method' in given ? given : { method: given, with: {} };
  const { title, rule: lines, defaults } = method;
  const where = `method ${title}`;
  if (lines === undefined) return undefined;
  const written = parsedLines.getOrInsertComputed(method, () => parseSystem(lines, where));
  if (!written) return undefined;
  const formulas = { ...defaults, ...overrides };
  expectFreeSymbols(written, Object.keys(formulas), where);
  return { title, lines, formulas };
}

const parsedLines = new WeakMap<Method, Relation[] | undefined>();

/** Returns the equations of a method if they are a system. */
function parseSystem(lines: string, where: string): Relation[] | undefined {
  const written = new Formulas([parseEntry('method', { text: lines, where })]);
  return systemFeatureOf({ spec: { method: lines }, written, propertiesOf: () => [] })
    ? written.methodRelations
    : undefined;
}

/** Throws unless each name occurs in the lines, and is not defined by the left side of an equation. */
function expectFreeSymbols(relations: readonly Relation[], names: readonly string[], where: string): void {
  const defined = relations.filter(isEquation).map(({ left }) => headOf(left));
  const symbols = namesIn(nodesIn(relations)).map(({ name }) => name);
  const freeSymbols = symbols.filter((name) => !defined.includes(name));
  const unknown = names.find((name) => !freeSymbols.includes(name));
  if (unknown !== undefined)
    throw new DefinitionError({
      where,
      problem: `the method has no parameter "${unknown}"`,
      advice: didYouMean(unknown, freeSymbols).trim() || 'Its parameters are the symbols that its steps do not define.',
    });
}

/**
 * Parses a theorem, after writing out its method if that is a named system.
 *
 * @throws {@link DefinitionError} if the theorem has a symbol with the name of a parameter that has a formula.
 */
export function readStatement(spec: TheoremSpec<Rules>, at: FieldName): Statement {
  const system = namedSystemOf(spec.method);
  if (!system) return Statement.read(spec, at);
  const { where: definitions = [] } = spec;
  const formulas = Object.entries(system.formulas).filter(([name, formula]) => formula !== name);
  const declared = { ...spec.parameters, ...(Array.isArray(definitions) ? {} : definitions) };
  // In a formula such as eta: '2*eta', the second eta is a symbol of the theorem.
  const clashesWithTheorem = ([name, text]: readonly [string, string]): boolean =>
    Object.hasOwn(declared, name) || symbolsIn(parseExpression({ text, where: at('method') })).includes(name);
  const [clash] = formulas.find(clashesWithTheorem) ?? [];
  if (clash !== undefined)
    throw new DefinitionError({
      where: at('method'),
      problem: `"${clash}" has one meaning in the method and another in the theorem`,
      advice: `A system shares its symbols with the theorem. Rename one of them, or set ${clash}: '${clash}' in the method.`,
    });
  const written = {
    ...spec,
    standardSymbols: false,
    method: system.lines,
    where: Array.isArray(definitions)
      ? [...definitions, ...formulas.map(([name, formula]) => `${name} = ${formula}`)]
      : { ...definitions, ...Object.fromEntries(formulas) },
  };
  return Statement.read(written, at, { title: system.title, input: spec });
}
