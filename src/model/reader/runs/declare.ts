/** Declares the names of a theorem about the runs of a method, and checks its method and its definitions. */

import { FormulaError } from '../../../common/errors.ts';
import { memoizeByText } from '../../../common/lazy.ts';
import { Definitions } from '../../../language/check/definitions.ts';
import { flowOf, timeDerivative } from '../../../language/check/flow.ts';
import { viewBindings } from '../../../language/check/measure.ts';
import { DEFAULT_NOTATION } from '../../../language/check/prelude.ts';
import type { Binding, Scope } from '../../../language/check/scope.ts';
import { expectSameOnEntries } from '../../../language/check/storedMatrices.ts';
import { measuredVariable, type RunDeclarations, runScope } from '../../../language/check/theoremScope.ts';
import { COUNTER, literal, POINT, SCALAR, TIME, variable } from '../../../language/ir/build.ts';
import { expand } from '../../../language/ir/expand.ts';
import type { Expr, Reference, Type, Variable } from '../../../language/ir/nodes.ts';
import { inexactGradientOf, withBestIterates, withoutRows, withRandomIterates } from '../../../language/ir/rewrites.ts';
import { symbolFor, userName } from '../../../language/ir/symbols.ts';
import { isVariable, references, timeOf } from '../../../language/ir/traverse.ts';
import { bareName, type Node, type RuleNode } from '../../../language/syntax/ast.ts';
import { fail } from '../../../language/syntax/source.ts';
import { parseRule } from '../../../language/syntax/statements.ts';
import type { ConfiguredMethod } from '../../definitions/method.ts';
import { type Requirement, requirement } from '../../problems/assumption.ts';
import { sizesOfShape } from '../../problems/oracles/matrixShapes.ts';
import { sourcesOf } from '../formulas/fieldTexts.ts';
import { stationaryMethod } from '../methodLines/lemma.ts';
import { inStandardForm, MEASURE_HINTS } from '../subjects/libraryQuantities.ts';
import { parsedDefinitions, Quantities } from '../subjects/subject.ts';
import { MeasureTable } from './measures.ts';
import { checkParameter, pointSetting, readMethod } from './method.ts';
import type { Run, RunSpec } from './run.ts';

/** @throws {@link FormulaError} if a line of the method or a definition has no meaning. */
export function declareRun(spec: RunSpec): Run {
  const flow = 'statements' in spec.method ? flowOf(spec.method.statements) : undefined;
  const stationary = flow && stationaryMethod([...new Set(['x', ...flow.keys()])]);
  // A claim about a flow concerns the derivatives at an arbitrary point, so no run is needed.
  const method = readMethod(spec, stationary ? parseRule(sourcesOf(stationary, spec.at('method'))) : spec.method);
  const { checked, variables = {} } = method.method;
  const methodVariables: ReadonlyMap<string, Binding> = checked?.bindings ?? viewBindings(variables);
  const notation = { ...(checked?.notation ?? DEFAULT_NOTATION), ...spec.notation };
  const assumptions = (checked?.statements ?? [])
    .flatMap((line) => inexactGradientOf(line)?.assumption ?? [])
    .map(requirement);
  const sequences = new Map<Variable, RuleNode>();
  for (const [name, value] of Object.entries(spec.where))
    if (value.kind === 'recurrence') sequences.set({ ...measuredVariable(name), symbol: symbolFor(name) }, value.rule);
  const { point, numbersCoordinates } = pointSetting(spec);
  const names: Omit<RunDeclarations, 'lookUp'> = {
    notation,
    context: {
      point: point ?? POINT,
      hasScalarPoints: point !== undefined,
      numbersCoordinates,
      storesMatrices: spec.shape && 'always',
      suggestions: spec.shape ? { ...MEASURE_HINTS, D: WHICH_DISTANCE } : MEASURE_HINTS,
      wholeObjective: spec.isComposite ? `${notation.objective} + ${notation.regularizer ?? 'h'}` : undefined,
      isNoiseless: spec.problem.hasNoise === false,
      isOnline: spec.problem.isOnline,
      timeDerivative: flow && ((node, inner) => derivativeAlong(flow, node, inner)),
    },
    hasSuperscripts: checked?.hasSuperscripts ?? false,
    functions: spec.functions,
    schedules: scheduleVariables(method),
    constants: [...constantVariables(spec, assumptions), ...sizeVariables(spec)],
    methodVariables,
    parameters: [
      ...parameterVariables(spec, point),
      ...sequences.keys(),
      ...spec.freeSequences.map((name) => variable(name, 'definition', { symbol: symbolFor(name), axes: [TIME] })),
    ],
  };
  const measures = new MeasureTable(spec, checked, names);
  const declarations: RunDeclarations = { ...names, lookUp: (name) => measures.lookUp(name) };
  const scope = runScope(declarations);
  const formulas = parsedDefinitions(spec.where, spec.at).filter(({ value }) => value.kind !== 'recurrence');
  const definitions = new Definitions(formulas, scope, new Set(spec.parameters));
  definitions.checkAll();
  const expanded = (expr: Expr): Expr => (spec.shape ? expectOfMatrices(expand(expr), measures) : expand(expr));
  const run: Run = {
    spec,
    scope,
    notation,
    declarations,
    method,
    iterate: checked?.iterate ?? (methodVariables.get('x') as { variables: Variable[] }).variables[0],
    flow,
    definitions,
    sequences,
    measures,
    quantities: new Quantities('#'),
    assumptions,
    prepare: (expr) =>
      inStandardForm(withBestIterates(withRandomIterates(withoutRows(expanded(expr)))), spec.isComposite),
    methodParameter: memoizeByText((name) => run.prepare(checkParameter(run, name))),
  };
  return run;
}

/** Returns the parameters of the method that are not simply the theorem's symbols of the same name. */
function scheduleVariables({ method: { checked, parameters }, with: formulas }: ConfiguredMethod): Variable[] {
  return Object.entries(parameters)
    .filter(([name, [, formula]]) => name !== 'k' && (name in formulas || formula !== name))
    .map(
      ([name, [kind]]) =>
        checked?.parameters.find((parameter) => parameter.name === name) ??
        variable(name, 'schedule', { axes: [TIME], isInteger: kind === 'integer' }),
    );
}

/** Rejects what has no clear meaning for matrices, including a measure such as `dist` whose norm has no name. */
function expectOfMatrices(expr: Expr, measures: MeasureTable): Expr {
  for (const { variable: used, span } of references(expr))
    try {
      if (used.role === 'measure') measures.meaningOf(used);
    } catch (error) {
      if (!(error instanceof FormulaError)) throw error;
      fail(span, 'it is not clear which norm of a matrix this measure has', 'Write it out, as in |x - x*|_F.');
    }
  return expectSameOnEntries(expr, 'a claim without an update rule', 'Write the method as an update rule.');
}

const WHICH_DISTANCE = 'Name the norm of the initial distance, as in D = |x_0 - x*|_F.';

const sizeVariables = ({ shape }: RunSpec): Variable[] =>
  (shape ? sizesOfShape(shape) : []).flatMap((size) => (size.op === 'variable' ? size.variable : []));

function constantVariables({ ownFunction, constants, shape }: RunSpec, ofMethod: readonly Requirement[]): Variable[] {
  const symbols = [
    ...(ownFunction?.constants.filter((name) => name !== 'd') ?? (shape ? ['Delta'] : ['D', 'Delta'])),
    ...(constants.includes('L') && constants.includes('mu') ? ['kappa'] : []),
    ...constants,
    ...ofMethod.flatMap((assumption) => assumption.symbols),
  ];
  return symbols
    .filter((symbol) => symbol !== 'n')
    .map((symbol) => variable(userName(symbol), 'parameter', { symbol }));
}

function parameterVariables({ parameters, ownFunction }: RunSpec, point: Type = POINT): Variable[] {
  const isVector = (name: string): boolean =>
    ownFunction?.checked.parameters.find((parameter) => parameter.name === name)?.type.kind === 'vector';
  return parameters
    .filter((name) => name !== 'T' && !(ownFunction && (name === 'x0' || name === 'd')))
    .map((name) =>
      variable(name, 'parameter', {
        symbol: ownFunction ? name : symbolFor(name),
        type: isVector(name) ? point : SCALAR,
      }),
    );
}

function derivativeAlong(flow: ReadonlyMap<string, Node>, node: Node, scope: Scope): Expr | undefined {
  if (bareName(node) === undefined) return undefined;
  const rateOf = (of: Variable, use: Expr): Expr | undefined => {
    const rate = of.role === 'state' && isVariable(timeOf(use as Reference)!, COUNTER) ? flow.get(of.name) : undefined;
    return rate ? scope.check(rate) : of.name === 't' ? literal(1) : undefined;
  };
  return timeDerivative(expand(scope.check(node)), rateOf);
}
