/**
 * Reads the formulas of a theorem about the runs of a method: it declares the names that they may use, and converts
 * them to scalar formulas for the engines (testing, performance estimation and proofs). subject.ts describes the
 * interface.
 *
 * A "measure" is a named number that is computed from the run after each iteration, such as `gap`. A "schedule" is a
 * parameter of the method, which may depend on k. A "sequence" is a recurrence that the theorem defines under `where`.
 * A "flow" is a method in continuous time, such as x' = -∇f(x). D and Delta are the initial distance and the initial
 * gap.
 */

import { ownValue } from '../common/suggestions.js';
import type { CheckedClaim } from '../language/check/claim.js';
import { Definitions } from '../language/check/definitions.js';
import { flowOf, timeDerivative } from '../language/check/flow.js';
import { viewBindings } from '../language/check/measure.js';
import { DEFAULT_NOTATION } from '../language/check/prelude.js';
import type { Binding, Scope } from '../language/check/scope.js';
import { type CheckedSequence, checkSequence, isSequence } from '../language/check/sequence.js';
import { measuredVariable, type RunDeclarations, runScope } from '../language/check/theoremScope.js';
import { UnitInference } from '../language/check/unitInference.js';
import type { RuleSetting } from '../language/check/updateRule.js';
import {
  apply,
  COUNTER,
  conjunction,
  HORIZON,
  literal,
  NOW,
  oracle,
  POINT,
  reference,
  SCALAR,
  TIME,
  variable,
} from '../language/ir/build.js';
import { type Dimension, dimension, showDimension, standardDimensions } from '../language/ir/dimension.js';
import { expand } from '../language/ir/expand.js';
import { previousKeys, soleSymbol, symbolic, unfold } from '../language/ir/formula.js';
import { isUseOf } from '../language/ir/inequalities.js';
import type { Expr, Notation, Reference, Statement, Type, Variable } from '../language/ir/nodes.js';
import {
  inexactGradientOf,
  withBestIterates,
  withoutRegularizer,
  withoutRows,
  withRandomIterates,
} from '../language/ir/rewrites.js';
import { firstAllowedBy, fromIteration, scheduleOf } from '../language/ir/schedule.js';
import { hasSameShape } from '../language/ir/shape.js';
import type { KnownSigns } from '../language/ir/signs.js';
import { parameterKey, symbolFor, userName } from '../language/ir/symbols.js';
import type { SymbolInfo } from '../language/ir/symbolTable.js';
import {
  allStatements,
  contains,
  expressionsOf,
  isQuery,
  isSame,
  isVariable,
  mentions,
  plus,
  references,
  rewrite,
  substitute,
  timeOf,
} from '../language/ir/traverse.js';
import { latexOf } from '../language/print/latex.js';
import { nameLatex } from '../language/print/latexLayout.js';
import { startConstantText } from '../language/print/notation.js';
import { TextPrinter } from '../language/print/text.js';
import { bareName, type Node } from '../language/syntax/ast.js';
import { parseExpression } from '../language/syntax/parser.js';
import { fail, type Source } from '../language/syntax/source.js';
import { parseStatements } from '../language/syntax/statements.js';
import { requirement } from '../problems/assumption.js';
import type { Measure } from '../simulation/measure.js';
import type { BoundMethod } from '../simulation/method.js';
import {
  type ConfiguredMethod,
  expectParameters,
  type Method,
  type MethodText,
  methodOf,
  parameterFormula,
} from '../simulation/method.js';
import type { Theorem } from '../simulation/theorem.js';
import { RATE } from './asymptotics.js';
import type { OwnFunction } from './customFunction.js';
import { inStandardForm, LIBRARY_MEASURES, libraryFormulaOf, MEASURE_HINTS, RECURRENCES } from './libraryQuantities.js';
import { RunQuantities } from './runQuantities.js';
import { type Recursion, recursions } from './sequences.js';
import {
  type ClaimFormulas,
  checkScalar,
  definitionFinder,
  definitionSources,
  type FieldName,
  onlyScalars,
  scalarFormula,
  type TheoremSubject,
} from './subject.js';

export interface RunSpec {
  readonly method: MethodText;
  readonly notation?: Partial<Notation>;
  readonly parameters: readonly string[];
  readonly where: Readonly<Record<string, string>>;
  /** The constants of the assumptions. */
  readonly constants: readonly string[];
  /** The functions that the assumptions or `where` introduce. */
  readonly functions: readonly string[];
  /** The entries of `symbols`. One that nothing else declares is a constant of the scenarios. */
  readonly symbols: Readonly<Record<string, SymbolInfo>>;
  readonly measures?: readonly Measure[];
  /**
   * Whether the assumptions make g(x) noisy or the problem online, and the points that a lemma without a method is
   * about.
   */
  readonly problem: Pick<RuleSetting, 'hasNoise' | 'isOnline' | 'points'>;
  /** The sequences that are free symbols. */
  readonly freeSequences: readonly string[];
  readonly constantUnits: Readonly<Record<string, string>>;
  readonly ownFunction?: OwnFunction;
  /** Whether the objective is f + h, and whether the problem has an h at all. */
  readonly isComposite: boolean;
  readonly hasRegularizer: boolean;
}

/** What follows from the hypotheses, which can only be checked once the names are declared. */
export interface RunLimits {
  /** Whether the hypotheses may restrict the horizon. */
  readonly hasFixedHorizon: boolean;
  readonly leastHorizon: number;
  readonly signs: Omit<KnownSigns, 'statements'>;
  /** The formulas that the engines get in place of some symbols. */
  readonly families: ReadonlyMap<string, { readonly formula: Expr }>;
}

export class RunSubject implements TheoremSubject {
  readonly scope: Scope;
  readonly notation: Notation;
  private readonly method: Method | ConfiguredMethod;
  readonly definitions: Definitions;
  private readonly quantities: RunQuantities;
  private readonly declarations: RunDeclarations;
  private readonly measured = new Map<string, Variable>();
  private readonly methodParameters = new Map<string, Expr>();
  private readonly meanings = new Map<Variable, Expr | undefined>();
  private readonly sequences = new Map<Variable, Source>();
  /** The right sides of the lines of a flow. */
  private readonly flow?: ReadonlyMap<string, Node>;
  private units?: UnitInference;
  limits: RunLimits = {
    hasFixedHorizon: false,
    leastHorizon: 1,
    signs: { convex: new Set(), positive: new Set() },
    families: new Map(),
  };
  /** The expressions behind the engines' formulas that contain a family. */
  readonly withoutFamilies = new WeakMap<Expr, Expr>();

  constructor(
    private readonly spec: RunSpec,
    private readonly at: FieldName,
  ) {
    const lines =
      typeof spec.method === 'string' || Array.isArray(spec.method) ? ([spec.method].flat() as string[]) : [];
    const statements = lines.flatMap((text) => parseStatements({ text, where: at('method') }));
    this.flow = flowOf(statements);
    this.method = this.flow ? this.read(stationaryLines([...this.flow.keys()])) : this.read(spec.method);
    const { checked, variables = {}, parameters: open } = this.plainMethod;
    const methodVariables: ReadonlyMap<string, Binding> = checked?.bindings ?? viewBindings(variables);
    const iterate = checked?.iterate ?? (methodVariables.get('x') as { variables: Variable[] }).variables[0];
    const definitions = definitionSources(spec.where, at);
    for (const { key, value } of definitions)
      if (isSequence(value)) this.sequences.set({ ...measuredVariable(key.text), symbol: symbolFor(key.text) }, value);
    this.notation = { ...(checked?.notation ?? DEFAULT_NOTATION), ...spec.notation };
    const ofFunction = (name: string): Variable | undefined =>
      spec.ownFunction?.checked.parameters.find((one) => one.name === name);
    const problemConstants = spec.ownFunction
      ? spec.ownFunction.constants.filter((name) => name !== 'd')
      : ['D', 'Delta'];
    const hasKappa = spec.constants.includes('L') && spec.constants.includes('mu');
    this.declarations = {
      notation: this.notation,
      context: {
        point: this.point,
        hasScalarPoints: this.point !== POINT,
        numbersCoordinates: this.numbersCoordinates,
        suggestions: MEASURE_HINTS,
        isNoiseless: spec.problem.hasNoise === false,
        isOnline: spec.problem.isOnline,
        timeDerivative: this.flow && ((node, scope) => this.derivative(node, scope)),
      },
      hasSuperscripts: checked?.hasSuperscripts ?? false,
      functions: spec.functions,
      lookUp: (name) => this.lookUp(name),
      schedules: Object.keys(open).flatMap((name) =>
        name === 'k' || !this.hasOwnFormula(name)
          ? []
          : (checked?.parameters.find((one) => one.name === name) ??
            variable(name, 'schedule', { axes: [TIME], isInteger: open[name][0] === 'integer' })),
      ),
      constants: [
        ...problemConstants,
        ...(hasKappa ? ['kappa'] : []),
        ...spec.constants,
        ...this.impliedAssumptions.flatMap((one) => requirement(one).symbols),
      ]
        .filter((name) => name !== 'n')
        .map((symbol) => variable(userName(symbol), 'parameter', { symbol })),
      methodVariables,
      parameters: [
        ...spec.parameters
          .filter((name) => name !== 'T' && !(spec.ownFunction && (name === 'x0' || name === 'd')))
          .map((name) =>
            variable(name, 'parameter', {
              symbol: spec.ownFunction ? name : symbolFor(name),
              type: ofFunction(name)?.type.kind === 'vector' ? this.point : SCALAR,
            }),
          ),
        ...this.sequences.keys(),
        ...spec.freeSequences.map((name) => variable(name, 'definition', { symbol: symbolFor(name), axes: [TIME] })),
      ],
    };
    this.scope = runScope(this.declarations);
    this.quantities = new RunQuantities({
      iterate,
      notation: this.notation,
      ownFunction: spec.ownFunction,
      isComposite: spec.isComposite,
      signs: () => ({ ...this.limits.signs, statements: checked?.statements ?? [] }),
      units: () => this.unitInference(),
      meaningOf: (measure) => this.meaningOf(measure),
      formulaOf: (schedule) => this.withFamilies(this.methodParameter(parameterKey(schedule.variable))),
      builtIn: (symbol) => this.builtIn(symbol),
    });
    this.definitions = new Definitions(
      definitions.filter(({ value }) => ![...this.sequences.values()].includes(value)),
      this.scope,
      new Set(spec.parameters),
    );
    this.definitions.checkAll();
  }

  prepare = (expr: Expr): Expr =>
    inStandardForm(withBestIterates(withRandomIterates(withoutRows(expand(expr)))), this.spec.isComposite);

  constantFormula = (expr: Expr): Expr => this.quantities.constantFormula(this.withFamilies(expr));

  formula = (expr: Expr): Expr => {
    const tested = this.withFamilies(expr);
    const formula = this.quantities.formula(tested);
    if (!isSame(tested, expr)) this.withoutFamilies.set(formula, this.withConstants(expr));
    return formula;
  };

  withConstants = (expr: Expr): Expr => unfold(this.quantities.withConstants(expr));

  withFamilies(expr: Expr): Expr {
    const { families } = this.limits;
    if (families.size === 0) return expr;
    return rewrite(expr, (part) => {
      const family =
        part.op === 'variable' && isUseOf(part, part.variable.symbol) && families.get(part.variable.symbol);
      if (!family) return undefined;
      return {
        ...substitute(this.withFamilies(family.formula), COUNTER, part.args[0] ?? NOW),
        span: part.span,
        standsFor: { variable: part.variable, indices: part.args },
      };
    });
  }

  abbreviated = (expr: Expr): Expr =>
    this.quantities.abbreviated(this.withFamilies(expr), definitionFinder(this.definitions, this.prepare));

  /** The assumptions that a line such as `any d: |d - ∇f(x)| <= eps` states. */
  get impliedAssumptions(): string[] {
    return (this.plainMethod.checked?.statements ?? []).flatMap(
      (statement) => inexactGradientOf(statement)?.assumption ?? [],
    );
  }

  claimFormulas({ left, right, when }: CheckedClaim): ClaimFormulas {
    const parts = [left, right, ...(when ? [when] : [])];
    this.expectKnownOptimum(parts);
    const { move, first, atHorizon } = scheduleOf(parts, () => this.isAnytime, this.limits.leastHorizon);
    const formula = (expr: Expr): Expr => this.formula(move(expr));
    const condition = (sides: readonly Expr[]): Expr | undefined => {
      const own = when && formula(when);
      // If a formula uses the previous iteration, the engines skip iteration 0 without being told.
      const skipsStart = [...sides, own ?? []].flat().flatMap(previousKeys).length > 0;
      const all = conjunction([
        when && move(when),
        first > Math.max(Number(skipsStart), when ? firstAllowedBy(move(when)) : 0) ? fromIteration(first) : undefined,
        atHorizon,
      ]);
      return all && this.formula(all);
    };
    return { moved: move, formula, condition };
  }

  /** The theorem's method, with the formulas of its parameters. */
  get tuned(): BoundMethod {
    const tuned = this.withFormulas(this.method);
    if (!this.flow) return tuned;
    // The variables of a flow are functions of continuous time, and have no iteration.
    const timeless = (expr: Expr): Expr =>
      rewrite(expr, (part) =>
        part.op === 'variable' && part.variable.role === 'state'
          ? reference({ ...part.variable, axes: [] })
          : undefined,
      );
    const lines = [...this.flow].map(
      ([name, node]) =>
        `${nameLatex(name)}' = ${latexOf(timeless(this.scope.check(node)), { notation: this.notation })}`,
    );
    const title = [this.spec.method].flat().join(', ');
    return {
      ...tuned,
      method: Object.create(tuned.method, {
        isFlow: { value: true },
        title: { value: title },
        latex: { value: lines.join(';\\; ') },
      }),
    };
  }

  /** Reads a replacement for the method, with which the theorem's claim is expected to fail. */
  tune(text: MethodText, extraParameters: readonly string[] = []): BoundMethod {
    return this.withFormulas(this.read(text), extraParameters);
  }

  /** Returns the measures behind some variables of the engines' formulas, and the sequences. */
  measuresOf(used: readonly Variable[]): Measure[] {
    const found = [...(this.spec.measures ?? []), ...used.flatMap((one) => this.measureOf(one) ?? [])];
    const sequences = Object.fromEntries(
      [...this.sequences].map(([of, source]) => [of.symbol, this.recursion(of, source)]),
    );
    return [...new Set(found), ...recursions(sequences, (name) => this.spec.symbols[name]?.unit ?? '1')];
  }

  get sequenceNames(): string[] {
    return [...this.sequences.keys()].map(({ name }) => name);
  }

  /** Whether the run is the same for every horizon. */
  private get isAnytime(): boolean {
    const formulas = Object.keys(this.plainMethod.parameters).flatMap((name) =>
      name === 'k' ? [] : this.methodParameter(name),
    );
    return !this.limits.hasFixedHorizon && !formulas.some((formula) => mentions(formula, HORIZON));
  }

  private get plainMethod(): Method {
    return 'method' in this.method ? this.method.method : this.method;
  }

  private get point(): Type {
    return this.spec.ownFunction?.checked.dimension === 1 ? this.spec.ownFunction.checked.point.type : POINT;
  }

  private get numbersCoordinates(): boolean {
    return (this.spec.ownFunction?.checked.largestCoordinate ?? 0) > 0;
  }

  private read(text: MethodText): Method | ConfiguredMethod {
    const { notation, parameters, where, constants, functions } = this.spec;
    const keys = definitionSources(where, this.at).map(({ key }) => parseExpression(key));
    const definedFunctions = keys.flatMap((key) => (key.kind === 'call' ? key.callee.name : []));
    const numbers = [
      ...parameters.filter((name) => !(this.spec.ownFunction && (name === 'x0' || name === 'd'))),
      ...Object.keys(where),
      ...this.spec.freeSequences,
      ...keys.flatMap((key) => (key.kind === 'name' && key.subscripts.some(bareName) ? key.name : [])),
      ...constants.filter((name) => name !== 'n').map(userName),
    ];
    return methodOf(
      text,
      {
        notation,
        ...this.spec.problem,
        numbers,
        functions,
        definedFunctions,
        point: this.point === POINT ? undefined : this.point,
        numbersCoordinates: this.numbersCoordinates,
      },
      this.at('method'),
    );
  }

  private lookUp(name: string): Variable | undefined {
    const isMeasure = LIBRARY_MEASURES.has(name) || this.spec.measures?.some(({ symbol }) => symbol === name);
    if (!isMeasure && !Object.hasOwn(this.spec.symbols, name) && name !== RATE) return undefined;
    // If the method is written x_k = x_{k-1} - ..., the index of a measure is shifted like that of x.
    const isShifted = this.plainMethod.checked?.iterate.isShifted;
    const cached = this.measured.get(name);
    if (cached) return cached;
    const declared = isMeasure
      ? { ...measuredVariable(name), ...(isShifted && { isShifted }) }
      : variable(name, 'parameter');
    this.measured.set(name, declared);
    if (isMeasure && this.startsAtRandom(declared)) declared.randomFrom = 0;
    return declared;
  }

  /** Tests whether a measure reads a variable of the method whose initial value is random. */
  private startsAtRandom(measure: Variable): boolean {
    const hasRandomStart = ({ role, randomFrom }: Variable): boolean => role === 'state' && randomFrom === 0;
    const meaning = this.plainMethod.checked?.variables.some(hasRandomStart) && this.meaningOf(measure);
    return meaning ? references(meaning).some((use) => hasRandomStart(use.variable)) : false;
  }

  /** Returns the variable for a symbol of the library, unless the theorem gives the symbol another meaning. */
  private builtIn(symbol: string): Variable | undefined {
    const binding = this.scope.value(symbol);
    const [found] = binding && 'variables' in binding ? binding.variables : [];
    if (symbol === 'D' || symbol === 'Delta') {
      if (found?.symbol === symbolFor(symbol)) return this.shadowedConstant(symbol);
      // A definition may repeat the meaning of a built-in constant.
      if (found?.role === 'definition' && found.axes.length === 0) {
        const formula = libraryFormulaOf(this.prepare(reference(found)));
        return formula && soleSymbol(formula) === symbol ? symbolic(symbol).variable : this.shadowedConstant(symbol);
      }
      return found?.role === 'parameter' && !this.spec.parameters.includes(symbol) ? found : undefined;
    }
    const isOfLibrary =
      found === this.measured.get(symbol) && this.measureNamed(symbol) === LIBRARY_MEASURES.get(symbol);
    return isOfLibrary ? found : undefined;
  }

  /** Returns D or Delta for a theorem that gives the name another meaning. It is printed as its formula. */
  private shadowedConstant(symbol: 'D' | 'Delta'): Variable | undefined {
    if (symbol === 'Delta' && this.spec.isComposite) return undefined;
    if (!this.measured.has(symbol)) {
      const expression = checkScalar(this, { text: startConstantText(symbol, this.notation), where: this.at('claim') });
      this.measured.set(symbol, variable(symbol, 'parameter', { expression }));
    }
    return this.measured.get(symbol);
  }

  private measureNamed(name: string): Measure | undefined {
    return this.spec.measures?.find(({ symbol }) => symbol === name) ?? LIBRARY_MEASURES.get(name);
  }

  private measureOf(of: Variable): Measure | undefined {
    const isNamed = of.role === 'measure' && this.measured.get(of.name) === of;
    return isNamed
      ? this.measureNamed(of.name)
      : of.axes.length > 0
        ? this.quantities.measures.get(of.symbol)
        : undefined;
  }

  /** Returns the definition of a measure in terms of k, unless code computes it. */
  meaningOf(measure: Variable): Expr | undefined {
    if (!this.meanings.has(measure)) this.meanings.set(measure, this.checkMeaning(measure));
    return this.meanings.get(measure);
  }

  /** Returns the recurrence of a sequence of `where` or of the library, if it runs forward. */
  recurrenceOf(measure: Variable): CheckedSequence | undefined {
    const text =
      this.measured.get(measure.name) === measure ? RECURRENCES.get(this.measureNamed(measure.name)) : undefined;
    const own = this.sequences.get(measure);
    const scope = own
      ? this.scope
      : runScope({ ...this.declarations, notation: DEFAULT_NOTATION, hasSuperscripts: false });
    const source = own ?? (text && { text, where: this.at(`the measure ${measure.name}`) });
    const sequence = source ? checkSequence(measure, source, scope, this.prepare) : undefined;
    return sequence?.isForward ? sequence : undefined;
  }

  /**
   * Checks the formula that defines a measure. It is written in the default notation (x, k, f), and a name in it means
   * a variable of the method rather than a symbol of the theorem.
   */
  private checkMeaning(measure: Variable): Expr | undefined {
    const text = this.measured.get(measure.name) === measure ? this.measureNamed(measure.name)?.is : undefined;
    if (text === undefined) return undefined;
    const { methodVariables, context } = this.declarations;
    const scope = runScope({
      ...this.declarations,
      notation: DEFAULT_NOTATION,
      hasSuperscripts: false,
      context: { ...context, isZeroSafe: true, hasScalarPoints: false },
    });
    scope.declare('k', { value: NOW });
    for (const binding of methodVariables.values())
      if ('variables' in binding)
        scope.declare(binding.variables[0].symbol, { variables: binding.variables, ignoresShift: true });
    const meaning = checkScalar(
      { scope, prepare: withoutRows },
      { text, where: this.at(`the measure ${measure.name}`) },
    );
    return this.spec.hasRegularizer ? meaning : withoutRegularizer(meaning);
  }

  /** Tests whether a parameter of the method is not simply the theorem's symbol of the same name. */
  private hasOwnFormula(name: string): boolean {
    return ('method' in this.method && name in this.method.with) || this.plainMethod.parameters[name][1] !== name;
  }

  /** Returns the value of a parameter of the method in iteration k. */
  methodParameter(name: string): Expr {
    if (!this.methodParameters.has(name))
      this.methodParameters.set(name, this.prepare(this.checkedParameter(name, this.method, [])));
    return this.methodParameters.get(name)!;
  }

  private checkedParameter(name: string, tuned: Method | ConfiguredMethod, extraParameters: readonly string[]): Expr {
    const { method, with: overrides } = asConfigured(tuned);
    const scope = this.scope.with(extraParameters.map((extra) => variable(extra, 'parameter')));
    // The formula of a parameter refers to the theorem's symbols, and never to the method's.
    for (const schedule of this.declarations.schedules) if (this.isSchedule(schedule.name)) scope.hide(schedule.name);
    const text = overrides[name] ?? method.parameters[name][1];
    const undeclared = text === name && method.checked && this.undeclaredUse(method, name, scope);
    if (undeclared)
      fail(
        undeclared.span,
        `the symbol "${name}" is not defined`,
        `State its range or value under \`where\`, as in '${name} > 0' or '${name} = 1/2'.`,
      );
    // The default formula of a parameter of a library method counts the iterations by k from 0.
    if (overrides[name] === undefined && userName(name) !== 'k') scope.declare('k', { value: NOW });
    return checkScalar({ scope, prepare: (expr) => expr }, { text, where: this.at(`method, parameter ${name}`) });
  }

  /** Checks the formulas of a method's parameters, and includes those that `where` defines. */
  private withFormulas(tuned: Method | ConfiguredMethod, extraParameters: readonly string[] = []): BoundMethod {
    const { method, with: overrides } = asConfigured(tuned);
    expectParameters(method, overrides);
    const formulas = Object.keys(method.parameters).flatMap((name) => {
      if (name === 'k') return [];
      const expr = this.checkedParameter(name, tuned, extraParameters);
      const formula = this.constantFormula(this.prepare(expr));
      const isDefault =
        overrides[name] === undefined &&
        !references(expr).some((use) => use.variable.role === 'definition') &&
        hasSameShape(formula, parameterFormula({ method, with: {} }, name));
      return isDefault ? [] : [[name, formula] as const];
    });
    return { method, with: Object.fromEntries(formulas) };
  }

  /** Expands only functions, and the definitions that hide an expectation or a random draw. */
  prepareForReading = (expr: Expr): Expr => {
    const isKept = ({ equations = [] }: Variable): boolean =>
      !equations.some(({ value }) => contains(expand(value), ({ op }) => op === 'statistic' || op === 'draw'));
    const standard = inStandardForm(withRandomIterates(withoutRows(expand(expr, isKept))), this.spec.isComposite);
    return this.spec.isComposite ? rewrite(standard, (part) => this.compositeMinimum(part)) : standard;
  };

  /** Writes out the minimum of f + h, because f* would look like the minimum of f alone. */
  private compositeMinimum(expr: Expr): Expr | undefined {
    if (!isQuery(expr, 'minimum') || expr.of?.role !== 'objective' || expr.indexCount > 0) return undefined;
    const regularizer = { name: this.notation.regularizer ?? 'h', symbol: 'h', role: 'regularizer' } as const;
    const minimizer = oracle('minimizer', [], { type: POINT, span: expr.span });
    return apply(
      'add',
      [expr.of, regularizer].map((of) => oracle('value', [minimizer], { of, type: SCALAR, span: expr.span })),
    );
  }

  /** Returns the equations of the definitions that some formulas use, directly or through others. */
  describeDefinitions(formulas: readonly Expr[], hidden: readonly string[], printer: TextPrinter): string[] {
    const used = new Set(formulas.flatMap(references).map((use) => use.variable));
    const isShown = (one: Variable): boolean =>
      !hidden.includes(one.name) && !Object.hasOwn(this.plainMethod.parameters, one.name);
    const lines: string[] = [];
    for (const one of used)
      for (const { pattern, value } of isShown(one) ? (one.equations ?? []) : []) {
        const indices = pattern.map((index) =>
          typeof index === 'number' ? literal(index) : plus(reference(index.index), index.offset),
        );
        const body = this.prepareForReading(value);
        for (const use of references(body)) used.add(use.variable);
        lines.push(`${printer.expression(reference(one, indices))} = ${printer.expression(body)}`);
      }
    return lines;
  }

  /**
   * Returns the lines of the method, and the formulas of its parameters.
   *
   * @param hidden - The parameters whose formulas are left out.
   */
  describeMethod(hidden: readonly string[]): { lines: string[]; printer: TextPrinter } {
    const { checked, parameters } = this.plainMethod;
    const written = (name: string): Expr =>
      this.prepareForReading(expand(this.checkedParameter(name, this.method, []), (one) => hidden.includes(one.name)));
    const schedules = new Map(
      Object.keys(parameters).flatMap((name) => (name === 'k' ? [] : [[name, written(name)] as const])),
    );
    const changes = (name: string): boolean => schedules.has(name) && mentions(this.methodParameter(name), COUNTER);
    const printer = new TextPrinter(this.notation, changes, this.spec.problem.points !== undefined);
    const formulas = [...schedules].flatMap(([name, expr]) => {
      const text = printer.expression(expr);
      return text === userName(name) || hidden.includes(name)
        ? []
        : `${name}${changes(name) ? `_${this.notation.counter}` : ''} = ${text}`;
    });
    return { lines: checked && !this.flow ? [...formulas, ...printer.rule(checked)] : [], printer };
  }

  private isSchedule(name: string): boolean {
    const binding = this.scope.value(name);
    return binding !== undefined && 'variables' in binding && binding.variables[0].role === 'schedule';
  }

  private undeclaredUse({ checked }: Method, name: string, scope: Scope): Reference | undefined {
    const binding = scope.value(name);
    if (binding && !('variables' in binding && binding.variables[0].role === 'measure')) return undefined;
    return allStatements(checked!.statements)
      .flatMap(expressionsOf)
      .flatMap(references)
      .find((use) => use.variable.name === name);
  }

  private recursion(of: Variable, source: Source): Recursion {
    const { isForward, boundary, rule } = checkSequence(of, source, this.scope, this.prepare);
    const formula = (expr: Expr): Expr =>
      scalarFormula(expr, (part) => {
        if (part.op === 'variable' && this.sequences.has(part.variable)) return symbolic(part.variable.symbol);
        return part.op === 'variable' && part.variable.role === 'schedule'
          ? this.constantFormula(part)
          : onlyScalars(part);
      });
    return { isForward, boundary: formula(boundary), rule: formula(rule) };
  }

  /** Returns one step of Euler's method for the flow, from which the units of its variables follow. */
  private eulerStep(): Statement[] {
    const duration = reference(variable('dt', 'argument'));
    return [...this.flow!].map(([name, rate]) => {
      const target = this.scope.check({ kind: 'name', name, subscripts: [], span: rate.span }) as Reference;
      return { kind: 'assign', target, value: apply('multiply', [duration, this.scope.check(rate)]) };
    });
  }

  private derivative(node: Node, scope: Scope): Expr | undefined {
    if (bareName(node) === undefined) return undefined;
    const rateOf = (of: Variable, use: Expr): Expr | undefined => {
      const rate =
        of.role === 'state' && isVariable(timeOf(use as Reference)!, COUNTER) ? this.flow!.get(of.name) : undefined;
      return rate ? scope.check(rate) : of.name === 't' ? literal(1) : undefined;
    };
    return timeDerivative(expand(scope.check(node)), rateOf);
  }

  /** The units that follow from the lines of the method and from the formulas of its parameters. */
  private unitInference(): UnitInference {
    if (this.units) return this.units;
    const { checked, parameters } = this.plainMethod;
    this.units = new UnitInference(
      (of) => this.unitOf(of),
      (of) => this.standardUnitOf(of),
    );
    this.units.learn(this.flow ? this.eulerStep() : (checked?.statements ?? []));
    for (const one of checked?.parameters ?? [])
      if (Object.hasOwn(parameters, one.name))
        this.units.equate(reference(one), this.withFamilies(this.methodParameter(one.name)));
    return this.units;
  }

  /** Returns the units of the parameters that follow from their use, in this order: the method, the claims, the hypotheses. */
  unitsOfParameters(
    claims: readonly CheckedClaim[],
    rules: Theorem['parameters'],
    conditions: readonly Expr[],
  ): Record<string, string> {
    if (this.spec.ownFunction) return {};
    const units = this.unitInference();
    const byName = (name: string): Expr => symbolic(name);
    const { entries } = Object;
    for (const [name, rule] of entries(rules)) if (rule.kind === 'formula') units.equate(byName(name), rule.formula);
    for (const { left, right } of claims) units.equate(this.withFamilies(left), this.withFamilies(right));
    for (const [name, { hypothesis, ...tested }] of entries(rules)) {
      const rule = hypothesis ?? tested;
      if (rule.kind === 'range') for (const end of [rule.high, rule.low]) units.equate(byName(name), end);
    }
    for (const condition of conditions) units.dimensionOf(condition);
    return Object.fromEntries(
      Object.keys(rules).flatMap((name) => {
        const unit = units.dimensionOf(byName(name));
        return unit ? [[name, showDimension(unit)]] : [];
      }),
    );
  }

  private unitOf(of: Variable): Dimension | undefined {
    const isOfMethod = of.role === 'state' || of.role === 'local';
    if (isOfMethod && of.symbol === 'x') return { F: 0, X: 1 };
    const isFree =
      isOfMethod ||
      of.role === 'index' ||
      of.role === 'argument' ||
      of.role === 'schedule' ||
      this.spec.parameters.includes(userName(of.name));
    const unit =
      this.spec.symbols[isOfMethod ? of.name : of.symbol]?.unit ??
      (of.role === 'measure' ? this.measureNamed(of.name)?.dimension : undefined) ??
      (isOfMethod ? undefined : ownValue(this.spec.constantUnits, of.symbol)) ??
      (isFree ? undefined : ownValue(standardDimensions, of.symbol));
    return typeof unit === 'string' ? dimension(unit) : undefined;
  }

  /** The unit of a parameter that its use leaves open. */
  private standardUnitOf({ role, name }: Variable): Dimension | undefined {
    return role === 'parameter' || role === 'schedule'
      ? dimension(ownValue(standardDimensions, name) ?? '1')
      : undefined;
  }

  /** Rejects x* and f* if the theorem defines f by a formula without giving them, since nothing computes them. */
  private expectKnownOptimum(parts: readonly Expr[]): void {
    const own = this.spec.ownFunction?.checked;
    if (!own) return;
    const uses = (expr: Expr, query: 'minimizer' | 'minimum'): boolean =>
      contains(
        expr,
        (part) =>
          isQuery(part, query) ||
          (part.op === 'variable' &&
            part.variable.role === 'measure' &&
            uses(this.meaningOf(part.variable) ?? NOW, query)),
      );
    for (const [name, query, isKnown] of [
      ['x*', 'minimizer', own.minimizer],
      ['f*', 'minimum', own.minimizer ?? own.minimum],
    ] as const) {
      const part = !isKnown && parts.find((one) => uses(one, query));
      if (part)
        fail(
          part.span,
          `this needs the ${query} of f, which is not given`,
          `Add '${name}' to \`where\`, as in '${name}': '0'.`,
        );
    }
  }
}

const asConfigured = (text: Method | ConfiguredMethod): ConfiguredMethod =>
  'method' in text ? text : { method: text, with: {} };

/**
 * Returns an update rule that changes nothing. A claim about a flow concerns the derivatives at an arbitrary point, so
 * no run is needed.
 */
const stationaryLines = (names: readonly string[]): string[] => [
  ...(names.length > 1
    ? [
        `any ${names
          .filter((name) => name !== 'x')
          .map((name) => `${name}0`)
          .join(', ')}`,
      ]
    : []),
  ...names.map((name) => `${name}+ = ${name}`),
];
