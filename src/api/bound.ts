/** The use case `bound`: evaluates the right side of a claim, without running the method. */

import { formatValue, InstanceError } from '../common/errors.ts';
import { didYouMean } from '../common/suggestions.ts';
import { measuresIn, observeKnown, WITHHELD, WITHHELD_VECTOR, Withheld } from '../engines/solvers/withheldIterates.ts';
import { literal } from '../language/ir/build.ts';
import { freeSymbols, hasPlaceholder } from '../language/ir/formula.ts';
import type { Expr } from '../language/ir/nodes.ts';
import { formulaText } from '../language/print/formula.ts';
import { mapMethod } from '../model/definitions/applyChange.ts';
import type { Claim } from '../model/definitions/claim.ts';
import type { Measure } from '../model/definitions/measure.ts';
import type { RunView } from '../model/definitions/methodContext.ts';
import type { ParameterRule } from '../model/definitions/theorem.ts';
import { brokenConditions } from '../model/simulation/cases/admissibility.ts';
import { bindParameters, definedParameters } from '../model/simulation/cases/bindParameters.ts';
import { claimNumber } from '../model/simulation/cases/userTestCase.ts';
import { comparer } from '../model/simulation/compare/compare.ts';
import { methodParameters } from '../model/simulation/run/methodParameters.ts';
import { hypothesesOf } from '../model/simulation/setup/hypotheses.ts';
import { requirementsOf } from '../model/simulation/setup/registry.ts';
import { constantsOf, scopeOf } from '../model/simulation/setup/symbolValues.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../model/simulation/setup/theoremUnderTest.ts';
import { claimStatement, inEngineSymbols, symbolText } from '../model/simulation/text/describe.ts';
import { sharedArena } from '../numerics/arena.ts';
import { floatField, floatSpace } from '../numerics/spaces/float64.ts';
import type { Scalar } from '../numerics/spaces/space.ts';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.ts';

/** The options of {@link bound}. @experimental */
export interface BoundOptions extends UserDefinitions {
  /** The index of the claim. Default 0. */
  readonly claimIndex?: number;
  /** Evaluates the formula even if the parameters violate the theorem's conditions. Default false. */
  readonly ignoreAssumptions?: boolean;
}

/** The result of {@link bound}: one value of the right side for each list entry. @experimental */
export interface BoundResult {
  readonly schema: 'boundlab/bound@1';
  readonly id: string;
  readonly claim: number;
  readonly statement: string;
  /**
   * One value for each entry of the lists, or a single one. NaN where the claim's condition, such as k >= 1, is false.
   */
  readonly values: readonly number[];
}

type Values = Readonly<Record<string, number>>;

/**
 * Evaluates the right side of a claim in float64.
 *
 * @experimental
 * @param symbols - Values of k, the constants and the free parameters. Lists must have the same length.
 * @throws {@link InstanceError} if a symbol is unknown or missing, or a parameter is outside its range.
 * @example
 * bound('gd/convex-last-iterate-exact', { L: 1, D: 1, h: 1, k: [0, 1, 2] }).values; // [1/2, 1/6, 1/10]
 */
export function bound<Id extends string>(
  theorem: TheoremInput<Id>,
  symbols: Readonly<Record<string, number | readonly number[]>>,
  options: BoundOptions = {},
): BoundResult {
  const loaded = resolveTheorem(theorem, options, ['claimIndex', 'ignoreAssumptions']);
  const underTest = theoremUnderTest(loaded.id, loaded.theorem, loaded.library);
  const { claimIndex = 0, ignoreAssumptions } = options;
  const claim = claimNumber(underTest, claimIndex);
  expectKnownSymbols(underTest, Object.keys(symbols));
  // Binding can leave different symbols in different rows.
  const evaluators = new Map<string, (values: Values) => number>();
  const values = rowsOf(symbols).map((given) => {
    const row = bindRow(underTest, given);
    const names = Object.keys(row);
    const evaluate = evaluators.getOrInsertComputed(names.join(), () =>
      boundEvaluator(underTest, claim, names, ignoreAssumptions),
    );
    return evaluate(row);
  });
  return { schema: 'boundlab/bound@1', id: underTest.id, claim: claimIndex, statement: claimStatement(claim), values };
}

function bindRow(underTest: TheoremUnderTest, row: Values): Values {
  const { parameters } = underTest.theorem;
  if (definedParameters(parameters, row).length === 0) return row;
  const overrides = inEngineSymbols(underTest.theorem, row);
  const constants = constantsOf(underTest, { overrides }, {}, floatField) as unknown as Values;
  return bindParameters(parameters, row, constants);
}

function expectKnownSymbols({ id, theorem, library, mentioned }: TheoremUnderTest, given: readonly string[]): void {
  const constants = requirementsOf(library, theorem, id, 'all').flatMap(({ requirement }) => requirement.symbols);
  const names = [
    ...new Set([
      'k',
      'T',
      ...constants,
      ...Object.keys(theorem.parameters),
      ...[...mentioned].map((key) => symbolText(theorem, key)),
    ]),
  ];
  const unknown = given.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: `unknown symbol "${unknown}"`,
      advice: didYouMean(unknown, names).trim() || `Its symbols are ${names.join(', ')}.`,
    });
}

function rowsOf(symbols: Readonly<Record<string, number | readonly number[]>>): Values[] {
  const entries = Object.entries(symbols);
  const [length = 1, other] = new Set(entries.flatMap(([, value]) => (Array.isArray(value) ? value.length : [])));
  if (other !== undefined)
    throw new InstanceError({ where: 'symbols', problem: `the lists have different lengths, ${length} and ${other}` });
  return Array.from({ length }, (_, i) =>
    Object.fromEntries(
      entries.map(([name, values]) => {
        const value: unknown = Array.isArray(values) ? values[i] : values;
        if (typeof value === 'number') return [name, value];
        throw new InstanceError({
          where: name,
          expected: 'a number or a list of numbers',
          received: formatValue(value),
        });
      }),
    ),
  );
}

const formulasOf = (rule: ParameterRule): Expr[] =>
  rule.kind === 'formula' ? [rule.formula] : rule.kind === 'range' ? [rule.low, rule.high] : [];

/**
 * Returns a function that evaluates a bound from values of the given symbols.
 *
 * @throws {@link InstanceError} if the bound needs further symbols.
 */
export function boundEvaluator(
  underTest: TheoremUnderTest,
  claim: Claim,
  given: readonly string[],
  ignoreAssumptions = false,
): (values: Values) => number {
  const { id, theorem, library } = underTest;
  const where = `theorem ${id}`;
  const sequences = measuresIn(theorem, [claim.right]).filter(
    ({ symbol }) => freeSymbols(claim.right).includes(symbol) && !given.includes(symbolText(theorem, symbol)),
  );
  const missingIn = (formulas: readonly Expr[]): string[] =>
    formulas.flatMap((formula) => freeSymbols(formula)).flatMap(missing);
  const missing = (symbol: string): string[] => {
    const rule = theorem.parameters[symbol];
    if (given.includes(symbol) || given.includes(symbolText(theorem, symbol))) return [];
    if (sequences.some((measure) => measure.symbol === symbol)) return missing('k');
    if (symbol === 'kappa') return ['L', 'mu'].flatMap(missing);
    return rule?.kind === 'formula' ? missingIn([rule.formula]) : [symbol];
  };
  const isComputable = (formula: Expr): boolean => missingIn([formula]).length === 0;
  const needed = [...new Set(missingIn([claim.right]))];
  if (needed.length > 0 && !hasPlaceholder(claim.right)) throw missingSymbols(underTest, claim, needed);

  // The hypotheses are tested as far as the given symbols determine them.
  const parameters = Object.entries(hypothesesOf(theorem)).filter(
    ([name, rule]) => missing(name).length === 0 && formulasOf(rule).every((end) => isComputable(end)),
  );
  const { statement } = theorem;
  const restricted = theoremUnderTest(
    id,
    {
      // The method does not run. So its parameters need no values, and no hypothesis on every iteration is tested.
      ...mapMethod(theorem, ({ title, latex, init }) => ({ title, latex, init, parameters: {} })),
      statement: { ...statement, hypotheses: statement.hypotheses.filter(({ forAllIterations }) => !forAllIterations) },
      parameters: Object.fromEntries(parameters),
      conditions: theorem.conditions.filter(isComputable),
    },
    library,
  );
  const when =
    claim.when && measuresIn(theorem, [claim.when]).length === 0 && isComputable(claim.when) ? claim.when : undefined;
  const sides = comparer({ ...claim, left: literal(0), when, assumes: [] }, floatField, where);
  const originalNames = new Map([...underTest.mentioned].map((symbol) => [symbolText(theorem, symbol), symbol]));
  let last: { readonly key: string; readonly scopeAt: (k?: number) => Record<string, Scalar> } | undefined;
  const prepare = (values: Values): NonNullable<typeof last>['scopeAt'] => {
    const overrides = Object.fromEntries(
      Object.entries(values).map(([name, x]) => [originalNames.get(name) ?? name, x]),
    );
    const testCase = { instance: { overrides }, parameters: overrides };
    const broken = ignoreAssumptions ? undefined : brokenConditions(restricted, testCase, {}).next().value?.text;
    if (broken) throw new InstanceError({ where, problem: `the hypotheses do not hold: ${broken}` });
    const scope = scopeOf(restricted, testCase, {}, floatField);
    const tables = sequences.map((measure) => [measure.symbol, sequenceOf(underTest, claim, measure, scope)] as const);
    return (k) => {
      const current = tables.map(([symbol, at]) => [symbol, at(k!)]);
      return { ...scope, ...(k !== undefined && { k: floatField.of(k) }), ...Object.fromEntries(current) };
    };
  };
  return ({ k, ...values }) => {
    if (k !== undefined && !(Number.isInteger(k) && k >= 0 && !(k > values.T)))
      throw new InstanceError({ where: 'k', expected: 'an integer from 0 to the horizon T', received: String(k) });
    const key = Object.values(values).join();
    if (last?.key !== key) last = { key, scopeAt: prepare(values) };
    const scope = last.scopeAt(k);
    return sides.applies(scope) ? floatField.toNumber(sides.right(scope)) : Number.NaN;
  };
}

const missingSymbols = ({ id, theorem }: TheoremUnderTest, claim: Claim, symbols: readonly string[]): InstanceError =>
  new InstanceError({
    where: `theorem ${id}`,
    problem: `the bound needs a value for ${symbols.map((key) => symbolText(theorem, key)).join(', ')}`,
    source: formulaText(claim.right, claim.notation),
  });

/**
 * Evaluates a quantity of the run that does not depend on the iterates, such as Nesterov's t_k or a sum of step sizes.
 * Everything about the problem is `WITHHELD`: a placeholder that throws if the quantity uses it after all.
 */
function sequenceOf(
  underTest: TheoremUnderTest,
  claim: Claim,
  measure: Measure,
  constants: Record<string, Scalar>,
): (k: number) => Scalar {
  const { theorem } = underTest;
  const reject = (symbol: string): never => {
    throw missingSymbols(underTest, claim, [symbol]);
  };
  const scope = 'T' in constants ? constants : Object.defineProperty({ ...constants }, 'T', { get: () => reject('T') });
  const table: Scalar[] = [];
  const fill = (last: number): void => {
    const view: RunView = {
      oracle: WITHHELD,
      streams: WITHHELD,
      minimizer: WITHHELD,
      minimum: WITHHELD,
      start: WITHHELD_VECTOR,
      space: floatSpace(1, sharedArena()),
      views: {},
      scope,
      get parameters() {
        return theorem.method ? methodParameters(theorem.method, theorem.methodArguments, scope, floatField) : {};
      },
    };
    const { each, read } = observeKnown(measure, view, () => false);
    for (let k = 0; k <= last; k++) {
      each?.(WITHHELD_VECTOR, k);
      table[k] = read(WITHHELD_VECTOR, k) as Scalar;
    }
  };
  return (k) => {
    try {
      // The table is filled up to 2k, so that evaluating many iterations in turn takes linear time.
      if (k >= table.length) sharedArena().during(() => fill(Math.min(2 * k, Number(constants.T ?? Infinity))));
    } catch (error) {
      if (error instanceof Withheld) reject(measure.symbol);
      throw error;
    }
    return table[k];
  };
}
