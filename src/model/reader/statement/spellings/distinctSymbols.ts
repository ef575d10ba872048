/**
 * Renames a symbol that a theorem uses for two things, and gives the stochastic gradient its standard name:
 *
 *     η_t = η/√t                       the constant becomes etaBase
 *     a bold m_t next to a number m    the number becomes mPlain
 *     ϑ next to θ                      thetaVariant
 *     E[v_t | x_t] = ∇f(x_t)           v becomes g, unless a line defines it
 */

import { DEFAULT_NOTATION } from '../../../../language/check/prelude.ts';
import { GRADIENT_NAMES } from '../../../../language/check/samples.ts';
import { nodesOfStatement, offsetOf, scriptsOf, targetNodes } from '../../../../language/check/targets.ts';
import {
  allNodes,
  bareName,
  childNodes,
  type NameNode,
  type Node,
  type NodeOf,
  type StatementNode,
} from '../../../../language/syntax/ast.ts';
import { spanText } from '../../../../language/syntax/source.ts';
import { isAsInPaper, VARIANT_LETTER } from '../../formulas/fieldTexts.ts';
import { baseOf } from '../../formulas/generatedNames.ts';
import { mapChildren, namesIn, nodesIn } from '../../formulas/nodes.ts';
import { comparison, headOf, isEquation, isExpectation, type Relation, relationsIn } from '../../formulas/relations.ts';
import { type Entry, entriesOf, linesIn, replacedIn } from '../entries.ts';
import type { Spelling } from '../rewrite.ts';

/** One use of a symbol. */
interface Use {
  readonly node: NameNode;
  /** Whether it has neither a subscript, nor a star, nor an iteration as its superscript. */
  readonly isBare: boolean;
  /** The left side of the equation that it belongs to, if that is a term of a sequence. */
  readonly defines?: NameNode;
  /** Whether its line has an argmin, which binds the plain x of `x_{t+1} = argmin_x ...`. */
  readonly mayBeBound: boolean;
  /** Whether its line starts with it. */
  readonly isTarget: boolean;
  /** Whether it is the whole right side of an equation, as the η of `η_t = η` is. */
  readonly isWholeSide: boolean;
  /** Whether it is the subject of a relation, as in `ε > 0` and `0 < ε`. */
  readonly isCompared: boolean;
  readonly isCalled: boolean;
  readonly isDifferentiated: boolean;
  readonly isVariant: boolean;
}

/** Returns the comparisons of a line from left to right. An assignment is an equation. */
function comparisonsOf(line: StatementNode): NodeOf<'binary' | 'member'>[] {
  const links = (node: Node): NodeOf<'binary' | 'member'>[] => {
    if (node.kind === 'binary' && node.operator === 'and') return [node.left, node.right].flatMap(links);
    return node.kind === 'binary' || node.kind === 'member' ? [node] : [];
  };
  if (line.kind === 'assign') return links(comparison('=', line.target, line.value, line.span));
  return line.kind === 'suppose' ? links(line.condition) : [];
}

function usesIn(line: StatementNode): Use[] {
  const nodes = [...(line.kind === 'range' ? [line.target] : []), ...nodesOfStatement(line)];
  const links = comparisonsOf(line);
  const [link] = links;
  const [left, right] = link?.kind === 'binary' ? [link.left, link.right] : [link?.element ?? nodes[0]];
  const head = link?.kind === 'binary' && link.operator === '=' ? scriptsOf(left)?.head : undefined;
  const index = head?.subscripts[0] && allNodes(head.subscripts[0]).find(({ kind }) => kind !== 'binary');
  const defined = index?.kind === 'name' && index.name.length === 1 ? head : undefined;
  const indexed = nodes.flatMap((node) =>
    node.kind === 'power' && !(node.exponent.kind === 'number' && Number(node.exponent.digits) > 1) ? node.base : [],
  );
  const binders = nodes.flatMap((node) => (node.kind === 'reduce' ? node.binder.variable : []));
  const calls = nodes.filter((node) => node.kind === 'call' || node.kind === 'derivative');
  // The θ of ∇_θ names the argument of the function, and is no use of the symbol.
  const ofNabla = calls.map((call) => call.kind === 'derivative' && call.subscript);
  const expectations = nodes.map((node) => node.kind === 'bracket' && isExpectation(node) && node.callee);
  const mayBeBound = nodes.some((node) => node.kind === 'reduce' && node.operator === 'argmin');
  return [...namesIn(nodes), ...binders]
    .filter((node) => !ofNabla.includes(node) && !expectations.includes(node))
    .map((node) => {
      const isWholeSide = links.some(
        (other) => other.kind === 'binary' && other.operator === '=' && other.right === node,
      );
      const call = calls.find(({ callee }) => callee === node);
      const isSubject = node === left || (node === right && left.kind === 'number');
      return {
        node,
        isBare: node.subscripts.length === 0 && node.mark !== '*' && !indexed.includes(node),
        defines: isWholeSide || node === defined ? undefined : defined,
        mayBeBound,
        isTarget: node.span.from === line.span.from,
        isWholeSide,
        isCompared: isSubject && bareName(node) !== undefined,
        isCalled: call !== undefined,
        isDifferentiated: call?.kind === 'derivative',
        isVariant: VARIANT_LETTER.test(spanText(node.span).split('_')[0]),
      };
    });
}

/** Returns the letters that are sequences, and also constants without an index. */
function constantsAmong(inMethod: readonly Use[], inHypotheses: readonly Use[], all: readonly Use[]): string[] {
  const ofOwnEquations = [...inMethod, ...inHypotheses].filter(
    ({ node: { name }, isBare, isCalled, defines, mayBeBound }) => {
      if (!isBare || defines?.name !== name || mayBeBound || (isCalled && GRADIENT_NAMES.includes(name))) return false;
      // In `f_t = f(x_t)` the plain f is a function, which needs no other name.
      const isFunction = name === DEFAULT_NOTATION.objective || named(all, name).some((use) => use.isDifferentiated);
      // Next to the workers' x_i, the line `x+ = ...` makes the plain x a variable.
      const isUpdated = named(inMethod, name).some((use) => use.isTarget && use.isBare && !use.isCompared);
      return !isFunction && !isUpdated;
    },
  );
  // Next to `ε_t = f(x_t) - f*`, the hypothesis `ε > 0` is about another symbol.
  const limited = inHypotheses.filter(({ node: { name }, isCompared }) => {
    const isSequence = isCompared && inHypotheses.some(({ defines }) => defines?.name === name);
    return (
      isSequence &&
      !named(inHypotheses, name).some(({ isWholeSide }) => isWholeSide) &&
      !named(inMethod, name).some(({ isBare }) => isBare)
    );
  });
  return [...ofOwnEquations, ...limited].map(({ node }) => node.name);
}

const named = (uses: readonly Use[], name: string): Use[] => uses.filter(({ node }) => node.name === name);

/**
 * A plain x_t or x* next to a bold x_t is a slip. A plain letter on its own, or with an equation of its own, is not.
 */
function isPlainToo(uses: readonly Use[], inDefinitions: readonly Use[]): boolean {
  const { bold = [], plain = [] } = Object.groupBy(uses, ({ node }) => node.font ?? 'plain');
  const areAssigned = [bold, plain].every((some) => some.some((use) => use.isTarget && inDefinitions.includes(use)));
  const isUsed = plain.some((use) => !inDefinitions.includes(use) || !(use.isTarget || use.isCompared));
  return bold.length > 0 && isUsed && (areAssigned || plain.some(({ isBare }) => isBare));
}

/** Returns the η of `η_t <= η`, if η_t is an arbitrary sequence of the method. */
function limitsOfOwnSequences(lines: readonly StatementNode[], relations: readonly Relation[]): string[] {
  if (lines.length === 0) return [];
  const targets = lines.flatMap(targetNodes);
  const indices = targets
    .flatMap((target) => scriptsOf(target)?.scripts ?? [])
    .map((script) => offsetOf(script)?.symbol);
  const isTerm = ({ subscripts }: NameNode): boolean =>
    subscripts.length === 1 && [...indices, DEFAULT_NOTATION.counter].includes(offsetOf(subscripts[0])?.symbol ?? '');
  const defined = [...targets, ...namesIn(relations.filter(isEquation).map(({ left }) => left)).filter(isTerm)].map(
    headOf,
  );
  const bare = namesIn(lines.flatMap(nodesOfStatement)).map(bareName);
  return relations
    .filter(({ kind }) => kind === 'inequality')
    .flatMap((relation) => {
      const uses = nodesIn([relation]).filter((node) => node.kind === 'name');
      const letters = uses.filter(isTerm).map(({ name }) => name);
      return letters.filter((name) => uses.map(bareName).includes(name) && ![...defined, ...bare].includes(name));
    });
}

/**
 * Returns the v of the hypothesis `E[v_t | x_t] = ∇f(x_t)`, or the G of `E[G(x, ξ)] = ∇f(x)`, if no line defines it.
 */
function stochasticGradientName(entries: readonly Entry[]): string | undefined {
  const method = linesIn(entries, 'method');
  const equations = linesIn(entries, 'assumes', 'where')
    .flatMap(comparisonsOf)
    .filter((link) => link.kind === 'binary' && link.operator === '=') as NodeOf<'binary'>[];
  const mean = equations.find(({ left, right }) => right.kind === 'derivative' && isExpectation(left));
  const operand = mean && childNodes(mean.left).at(-1);
  const name = operand && headOf(operand);
  const defined = [...method.flatMap(targetNodes), ...equations.map(({ left }) => left)].map(headOf);
  return method.length === 0 || defined.includes(name) || GRADIENT_NAMES.includes(name!) ? undefined : name;
}

const DECAYING = { method: 'x_{t+1} = x_t - eta_t*∇f(x_t)', assumes: ['smooth(L)'], claim: 'f(x_{t+1}) <= f(x_t)' };

export const distinctSymbols: Spelling = {
  example: [
    { ...DECAYING, where: ['eta_t = eta/(t + 1)', 'eta <= 1/L'] },
    { ...DECAYING, where: ['eta_t = etaBase/(t + 1)', 'etaBase <= 1/L'] },
  ],
  plan(entries) {
    const gradient = stochasticGradientName(entries);
    if (!gradient && !isAsInPaper(entries)) return undefined;
    const method = linesIn(entries, 'method');
    const inMethod = method.flatMap(usesIn);
    const inHypotheses = linesIn(entries, 'where').flatMap(usesIn);
    const inDefinitions = [...inMethod, ...inHypotheses];
    const uses = [...inDefinitions, ...linesIn(entries, 'claims').flatMap(usesIn)];
    const relations = entriesOf(entries, 'where').flatMap(({ tree }) => relationsIn(tree));
    const constants = [...constantsAmong(inMethod, inHypotheses, uses), ...limitsOfOwnSequences(method, relations)];
    const bold = new Set(uses.flatMap(({ node }) => (node.font && node.name !== 'E' ? node.name : [])));
    const plain = [...bold].filter((name) => isPlainToo(named(uses, name), inDefinitions));
    const standard = GRADIENT_NAMES.find((name) => named(uses, name).length === 0);
    const newName = ({ node: { name, font }, isBare, isCalled, isVariant }: Use): string | undefined => {
      if (isVariant && named(uses, name).some((use) => !use.isVariant)) return `${name}Variant`;
      if (name === gradient && (!isBare || isCalled)) return standard;
      if (!font && plain.includes(name)) return `${name}Plain`;
      return isBare && constants.includes(name) ? baseOf(name) : undefined;
    };
    return (entry) => {
      if (entry.field === 'record') return entry;
      const names = new Map<Node, string | undefined>(
        entry.lines.flatMap(usesIn).map((use) => [use.node, newName(use)]),
      );
      const rename = (node: Node): Node => {
        const name = names.get(node);
        return mapChildren(name ? ({ ...node, name } as NameNode) : node, rename);
      };
      return names.values().some(Boolean)
        ? replacedIn(entry, (node) => (names.get(node) ? rename(node) : undefined))
        : entry;
    };
  },
};
