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

/** What a theorem says of its source: 'drori2014, Theorem 3.1' is a work and the place in it, 'derived here' words. */
export interface Citation {
  readonly work?: Work;
  readonly key?: string;
  readonly text: string;
  readonly at?: string;
}

/** Reads a source as a theorem writes it. */
export function citation(source: string, works: Readonly<Record<string, Work>>): Citation {
  const [, key, at] = /^(\w+)(?:, (.*))?$/s.exec(source) ?? [];
  const work = key !== undefined && Object.hasOwn(works, key) ? works[key] : undefined;
  if (!work) return { text: source };
  return { work, key, at, text: [cited(work), at].filter(Boolean).join(', ') };
}

/** 'Drori and Teboulle, Performance of first-order methods, Mathematical Programming, 2014' */
function cited({ authors, title, venue, year }: Work): string {
  const names = authors.length > 3 ? `${authors[0]} and others` : authors.join(', ').replace(/, ([^,]*)$/, ' and $1');
  return [names, title, venue, String(year)].filter(Boolean).join(', ');
}
