/** Reads an assumption that is written as a formula in the author's symbols, such as `E‖g_t‖² ≤ σ² + c‖∇F(w_t)‖²`. */

import { DEFAULT_NOTATION, problemScope } from '../../language/check/prelude.js';
import { isOptimalValue, splitIndexSuffix } from '../../language/check/references.js';
import { explicitRule, GRADIENT_NAMES, sampleNode, sequenceKey } from '../../language/check/shorthands.js';
import { flattened, offsetOf, scriptsOf } from '../../language/check/targets.js';
import { apply, literal, POINT, reference, sampledComponent, variable } from '../../language/ir/build.js';
import { isScalarFunction } from '../../language/ir/functions.js';
import type { Expr } from '../../language/ir/nodes.js';
import { withoutRows } from '../../language/ir/rewrites.js';
import { contains, isApply, isLiteral, isQuery, isSame, squaredNormOf } from '../../language/ir/traverse.js';
import {
  allNodes,
  bareName,
  childNodes,
  type Node,
  type NodeOf,
  nameNode,
  replaceNodes,
  structureOf,
  ungrouped,
} from '../../language/syntax/ast.js';
import { fail, type Span } from '../../language/syntax/source.js';
import { assumptions as library } from '../../library/assumptions/index.generated.js';
import { isCondition } from '../../problems/assumption.js';
import { inStandardForm } from '../libraryQuantities.js';
import { namedAssumption } from '../namedAssumptions.js';
import { consequencesOf, expectConstant, mayBeNoise, type Property, parseProperty } from './assumptions.js';
import { partsOf } from './implied.js';
import type { ParsedTheorem } from './parse.js';
import { coversRun } from './quantifiers.js';
import { headOf, isEquation, isExpectation, parseRelations, type Relation, sidesOf } from './relations.js';
import { checkNumbers, printed, squareRoot, symbolOf, symbolsIn } from './scalars.js';

/** What the symbols of an assumption stand for. */
interface AssumptionRoles {
  readonly counter: string;
  readonly horizon: string;
  readonly isUndefinedFunction: (name: string) => boolean;
  /** The variables of the method. */
  readonly variables: ReadonlySet<string>;
  /** The names of a stochastic gradient or a subgradient, such as g. */
  readonly gradients: readonly string[];
  /** The symbols that the method has as subscripts, such as the index of a worker. */
  readonly indices: readonly string[];
  /** The term ε of `∇f(x) + ε_t`. */
  readonly noiseTerm?: string;
  readonly hasNoise: boolean;
  /** Whether the stochastic gradients of the method are those of components. */
  readonly samplesComponents: boolean;
  readonly isFunction: (name: string) => boolean;
  /** Tests for a function of the theorem other than the objective. */
  readonly isOtherFunction: (name: string) => boolean;
  /** Tests for a name that a hypothesis defines, other than the minimizer and the variables of the method. */
  readonly isDefinedPoint: (name: string) => boolean;
}

const POINTS = ['x', 'y', 'z'];

/** Tests for `Var(g)` and `\mathbb{V}[g]`. */
const isVariance = (node: Node): boolean =>
  (node.kind === 'call' || node.kind === 'bracket') && ['Var', 'Vbb'].includes(node.callee.name);

const isMoment = (node: Node): boolean => isExpectation(node) || isVariance(node);

/** An assumption that is written as a formula, and the class that was recognized in it. */
export interface RecognizedFormula {
  readonly relation: Relation;
  readonly assumption: Property | string;
  /** The other relations in the same text. */
  readonly quantifiers: readonly Relation[];
  /** The arguments of its functions: arbitrary points, and variables of the method in iteration k. */
  readonly points: readonly string[];
  readonly iterates: readonly string[];
  readonly isAlongRun: boolean;
  /** Whether it measures the noise from its own mean, while the class measures it from the gradient. */
  readonly isOfVariance: boolean;
  /** How it demands more than the class. */
  readonly strengthening?: 'strictly' | 'with equality';
}

export interface ExtractedAssumptions {
  readonly formulas: readonly RecognizedFormula[];
  /** The relations that are about numbers. */
  readonly relations: readonly Relation[];
  /** A string is a condition in the standard symbols that the library has no name for. */
  readonly assumptions: readonly (Property | string)[];
  /** Whether a formula is about the error of an inexact or a stochastic gradient. */
  readonly hasNoise: boolean;
  /** Whether a formula bounds a moment of the noise, and whether one is about its bias. */
  readonly boundsNoise: boolean;
  readonly boundsBias: boolean;
  /** The formula that bounds the size of the feasible set. */
  readonly boundsSet?: Span;
}

/** Separates the relations that are about the problem from those about the parameters. */
export function extractAssumptions(parsed: ParsedTheorem, isFunction: (name: string) => boolean): ExtractedAssumptions {
  const { relations, declared } = parsed;
  const isDefinition = (one: Relation): boolean =>
    isEquation(one) &&
    (one.left.kind === 'name' || !isExpectation(one.left)) &&
    headOf(one.left) !== undefined &&
    !setBoundOf(one, parsed);
  const conditions =
    parsed.subject === 'data' ? [] : relations.filter((one) => 'right' in one).filter((one) => !isDefinition(one));
  if (conditions.length === 0)
    return { relations, formulas: [], assumptions: [], hasNoise: false, boundsNoise: false, boundsBias: false };
  const withMeans = (side: Node): Node => withMeansOverComponents(side, parsed);
  const boundsNoise = conditions.some((one) => sidesOf(one).some((side) => allNodes(withMeans(side)).some(isMoment)));
  const hasNoise = boundsNoise || conditions.some((one) => isAboutError(one, parsed));
  const roles = rolesOf(
    parsed,
    isFunction,
    hasNoise || parsed.assumptions.some((one) => typeof one !== 'string' && mayBeNoise(one)),
  );
  // An assumption may use an abbreviation such as `f'_t = f'(x_t)`.
  const abbreviations = new Map(
    relations.flatMap((one) =>
      one.kind === 'equation' && one.left.kind === 'name' && isDefinition(one) && isOfFunction(one.right, roles)
        ? [[structureOf(one.left), one.right] as const]
        : [],
    ),
  );
  const expanded = (side: Node): Node => replaceNodes(side, (part) => abbreviations.get(structureOf(part)));
  const found = new Map<Relation, Property | string>();
  const nodes = new Map<Relation, Node>();
  const added: Relation[] = [];
  let boundsBias = false;
  for (const relation of conditions) {
    const { span } = relation;
    const [left, right] = [relation.left, relation.right].map(withMeans).map(expanded);
    const node: Node = { kind: 'binary', operator: relation.kind === 'equation' ? '=' : '<=', left, right, span };
    const ofSet = setBoundOf(relation, parsed);
    const lowerBound = lowerBoundOf(relation, roles, declared);
    if (lowerBound)
      added.push(
        ...parseRelations({
          where: span.source.where,
          text: `${lowerBound} = f* - ${lowerBound}Gap; ${lowerBound}Gap >= 0`,
        }),
      );
    const known =
      ofSet ?? curvatureBoundOf(left, right, roles) ?? (lowerBound && { name: 'bounded-below', constants: [] });
    if (!known && span.source.where === parsed.whereField) expectNoPoint(node, parsed.points);
    const condition = !known && isAboutProblem(node, roles) ? checkWrittenOut(node, roles) : undefined;
    const assumption = known ?? (condition && (gradientBoundOf(condition) ?? byName(printed(condition), span)));
    boundsBias ||= typeof assumption === 'string' && contains(condition!, isFirstMoment);
    if (assumption) found.set(relation, assumption);
    if (!ofSet) nodes.set(relation, node);
  }
  const boundsSet = conditions.find((one) => setBoundOf(one, parsed))?.span;
  const assumptions = withSmoothness([...found.values()], parsed.assumptions);
  const formulas = [...found.keys()].flatMap((relation, i) =>
    nodes.has(relation) ? describeFormula(relation, nodes.get(relation)!, assumptions[i], parsed, roles) : [],
  );
  // A range of the counter belongs to its assumption, and does not restrict the claim.
  const isAbsorbed = (relation: Relation): boolean =>
    found.has(relation) ||
    (coversRun(relation, parsed.roles) !== undefined &&
      formulas.some(
        ({ isAlongRun, quantifiers }) =>
          isAlongRun &&
          quantifiers.includes(relation) &&
          quantifiers.every((other) => found.has(other) || coversRun(other, parsed.roles) !== undefined),
      ));
  return {
    relations: [...relations.filter((relation) => !isAbsorbed(relation)), ...added],
    assumptions,
    formulas,
    hasNoise,
    boundsNoise,
    boundsBias,
    boundsSet,
  };
}

/**
 * Writes `∇f(x; i)` in a sum over i as `∇f_i(x)`, and `E_i[...]` as a mean over the components f_i. If the method has a
 * stochastic gradient, an expectation at one point is about that gradient instead, and stays.
 */
function withMeansOverComponents(side: Node, { lines, declared, variables, roles, samples }: ParsedTheorem): Node {
  const isStochastic = (): boolean => (samples ? samples.sampling !== undefined : hasStochasticGradient());
  const hasStochasticGradient = (): boolean =>
    explicitRule(lines.statements, { counter: roles.counter, numbers: declared, hasNoise: true }).sampling !==
      undefined ||
    lines.statements.length === 0 ||
    lines.nodes.some((node) =>
      GRADIENT_NAMES.includes(
        node.kind === 'name' && !variables.has(node.name) ? node.name : node.kind === 'call' ? node.callee.name : '',
      ),
    );
  return replaceNodes(side, (node): Node | undefined => {
    if (node.kind === 'reduce')
      return { ...node, body: replaceNodes(node.body, (part) => asComponent(part, node.binder.variable.name)) };
    if (node.kind !== 'conditionalMean' || !node.over || node.given) return undefined;
    const gradients = allNodes(node.operand).filter((part) => part.kind === 'derivative');
    const ofIndex = gradients.filter(
      ({ callee, args }) => args.length === 1 && bareName(callee.subscripts[0]) === node.over!.name,
    );
    const points = new Set(ofIndex.map(({ args }) => structureOf(args[0])));
    if (points.size === 0 || node.over.name === roles.counter || (points.size === 1 && isStochastic()))
      return undefined;
    return { kind: 'reduce', operator: 'mean', binder: { variable: node.over }, body: node.operand, span: node.span };
  });
}

/** Returns f_i(x) for f(x; i), and the same for its gradient. */
function asComponent(node: Node, index: string): Node | undefined {
  if (node.kind !== 'derivative' || node.args.length !== 2 || node.callee.subscripts.length > 0) return undefined;
  const [point, second] = node.args;
  return bareName(second) === index
    ? { ...node, callee: { ...node.callee, subscripts: [second] }, args: [point] }
    : undefined;
}

/** In a lemma, the hypothesis `∇f(x) = 0` may be about the x of the claim, or about all points. */
function expectNoPoint(condition: Node, points: readonly string[] = []): void {
  const point = allNodes(condition).find((node) => points.includes(bareName(node) ?? ''));
  if (point)
    fail(
      condition.span,
      `it is not clear whether this is about the ${bareName(point)} of the claim, or about all points`,
      'Write it after the claim and "when", or list it among the assumptions.',
    );
}

/** Tests for the expectation of a formula that has the stochastic gradient outside every norm. */
function isFirstMoment(expr: Expr): boolean {
  const isLinear = (part: Expr): boolean => isQuery(part, 'sample') || (part.op !== 'norm' && part.args.some(isLinear));
  return expr.op === 'statistic' && isLinear(expr);
}

/** Records what recognizing a class in a formula leaves out: its quantifiers, its points and its relation. */
function describeFormula(
  relation: Relation,
  node: Node,
  assumption: Property | string,
  parsed: ParsedTheorem,
  roles: AssumptionRoles,
): RecognizedFormula {
  const nodes = allNodes(node);
  const isTimed = (part: Node): boolean =>
    scriptsOf(part)?.scripts.some((script) => offsetOf(script)?.symbol === roles.counter) ?? false;
  const isGradient = (part: Node): boolean =>
    roles.gradients.includes(headOf(part)!) ||
    (roles.noiseTerm !== undefined && sequenceKey(part, roles.counter) === roles.noiseTerm);
  const points = nodes.flatMap((part) =>
    part.kind === 'derivative' || (part.kind === 'call' && !isMoment(part)) ? allNodes(part.args[0]) : [],
  );
  const iterates = points.filter((part) => isTimed(part) && !isGradient(part)).map((part) => headOf(part)!);
  const isEquationOfClass =
    typeof assumption === 'string' || (library[assumption.name]?.holds ?? []).some(({ holds }) => isApply(holds, '='));
  const ofEquation = relation.kind === 'equation' && !isEquationOfClass ? 'with equality' : undefined;
  return {
    relation,
    assumption,
    quantifiers: parsed.relations.filter(
      (other) => other !== relation && other.span.source.text === relation.span.source.text,
    ),
    points: points.flatMap((part) => bareName(part) ?? []),
    iterates,
    isAlongRun: iterates.length > 0 || nodes.some((part) => isGradient(part) && isTimed(part)),
    isOfVariance: nodes.some(isVariance) || (typeof assumption !== 'string' && nodes.filter(isExpectation).length > 1),
    strengthening: relation.kind === 'inequality' && relation.isStrict ? 'strictly' : ofEquation,
  };
}

function rolesOf(parsed: ParsedTheorem, isFunction: (name: string) => boolean, hasNoise: boolean): AssumptionRoles {
  const { lines, declared, variables } = parsed;
  const { counter, horizon, objective, regularizer } = parsed.roles;
  const { noiseTerm, sampling, isOfComponents } =
    parsed.samples ?? explicitRule(lines.statements, { counter, numbers: declared, hasNoise });
  const named = flattened(lines.statements).flatMap((one) =>
    one.kind === 'assign' && one.value.kind === 'derivative' ? (headOf(one.target) ?? []) : [],
  );
  const scripts = lines.nodes.flatMap((one) => scriptsOf('callee' in one ? one.callee : one)?.scripts ?? []);
  const defining = parsed.claims.flatMap((claim) => allNodes(claim));
  const callees = [...lines.nodes, ...defining].flatMap((node) => ('callee' in node ? node.callee.name : []));
  return {
    counter,
    horizon,
    variables,
    gradients: [...GRADIENT_NAMES.filter((name) => !isFunction(name) && !declared.includes(name)), ...named],
    indices: scripts.flatMap((one) => bareName(one) ?? []),
    noiseTerm,
    hasNoise: hasNoise || sampling !== undefined,
    samplesComponents:
      isOfComponents ||
      (parsed.libraryMethod?.checked ? partsOf(parsed.libraryMethod.checked).some(sampledComponent) : false),
    isFunction,
    isOtherFunction: (name) =>
      name !== objective &&
      (['h', regularizer, ...parsed.functions].includes(name) || `${name}(u)` in parsed.definitions),
    isUndefinedFunction: (name) => !isFunction(name) && !callees.includes(name),
    isDefinedPoint: (name) => declared.includes(name) && !variables.has(name) && !name.endsWith('*'),
  };
}

/** Tests whether a condition compares an undefined g_t with the gradient, or bounds the term ε_t of `∇f(x) + ε_t`. */
function isAboutError(condition: Relation, { lines, declared, variables, roles: { counter } }: ParsedTheorem): boolean {
  const nodes = sidesOf(condition).flatMap((side) => allNodes(side));
  const isUndefined = (name = ''): boolean => !declared.includes(name) && !variables.has(name);
  const hasEstimate = nodes.some(
    (node) => node.kind === 'name' && GRADIENT_NAMES.includes(node.name) && isUndefined(node.name),
  );
  if (hasEstimate) return nodes.some(({ kind }) => kind === 'derivative');
  const keys = nodes.flatMap((node) => (node.kind === 'bars' ? (sequenceKey(node.operand, counter) ?? []) : []));
  if (!keys.some(isUndefined)) return false;
  return keys.includes(explicitRule(lines.statements, { counter, numbers: declared, hasNoise: true }).noiseTerm ?? '');
}

/** Returns the property that a condition in the standard symbols defines, or the condition if the library has none. */
function byName(condition: string, { source }: Span): Property | string {
  const text = namedAssumption(condition);
  return isCondition(text) ? text : parseProperty({ text, where: source.where });
}

/** Reads `|x - y| <= D` and `|x - x*| <= R` for all feasible x and y. */
function setBoundOf(
  relation: Relation,
  { roles: { counter, iterate }, variables, declared, comparators }: ParsedTheorem,
): Property | undefined {
  if (!('right' in relation)) return undefined;
  const withoutMax = (node: Node): Node =>
    node.kind === 'reduce' && node.operator === 'max' && !node.binder.upper ? withoutMax(ungrouped(node.body)) : node;
  // `D = max_{x, y} |x - y|` is the diameter.
  const isDiameter = relation.kind === 'equation' && withoutMax(relation.right) !== relation.right;
  const [size, bound] = isDiameter ? [relation.right, relation.left] : [relation.left, relation.right];
  const name = isDiameter || relation.kind === 'inequality' ? symbolOf(bound) : undefined;
  const norm = withoutMax(size);
  if (!name || norm.kind !== 'bars') return undefined;
  const { operand, subscript } = norm;
  const point = scriptsOf(operand);
  if (
    point?.head.name === iterate &&
    variables.has(iterate) &&
    !point.head.mark &&
    point.scripts.every((one) => offsetOf(one)?.symbol === counter)
  )
    fail(
      relation.span,
      'a bound on the norm of the points is not supported',
      'Bound their distances instead: |x - y| <= D on a feasible set, or |x_0 - x*| <= R.',
    );
  const sides =
    operand.kind === 'binary' && operand.operator === '-' ? [operand.left, operand.right].map(scriptsOf) : [];
  const isFixed = (name: string): boolean =>
    declared.includes(name) || (comparators.includes(name) && !relation.quantified?.includes(name));
  const [first, second] = sides.map((use) =>
    use?.head.mark === '*'
      ? 'minimizer'
      : use?.scripts.every((one) => offsetOf(one)?.symbol === counter) && !isFixed(use.head.name)
        ? 'any'
        : 'fixed',
  );
  if (first !== 'any' || second === 'fixed') return undefined;
  if (sides.every((use) => use!.scripts.length > 0 || use!.head.mark === '+' || use!.head.mark === '-'))
    fail(
      relation.span,
      'an assumption cannot relate two iterates',
      'For the diameter of the feasible set write |x - y| <= D.',
    );
  if (subscript && !(subscript.kind === 'number' && subscript.digits === '2'))
    fail(
      relation.span,
      'the size of the feasible set can only be given in the Euclidean norm',
      'For a box, assume box(Dinf).',
    );
  return {
    name: second === 'any' ? 'bounded-set' : 'feasible-radius',
    constants: [reference(variable(name, 'parameter'))],
  };
}

/** Returns the c of `f(x) >= c`, if nothing else gives it a value. It is f* minus any nonnegative number. */
function lowerBoundOf(relation: Relation, roles: AssumptionRoles, declared: readonly string[]): string | undefined {
  if (relation.kind !== 'inequality' || relation.isStrict) return undefined;
  const { left, right } = relation;
  const isValue =
    right.kind === 'call' &&
    !!bareName(right.callee) &&
    roles.isFunction(right.callee.name) &&
    !roles.isOtherFunction(right.callee.name);
  const name = isValue && right.args.every(bareName) && left.kind === 'name' ? symbolOf(left) : undefined;
  return name && !isOptimalValue(left as NodeOf<'name'>) && !declared.includes(name) ? name : undefined;
}

/** Stands for `∇²f(x) ⪯ LI` until the lower bound on the curvature is known. */
const UPPER_CURVATURE = 'upper curvature';

/** Reads `mI ⪯ ∇²f(x)`, `-ρI ⪯ ∇²f(x)` and `∇²f(x) ⪯ LI`. */
function curvatureBoundOf(lesser: Node, greater: Node, roles: AssumptionRoles): Property | undefined {
  const hessian = [lesser, greater].find(
    (node): node is NodeOf<'derivative'> => node.kind === 'derivative' && node.order === 2,
  );
  if (!hessian) return undefined;
  if (
    !bareName(hessian.callee) ||
    roles.isOtherFunction(hessian.callee.name) ||
    roles.isUndefinedFunction(hessian.callee.name) ||
    !isGeneric(hessian.args[0], roles)
  )
    fail(hessian.span, 'only the Hessian of the objective at every point can be bounded', 'Write ∇²f(x).');
  const multiple = hessian === lesser ? greater : lesser;
  const [first, ...others] =
    multiple.kind === 'product' ? multiple.factors : [{ operator: '' as const, operand: multiple }];
  const isNegative = hessian === greater && first.operand.kind === 'negate';
  const factors = [isNegative ? { ...first, operand: childNodes(first.operand)[0] } : first, ...others].filter(
    ({ operand }) => bareName(operand) !== 'I',
  );
  const constant = factors.length === 0 ? literal(1) : checkNumbers({ kind: 'product', factors, span: multiple.span });
  if (!constant) return undefined;
  if (hessian === lesser) return { name: UPPER_CURVATURE, constants: [constant] };
  if (isLiteral(constant, 0)) return { name: 'convex', constants: [] };
  return { name: isNegative ? 'weakly-convex' : 'strongly-convex', constants: [constant] };
}

/** An upper bound L on the curvature is smoothness only together with the lower bound -L. Otherwise it gives only the descent lemma. */
function withSmoothness(
  found: readonly (Property | string)[],
  given: readonly (Property | string)[],
): (Property | string)[] {
  const properties = [...found, ...given].filter((one) => typeof one !== 'string');
  return found.map((one) => {
    if (typeof one === 'string' || one.name !== UPPER_CURVATURE) return one;
    const L = printed(one.constants[0]);
    const isBoundedBelow =
      consequencesOf(properties).has('convex') ||
      properties.some(
        ({ name, target, constants }) => name === 'weakly-convex' && !target && constants.map(printed).join() === L,
      );
    return isBoundedBelow ? { ...one, name: 'smooth' } : `f(y) <= f(x) + <∇f(x), y - x> + (${L})/2*|y - x|^2`;
  });
}

/** Tests whether a formula is about functions or gradients, and not only about numbers and iterates. */
const isAboutProblem = (node: Node, roles: AssumptionRoles): boolean =>
  allNodes(node).some(
    (part) =>
      (part.kind === 'derivative' && !isInitialPoint(part.args[0], roles)) ||
      isMoment(part) ||
      (roles.noiseTerm !== undefined && sequenceKey(part, roles.counter) === roles.noiseTerm) ||
      roles.gradients.includes((part.kind === 'call' ? part.callee : scriptsOf(part)?.head)?.name ?? '') ||
      (part.kind === 'call' && roles.isFunction(part.callee.name) && part.args.some((arg) => isGeneric(arg, roles))),
  );

/** Tests for the value or the gradient of a function at the iterate or at the minimizer. */
const isOfFunction = (node: Node, { isFunction, counter }: AssumptionRoles): boolean =>
  (node.kind === 'derivative' || node.kind === 'call') &&
  isFunction(node.callee.name) &&
  allNodes(node.args[0]).some((part) => part.kind === 'name' && (part.mark === '*' || part.name === counter));

/** Tests for x_0, x^1 and x0. */
function isInitialPoint(node: Node, { variables }: AssumptionRoles): boolean {
  const { head, scripts = [] } = scriptsOf(node) ?? {};
  if (!head) return false;
  const isNumbered = scripts.some((one) => offsetOf(one) && !offsetOf(one)!.symbol);
  return variables.has(head.name) ? isNumbered : variables.has(splitIndexSuffix(head.name)?.base ?? '');
}

/** Tests for a point such as x or x_t, as opposed to x_0 and x*. */
const isGeneric = (node: Node, roles: AssumptionRoles): boolean =>
  !isInitialPoint(node, roles) &&
  allNodes(node).some(
    (part) => part.kind === 'name' && !part.mark && (part.subscripts.length === 0 || part.name === roles.counter),
  );

/** `checkWrittenOut` reads every point as arbitrary, and every function as f. This rejects the formulas that it would strengthen. */
function expectGeneralStatement(node: Node, roles: AssumptionRoles): void {
  const nodes = allNodes(node);
  const other = nodes
    .flatMap((part) =>
      part.kind === 'call' || part.kind === 'derivative' ? part.callee : part.kind === 'name' && part.mark ? part : [],
    )
    .find(
      ({ name }) =>
        roles.isOtherFunction(name) &&
        (name !== 'h' ||
          nodes.some(
            (one) =>
              one.kind === 'derivative' ||
              (one.kind === 'call' && one.callee.name === name && one.args[0].kind === 'name'),
          )),
    );
  if (other)
    fail(
      other.span,
      'only an assumption about the objective can be written out here',
      `Name the property, as in lipschitz(G)@${other.name}.`,
    );
  const iterates = nodes.filter((part) => {
    const { head, scripts = [] } = scriptsOf(part) ?? {};
    const isTimed =
      head?.mark === '+' || head?.mark === '-' || scripts.some((one) => offsetOf(one)?.symbol === roles.counter);
    return head && roles.variables.has(head.name) && isTimed;
  });
  const second = iterates.find((one) => structureOf(one) !== structureOf(iterates[0]));
  if (second)
    fail(
      second.span,
      'an assumption cannot relate two iterates',
      'State it for all points x and y, or make it a claim.',
    );
  const last = nodes.find((part) => {
    const use = part.kind === 'name' ? scriptsOf(part) : undefined;
    return use && roles.variables.has(use.head.name) && use.scripts.flatMap(symbolsIn).includes(roles.horizon);
  });
  if (last)
    fail(
      last.span,
      'an assumption about all points cannot mention the last iterate',
      'Make the condition part of the claim, after "when".',
    );
  // Two numbered points, as in f(x_1) - f(x_2), are arbitrary.
  const numbered = nodes.filter((part) => part.kind === 'name' && isInitialPoint(part, roles));
  if (new Set(numbered.map(structureOf)).size === 1)
    fail(
      numbered[0].span,
      'an assumption about all points cannot mention the initial point',
      'State the two conditions separately.',
    );
}

/** Every g_t becomes g(x), so the formula cannot be about g_0, about two iterations, or about one coordinate. */
function expectOneGradient(node: Node, { gradients, counter, indices }: AssumptionRoles): void {
  const uses = allNodes(node)
    .filter((part) => part.kind === 'name')
    .filter(({ name }) => gradients.includes(name));
  const isGeneral = (script: Node): boolean => [counter, ...indices].includes(offsetOf(script)?.symbol ?? '');
  const other = uses.find((use) => structureOf(use) !== structureOf(uses[0]) || !use.subscripts.every(isGeneral));
  if (other)
    fail(
      other.span,
      'an assumption can only be about the whole gradient of one arbitrary iteration',
      `Write ${other.name}_${counter} everywhere in it.`,
    );
}

/**
 * Tests whether a formula is about the stochastic gradient of a component. Assumptions on the noise are about the function
 * that the method samples, so such a formula is read with f in place of f_i, and must not mention any other function.
 */
function isAboutComponentNoise(node: Node, roles: AssumptionRoles): boolean {
  const nodes = allNodes(node);
  const samples = nodes.filter((part) => part.kind === 'derivative').filter(({ args }) => args.length > 1);
  if (!roles.samplesComponents) {
    const ofComponent = samples.find(({ callee }) => callee.subscripts.length > 0);
    if (ofComponent)
      fail(
        ofComponent.span,
        'the method does not use the stochastic gradient of a component',
        'Write ∇f_i(x; ξ_i) there.',
      );
    return false;
  }
  const isSample = (part: Node): boolean =>
    roles.gradients.includes(headOf(part)!) ||
    (roles.noiseTerm !== undefined && sequenceKey(part, roles.counter) === roles.noiseTerm);
  if (samples.length === 0 && !nodes.some(isSample)) return false;
  const functions = nodes.flatMap((part) =>
    part.kind === 'derivative' ? part.callee : part.kind === 'name' && roles.isFunction(part.name) ? part : [],
  );
  const subscripts = [
    ...functions.map(({ subscripts: [first] }) => first && bareName(first)),
    ...nodes
      .flatMap((part) => (isSample(part) ? (scriptsOf(part)?.scripts.flatMap(symbolsIn) ?? []) : []))
      .filter((name) => name !== roles.counter),
  ];
  if (subscripts.some((one) => !one || one !== subscripts[0]) || nodes.some(({ kind }) => kind === 'reduce'))
    fail(
      node.span,
      'an assumption on the stochastic gradient of a component can mention only that component',
      'Write E[|∇f_i(x; ξ) - ∇f_i(x)|^2] <= sigma^2, for example.',
    );
  return true;
}

/** Checks the formula with the standard symbols: f for the objective, g(x) for its stochastic gradient, and x, y, z for points. */
function checkWrittenOut(node: Node, roles: AssumptionRoles): Expr {
  expectGeneralStatement(node, roles);
  expectOneGradient(node, roles);
  const isOfComponent = isAboutComponentNoise(node, roles);
  const isRandom = allNodes(node).some(isMoment) && !roles.samplesComponents;
  const points = new Map<string, string>();
  const pointNamed = (name: string, at: Node): Node => {
    if (!points.has(name))
      points.set(name, POINTS[points.size] ?? fail(at.span, 'an assumption can be about at most three points'));
    return nameNode(points.get(name)!, at.span);
  };
  const queried = new Set(
    allNodes(node).flatMap((part) =>
      part.kind === 'derivative' || (part.kind === 'call' && roles.isFunction(part.callee.name))
        ? (symbolOf(part.args[0]) ?? [])
        : [],
    ),
  );
  const defined = allNodes(node).find((part) => queried.has(symbolOf(part)!) && roles.isDefinedPoint(symbolOf(part)!));
  if (defined)
    fail(
      defined.span,
      'an assumption is about all points, but this one has a definition',
      'Make the condition part of the claim, after "when".',
    );
  const standardCall = (part: NodeOf<'call'> | NodeOf<'derivative'>): Node => {
    if (part.kind === 'derivative' && part.args.length === 1 && roles.isUndefinedFunction(part.callee.name))
      fail(
        part.callee.span,
        `the function ${part.callee.name} occurs in neither the method nor the claim`,
        'Use the name of the objective.',
      );
    const point = replaceNodes(part.args[0], standard);
    const isGradient = part.kind === 'derivative' || roles.gradients.includes(part.callee.name);
    const isSampled = part.kind === 'call' || part.args.length > 1 || (isRandom && part.callee.subscripts.length > 0);
    if (isGradient && isSampled) return sampleNode(point, part.span);
    // A condition on the loss f_t of any round t is written as one on f.
    const subscripts = part.callee.subscripts.filter((one) => !isOfComponent && symbolOf(one) !== roles.counter);
    return { ...part, callee: { ...part.callee, name: 'f', subscripts }, args: [point, ...part.args.slice(1)] };
  };
  const standardSymbol = (part: Node): Node | undefined => {
    const { span } = part;
    const use = scriptsOf(part);
    const isPower = part.kind === 'power' && !allNodes(part.exponent).some((one) => symbolOf(one) === roles.counter);
    if (!use || isPower) return undefined;
    const { name, mark } = use.head;
    if (name === 'E') return nameNode(name, span);
    if (roles.gradients.includes(name)) return sampleNode(nameNode(POINTS[0], span), span);
    if (roles.isFunction(name)) return { ...use.head, name: 'f', ...(isOfComponent && { subscripts: [] }) };
    const isQueried = queried.has(symbolOf(part)!);
    if (roles.variables.has(name) || isQueried)
      return mark === '*' ? { ...nameNode('x', span), mark } : pointNamed(isQueried ? symbolOf(part)! : name, part);
    expectConstant(part, roles.counter);
    return isScalarFunction(name) || part.kind !== 'name' ? undefined : nameNode(symbolOf(part) ?? name, span);
  };
  const standard = (part: Node): Node | undefined => {
    const { span } = part;
    if (part.kind === 'conditionalMean')
      return { kind: 'bracket', callee: nameNode('E', span), args: [replaceNodes(part.operand, standard)], span };
    if (isVariance(part)) return varianceNode(part, replaceNodes(childNodes(part).at(-1)!, standard));
    if (roles.noiseTerm && sequenceKey(part, roles.counter) === roles.noiseTerm) return noiseNode(part);
    if (
      part.kind === 'derivative' ||
      (part.kind === 'call' && (roles.isFunction(part.callee.name) || roles.gradients.includes(part.callee.name)))
    )
      return standardCall(part);
    return standardSymbol(part);
  };
  const formula = replaceNodes(node, standard);
  const bound = allNodes(formula).flatMap((part) => (part.kind === 'reduce' ? part.binder.variable.name : []));
  const isBuiltIn = (name: string): boolean =>
    [...POINTS, ...bound, 'f', 'g', 'E', 'n', 'x*', 'f*', 'fInf', 'i', 'fi'].includes(name);
  const scope = problemScope(DEFAULT_NOTATION, { point: POINT, isNoiseless: !roles.hasNoise }).with([
    ...POINTS.map((name) => variable(name, 'argument', { type: POINT })),
    variable('i', 'index', { isInteger: true, sort: 'component' }),
    ...symbolsIn(formula).flatMap((name) => (isBuiltIn(name) ? [] : variable(name, 'parameter'))),
  ]);
  const condition = inStandardForm(withoutRows(scope.check(formula)), false);
  expectPropertyOfFunction(condition);
  return condition;
}

/** Rejects a stopping rule such as `|∇f(x_t)| >= ε`, and `f(λx + (1 - λ)y) <= ...`, which would be read for a single λ. */
function expectPropertyOfFunction(condition: Expr): void {
  const [lesser, greater] = condition.args;
  const terms = termsOf(greater);
  const isNormOfGradient = greater.op === 'norm' && isQuery(greater.args[0], 'gradient');
  if (isApply(condition, '<=') && isParameter(lesser) && (isNormOfGradient || (terms && !terms.constant)))
    fail(
      condition.span,
      'this cannot hold at every point',
      'If it is about the iterates, write it after the claim and "when".',
    );
  const isCombination = (point: Expr): boolean =>
    isApply(point, 'add') && point.args.every((term) => isApply(term, 'multiply') && contains(term, isParameter));
  if (contains(condition, (part) => isQuery(part, 'value') && isCombination(part.args[0])))
    fail(
      condition.span,
      'an assumption cannot be about all weights of a combination of points',
      'Name the property, such as convex.',
    );
}

const isParameter = (expr: Expr): boolean => expr.op === 'variable' && expr.variable.role === 'parameter';

/** Returns E[|g(x) - ∇f(x)|^2] for the variance of the stochastic gradient or of its noise. */
function varianceNode(node: Node, operand: Node): Node {
  const { span } = node;
  const noise = noiseNode(node);
  const sample = sampleNode(nameNode(POINTS[0], span), span);
  if (![noise, sample].map(structureOf).includes(structureOf(operand)))
    fail(span, 'only the variance of the stochastic gradient can be assumed', 'Write E[|g(x) - ∇f(x)|^2] <= sigma^2.');
  const exponent: Node = { kind: 'number', digits: '2', subscripts: [], span };
  const square: Node = { kind: 'power', base: { kind: 'bars', operand: noise, span }, exponent, span };
  return { kind: 'bracket', callee: nameNode('E', span), args: [square], span };
}

/** Returns (g(x) - ∇f(x)) at the position of a node. */
function noiseNode({ span }: Node): Node {
  const point = (): Node => nameNode(POINTS[0], span);
  const gradient: Node = { kind: 'derivative', order: 1, callee: nameNode('f', span), args: [point()], span };
  const left = sampleNode(point(), span);
  return { kind: 'group', operand: { kind: 'binary', operator: '-', left, right: gradient, span }, span };
}

/** Tests for a query at another point than the arbitrary point x. */
const isElsewhere = (part: Expr): boolean =>
  isQuery(part, 'value', 'gradient', 'sample') &&
  !(part.args[0].op === 'variable' && part.args[0].variable.name === POINTS[0]);

/** Returns the property that bounds a gradient or its noise, if the condition is such a bound. */
function gradientBoundOf(condition: Expr): Property | undefined {
  if (!isApply(condition, '<=', '>=', '=', '<')) return undefined;
  if (contains(condition, isElsewhere)) return undefined;
  const [left, right] = condition.primitive === '>=' ? condition.args.toReversed() : condition.args;
  const mean = left.op === 'statistic' && left.statistic === 'expectation' ? left.args[0] : undefined;
  if (condition.primitive === '=' && mean && left.type.kind === 'vector') {
    const isUnbiased = isNoise(mean) ? isLiteral(right, 0) : isNoise(apply('subtract', [mean, right]));
    return isUnbiased ? { name: 'unbiased', constants: [] } : undefined;
  }
  const size = mean ?? left;
  const vector =
    squaredNormOf(size) ?? (!mean && size.op === 'norm' && size.norm === 'euclidean' ? size.args[0] : undefined);
  const terms = vector && termsOf(right);
  if (!vector || !terms || (condition.primitive === '=' && !mean)) return undefined;
  return mean ? meanSquareBoundOf(vector, terms) : sureBoundOf(vector, terms, squaredNormOf(size) !== undefined);
}

type BoundTerms = NonNullable<ReturnType<typeof termsOf>>;

/** Returns the property for a bound on the norm of a vector, or on its square, that holds in every run. */
function sureBoundOf(vector: Expr, { gap, gradient, constant }: BoundTerms, isSquared: boolean): Property | undefined {
  if (gap || gradient || !constant) return undefined;
  const constants = [isSquared ? squareRoot(constant) : constant];
  if (isQuery(vector, 'gradient') && vector.indexCount === 0 && vector.args[0].op === 'variable')
    return { name: 'lipschitz', constants };
  if (isNoise(vector)) return { name: 'bounded-noise', constants };
  return isQuery(vector, 'sample') ? { name: 'surely-bounded-gradient', constants } : undefined;
}

/** Returns the property for a bound on the expected squared norm of a vector. */
function meanSquareBoundOf(vector: Expr, { gap, gradient, constant }: BoundTerms): Property | undefined {
  const all = [gap, gradient, constant].map((term) => term ?? literal(0));
  if (isNoise(vector))
    return gap || gradient
      ? { name: 'variance-growth', constants: all }
      : { name: 'bounded-variance', constants: [all[2]] };
  if (!isQuery(vector, 'sample')) return undefined;
  if (!gap && !gradient) return { name: 'bounded-second-moment', constants: [squareRoot(all[2])] };
  return !gap && !constant
    ? { name: 'strong-growth', constants: [all[1]] }
    : { name: 'second-moment-growth', constants: all };
}

/** Tests for `g(x) - ∇f(x)`, `∇f(x) - g(x)` and `g(x) - E[g(x)]`. */
function isNoise(expr: Expr): boolean {
  if (!isApply(expr, 'subtract')) return false;
  const sample = expr.args.find((side) => isQuery(side, 'sample'));
  const other = expr.args.find((side) => side !== sample);
  if (!sample || !other) return false;
  if (other.op === 'statistic') return isSame(other.args[0], sample);
  return isQuery(other, 'gradient') && other.indexCount === 0 && isSame(other.args[0], sample.args[0]);
}

type Terms = Partial<Record<'gap' | 'gradient' | 'constant', Expr>>;

/** Splits `A*(f(x) - f*) + B*|∇f(x)|^2 + C` into A, B and C. Returns undefined for a formula of another form. */
function termsOf(expr: Expr): Terms | undefined {
  const varies = (part: Expr): boolean => contains(part, ({ op, type }) => op === 'oracle' || type.kind !== 'scalar');
  if (!varies(expr)) return { constant: expr };
  const [a, b] = expr.args;
  const squared = squaredNormOf(expr);
  if (squared) return isQuery(squared, 'gradient') && squared.indexCount === 0 ? { gradient: literal(1) } : undefined;
  if (isApply(expr, 'subtract') && isQuery(a, 'value') && a.indexCount === 0 && isQuery(b, 'minimum'))
    return { gap: literal(1) };
  if (isApply(expr, 'add')) {
    const [first, second] = [termsOf(a), termsOf(b)];
    if (!first || !second) return undefined;
    const sums = Object.entries(second).map(([kind, term]) => [
      kind,
      first[kind as 'gap'] ? apply('add', [first[kind as 'gap']!, term]) : term,
    ]);
    return { ...first, ...Object.fromEntries(sums) };
  }
  const isScaled = isApply(expr, 'multiply') ? !varies(a) || !varies(b) : isApply(expr, 'divide') && !varies(b);
  if (!isScaled || expr.op !== 'apply') return undefined;
  const [inner, factor] = varies(a) ? [a, b] : [b, a];
  const scaled = (term: Expr): Expr =>
    expr.primitive === 'multiply' && isLiteral(term, 1) ? factor : apply(expr.primitive, [term, factor]);
  const terms = termsOf(inner);
  return terms && Object.fromEntries(Object.entries(terms).map(([kind, term]) => [kind, scaled(term)]));
}
