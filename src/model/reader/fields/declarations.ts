/**
 * Normalizes the spelling of the names that a theorem declares, and rejects those that clash with built-in names. The
 * argument `at` names a field of the theorem in an error message.
 */

import { DefinitionError } from '../../../common/errors.ts';
import { spellings } from '../../../language/check/references.ts';
import { DIMENSION } from '../../../language/ir/build.ts';
import { userName } from '../../../language/ir/symbols.ts';
import { mentions } from '../../../language/ir/traverse.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { fail } from '../../../language/syntax/source.ts';
import { conditionAssumption, isCondition, type Requirement } from '../../problems/assumption.ts';
import type { FieldName } from '../subjects/subject.ts';
import { findShadowingMeasure } from './reservedNames.ts';
import type { CompleteSpec } from './theoremSpec.ts';

/** Returns the name that formulas know a declared symbol by: eta for η, and beta1 for beta_1. */
export function canonicalName(key: string, where: string): string {
  if (/^[A-Za-z][A-Za-z\d]*$/.test(key)) return key;
  const node = parseExpression({ text: key, where });
  const named = node.kind === 'prime' ? node.operand : node;
  const [spelling] = named.kind === 'name' && named.mark !== '+' && named.mark !== '-' ? spellings(named) : [];
  if (named.kind !== 'name' || spelling?.subscripts.length !== 0)
    return fail(
      node.span,
      'this is not the name of a parameter',
      "Leave out the subscript. A vector is declared by its range, as in '[-1, 1]^d'.",
    );
  return `${spelling.name}${named.mark ?? ''}${node === named ? '' : "'"}`;
}

/** Spells the keys of `parameters`, `testRanges`, `symbols` and `where` as formulas refer to them. */
export function normalizedNames(spec: CompleteSpec, at: FieldName): CompleteSpec {
  const hasMethod = (spec.method ?? spec.system) !== undefined;
  const isOfData = !hasMethod && !spec.computation;
  const { horizon = 'T' } = spec.notation ?? {};
  if (hasMethod && horizon !== 'T' && spec.parameters?.T !== undefined && !spec.points)
    throw new DefinitionError({
      where: at('parameters.T'),
      problem: `T is reserved for the number of iterations, which is called ${horizon} here`,
      advice: `Write ${horizon} if you mean that number. Otherwise rename the parameter.`,
    });
  const renamed = <T>(field: string, entries: Readonly<Record<string, T>> | undefined, isLenient = false) => {
    const nameOf = (key: string): string => {
      try {
        return key === spec.notation?.horizon && hasMethod ? 'T' : canonicalName(key, at(`${field}.${key}`));
      } catch (error) {
        if (isLenient) return key;
        throw error;
      }
    };
    return (
      entries && { [field]: Object.fromEntries(Object.entries(entries).map(([key, value]) => [nameOf(key), value])) }
    );
  };
  // The keys of `where` may also be functions, such as f(x), or indexed families, such as a_i. Those keep their
  // spelling, and so do their descriptions in `symbols`.
  const where =
    isOfData || Object.keys(spec.where ?? {}).some((key) => /_\{?[a-z]\b/.test(key))
      ? undefined
      : renamed('where', spec.where, true);
  return {
    ...spec,
    ...renamed('parameters', spec.parameters),
    ...renamed('testRanges', spec.testRanges),
    ...renamed('symbols', spec.symbols, true),
    ...where,
  };
}

function usesDimension({ property }: Requirement): boolean {
  if (!isCondition(property)) return false;
  const formulas = conditionAssumption(property).holds!.flatMap(({ holds, when }) => (when ? [holds, when] : holds));
  return formulas.some((formula) => mentions(formula, DIMENSION));
}

/**
 * Rejects a name that cannot be declared, and a value for a constant of an assumption.
 *
 * @param assumed - All assumptions of the theorem and of its claims.
 */
export function expectDeclarable(
  { method, parameters = {}, where = {}, measures = [] }: CompleteSpec,
  assumed: readonly Requirement[],
  hasOwnFunction: boolean,
  at: FieldName,
): void {
  const reject = (field: string, name: string | undefined): void => {
    if (name !== undefined)
      throw new DefinitionError({
        where: at(field),
        problem: `the name "${name}" is built in`,
        advice: `Choose another name, or remove the declaration to use the built-in ${name}.`,
      });
  };
  const isTaken = (name: string): boolean =>
    name in Object.prototype || (hasOwnFunction && (name === 'k' || name === 'x'));
  const parameter = Object.keys(parameters).find(isTaken);
  reject(`parameters.${parameter}`, parameter);
  if (method) reject('measures', findShadowingMeasure(measures)?.symbol);
  // With the author's own function, the parameter d is the dimension.
  const hidesDimension = DIMENSION.name in where || (DIMENSION.name in parameters && !hasOwnFunction);
  for (const assumption of assumed) {
    if (hidesDimension && usesDimension(assumption))
      throw new DefinitionError({
        where: at(DIMENSION.name in where ? 'where.d' : 'parameters.d'),
        problem: `d is the dimension in the assumption ${assumption.text}`,
        advice: 'Choose another name for the declared symbol.',
      });
    const symbols = assumption.symbols.map(userName);
    if (method) reject('assumes', symbols.find(isTaken));
    const fixed = symbols.find((symbol) => Object.hasOwn(parameters, symbol) || Object.hasOwn(where, symbol));
    if (fixed !== undefined)
      throw new DefinitionError({
        where: at(`${fixed in where ? 'where' : 'parameters'}.${fixed}`),
        problem: `${fixed} is the constant of ${assumption.text}, and each problem has its own`,
        advice: `Restrict it with when: '${fixed} <= 1/2', or write a number or a formula in its place.`,
      });
  }
}
