/** Lists the hypotheses of a theorem as parts: assumptions on the problem, ranges of symbols, and conditions. */

import { checkCondition } from '../../../language/check/condition.ts';
import { parseFormula } from '../../../language/check/formula.ts';
import { withNormAs } from '../../../language/check/storedMatrices.ts';
import { apply, HORIZON, literal, NOW, reference, variable } from '../../../language/ir/build.ts';
import { directLimit, type Limit } from '../../../language/ir/inequalities.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import type { Hypothesis } from '../../../language/ir/statement.ts';
import { userName } from '../../../language/ir/symbols.ts';
import { constantIndex, mentions, plus } from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { PHRASES } from '../../../language/print/phrases.ts';
import { type GroupedHypothesis, groupText, type Range, takesIntegers } from '../../../language/print/statement.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { checkRule, ruleOf, splitList, tableOf } from '../../definitions/parameterRules.ts';
import type { NumberSet, Part } from '../../definitions/parts.ts';
import { isCondition } from '../../problems/assumption.ts';
import { sizesOfShape } from '../../problems/oracles/matrixShapes.ts';
import { SIGNED, splitQualifiers } from '../assumptions/qualifiers.ts';
import type { CheckedTheorem } from '../claims/checkClaims.ts';
import { ANY_HORIZON } from './parseReading.ts';
import type { PartsPrinter } from './partsPrinter.ts';

/** Tests whether a claim uses the horizon, and no range or lower limit above 1 is given for it. */
export function hasOpenHorizon({ run, system, numbers, claims }: CheckedTheorem): boolean {
  if (!(run || system) || numbers.declared.T !== undefined) return false;
  const formulas = claims.flatMap(({ checked: { left, right, when } }) => [left, right, when ?? []].flat());
  const isLowerLimit = ({ holds }: Hypothesis): boolean => {
    const limit = directLimit(holds, HORIZON.symbol);
    return limit?.side === 'lower' && (constantIndex(limit.value) ?? 0) >= 1;
  };
  return formulas.some((formula) => mentions(formula, HORIZON)) && !numbers.statement.hypotheses.some(isLowerLimit);
}

export function hypothesisParts(printer: PartsPrinter): Part[] {
  const { context, print } = printer;
  const { spec, numbers, notation } = context;
  const isAnyHorizon = (context.run ?? context.system) !== undefined && numbers.declared.T === ANY_HORIZON;
  const declared = Object.entries(numbers.declared).filter(
    ([name]) => !(name === 'T' && (spec.points || isAnyHorizon)),
  );
  const signed = numbers.statement.recognitions?.filter(({ isSigned }) => isSigned).map(({ stated }) => stated);
  const { where, when } = numbers.grouped();
  const horizon = apply('>=', [reference(HORIZON), literal(1)]);
  return [
    ...shapeParts(context),
    ...(spec.stated ?? [])
      .map((text) => assumptionPart(signed?.includes(text) ? text + SIGNED : text, false))
      .map((part) => (spec.shape ? withFrobeniusNorms(part) : part)),
    ...declared.map(([name, range]) => declaredRange(name, String(range), printer)),
    ...where.map((group) => groupPart(group, groupText(group, print, notation.counter))),
    ...(hasOpenHorizon(context) || isAnyHorizon
      ? [{ kind: 'condition', text: print(horizon), holds: horizon } as const]
      : []),
    ...when.map((holds): Part => ({ kind: 'condition', text: PHRASES.condition + print(holds), holds })),
  ];
}

/** States the shape of the initial point, or of the first point of a lemma. */
function shapeParts({ spec: { shape, points, system }, notation }: CheckedTheorem): Part[] {
  if (!shape) return [];
  const name = points?.[0] ?? `${notation.iterate}_${system?.start ?? notation.first}`;
  // The digits that end a name are typeset as its subscript.
  const symbol = reference(variable(name.replace('_', ''), 'parameter'));
  const sets = [setOfRange({ sort: { kind: 'real' } })];
  return [{ kind: 'range', text: `${name} ∈ ℝ^(${shape.join(' x ')})`, symbol, sets, sizes: sizesOfShape(shape) }];
}

/** The library has an assumption on matrices as one on the vectors of their entries. */
function withFrobeniusNorms(part: Part): Part {
  if (part.kind !== 'inequality') return part;
  const holds = withNormAs(part.holds, 'euclidean', 'frobenius');
  return { ...part, holds, text: `${formulaText(holds)} ${part.qualifier.trim()}`.trim() };
}

const PROPERTY = /^([\w-]+)(?:\((.*)\))?(?:@(\w+))?$/s;

/** Tells `f_i(x) <= f(y)` from a property such as `smooth(1 if a < b else 2)`, whose relation is in brackets. */
const hasOuterRelation = (text: string): boolean =>
  splitList(text.replaceAll(/\\?[a-z]+|./g, (token) => (isCondition(token) ? ',' : token))).length > 1;

/** @param standard - The assumption in standard form, such as `smooth(2*L)@each on the feasible set`. */
export function assumptionPart(standard: string, isOfClaim: boolean, text = standard): Part {
  const { source } = splitQualifiers({ text: standard.trim(), where: 'assumes' });
  const shared = { text, isOfClaim, qualifier: standard.trim().slice(source.text.length) };
  const [, name, list, target = ''] = PROPERTY.exec(source.text) ?? [];
  if (name === undefined || hasOuterRelation(source.text)) {
    const { holds, when } = checkCondition(source, undefined);
    return { ...shared, kind: 'inequality', holds, when };
  }
  const constants = list ? splitList(list).map((constant) => parseFormula(constant)) : [];
  return { ...shared, kind: 'property', name, constants, target };
}

/** Reads an entry of `parameters`. It keeps the text that its author wrote. */
function declaredRange(name: string, range: string, { context, withNames }: PartsPrinter): Part {
  const { run, subject, rules, notation, ownFunction, symbolOf, at } = context;
  const where = at(`parameters.${name}`);
  const check = (text: string): Expr => withNames(subject.scope.check(parseExpression({ text, where })));
  const setOf = (text: string): NumberSet => {
    const rule = ruleOf(text.replace(/^\s*(-\d+)\s*\.\.\s*(\S+)\s*$/, '[$1, $2]'), where);
    if (rule.kind === 'choice') return { kind: 'values', values: splitList(text.trim().slice(1, -1)).map(check) };
    const checked = checkRule(rule, check);
    if (checked.kind !== 'range') return { kind: 'values', values: [check(text)] };
    const { low, high, open } = checked;
    return name === 'T' || /\d\s*\.\./.test(text)
      ? {
          kind: 'integers',
          low: plus(low, Number(open.low)),
          high: plus(high, -Number(open.high && !text.includes('inf'))),
        }
      : { kind: 'interval', low, high, open };
  };
  const entries = name === 'x0' && ownFunction ? splitList(range).map((entry) => entry.trim()) : [range];
  const symbol = (): Expr => {
    if (name === 'x0' && ownFunction) return reference(run!.iterate, [literal(0)]);
    return reference(name === 'T' ? HORIZON : variable(name, 'parameter', { symbol: symbolOf(name) }));
  };
  const sign = rules[name]?.kind === 'formula' ? '=' : 'in';
  return {
    kind: 'range',
    text: `${name === 'T' ? notation.horizon : name} ${sign} ${entries.join(',')}`,
    symbol: symbol(),
    sets: entries.map((entry) => setOf(tableOf(entry).item)),
    sizes: tableOf(entries[0]).lengths.map((size) => parseFormula(size)),
  };
}

function groupPart(group: GroupedHypothesis, text: string): Part {
  if (!('sort' in group))
    return { kind: 'condition', text, holds: group.original, forAllIterations: group.forAllIterations };
  const { symbol, sort, isNonincreasing } = group;
  const range = { kind: 'range', text, sets: [setOfRange(group)] } as const;
  if (sort.kind === 'sequence')
    return { ...range, symbol: reference(sort.variable, [NOW]), sequence: isNonincreasing ? 'nonincreasing' : 'any' };
  return {
    ...range,
    symbol: reference(variable(userName(symbol), 'parameter', { symbol })),
    sizes: sort.kind === 'array' ? sort.sizes.map((size) => parseFormula(size)) : undefined,
  };
}

function setOfRange({ sort, lower, upper }: Pick<Range, 'sort' | 'lower' | 'upper'>): NumberSet {
  if (sort.kind === 'choice') return { kind: 'values', values: sort.values.map((value) => literal(value)) };
  if (sort.kind === 'defined') return { kind: 'values', values: [sort.value] };
  const low = lower?.value ?? parseFormula('-Infinity');
  const high = upper?.value ?? parseFormula('Infinity');
  const isOpen = (limit: Limit | undefined): boolean => limit?.isStrict ?? true;
  return takesIntegers(sort)
    ? {
        kind: 'integers',
        low: plus(low, Number(lower?.isStrict ?? 0)),
        high: plus(high, -Number(upper?.isStrict ?? 0)),
      }
    : { kind: 'interval', low, high, open: { low: isOpen(lower), high: isOpen(upper) } };
}
