/** The use case behind `check paper.tex`: reads the annotated statements of a paper as theorems. */

import { BoundlabError, type ErrorFacts } from '../common/errors.js';
import { annotationsIn, type Block, type Proof, type ReadFile, TexDocument } from '../language/tex/document.js';
import { readProof } from '../language/tex/proof.js';
import { isAnnotated, isOnlySetting, readStatement } from '../language/tex/statement.js';
import { expectOwnSymbols } from '../language/tex/symbols.js';
import { type TheoremJson, theoremFromJson } from '../model/reader/json.js';
import { type PaperLink, paperError, readLinks } from './proofLinks.js';

/** A theorem, lemma, proposition or corollary of a paper. */
export type PaperStatement = {
  /** Its `\label`, or else its environment and number, such as 'lemma 2'. */
  readonly label: string;
  /** The path from the folder of the main file. */
  readonly file: string;
  readonly line: number;
  /** The links of the displayed chains in its proofs. */
  readonly links: readonly PaperLink[];
  /** A proof is ignored if `% boundlab: ignore` is above it. */
  readonly proof: 'found' | 'ignored' | 'missing';
} & (
  | { readonly status: 'not-annotated' | 'skipped' }
  | { readonly status: 'unread'; readonly error: ErrorFacts }
  | { readonly status: 'read'; readonly json: TheoremJson }
);

/**
 * Reads the statements of a paper. The formulas come from its text, and the hypotheses from `% boundlab:` comments.
 * A statement that cannot be read has the status 'unread', and does not stop the others. Nor does a link of a proof.
 *
 * @param file - The name of the main file.
 * @param read - Returns the text of a file in the paper's folder.
 * @throws {@link BoundlabError} if a file is missing or is not LaTeX.
 * @example
 * readPaper('paper.tex', (path) => files[path]).map(({ label, status }) => [label, status]); // [['thm:gd', 'read']]
 */
export function readPaper(file: string, read: ReadFile): PaperStatement[] {
  const document = new TexDocument(file, read);
  const statementOf = ({ of }: Proof): Block | undefined => {
    const block = typeof of === 'string' ? document.labelled.get(of) : of;
    return block && document.statements.includes(block) && isAnnotated(block, document) ? block : undefined;
  };
  const statements = document.statements.map((block): PaperStatement => {
    const number =
      document.statements.filter(({ environment }) => environment === block.environment).indexOf(block) + 1;
    const label = block.label ?? `${block.environment} ${number}`;
    const all = document.proofs.flatMap((proof) => (statementOf(proof) === block ? proof.block : []));
    const proofs = all.filter(({ annotations }) => !annotations.some(({ keyword }) => keyword === 'ignore'));
    const links = proofs.flatMap((proof) =>
      readLinks(readProof(proof, block, document), proof.file, `proof of ${label}`),
    );
    const proof = proofs.length > 0 ? 'found' : all.length > 0 ? 'ignored' : 'missing';
    return { label, file: block.file, line: block.line, links, proof, ...statusOf(block, document, label) };
  });
  return [...statements, ...document.proofs.filter((proof) => !statementOf(proof)).flatMap(withoutStatement)];
}

/** The comments of a proof that has no hypotheses to start from would otherwise have no effect. */
function withoutStatement({ block: { file, line, annotations, content } }: Proof): PaperStatement[] {
  if ([...annotations, ...annotationsIn(content)].every(({ keyword }) => keyword === 'ignore')) return [];
  const error = new BoundlabError({
    where: `${file}:${line}`,
    problem: 'this proof has annotations, but does not follow an annotated statement',
    advice: 'Name the statement in its title, as in \\begin{proof}[Proof of Theorem~\\ref{LABEL}].',
  });
  return [{ label: 'proof', file, line, links: [], proof: 'found', status: 'unread', error: paperError(error) }];
}

function statusOf(block: Block, document: TexDocument, title: string) {
  if (!isAnnotated(block, document)) return { status: 'not-annotated' } as const;
  try {
    const { claims, ...fields } = readStatement(block, document);
    if (isOnlySetting(block)) return { status: 'skipped' } as const;
    expectOwnSymbols(fields, claims, `${block.file}:${block.line}`);
    const numbered = Object.fromEntries(claims.map((claim, i) => [`claim${i + 1}`, { claim }]));
    const claimFields = claims.length > 1 ? { claims: numbered } : { claim: claims[0] };
    // The symbols L, mu and G of a paper can mean anything.
    const json: TheoremJson = { title, ...fields, ...claimFields, standardSymbols: false };
    theoremFromJson(json);
    return { status: 'read', json } as const;
  } catch (error) {
    if (!(error instanceof BoundlabError)) throw error;
    return { status: 'unread', error: paperError(error) } as const;
  }
}
