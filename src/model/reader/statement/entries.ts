/** The texts of a theorem with their syntax trees. No other file of the reader parses a field that the author wrote. */

import { FormulaError } from '../../../common/errors.ts';
import { flattened, nodesOfStatement } from '../../../language/check/targets.ts';
import {
  type ClaimNode,
  type DefinitionNode,
  type Node,
  replaceNodes,
  type StatementNode,
} from '../../../language/syntax/ast.ts';
import { parseClaim, parseExpression } from '../../../language/syntax/parser.ts';
import type { Source } from '../../../language/syntax/source.ts';
import {
  type Item,
  parseDefinition,
  parseQuantified,
  withoutQuantifiers,
} from '../../../language/syntax/statements.ts';
import { isFormula, isRestricted } from '../assumptions/isFormula.ts';
import { splitQualifiers } from '../assumptions/qualifiers.ts';
import type { Rules, TheoremSpec } from '../fields/theoremSpec.ts';
import { claimNodes, claimSpecsOf, definitionRelations, sourcesOf } from '../formulas/fieldTexts.ts';
import { statementOf } from '../formulas/relations.ts';
import type { FieldName } from '../subjects/subject.ts';

/** The syntax tree of each kind of text. */
export interface Trees {
  readonly method: readonly Item[];
  /** The name of an assumption is no formula, and has no items. */
  readonly assumes: readonly Item[];
  readonly where: readonly Item[];
  /** One entry of a `where` that is a record of definitions. */
  readonly record: { readonly key: string; readonly left: Node; readonly value: DefinitionNode };
  readonly claims: ClaimNode;
  /** A single formula, such as a condition of `when` or the constant of a named assumption. */
  readonly formula: Node;
}

export type Field = keyof Trees;

export type Entry<F extends Field = Field> = {
  [Own in F]: {
    readonly field: Own;
    readonly source: Source;
    readonly tree: Trees[Own];
    /** The tree as lines of a method, so that a pass can treat all fields alike. A claim is a condition. */
    readonly lines: readonly StatementNode[];
    /** All nodes of these lines, parents first. */
    readonly nodes: readonly Node[];
    /** It is set if the text has a syntax error. The entry then has no lines. */
    readonly error?: FormulaError;
  };
}[F];

const asLine = (condition: Node): StatementNode => ({ kind: 'suppose', condition, span: condition.span });

const asLines = (items: readonly Item[]): StatementNode[] => flattened(withoutQuantifiers(items));

/** How to parse each field, and how to list its lines. */
const FIELDS: {
  readonly [F in Field]: { parse(source: Source, key: string): Trees[F]; lines(tree: Trees[F]): StatementNode[] };
} = {
  method: { parse: parseQuantified, lines: asLines },
  assumes: { parse: parseAssumption, lines: asLines },
  where: { parse: parseQuantified, lines: asLines },
  record: {
    parse: (source, key) => ({ key, value: parseDefinition(source), left: parseExpression({ ...source, text: key }) }),
    lines: (tree) =>
      definitionRelations(tree).flatMap((relation) =>
        relation.kind === 'equation' || relation.kind === 'draw' ? statementOf(relation) : [],
      ),
  },
  claims: { parse: parseClaim, lines: (tree) => claimNodes(tree).map(asLine) },
  formula: { parse: parseExpression, lines: (tree) => [asLine(tree)] },
};

function parseAssumption(original: Source): Item[] {
  const { source } = splitQualifiers(original);
  if (!isFormula(source)) return [];
  return isRestricted(source) ? claimNodes(parseClaim(source)).map(asLine) : parseQuantified(source);
}

/** Returns an entry with another tree. */
export function withTree<F extends Field>(entry: Pick<Entry<F>, 'field' | 'source'>, tree: Trees[F]): Entry<F> {
  const lines = FIELDS[entry.field].lines(tree);
  return { field: entry.field, source: entry.source, tree, lines, nodes: lines.flatMap(nodesOfStatement) } as Entry<F>;
}

/** @throws {@link FormulaError} for a syntax error. */
export const parseEntry = <F extends Field>(field: F, source: Source, key = ''): Entry<F> =>
  withTree({ field, source }, FIELDS[field].parse(source, key));

/** One text of a theorem. A definition of a record also has its key. */
export interface FieldText {
  readonly field: Field;
  readonly source: Source;
  readonly key?: string;
}

export function textsOf(spec: TheoremSpec<Rules>, at: FieldName): FieldText[] {
  const listed = (field: Field, texts: readonly unknown[]): FieldText[] =>
    sourcesOf(texts, at(field)).map((source) => ({ field, source }));
  const { method, assumes = [], where = [] } = spec;
  const definitions = Object.entries<string>(Array.isArray(where) ? {} : (where as Record<string, string>));
  return [
    ...listed('method', [method].flat()),
    ...listed('assumes', assumes),
    ...listed('where', Array.isArray(where) ? where : []),
    ...definitions.map(
      ([key, text]): FieldText => ({ field: 'record', source: { text, where: at(`where.${key}`) }, key }),
    ),
    ...claimSpecsOf(spec).map(
      ([name, { claim }]): FieldText => ({
        field: 'claims',
        source: { text: claim, where: at(name === undefined ? 'claim' : `claims.${name}`) },
      }),
    ),
  ];
}

/** Keeps a syntax error in its entry, so that it does not hide those of the other entries. */
export function tryParsing({ field, source, key }: FieldText): Entry {
  try {
    return parseEntry(field, source, key);
  } catch (error) {
    if (!(error instanceof FormulaError)) throw error;
    return { field, source, tree: [], lines: [], nodes: [], error } as Entry;
  }
}

/**
 * Replaces nodes of an entry, the outermost first. An entry in which nothing changes is returned as it is. The middle
 * term of a chain such as `a <= b <= c` stays one node that both links share.
 */
export function replacedIn<F extends Field>(entry: Entry<F>, rule: (node: Node) => Node | undefined): Entry<F> {
  const results = new Map<Node, Node>();
  const replace = (node: Node): Node =>
    results.getOrInsertComputed(
      node,
      () => rule(node) ?? replaceNodes(node, (part) => (part === node ? undefined : replace(part))),
    );
  const tree = replaceNodes(entry.tree as Trees[F], replace);
  return tree === entry.tree ? entry : withTree(entry, tree);
}

/** Returns the entries of some fields, by default of all. */
export const entriesOf = <F extends Field>(entries: readonly Entry[], ...fields: F[]): Entry<F>[] =>
  entries.filter(({ field }) => fields.length === 0 || fields.includes(field as F)) as Entry<F>[];

export const linesIn = (entries: readonly Entry[], ...fields: Field[]): StatementNode[] =>
  entriesOf(entries, ...fields).flatMap(({ lines }) => lines);

export const nodesOf = (entries: readonly Entry[], ...fields: Field[]): Node[] =>
  entriesOf(entries, ...fields).flatMap(({ nodes }) => nodes);
