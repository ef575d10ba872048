/**
 * Completes a theorem that is stated as in a paper. It sorts a list of hypotheses into definitions and conditions, gives the
 * assumptions their standard names, and adds those that the formulas imply. The checker then reads every formula as usual.
 * A theorem that states all of this passes through unchanged.
 */

import { DefinitionError } from '../../common/errors.js';
import { proximalFactors } from '../../language/check/calls.js';
import { isTranslationInvariant } from '../../language/check/positions.js';
import { problemScope } from '../../language/check/prelude.js';
import { splitIndexSuffix } from '../../language/check/references.js';
import { explicitRule } from '../../language/check/shorthands.js';
import { flattened, offsetOf, scriptsOf, symbolsOfStatement, targetNodes } from '../../language/check/targets.js';
import { oracleIndices, POINT } from '../../language/ir/build.js';
import type { UpdateRule } from '../../language/ir/nodes.js';
import { inexactGradientOf } from '../../language/ir/rewrites.js';
import type { Recognition } from '../../language/ir/statement.js';
import { isReserved } from '../../language/ir/symbols.js';
import { isQuery, isSame } from '../../language/ir/traverse.js';
import { allNodes, bareName, type Node } from '../../language/syntax/ast.js';
import { parseClaim, parseExpression } from '../../language/syntax/parser.js';
import { fail, spanText, wholeSpan } from '../../language/syntax/source.js';
import { conditionAssumption } from '../../problems/assumption.js';
import { type ConfiguredMethod, type Method, methodOf } from '../../simulation/method.js';
import { RATE } from '../asymptotics.js';
import { canonicalName } from '../declarations.js';
import { LIBRARY_MEASURES } from '../libraryQuantities.js';
import { namedAssumption } from '../namedAssumptions.js';
import type { FieldName } from '../subject.js';
import { isPositive } from '../testRanges.js';
import type { AssumptionText, ClaimSpec, CompleteSpec, FreeSymbol, Rules, TheoremSpec } from '../theoremSpec.js';
import {
  Constants,
  consequencesOf,
  describeProperty,
  mayBeNoise,
  type Property,
  withoutRepeats,
} from './assumptions.js';
import { Conditions } from './conditions.js';
import { baseOf } from './distinctSymbols.js';
import { Domains, type QualifiedRecognition } from './domains.js';
import { Equations, type RelationSetting } from './equations.js';
import { hasRounds, isAboutLosses, isCapability, partsOf, withImplied } from './implied.js';
import { withEngineTarget, withOracleRoles } from './oracleRoles.js';
import { constantsOf, type Lines, type ParsedTheorem, parseLines, parseTheorem } from './parse.js';
import { headOf, isRandomQuantity, linksOf, type Relation, sidesOf } from './relations.js';
import { excerpt, printed, symbolsIn } from './scalars.js';
import { stepSizesOf } from './stepSizes.js';
import { extractAssumptions, type RecognizedFormula } from './writtenOut.js';

/** `ask` fits its formulas for step sizes up to 1/L. */
const LONGEST_ASKED_STEP = 1;

/**
 * @param isVarying - Whether to read `η = 1/√t` as the sequence η_t.
 * @throws {@link FormulaError} if a formula cannot be parsed, or a hypothesis has no meaning.
 * @example
 * complete({ assumes: ['convex', 'L-smooth'], method: 'w_{t+1} = w_t - η*∇F(w_t)', where: ['η <= 1/L'], claim }, at).freeSymbols;
 * // [{ name: 'eta' }]
 */
export function complete(spec: TheoremSpec<Rules>, at: FieldName, isVarying = false): CompleteSpec {
  if (spec.experiment && !Array.isArray(spec.where)) return { ...spec, inferred: [] } as CompleteSpec;
  return new Completion(spec, at, isVarying).result();
}

export interface UndefinedSymbols {
  readonly symbols: readonly string[];
  /** Those of them that are step sizes, which `complete` gives a range. */
  readonly steps: readonly string[];
  /** Whether there is such a step size, but no assumption that limits the gradient or its change. */
  readonly lacksScale: boolean;
  /** Tests whether the text introduces a symbol, or uses it in a hypothesis about the problem or the run. */
  readonly isInUse: (name: string) => boolean;
}

/** Returns the symbols that a theorem uses and does not define. */
export const undefinedSymbols = (spec: TheoremSpec<Rules>, at: FieldName): UndefinedSymbols =>
  new Completion(spec, at).undefinedSymbols();

/** Assumptions with a constant that sets no scale for a step size. */
const WITHOUT_SCALE = ['strongly-convex', 'pl', 'finite-sum', 'bounded-variance'];

class Completion {
  private readonly parsed: ParsedTheorem;
  /** The assumptions as they were given, and with those that the formulas imply. */
  private readonly given: readonly (Property | string)[];
  private readonly assumptions: readonly (Property | string)[];
  private readonly hasNoise: boolean;
  private readonly formulas: readonly RecognizedFormula[];
  private readonly constants: Constants;
  private readonly equations: Equations;
  private readonly conditions: Conditions;
  private readonly lines: Lines;
  private readonly rule?: UpdateRule;
  private readonly problem: Pick<CompleteSpec, 'hasNoise' | 'isOnline'>;

  constructor(
    private readonly spec: TheoremSpec<Rules>,
    private readonly at: FieldName,
    isVarying = false,
  ) {
    const ofClaims = Object.values(spec.claims ?? {}).flatMap(({ assumes = [] }) => assumes);
    const parsed = withOracleRoles(parseTheorem(spec, at), ofClaims);
    const { roles, variables, subject } = parsed;
    const isFunction = (name: string): boolean =>
      ['f', 'l', roles.objective, roles.regularizer, ...parsed.functions].includes(name) ||
      `${name}(u)` in parsed.definitions;
    const { relations, assumptions, formulas, hasNoise, boundsNoise, boundsBias, boundsSet } = extractAssumptions(
      parsed,
      isFunction,
    );
    this.hasNoise = hasNoise;
    this.formulas = formulas;
    this.parsed = parsed;
    this.given = withoutRepeats([...parsed.assumptions, ...assumptions]);
    const properties = this.given.filter((one) => typeof one !== 'string');
    const named = Object.keys({ ...parsed.parameters, ...parsed.definitions });
    const isUsed = (name: string): boolean =>
      [...parsed.lines.nodes, ...parsed.claims, ...parsed.formulas].flatMap(symbolsIn).includes(name) ||
      parsed.declared.includes(name);
    const isSigned = (name: string): boolean =>
      Object.hasOwn(parsed.parameters, name) && !isPositive(parsed.parameters[name], at(`parameters.${name}`));
    this.constants = new Constants(properties, {
      declared: named,
      isUsed,
      isSigned,
      time: [roles.counter, roles.horizon],
    });
    const known = [
      ...named,
      ...this.constants.names,
      ...this.given.flatMap((one) => (typeof one === 'string' ? constantsOf(one) : [])),
    ];
    const setting: RelationSetting = {
      notation: subject === 'data' ? undefined : roles,
      variables,
      isVarying,
      isConstant: (name) => assumptions.flatMap(constantsOf).includes(name),
      claims: parsed.claims,
      usedByClaims: new Set(parsed.claims.flatMap((claim) => allNodes(claim)).flatMap((node) => headOf(node) ?? [])),
      isDimensionBuiltIn: subject === 'method' && ![...named, ...this.given.flatMap(constantsOf)].includes('d'),
      hasOptimum: subject === 'method',
      isObjective: (terms) => isWholeObjective(terms, parsed, isFunction),
      namesCounter: parsed.lines.statements.flatMap(symbolsOfStatement).includes(roles.counter),
      hasSuperscripts: flattened(parsed.lines.statements)
        .flatMap(targetNodes)
        .some(({ kind }) => kind === 'power'),
      usedByMethod: new Set(parsed.lines.nodes.flatMap((node) => headOf(node) ?? [])),
      isKnown: (name) => known.includes(name) || (subject !== 'data' && name === 'd'),
      isFunction,
    };
    this.equations = new Equations(relations, setting);
    this.conditions = new Conditions(relations, this.equations, setting);
    this.lines = this.withLines(this.equations.lines);
    this.problem = this.problemOf(properties);
    const numbers = [
      ...known,
      ...Object.keys(this.equations.definitions),
      ...this.equations.uses.keys(),
      ...this.conditions.symbols.keys(),
    ].filter((name) => name !== 'n');
    this.rule = subject === 'method' ? this.checkRule(numbers) : undefined;
    this.assumptions =
      subject === 'method'
        ? withImplied(this.given, {
            rule: this.rule,
            explicit: explicitRule(this.lines.statements, {
              counter: roles.counter,
              numbers,
              ...this.problem,
            }),
            formulas: [...parsed.claims, ...parsed.formulas],
            ofClaims,
            isDeclared: (name) => numbers.includes(name) || variables.has(name),
            isOnline: this.problem.isOnline!,
            boundsNoise,
            boundsBias,
            boundsSet,
            span: wholeSpan({ text: this.lines.texts.join('; '), where: at('method') }),
          })
        : this.given;
  }

  result(): CompleteSpec {
    const { spec, parsed, constants, equations, conditions, assumptions } = this;
    if (parsed.origin && !(this.rule && isTranslationInvariant(this.rule)))
      fail(parsed.origin, 'a fixed initial point is supported only if the method is invariant under translation');
    const steps = this.stepSizes();
    const undeclared = this.limitUndeclared(steps);
    const { counter, horizon } = parsed.roles;
    const symbols = [...conditions.symbols.values()];
    const numbers = symbols.flatMap((symbol) => (symbol.isSequence ? [] : [[symbol.name, wholeRange(symbol)]]));
    const facts = consequencesOf(assumptions.filter((one) => typeof one !== 'string'));
    if (this.rule && !facts.has('smooth')) expectOneSubgradient(this.rule);
    const domains = new Domains(
      parsed,
      this.rule,
      facts.has('constrained') || facts.has('feasible-set') || this.problem.isOnline!,
    );
    const lines =
      parsed.subject === 'method' && !parsed.points
        ? this.withLines([...domains.arbitraryStarts(), ...equations.lines])
        : this.lines;
    const hypotheses = assumptions.filter((one) => this.given.includes(one) || !isCapability(one));
    const recognitions = hypotheses.map((assumption) => this.recognize(assumption, domains, facts.has('unbiased')));
    const described = hypotheses.map((one, i) =>
      `${typeof one === 'string' ? one : describeProperty(one)} ${recognitions[i]?.qualifier ?? ''}`.trim(),
    );
    const fields = {
      assumes: [
        ...new Set(
          assumptions.map((one) =>
            typeof one === 'string' ? one : constants.spell(withEngineTarget(one, parsed.roles)),
          ),
        ),
      ] as AssumptionText[],
      parameters: {
        ...(conditions.leastHorizon === 0 && { [horizon]: '0..inf' }),
        ...parsed.parameters,
        ...Object.fromEntries(numbers),
        ...(parsed.points && { T: 1 }),
      },
      where: { ...parsed.definitions, ...constants.definitions, ...equations.definitions },
      when: [
        ...[spec.when ?? []].flat(),
        ...constants.conditions,
        ...(equations.tuned.length > 0 ? [`${counter} = ${horizon}`] : []),
      ],
      notation: parsed.notation,
    };
    return {
      ...spec,
      ...this.claims(),
      ...(Object.fromEntries(
        Object.entries(fields).map(([name, value]) => [name, Object.keys(value).length > 0 ? value : undefined]),
      ) as Partial<typeof fields>),
      ...(lines.texts.length > 0 && { method: lines.texts }),
      recognitions: recognitions.flatMap((recognition) => recognition ?? []),
      ...this.problemOf(assumptions.filter((one) => typeof one !== 'string')),
      inferred: [...described.filter((_, i) => !this.given.includes(hypotheses[i])), ...undeclared],
      stated: [...new Set(described)],
      freeSymbols: symbols,
      conditions: conditions.formulas,
      smoothness: steps,
      ofConstants: [...Object.keys(constants.definitions), ...constants.conditions],
      isFirstGuessed: parsed.isFirstGuessed,
      tunedToHorizon: equations.tuned,
      points: parsed.points,
    } as CompleteSpec;
  }

  private recognize(
    assumption: Property | string,
    domains: Domains,
    isUnbiased: boolean,
  ): (Recognition & QualifiedRecognition) | undefined {
    // A property keeps its list of constants if it is moved to the losses or to the feasible set.
    const identity = (one: Property | string) => (typeof one === 'string' ? one : one.constants);
    const formula = this.formulas.find((other) => identity(other.assumption) === identity(assumption));
    if (!formula) return undefined;
    const isText = typeof assumption === 'string';
    const isOfNoise = isText ? conditionAssumption(assumption).axis === 'noise' : mayBeNoise(assumption);
    const tested = isText ? namedAssumption(assumption) : this.constants.spell(assumption);
    return { ...domains.recognize(formula, isOfNoise, isUnbiased), tested };
  }

  undefinedSymbols(): UndefinedSymbols {
    const { parsed, given } = this;
    const inRanges = Object.values(parsed.parameters).flatMap((range) => String(range).match(/[A-Za-z]\w*/g) ?? []);
    const used = [...[...parsed.claims, ...parsed.formulas].flatMap(symbolsIn), ...inRanges].filter(
      (name) => !this.isDefined(name),
    );
    const symbols = [...new Set([...this.openParameters(), ...used])].filter((name) => name !== parsed.roles.objective);
    const steps = symbols.filter((name) => this.rule && stepSizesOf(this.rule, 'L').has(name));
    const hasScale = given.some(
      (one) => typeof one === 'string' || (one.constants.length > 0 && !WITHOUT_SCALE.includes(one.name)),
    );
    const lacksScale = steps.length > 0 && !hasScale && !this.problem.isOnline;
    const ofProblem = this.symbolsOfProblemConditions();
    return { symbols, steps, lacksScale, isInUse: (name) => this.isDefined(name) || ofProblem.includes(name) };
  }

  /** Returns the symbols of conditions such as `|∇f(x_0)|^2 <= G^2 + 1`. One such as `eta <= 1/L` is only about numbers. */
  private symbolsOfProblemConditions(): string[] {
    const { relations, variables } = this.parsed;
    const definitions = relations.filter(({ kind, left }) => kind === 'equation' && left.kind === 'name');
    const names = new Set([...variables, ...LIBRARY_MEASURES.keys()]);
    const isOfProblem = (side: Node): boolean =>
      symbolsIn(side).some((name) => names.has(name) || names.has(splitIndexSuffix(name)?.base ?? name));
    // Each round follows the definitions one level further.
    for (let round = 0; round < definitions.length; round++)
      for (const definition of definitions)
        if (sidesOf(definition).some(isOfProblem)) names.add(headOf(definition.left) ?? '');
    return relations
      .filter((relation) => !definitions.includes(relation))
      .map(sidesOf)
      .filter((sides) => sides.some(isOfProblem))
      .flatMap((sides) => sides.flatMap(symbolsIn));
  }

  private withLines(added: readonly string[]): Lines {
    const { lines, libraryMethod } = this.parsed;
    if (added.length > 0 && libraryMethod)
      throw new DefinitionError({
        where: this.at('where'),
        problem: `"${added[0]}" would change a method of the library`,
        advice: 'Write the lines of the method.',
      });
    return added.length > 0 ? parseLines([...added, ...lines.texts], this.at('method')) : lines;
  }

  private checkRule(numbers: readonly string[]): UpdateRule | undefined {
    const { libraryMethod, notation, functions, points } = this.parsed;
    const setting = { notation, numbers, functions, points, ...this.problem };
    return (libraryMethod ?? (methodOf(this.lines.texts, setting, this.at('method')) as Method)).checked;
  }

  /** Tells the checker what g(x) and f_t mean. */
  private problemOf(properties: readonly Property[]): Pick<CompleteSpec, 'hasNoise' | 'isOnline'> {
    const { claims, roles } = this.parsed;
    const isRandom = claims.some((claim) => allNodes(claim).some(isRandomQuantity));
    const mayAssumeMore = Object.values(this.spec.claims ?? {}).some(({ assumes }) => assumes !== undefined);
    const isSum = properties.some(({ name, target }) => name === 'finite-sum' || target === 'each');
    return {
      hasNoise: this.hasNoise || properties.some(mayBeNoise) || isRandom || mayAssumeMore,
      isOnline: properties.some(({ name }) => isAboutLosses(name)) || (!isSum && hasRounds(this.lines.nodes, roles)),
    };
  }

  /** Returns the smoothness constant for each step size of the method, or '' if there is none. */
  private stepSizes(): ReadonlyMap<string, string> {
    const { rule } = this;
    if (!rule || (this.conditions.symbols.size === 0 && this.openParameters().length === 0)) return new Map();
    const smooth = this.assumptions.find((one): one is Property => typeof one !== 'string' && one.name === 'smooth');
    return stepSizesOf(rule, smooth?.constants[0] && printed(smooth.constants[0]));
  }

  /** A step size is positive and a count is a positive integer, also if no hypothesis says so. Returns what was added. */
  private limitUndeclared(steps: ReadonlyMap<string, string>): string[] {
    const { equations, parsed } = this;
    const counts = this.rule?.parameters.flatMap(({ name, isInteger }) => (isInteger ? name : [])) ?? [];
    this.expectIndicesDefined();
    const isQuestion = parsed.claims.some((claim) => allNodes(claim).some(({ kind }) => kind === 'placeholder'));
    const isSubscripted = (name: string): boolean =>
      this.lines.nodes.some((node) => {
        const use = scriptsOf(node.kind === 'call' ? node.callee : node);
        return (
          use?.head.name === name && use.head.subscripts.some((one) => offsetOf(one)?.symbol === parsed.roles.counter)
        );
      });
    const added = this.openParameters().flatMap((name) => {
      if (!counts.includes(name) && !steps.has(name)) return [];
      const isSequence = !counts.includes(name) && isSubscripted(name) && !equations.constant.has(name);
      this.conditions.declare(name, { isSequence });
      if (counts.includes(name)) return `${name} >= 1`;
      if (!isQuestion || !steps.get(name)) return `${name} > 0`;
      const text = `${LONGEST_ASKED_STEP}/${steps.get(name)}`;
      const node = parseExpression({ text: `${name} <= ${text}`, where: this.at('where') });
      this.conditions.formulas.push({ node, isDefault: true, ...(isSequence && { forAllIterations: [] }) });
      return `0 < ${name} <= ${text}`;
    });
    // The constant of `η_t = η/√t` is positive like the sequence.
    const bases = [...equations.uses].flatMap(([name, symbols]) =>
      symbols.filter((one) => one === baseOf(name) && !this.isDefined(one)),
    );
    for (const name of bases) this.conditions.declare(name);
    for (const name of counts)
      if (this.conditions.symbols.has(name)) this.conditions.declare(name, { isInteger: true });
    return [...added, ...bases.map((name) => `${name} > 0`)];
  }

  /** The subscripts of `∂_ε f`, `∇_y f` and `f_{i_t}` would otherwise be free parameters that select one coordinate or component. */
  private expectIndicesDefined(): void {
    const calls = this.rule ? partsOf(this.rule).filter((part) => part.op === 'oracle') : [];
    const indices = calls.flatMap((call) =>
      call.query === 'partial' ? call.args[1] : call.of?.role === 'objective' ? oracleIndices(call) : [],
    );
    for (const index of indices) {
      if (index.op !== 'variable' || index.variable.role !== 'schedule') continue;
      const { name } = index.variable;
      const symbol = this.conditions.symbols.get(name);
      if (symbol ? !symbol.isInteger || symbol.isSequence : !this.isDefined(name))
        fail(
          index.span,
          `this subscript must be a coordinate or a component, but nothing chooses ${name}`,
          `Add a line such as ${spanText(index.span)} ~ 1..n. Approximate subgradients are not supported.`,
        );
    }
  }

  /** Returns the symbols of the method that nothing gives a value. */
  private openParameters(): string[] {
    const defaults = Object.entries(this.parsed.libraryMethod?.parameters ?? {}).map(([name, [, formula]]) => [
      name,
      formula,
    ]);
    const formulas: Record<string, string> = {
      ...Object.fromEntries(defaults),
      ...(this.spec.method as Partial<ConfiguredMethod> | undefined)?.with,
    };
    const used = this.rule
      ? partsOf(this.rule).flatMap((part) =>
          part.op === 'variable' && part.variable.role === 'schedule' ? part.variable.name : [],
        )
      : [];
    const symbolsOf = (name: string): string[] =>
      Object.hasOwn(formulas, name) && formulas[name] !== name
        ? symbolsIn(parseExpression({ text: formulas[name], where: this.at('method') }))
        : [name];
    const ofChoices = this.rule?.statements.some(({ kind }) => kind === 'choose') ? inexactConstants(this.rule) : [];
    const names = new Set([...new Set([...used, ...Object.keys(formulas)])].flatMap(symbolsOf));
    return [...names].filter((name) => !this.isDefined(name) && !ofChoices.includes(name));
  }

  private isDefined(name: string): boolean {
    const { parsed, equations, constants } = this;
    const { counter, horizon } = parsed.roles;
    // The equation `η_t = η` gives η no value.
    const declared = parsed.declared.filter((one) => !equations.constant.has(one) || one in parsed.parameters);
    if ([counter, horizon, 'k', 'D', 'Delta', ...declared].includes(name) || parsed.variables.has(name)) return true;
    if (this.given.flatMap(constantsOf).includes(name)) return true;
    if (this.conditions.symbols.has(name) || constants.names.has(name) || name in equations.definitions) return true;
    const nameOf = (key: string): string => headOf(parseExpression({ text: key, where: this.at(key) })) ?? key;
    const keys = Object.keys({ ...parsed.parameters, ...parsed.definitions }).filter(
      (key) => !/^\w+$/.test(key) || key.includes('_'),
    );
    return keys.some(
      (key) =>
        nameOf(key) === name || (Object.hasOwn(parsed.parameters, key) && canonicalName(key, this.at(key)) === name),
    );
  }

  /** Tests whether the theorem or the library gives a name a value. */
  private hasMeaning(name: string): boolean {
    const { measures = [], experiment } = this.spec;
    // The outputs of an experiment are known only when it runs.
    if (experiment || this.isDefined(name) || this.openParameters().includes(name)) return true;
    if (LIBRARY_MEASURES.has(name) || measures.some(({ symbol }) => symbol === name)) return true;
    const builtIn = problemScope(this.parsed.roles, { point: POINT });
    if (builtIn.value(name) || isReserved(name) || [RATE, this.parsed.roles.objective].includes(name)) return true;
    const base = splitIndexSuffix(name)?.base;
    return base !== undefined && this.hasMeaning(base);
  }

  /** Returns the claims with their renamed symbols. Each link of `a <= b <= c` is a claim. */
  private claims(): Partial<CompleteSpec> {
    const { claim, claims, mutants, title } = this.spec;
    const renamed = (text: string): string => this.parsed.rename({ text, where: this.at('claim') });
    const linksIn = (name: string, spec: ClaimSpec<Rules>): [string, ClaimSpec<Rules>][] => {
      if (typeof spec.claim !== 'string') return [[name, spec]];
      const text = renamed(spec.claim);
      const isChain = this.parsed.claims.some(
        (node) =>
          node.kind === 'binary' &&
          node.operator === 'and' &&
          node.span.source.text === text &&
          node.span.from === text.search(/[^\s$]/),
      );
      const { statement, when } =
        isChain && !spec.mutants
          ? parseClaim({ text, where: this.at('claim') })
          : { statement: undefined, when: undefined };
      if (!statement)
        return [
          [
            name,
            {
              ...spec,
              claim: text,
              mutants:
                spec.mutants &&
                Object.fromEntries(Object.entries(spec.mutants).map(([key, why]) => [renamed(key), why])),
            },
          ],
        ];
      // The first link of `R_T = ... <= c` only names the quantity.
      const isName = ({ kind, left }: Relation, i: number): boolean =>
        i === 0 &&
        kind === 'equation' &&
        left.kind !== 'call' &&
        headOf(left) !== undefined &&
        !this.hasMeaning(headOf(left)!);
      const links = linksOf(statement).filter((link, i) => !isName(link, i));
      return links.map(({ span }, i) => [
        `${name}Link${i + 1}`,
        { claim: excerpt(span) + (when ? ` when ${excerpt(when.span)}` : '') },
      ]);
    };
    if (claims)
      return { claims: Object.fromEntries(Object.entries(claims).flatMap(([name, spec]) => linksIn(name, spec))) };
    const links = claim === undefined ? [] : linksIn('claim', { claim, mutants });
    return links.length > 1
      ? { claim: undefined, title: title ?? claim, claims: Object.fromEntries(links) }
      : (links[0]?.[1] ?? {});
  }
}

/** Returns the entry of `parameters` that declares a free symbol, and restricts it to nothing but its sort. */
function wholeRange({ isInteger, sizes }: FreeSymbol): string {
  if (isInteger) return '0..inf';
  return sizes ? `(-inf, inf)^(${sizes.join(' x ')})` : '(-inf, inf)';
}

/** The oracles return one subgradient for each point, but `u ∈ ∂f(x); v ∈ ∂f(x)` allows two. */
function expectOneSubgradient({ statements }: UpdateRule): void {
  const gradients = statements.flatMap((line) =>
    line.kind === 'assign' && isQuery(line.value, 'gradient') ? line.value : [],
  );
  const second = gradients.find((gradient, i) => gradients.slice(0, i).some((other) => isSame(other, gradient)));
  if (second)
    fail(
      second.span,
      'two subgradients at the same point are not supported',
      'If they are equal, use the first one again.',
    );
}

/** If the method takes a proximal step on a second function, the objective is the sum of both. */
function isWholeObjective(
  terms: readonly string[],
  { roles, lines }: ParsedTheorem,
  isFunction: (name: string) => boolean,
): boolean {
  const { objective, regularizer = 'h' } = roles;
  const isComposite = lines.nodes.some(
    (node) => node.kind === 'call' && proximalFactors(node).some(({ operand }) => bareName(operand) === regularizer),
  );
  if (terms.length === 1) return isFunction(terms[0]) && !(isComposite && [objective, regularizer].includes(terms[0]));
  return terms.length > 1 && terms.every((name) => name === regularizer || isFunction(name));
}

/** Returns the constants of lines such as `any d: |d - ∇f(x)| <= eps`, which state an assumption. */
const inexactConstants = ({ statements }: UpdateRule): readonly string[] =>
  statements.flatMap((statement) => constantsOf(inexactGradientOf(statement)?.assumption ?? 'minimizer'));
