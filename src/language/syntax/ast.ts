/** The syntax tree. It records what was written; the checker decides what each name and operator means. */

import { fail, type Span } from './source.ts';

/**
 * A part of a text, with its position. `g(x)` in the rule of SGD is
 *
 *     { kind: 'call', callee: { kind: 'name', name: 'g' }, args: [{ kind: 'name', name: 'x' }], isTight: true }
 *
 * Nothing says yet that g is a stochastic gradient, or to which iteration x belongs. The checker turns it into an
 * `Expr`.
 */
export type Node = Syntax & { readonly span: Span };

export type NodeOf<K extends Syntax['kind']> = Extract<Syntax, { kind: K }> & { readonly span: Span };

export type NameNode = NodeOf<'name'>;

export type Syntax =
  /** A numeral. The subscripts of `0_d` and `1_{n,d}` are sizes. A bold one is a vector. */
  | { readonly kind: 'number'; readonly digits: string; readonly subscripts: readonly Node[]; readonly isBold?: true }
  /** A name, with the mark of `x+`, `x-` or `x*`. Its font matters only if the same letter also has another. */
  | {
      readonly kind: 'name';
      readonly name: string;
      readonly subscripts: readonly Node[];
      readonly mark?: Mark;
      readonly font?: 'bold';
    }
  /** `a(b)`, which is a product if `a` is not a function. It is tight if it is spelled like a call. */
  | { readonly kind: 'call'; readonly callee: NameNode; readonly args: readonly Node[]; readonly isTight: boolean }
  /** `E[z]`, `P[z > 0]`, `Var[x]` or `x[1]`. */
  | { readonly kind: 'bracket'; readonly callee: NameNode; readonly args: readonly Node[] }
  /** `E[z | x_t]` with its condition if that is one name, or `E_t[z]` and `E_{t,k}[z]` with their subscripts. */
  | {
      readonly kind: 'conditionalMean';
      readonly operand: Node;
      readonly over?: NameNode;
      readonly times: readonly Node[];
      readonly given?: NameNode;
    }
  /** `∇f(x)` or `∇²f(x)`. The subscript of `∇_i f(x)` is a coordinate or the name of an argument. */
  | {
      readonly kind: 'derivative';
      readonly order: 1 | 2;
      readonly subscript?: Node;
      readonly callee: NameNode;
      readonly args: readonly Node[];
    }
  | {
      readonly kind: 'binary';
      readonly operator: BinaryOperator;
      readonly left: Node;
      readonly right: Node;
      /** The n of `lim_{n -> ∞} a = b`, which is stored as `a -> b`. */
      readonly over?: string;
      /** Set if an inequality is written with ⪯ or ⪰. */
      readonly isSemidefinite?: true;
    }
  /** Factors stay in a flat list, because their types decide how they associate. */
  | { readonly kind: 'product'; readonly factors: readonly Factor[] }
  | { readonly kind: 'power'; readonly base: Node; readonly exponent: Node }
  /** `prime` is `a'` or `a^\top`, and `group` is a pair of parentheses. */
  | { readonly kind: 'negate' | 'not' | 'prime' | 'group'; readonly operand: Node }
  | { readonly kind: 'list'; readonly items: readonly Node[] }
  /** `|a|`, with the subscript of `|a|_1`. The subscript of `|a|_*` is the name `*`. */
  | { readonly kind: 'bars'; readonly operand: Node; readonly subscript?: Node }
  | { readonly kind: 'inner'; readonly left: Node; readonly right: Node }
  | { readonly kind: 'if'; readonly test: Node; readonly yes: Node; readonly no: Node }
  | { readonly kind: 'reduce'; readonly operator: Reduction; readonly binder: Binder; readonly body: Node }
  /** `a ∈ S` */
  | { readonly kind: 'member'; readonly element: Node; readonly set: SetNode }
  /** The subscript `1:t`, which selects several entries. */
  | { readonly kind: 'slice'; readonly first: Node; readonly last: Node }
  /** `?`, or `?_k` for one unknown in each iteration. */
  | { readonly kind: 'placeholder'; readonly subscripts: readonly Node[] };

export type SetNode =
  | { readonly kind: 'interval'; readonly lower: Limit; readonly upper: Limit }
  /** `{1, ..., n}`, `[n]`, or `0, 1, ...` without an end. */
  | { readonly kind: 'integers'; readonly first: Node; readonly last?: Node }
  /** `X`, `ℕ`, `ℝ^{n × d}`, or a class of functions such as `F_L^{1,1}`, whose superscripts are its `sizes`. */
  | {
      readonly kind: 'named';
      readonly name: string;
      /** The superscripts: the sizes of `ℝ^(n x d)`, or the orders of differentiability of the class `C_L^{1,1}`. */
      readonly sizes: readonly Node[];
      readonly subscripts?: readonly Node[];
      /** The arguments of `subset(n, b)`. */
      readonly args?: readonly Node[];
      /** Set for `f: ℝ^d -> ℝ`. The element is then the function, and this is its domain. */
      readonly isDomain?: true;
    };

export type Mark = '+' | '-' | '*';

export type Comparison = '<' | '<=' | '>' | '>=' | '=' | '!=';

export type BinaryOperator = '+' | '-' | Comparison | 'and' | 'or' | '<=>' | '->';

export type Reduction = 'sum' | 'mean' | 'prod' | 'min' | 'max' | 'argmin' | 'argmax' | 'all';

/**
 * An operand of a product, with the operator before it. The operator is '' for juxtaposition and for the first factor.
 */
export interface Factor {
  readonly operator: '' | '*' | '·' | '⊙' | '/' | 'mod';
  readonly operand: Node;
  /** Set if the operator `*` is written as ×. */
  readonly isCross?: true;
}

/** The variable of a sum, product, minimum or maximum, with the limits that were written. */
export interface Binder {
  readonly variable: NameNode;
  readonly lower?: Limit;
  readonly upper?: Limit;
  /** The set X of `argmin_{u ∈ X}`, unless it is the whole space. */
  readonly domain?: string;
  /** The same set with its indices, which may be a batch such as S_t. */
  readonly set?: SetNode;
  /** Set if the whole space is written as the set. */
  readonly isOverSpace?: true;
  /** The j of `sum_{i != j}`. */
  readonly except?: Node;
}

export interface Limit {
  readonly value: Node;
  readonly isStrict: boolean;
}

export const inclusiveLimit = (value: Node): Limit => ({ value, isStrict: false });

/** A claim, a mutant or a condition. A mutant may consist of `when ...` alone. */
export interface ClaimNode {
  readonly span: Span;
  readonly statement?: Node;
  /** The number of iterations in `gap <= eps after O(1/eps) steps`. */
  readonly after?: Node;
  readonly when?: Node;
  /** The symbols of `∀ x, y ∈ X`. */
  readonly arbitrary?: readonly Node[];
  /** The parts of `when` that follow the claim after a mere comma or space. */
  readonly appended?: readonly Node[];
  /** The symbols of `for some C > 0`, until the reader has turned their terms into O(...). */
  readonly existing?: readonly Node[];
}

/** The right side of `~`: the integers `first..last` or a named distribution, with the sizes of `normal^(n x d)`. */
export type DistributionNode = {
  readonly sizes: readonly Node[];
  readonly arbitrary?: Arbitrary;
  readonly span: Span;
} & (
  | { readonly kind: 'integers'; readonly first: Node; readonly last: Node }
  | { readonly kind: 'named'; readonly name: string; readonly args: readonly Node[] }
);

/** Marks a value that is any member of a set, as `∈` does. It is chosen before all random draws. */
export interface Arbitrary {
  /** Whether the lower and the upper end of a range are excluded. */
  readonly isOpen?: readonly [boolean, boolean];
  /** The end that a recursive inequality gives. The interval may then be empty. */
  readonly recursiveEnd?: 'lower' | 'upper';
}

/** Returns the formulas in a distribution. */
export const distributionNodes = (node: DistributionNode): Node[] =>
  node.kind === 'integers' ? [node.first, node.last] : [...node.args];

/** One line of an update rule. */
export type StatementNode = { readonly span: Span } & (
  | { readonly kind: 'assign'; readonly target: Node; readonly value: Node }
  /** `i = 1..n`, or `t = 0, 1, ...` for the counter. */
  | { readonly kind: 'range'; readonly target: Node; readonly first: Node; readonly last?: Node }
  /** `i ~ 1..n` */
  | { readonly kind: 'draw'; readonly target: Node; readonly distribution: DistributionNode }
  /** `any u, v: condition` */
  | { readonly kind: 'choose'; readonly targets: readonly Node[]; readonly condition?: Node }
  /** `m times: ...` */
  | { readonly kind: 'repeat'; readonly count: Node; readonly body: readonly StatementNode[] }
  /** A condition on the vectors that were chosen. */
  | { readonly kind: 'suppose'; readonly condition: Node }
);

/** An update rule. Its lines of text are only for display. */
export interface RuleNode {
  readonly statements: readonly StatementNode[];
  readonly texts: readonly string[];
  readonly span: Span;
}

/** The right side of a definition. Its text is only for display. */
export type DefinitionNode = { readonly text: string } & (
  | { readonly kind: 'formula'; readonly node: Node }
  | { readonly kind: 'draw'; readonly distribution: DistributionNode }
  /** `S0 = 0, S+ = S + eta^2` */
  | { readonly kind: 'recurrence'; readonly rule: RuleNode }
);

/** `∀ x, y` or `for all k >= 3`, with the symbols that it mentions. */
export interface QuantifierNode {
  readonly kind: 'quantifier';
  readonly symbols: readonly string[];
  readonly domain?: StatementNode;
}

/** Returns the nodes directly below a node. */
export function childNodes(node: Node): readonly Node[] {
  switch (node.kind) {
    case 'number':
    case 'name':
    case 'placeholder':
      return node.subscripts;
    case 'call':
    case 'bracket':
      return [...node.callee.subscripts, ...node.args];
    case 'derivative':
      return [...(node.subscript ? [node.subscript] : []), ...node.callee.subscripts, ...node.args];
    case 'binary':
    case 'inner':
      return [node.left, node.right];
    case 'product':
      return node.factors.map(({ operand }) => operand);
    case 'power':
      return [node.base, node.exponent];
    case 'negate':
    case 'not':
    case 'prime':
    case 'group':
    case 'conditionalMean':
      return [node.operand];
    case 'member':
      return [node.element, ...setNodes(node.set)];
    case 'slice':
      return [node.first, node.last];
    case 'list':
      return node.items;
    case 'bars':
      return node.subscript ? [node.operand, node.subscript] : [node.operand];
    case 'if':
      return [node.yes, node.test, node.no];
    case 'reduce':
      return [node.binder.lower?.value, node.binder.upper?.value, node.binder.except, node.body].filter(
        (child) => child !== undefined,
      );
  }
}

function setNodes(set: SetNode): readonly Node[] {
  if (set.kind === 'interval') return [set.lower.value, set.upper.value];
  if (set.kind === 'named') return [...(set.args ?? []), ...set.sizes];
  return set.last ? [set.first, set.last] : [set.first];
}

/**
 * Replaces parts of a syntax tree or a statement, the outermost first. Where `rule` returns undefined, it descends. A
 * part in which nothing changes is not copied.
 */
export function replaceNodes<T>(tree: T, rule: (node: Node) => Node | undefined): T {
  if (typeof tree !== 'object' || tree === null) return tree;
  const replaced = 'kind' in tree && 'span' in tree ? rule(tree as unknown as Node) : undefined;
  if (replaced) return replaced as T;
  if (Array.isArray(tree)) {
    const items = tree.map((item) => replaceNodes(item, rule));
    return items.every((item, i) => item === tree[i]) ? tree : (items as T);
  }
  let copy: T | undefined;
  for (const field in tree) {
    const old = tree[field];
    const value = field === 'span' || typeof old !== 'object' ? old : replaceNodes(old, rule);
    if (value !== old) (copy ??= { ...tree })[field] = value;
  }
  return copy ?? tree;
}

/** Returns a name without subscripts, for a node that was not written. */
export const nameNode = (name: string, span: Span, subscripts: readonly Node[] = []): NameNode => ({
  kind: 'name',
  name,
  subscripts,
  span,
});

/** Returns a node and all nodes below it, parents first. */
export function allNodes(node: Node, found: Node[] = []): Node[] {
  found.push(node);
  for (const child of childNodes(node)) allNodes(child, found);
  return found;
}

/** Returns the name of a node that is a name without subscripts or marks. */
export const bareName = (node: Node | undefined): string | undefined =>
  node?.kind === 'name' && node.subscripts.length === 0 && !node.mark ? node.name : undefined;

/** Returns the argument of `E[...]`, `P[...]` or `sup[...]`, which take no subscript and no second argument. */
export function soleArgument({ callee: { name, subscripts, span }, args }: NodeOf<'bracket'>): Node {
  if (subscripts.length > 0) fail(span, `${name} takes no subscript`, `Write ${name}[...].`);
  if (args.length > 1) fail(args[1].span, `${name}[...] takes one argument`);
  return args[0];
}

/** Returns a text that two nodes share if they differ only in their positions, spacing and fonts. */
export const structureOf = (node: Node | StatementNode): string =>
  JSON.stringify(node, (field, value) =>
    field === 'span' || field === 'isTight' || field === 'font' ? undefined : value,
  );

/** @throws {@link FormulaError} if the definition is a random draw or a recurrence. */
export function formulaOfDefinition(definition: DefinitionNode): Node {
  if (definition.kind === 'formula') return definition.node;
  const { span } = definition.kind === 'draw' ? definition.distribution : definition.rule;
  return fail(span, 'this definition must be a single formula');
}

/** Removes the parentheses around a node. */
export const ungrouped = (node: Node): Node => (node.kind === 'group' ? ungrouped(node.operand) : node);

/** Tests for a comparison, or a logical combination of comparisons. */
export function isCondition(original: Node): boolean {
  const node = ungrouped(original);
  if (node.kind === 'binary') return node.operator !== '+' && node.operator !== '-';
  return node.kind === 'not' || node.kind === 'member' || (node.kind === 'reduce' && node.operator === 'all');
}

/** The end of a symbol's name that stands for its prime. */
export const PRIMED = 'prime';

/** The second argument that the parser gives to `\tilde∇ f(x)`. No formula can contain this name. */
export const UNNAMED_SAMPLE = "xi'";

/** The condition of a case "with probability p" is a call of this function. */
export const COIN = 'with probability';

/**
 * `∇f(x)[i]` is a call of this function on ∇f(x) and i, and so is `∇_i f(x)` in a system. No formula can contain this
 * name.
 */
export const COORDINATE = "coordinate'";

export const isGradientEntry = (node: Node): boolean => node.kind === 'call' && node.callee.name === COORDINATE;
