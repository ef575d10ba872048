/** Makes a theorem of each link of a proof, so that no link changes how another one is read or how well it is tested. */

import { BoundlabError, type ErrorFacts } from '../common/errors.js';
import { userName } from '../language/ir/symbols.js';
import { type LinkText, withCondition } from '../language/tex/proof.js';
import { expectOwnSymbols } from '../language/tex/symbols.js';
import type { Theorem } from '../model/definitions/theorem.js';
import { type TheoremJson, theoremFromJson } from '../model/reader/json.js';

/** One relation of a displayed chain, with its two sides. */
export type PaperLink = { readonly file: string } & Pick<LinkText, 'line' | 'text' | 'replacements'> &
  (
    | { readonly status: 'skipped' }
    | { readonly status: 'unread'; readonly error: ErrorFacts }
    | {
        readonly status: 'read';
        /** The theorem that has the link as its claim. */
        readonly json: TheoremJson;
        /** The hypotheses and the link as they were understood. */
        readonly reading: readonly string[];
        /** Returns the theorem that relates the first side of the chain to the right side of the link, if that is another one. */
        fromStart(): TheoremJson | undefined;
      }
  );

type ReadLink = Extract<LinkText, { status: 'read' }>;

interface LinkTheorem {
  readonly json: TheoremJson;
  readonly theorem: Theorem;
}

/** Returns the parts of an error that a report needs. */
export function paperError(error: BoundlabError): ErrorFacts {
  const { where, problem, advice, suggestions, source, span, reference = 'docs/how-to/check-a-paper.md' } = error;
  return { where, problem, advice, suggestions, source, span, reference };
}

export function readLinks(texts: readonly LinkText[], file: string, title: string): PaperLink[] {
  return texts.map((link) => {
    const position = { file, line: link.line, text: link.text, replacements: link.replacements };
    if (link.status === 'skipped') return { ...position, status: 'skipped' };
    const read = link.status === 'unread' ? link.error : theoremOf(link, link.text, title);
    if (read instanceof BoundlabError)
      return { ...position, status: 'unread', error: { ...paperError(read), where: `${file}:${link.line}` } };
    const fromStart = (): TheoremJson | undefined => {
      const other = link.status === 'read' && link.claimFromStart && theoremOf(link, link.claimFromStart, title);
      return other && !(other instanceof BoundlabError) ? other.json : undefined;
    };
    return { ...position, status: 'read', json: read.json, reading: read.theorem.reading(), fromStart };
  });
}

/** No draw satisfies a condition such as `η = 1/L` on a parameter, so such a condition becomes its definition. */
function defineLink({ setting, definitions, conditions }: ReadLink, relation: string, title: string): LinkTheorem {
  const define = (choices: typeof conditions): LinkTheorem => {
    const added = [...definitions, ...choices].map(({ text }) => text);
    const fields = { ...setting, where: [...new Set([...setting.where, ...added])] };
    const cases = conditions.filter((condition) => !choices.includes(condition));
    const parts = [relation, ...cases.map(({ text }) => text)];
    expectOwnSymbols(fields, parts, title);
    const json = { title, ...fields, claim: parts.reduce(withCondition), standardSymbols: false };
    return { json, theorem: theoremFromJson(json) };
  };
  const general = define([]);
  const drawn = Object.entries(general.theorem.parameters).filter(([, { kind }]) => kind !== 'formula');
  const choices = conditions.filter(({ assigned }) => drawn.some(([symbol]) => userName(symbol) === assigned));
  return choices.length > 0 ? define(choices) : general;
}

function theoremOf(link: ReadLink, claim: string, title: string): LinkTheorem | BoundlabError {
  const names = link.definitions.map(({ name }) => name);
  const repeated = names.find((name, i) => names.indexOf(name) < i);
  if (repeated) return new BoundlabError({ where: title, problem: `${repeated} has two definitions` });
  try {
    const { json, theorem } = defineLink(link, claim, title);
    if (theorem.claims.length === 1) return { json, theorem };
    return new BoundlabError({
      where: title,
      problem: 'this link is not one inequality or equation with all its constants',
      source: link.text,
      advice: 'Write the constant of O(...), or skip the link with % boundlab: ignore.',
    });
  } catch (error) {
    if (error instanceof BoundlabError) return error;
    throw error;
  }
}
