import type { ClaimNode, DefinitionNode, Node } from '../../../language/syntax/ast.ts';
import { isLatex } from '../../../language/syntax/lexer.ts';
import type { Source } from '../../../language/syntax/source.ts';
import type { ClaimSpec, Rules, TheoremSpec } from '../fields/theoremSpec.ts';
import { type Relation, relationsIn } from './relations.ts';

export const sourcesOf = (texts: readonly unknown[], where: string): Source[] =>
  texts.flatMap((text) => (typeof text === 'string' ? { text, where } : []));

export const claimNodes = ({ statement, after, when }: ClaimNode): Node[] =>
  [statement, after, when].filter((node) => node !== undefined);

/** Returns the claims with their names. The only claim of a theorem has none. */
export const claimSpecsOf = (spec: TheoremSpec<Rules>): (readonly [string | undefined, ClaimSpec<Rules>])[] =>
  spec.claim === undefined ? Object.entries(spec.claims ?? {}) : [[undefined, spec as ClaimSpec<Rules>]];

/** Returns one definition of a record as relations. A recurrence has several. */
export function definitionRelations({ left, value }: { left: Node; value: DefinitionNode }): Relation[] {
  if (value.kind === 'recurrence') return relationsIn(value.rule.statements);
  return value.kind === 'draw'
    ? [{ kind: 'draw', left, distribution: value.distribution, span: value.distribution.span }]
    : [{ kind: 'equation', left, right: value.node, span: value.node.span }];
}

/** Tests for an entry of `parameters` such as `1..n` or `(0, 1]`. */
export const isRange = (text: string): boolean =>
  text.includes('..') || (/^\s*(\\left)?[([{]/.test(text) && text.includes(','));

/** Next to θ, ϑ is another symbol. Authors mix the two forms of ε and φ without meaning that. */
export const VARIANT_LETTER = /\\vartheta(?![a-z])|ϑ/;

/** Tests whether a theorem is in its author's notation, so that a letter may have two meanings. */
export const isAsInPaper = (entries: readonly { field: string; source: Source }[]): boolean =>
  entries.some(({ field, source: { text } }) =>
    field === 'method' || field === 'claims' ? isLatex(text) || VARIANT_LETTER.test(text) : field === 'where',
  );
