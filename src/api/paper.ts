/** The use case behind `check paper.tex`: reads the annotated statements of a paper as theorems. */

import { BoundlabError, type ErrorFacts } from '../common/errors.js';
import { type Block, type ReadFile, TexDocument } from '../language/tex/document.js';
import { isAnnotated, readStatement } from '../language/tex/statement.js';
import { type TheoremJson, theoremFromJson } from '../theorem/json.js';

/** A theorem, lemma, proposition or corollary of a paper. */
export type PaperStatement = {
  /** Its `\label`, or else its environment and number, such as 'lemma 2'. */
  readonly label: string;
  /** The path from the folder of the main file. */
  readonly file: string;
  readonly line: number;
} & (
  | { readonly status: 'not-annotated' }
  | { readonly status: 'unread'; readonly error: ErrorFacts }
  | { readonly status: 'read'; readonly json: TheoremJson }
);

/**
 * Reads the statements of a paper. The formulas come from its text, and the hypotheses from `% boundlab:` comments.
 * A statement that cannot be read has the status 'unread', and does not stop the others.
 *
 * @param file - The name of the main file.
 * @param read - Returns the text of a file in the paper's folder.
 * @throws {@link BoundlabError} if a file is missing or is not LaTeX.
 * @example
 * readPaper('paper.tex', (path) => files[path]).map(({ label, status }) => [label, status]); // [['thm:gd', 'read']]
 */
export function readPaper(file: string, read: ReadFile): PaperStatement[] {
  const document = new TexDocument(file, read);
  return document.statements.map((block) => {
    const number =
      document.statements.filter(({ environment }) => environment === block.environment).indexOf(block) + 1;
    const position = { label: block.label ?? `${block.environment} ${number}`, file: block.file, line: block.line };
    return { ...position, ...statusOf(block, document, position.label) };
  });
}

function statusOf(block: Block, document: TexDocument, title: string) {
  if (!isAnnotated(block, document)) return { status: 'not-annotated' } as const;
  try {
    const { claims, ...fields } = readStatement(block, document);
    const numbered = Object.fromEntries(claims.map((claim, i) => [`claim${i + 1}`, { claim }]));
    const claimFields = claims.length > 1 ? { claims: numbered } : { claim: claims[0] };
    // The symbols L, mu and G of a paper can mean anything.
    const json: TheoremJson = { title, ...fields, ...claimFields, standardSymbols: false };
    theoremFromJson(json);
    return { status: 'read', json } as const;
  } catch (error) {
    if (!(error instanceof BoundlabError)) throw error;
    const { where, problem, advice, source, span, reference = 'docs/how-to/check-a-paper.md' } = error;
    return { status: 'unread', error: { where, problem, advice, source, span, reference } } as const;
  }
}
