/** The works of the bibliography, and citations of them. */

/** A work that theorems cite. */
export interface Work {
  readonly kind: string;
  /** Family names. */
  readonly authors: readonly string[];
  readonly title: string;
  readonly venue?: string;
  readonly year: number;
  readonly arxiv?: string;
  readonly doi?: string;
  readonly url?: string;
  /** The entry as it was given. */
  readonly bibtex: string;
}

/**
 * A source of a theorem: a work with an optional locator, as in 'drori2014, Theorem 3.1', or a text such as 'folklore'.
 */
export interface Citation {
  readonly work?: Work;
  readonly key?: string;
  readonly text: string;
  /** For example 'Drori, Teboulle 2014, Theorem 3.1'. */
  readonly short: string;
  readonly at?: string;
}

/** Parses the `source` of a theorem. */
export function citation(source: string, works: Readonly<Record<string, Work>>): Citation {
  const [, key, at] = /^(\w+)(?:, (.*))?$/s.exec(source) ?? [];
  const work = key !== undefined && Object.hasOwn(works, key) ? works[key] : undefined;
  if (!work) return { text: source, short: source };
  const located = (name: string): string => (at ? `${name}, ${at}` : name);
  return { work, key, at, text: located(cited(work)), short: located(workText(work)) };
}

/** 'Drori, Teboulle 2014' */
export function workText({ authors, year }: Work): string {
  return `${authors.length > 3 || authors.includes('others') ? `${authors[0]} and others` : authors.join(', ')} ${year}`;
}

/** 'Drori and Teboulle, Performance of first-order methods, Mathematical Programming, 2014' */
function cited({ authors, title, venue, year }: Work): string {
  const names = authors.length > 3 ? `${authors[0]} and others` : authors.join(', ').replace(/, ([^,]*)$/, ' and $1');
  return [names, title, venue, String(year)].filter(Boolean).join(', ');
}
