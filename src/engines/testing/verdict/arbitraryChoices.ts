/** Finds the values that a test gave to the arbitrary points and the arbitrary sequences of a theorem. */

import { COUNTER, literal } from '../../../language/ir/build.ts';
import { valueKey } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import {
  allStatements,
  indicesOf,
  isApply,
  isInitial,
  isLiteral,
  isSame,
  rewrite,
  shiftOf,
} from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { mapMethod } from '../../../model/definitions/applyChange.ts';
import type { Method } from '../../../model/definitions/method.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { type DenseValue, flatEntries } from '../../../numerics/denseValues.ts';
import type { Streams } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';

/** The significant digits of the numbers in a formula. */
const DIGITS = 6;

/** This many values of each arbitrary variable of a system are shown. */
const SHOWN_CHOICES = 12;

/**
 * Returns the first values of each arbitrary variable of a system, by their names.
 *
 * @param steps - The length of the run. Default: the horizon.
 */
export function arbitraryValues(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  streams: Streams,
  steps = testCase.parameters.T,
): Record<string, number[]> {
  const { theorem } = underTest;
  const choices: Record<string, number[]> = {};
  const labels = new Map<string, Set<string>>();
  const record = (name: string, indices: readonly number[], value: DenseValue): void => {
    const label = indices.length === 0 ? name : indices.length === 1 ? `${name}_${indices}` : `${name}_{${indices}}`;
    const shown = labels.get(name) ?? new Set();
    if (shown.size === SHOWN_CHOICES) return;
    labels.set(name, shown.add(label));
    const isMatrix = Array.isArray(value) && Array.isArray(value[0]);
    const rows = isMatrix ? value.map((row, i) => [`${label}[${i + 1}]`, row]) : [[label, value]];
    for (const [key, row] of rows) choices[key] = flatEntries(row).map(floatField.toNumber);
  };
  const recorded = (method: Method): Method => ({
    ...method,
    init(context, parameters) {
      context.concrete!.onChoice = record;
      return method.init(context, parameters);
    },
  });
  const recording = { ...underTest, theorem: mapMethod(theorem, recorded) };
  const everyStep = Array.from({ length: steps + 1 }, (_, k) => k);
  prepare(recording, testCase, 'float64').run(streams, everyStep);
  return choices;
}

/** Returns the points that one run draws: the further points of a lemma, comparators, and initial values with `any`. */
export function arbitraryPoints(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  streams: Streams,
): Record<string, number[]> {
  const { theorem } = underTest;
  const { method, system } = theorem;
  if (system) return arbitraryValues(underTest, testCase, streams);
  const names = arbitraryPointNames(theorem);
  if (!method || names.length === 0) return {};
  const points: number[][] = [];
  const init: Method['init'] = (context, parameters) => {
    const anyPoint: typeof context.oracle.anyPoint = (index, out, stream) => {
      context.oracle.anyPoint(index, out, stream);
      points.push(Array.from(context.space.coordinates.read(out), floatField.toNumber));
    };
    const oracle = Object.create(context.oracle, { anyPoint: { value: anyPoint } });
    return method.init(Object.create(context, { oracle: { value: oracle } }), parameters);
  };
  const recorder = Object.create(method, { init: { value: init } });
  prepare({ ...underTest, theorem: { ...theorem, method: recorder } }, testCase, 'float64').run(streams, [0]);
  return Object.fromEntries(names.map((name, i) => [name, points[i]]));
}

/** Lists the points in the order in which a run draws them. A point that the method moves has its initial index. */
function arbitraryPointNames({ method, notation, kind }: Theorem): string[] {
  const statements = method?.checked?.statements ?? [];
  const assigned = allStatements(statements).flatMap((step) => (step.kind === 'assign' ? step.target.variable : []));
  return statements
    .filter(isInitial)
    .flatMap((statement) => (statement.kind === 'choose' ? statement.targets : []))
    .filter((target) => target.variable.isPosition && indicesOf(target).length === 0)
    .map(({ variable }) => {
      const isFixed = kind === 'lemma' || !assigned.includes(variable);
      return isFixed ? variable.name : `${variable.name}_${(notation?.first ?? 0) - shiftOf(variable)}`;
    });
}

/** Returns the formula of each arbitrary sequence, such as `{ eta_k: '0.5*(k + 1)^(-0.3)' }`. */
export function sequenceFormulas(
  { proposals, notation }: Theorem,
  values: Readonly<Record<string, number>>,
): Record<string, string> {
  const formulas: Record<string, string> = {};
  const parameters = proposals.families.flatMap((family) => family.parameters);
  for (const { name, formula: definition, isSequence } of proposals.families) {
    if (!isSequence) continue;
    const formula = rewrite(definition, (part) => {
      const isOfFamily = part.op === 'variable' && parameters.includes(valueKey(part));
      return isOfFamily ? literal(Number(values[valueKey(part)].toPrecision(DIGITS))) : simplify(part);
    });
    formulas[`${name}_${notation?.counter ?? COUNTER.symbol}`] = formulaText(formula, notation);
  }
  return formulas;
}

/** Removes an operation that has no effect, since shrinking sets most parameters of a sequence to 0 or 1. */
function simplify(expr: Expr): Expr | undefined {
  const [first, second, third] = expr.args;
  if (isApply(expr, 'negate', 'multiply') && isLiteral(first, 0)) return first;
  if (isApply(expr, 'multiply') && isLiteral(first, 1)) return second;
  if (isApply(expr, 'multiply') && isLiteral(second, 1)) return first;
  if (isApply(expr, 'subtract') && isLiteral(second, 0)) return first;
  if (isApply(expr, 'power') && isLiteral(second, 0)) return literal(1);
  if (expr.op === 'if' && isSame(second, third)) return second;
  return undefined;
}
