/** Decides what the names in an assumption stand for, from the method and the other hypotheses of the theorem. */

import { GRADIENT_NAMES, SAMPLE_ORACLE, sequenceKey } from '../../../language/check/samples.ts';
import { type ExplicitRule, explicitRule } from '../../../language/check/shorthands.ts';
import { flattened, operandNodes, scriptsOf, targetNodes } from '../../../language/check/targets.ts';
import { sampledComponent } from '../../../language/ir/build.ts';
import {
  allNodes,
  bareName,
  childNodes,
  type Node,
  type NodeOf,
  PRIMED,
  type StatementNode,
  ungrouped,
} from '../../../language/syntax/ast.ts';
import { headOf, isPointMembership, type Relation } from '../formulas/relations.ts';
import type { ParsedTheorem } from '../sorting/parse.ts';
import { isSameNode, type OracleCall, type Vocabulary } from './closedFormula.ts';
import { hasRounds, partsOf } from './implied.ts';

/** The letters that are points without a quantifier, next to that of the iterate. */
export const POINT_LETTERS: readonly string[] = [...'xyzuvw'];

export class TheoremSymbols {
  private readonly parsed: ParsedTheorem;
  readonly isFunction: (name: string) => boolean;

  constructor(parsed: ParsedTheorem, isFunction: (name: string) => boolean) {
    this.parsed = parsed;
    this.isFunction = isFunction;
  }

  /** If the roles do not name it, it is the first variable at which the method queries a function. */
  private get iterate(): string {
    const { roles, variables, lines } = this.parsed;
    const queried = lines.nodes.flatMap((node) =>
      node.kind === 'derivative' || (node.kind === 'call' && this.isEstimate(node)) ? (headOf(node.args[0]) ?? []) : [],
    );
    return [roles.iterate, ...queried].find((name) => variables.has(name)) ?? roles.iterate;
  }

  hasCounter = (node: Node): boolean => allNodes(node).some((part) => bareName(part) === this.parsed.roles.counter);

  isPointLetter = (name = ''): boolean => {
    const { points = [], shape } = this.parsed;
    const letter = name.endsWith(PRIMED) ? name.slice(0, -PRIMED.length) : name;
    const isUsual = POINT_LETTERS.includes(shape ? letter.toLowerCase() : letter);
    return isUsual || letter === this.iterate || points.slice(0, 2).includes(letter);
  };

  /** Tests for a g that is neither a function nor a parameter. */
  isEstimate = (node: Node): boolean => {
    const name = headOf(node) ?? '';
    return GRADIENT_NAMES.includes(name) && !this.isFunction(name) && !this.parsed.declared.includes(name);
  };

  /** Tests for a norm of the ε_t of `∇f(x_t) + ε_t`. */
  isNormOfError = (node: Node): boolean => {
    const key = node.kind === 'bars' && sequenceKey(node.operand, this.parsed.roles.counter);
    return Boolean(key) && key === this.method(true).noiseTerm;
  };

  method(hasNoise: boolean): ExplicitRule {
    const { lines, declared, roles, samples } = this.parsed;
    return { ...explicitRule(lines.statements, { counter: roles.counter, numbers: declared, hasNoise }), ...samples };
  }

  /** @param entry - The relations in the same entry of the list as the formula. */
  vocabulary(formula: Relation, entry: readonly Relation[], hasNoise: boolean): Vocabulary {
    const { lines, roles, variables, declared, samples, whereField } = this.parsed;
    const { counter, horizon } = roles;
    const { iterate } = this;
    const { quantified = [] } = formula;
    const method = this.method(hasNoise);
    const targets = flattened(method.statements)
      .filter(({ kind }) => kind === 'assign' || kind === 'choose')
      .flatMap(targetNodes);
    const particular = this.particularPoints(formula, entry, targets);
    const notNumbers = [counter, horizon, iterate, ...variables, ...POINT_LETTERS, ...GRADIENT_NAMES, 'i'];
    // A system declares its indices too.
    const withValue = samples ? declared.filter((name) => variables.has(name)) : declared;
    const notFresh = ['', counter, horizon, ...targets.map(headOf), ...withValue];
    return {
      counter,
      iterate,
      isOfMatrices: this.parsed.shape !== undefined,
      isBoundPoint: (name) => this.isPointLetter(name) && (quantified.includes(name) || !particular.includes(name)),
      isObjective: (name) => this.isObjective(name),
      // The n of `∀ i = 1..n` is no bound variable.
      isNumber: (name) =>
        !notNumbers.includes(name) &&
        !this.isPointLetter(name) &&
        !this.isFunction(name) &&
        (name === 'n' || !quantified.includes(name)),
      isFresh: (name) => !notFresh.includes(name),
      // Among the assumptions, f_i is every component even if the method has a line `i = ...`, as x is every point.
      isHiddenIndex: (name) => formula.span.source.where !== whereField && plainNames(targets).includes(name),
      oracle: this.oracleKind(method),
      isOnline: hasRounds(lines.nodes, roles),
      call: this.soleCall(method),
    };
  }

  /** Returns the letters that the theorem gives a value or a set. They are bound points only after their own ∀. */
  private particularPoints(
    { span }: Relation,
    entry: readonly Relation[],
    targets: readonly Node[],
  ): (string | undefined)[] {
    const { variables, declared, comparators, points = [], relations, whereField } = this.parsed;
    const { iterate } = this;
    const isConfined = (other: Relation): boolean =>
      other.kind === 'member' &&
      other.set.kind === 'named' &&
      other.set.name !== 'Reals' &&
      isPointMembership(other) &&
      !other.isQuantifier &&
      !entry.includes(other);
    // Among the assumptions, the plain x of `x+ = x - ...` and the points of a lemma are hidden by bound points.
    const hidden: (string | undefined)[] = span.source.where === whereField ? [] : [iterate, ...points];
    const plain = [...points, ...plainNames(targets)];
    return [
      ...plain.filter((name) => !hidden.includes(name)),
      ...declared.filter((name) => !variables.has(name) && name !== iterate),
      ...comparators,
      ...relations.filter(isConfined).map(({ left }) => bareName(left)),
    ];
  }

  /** The sampled function may have a name of its own, as in `F(x) = E[f(x, ξ)]`. */
  private isObjective(name: string): boolean {
    const { lines, claims, roles, functions, definitions } = this.parsed;
    if (name === roles.objective) return true;
    if (['h', roles.regularizer, ...functions].includes(name) || `${name}(u)` in definitions) return false;
    const nodes = [...lines.nodes, ...claims.flatMap((claim) => allNodes(claim))];
    const isCalled = nodes.some((node) => 'callee' in node && node.callee.name === name);
    const isSampled = lines.nodes.some(
      (node) => node.kind === 'derivative' && node.callee.name === name && node.args.length === 2,
    );
    return isSampled || (isCalled && this.isFunction(name));
  }

  private oracleKind({ statements, sampling, isOfComponents }: ExplicitRule): Vocabulary['oracle'] {
    const { points, libraryMethod } = this.parsed;
    const isExact = statements.length > 0 && !points && samplesIn(statements).length === 0;
    if (isExact) return undefined;
    const ofLibrary = libraryMethod?.checked ? partsOf(libraryMethod.checked) : [];
    if (isOfComponents || ofLibrary.some(sampledComponent)) return 'of component';
    return sampling === 'component' ? 'random component' : 'of objective';
  }

  private soleCall({ statements, noiseTerm }: ExplicitRule): OracleCall | undefined {
    const { lines, variables, roles } = this.parsed;
    const [call, ...others] = samplesIn(statements);
    if (!call || !others.every((other) => isSameNode(other, call)) || !this.hasCounter(call.args[0])) return undefined;
    const [point] = call.args;
    const names = statements.flatMap((line) =>
      line.kind === 'assign' && isSameNode(ungrouped(line.value), call) ? line.target : [],
    );
    const written = lines.nodes.filter((node) => node.span === call.span);
    const ofCall = [point, ...names].flatMap((node) => allNodes(node));
    const isMemory = (node: Node): boolean =>
      variables.has(headOf(node) ?? '') && !ofCall.some((part) => isSameNode(node, part));
    return {
      point,
      spellings: [...names, ...written],
      noise: written.flatMap(childNodes).find((node) => noiseTerm && sequenceKey(node, roles.counter) === noiseTerm),
      isMemoryless: !lines.nodes.some(isMemory),
    };
  }
}

const plainNames = (targets: readonly Node[]): (string | undefined)[] =>
  targets.filter((target) => scriptsOf(target)?.scripts.length === 0).map(headOf);

const samplesIn = (statements: readonly StatementNode[]): NodeOf<'call'>[] =>
  flattened(statements)
    .flatMap(operandNodes)
    .flatMap((node) => allNodes(node))
    .filter((node) => node.kind === 'call')
    .filter(({ callee }) => ['g', SAMPLE_ORACLE].includes(callee.name));
