/** Makes theorems of the links of a proof. Links with the same hypotheses are the claims of one theorem, and share its runs. */

import { BoundlabError, type ErrorFacts } from '../common/errors.js';
import type { Theorem } from '../definitions/theorem.js';
import { PHRASES } from '../language/print/phrases.js';
import type { LinkText } from '../language/tex/proof.js';
import { type TheoremJson, theoremFromJson } from '../reader/json.js';

/** One relation of a displayed chain, with its two sides. */
export type PaperLink = { readonly file: string; readonly line: number; readonly text: string } & (
  | { readonly status: 'skipped' }
  | { readonly status: 'unread'; readonly error: ErrorFacts }
  | {
      readonly status: 'read';
      /** The theorem that has the link as its claim number `claim`. Several links have the same object. */
      readonly json: TheoremJson;
      readonly claim: number;
      /** The hypotheses and the link as they were understood. */
      readonly reading: readonly string[];
      /** Returns the link as a theorem of its own, if it has a meaning without the others. */
      alone(): TheoremJson | undefined;
      /** Returns the theorem that relates the first side of the chain to the right side of the link, if that is another one. */
      fromStart(): TheoremJson | undefined;
    }
);

type ReadLink = Extract<LinkText, { status: 'read' }>;

interface Group {
  readonly links: readonly ReadLink[];
  readonly json: TheoremJson;
  readonly theorem: Theorem;
}

/** Returns the parts of an error that a report needs. */
export function paperError(error: BoundlabError): ErrorFacts {
  const { where, problem, advice, suggestions, source, span, reference = 'docs/how-to/check-a-paper.md' } = error;
  return { where, problem, advice, suggestions, source, span, reference };
}

export function readLinks(texts: readonly LinkText[], file: string, title: string): PaperLink[] {
  const { groups, errors } = groupLinks(
    texts.filter((link) => link.status === 'read'),
    title,
  );
  return texts.map((link) => {
    const position = { file, line: link.line, text: link.text };
    if (link.status === 'skipped') return { ...position, status: 'skipped' };
    const group = groups.find(({ links }) => links.includes(link as ReadLink));
    if (link.status === 'unread' || !group) {
      const error = link.status === 'unread' ? link.error : errors.get(link)!;
      return { ...position, status: 'unread', error: { ...paperError(error), where: `${file}:${link.line}` } };
    }
    const claim = group.links.indexOf(link);
    const alone = (text: string): TheoremJson | undefined => {
      const single = groupOf([{ ...link, claim: text }], title);
      return single instanceof BoundlabError ? undefined : single.json;
    };
    return {
      ...position,
      status: 'read',
      json: group.json,
      claim,
      reading: readingOf(group, claim),
      alone: () => alone(link.claim),
      fromStart: () => (link.claimFromStart === undefined ? undefined : alone(link.claimFromStart)),
    };
  });
}

/**
 * A link may have a meaning only beside others, which tell for example whether F_k includes the sample of step k. So all
 * links are tried together first, and one that fails alone is tried again at the end.
 */
function groupLinks(links: readonly ReadLink[], title: string) {
  const groups: Group[] = [];
  const errors = new Map<ReadLink, BoundlabError>();
  const join = (link: ReadLink): boolean =>
    groups.some((group, i) => {
      const joined = group.links[0].setting === link.setting && groupOf([...group.links, link], title);
      return joined && !(joined instanceof BoundlabError) && (groups[i] = joined);
    });
  for (const setting of new Set(links.map((link) => link.setting))) {
    const alike = links.filter((link) => link.setting === setting);
    const together = groupOf(alike, title);
    if (!(together instanceof BoundlabError)) groups.push(together);
    else
      for (const link of alike) {
        const alone = join(link) ? undefined : groupOf([link], title);
        if (alone instanceof BoundlabError) errors.set(link, alone);
        else if (alone) groups.push(alone);
      }
  }
  for (const link of errors.keys()) join(link);
  return { groups, errors };
}

function groupOf(links: readonly ReadLink[], title: string): Group | BoundlabError {
  const names = definitionsOf(links).map(({ name }) => name);
  const repeated = names.find((name, i) => names.indexOf(name) < i);
  if (repeated) return new BoundlabError({ where: title, problem: `${repeated} has two definitions` });
  const json = jsonOf(links, title);
  try {
    const theorem = theoremFromJson(json);
    if (theorem.claims.length === links.length) return { links, json, theorem };
    return new BoundlabError({
      where: title,
      problem: 'this link is not one inequality or equation with all its constants',
      source: links[0].text,
      advice: 'Write the constant of O(...), or skip the link with % boundlab: ignore.',
    });
  } catch (error) {
    if (error instanceof BoundlabError) return error;
    throw error;
  }
}

const definitionsOf = (links: readonly ReadLink[]) => [...new Set(links.flatMap(({ definitions }) => definitions))];

function jsonOf(links: readonly ReadLink[], title: string): TheoremJson {
  const [{ setting }] = links;
  return {
    title,
    ...setting,
    where: [...new Set([...setting.where, ...definitionsOf(links).map(({ text }) => text)])],
    claims: Object.fromEntries(links.map(({ claim }, i) => [`link${i + 1}`, { claim }])),
    standardSymbols: false,
  };
}

/** Returns the lines of "Read as" without the other links. */
function readingOf({ theorem, links }: Group, claim: number): string[] {
  const lines = theorem.reading();
  const notes = lines.filter((line) => line.startsWith(PHRASES.conditioning));
  const start = lines.length - notes.length - links.length;
  return [...lines.slice(0, start), lines[start + claim], ...notes];
}
