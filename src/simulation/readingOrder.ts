/**
 * An order in which theorems can be read: that of the book, or of a survey. Each chapter goes from question to question, or from
 * result to result, and names the theorems that answer it. What a survey says is in our words.
 */
export interface ReadingOrder {
  /** What a chapter as a whole asks. */
  readonly asks?: Readonly<Record<string, string>>;
  readonly chapters: Readonly<Record<string, Readonly<Record<string, Answering>>>>;
}

/** Ids of theorems, and what they leave open. */
export type Answering = readonly string[] | { readonly theorems: readonly string[]; readonly but: string };

export const theoremsOf = (answer: Answering): readonly string[] => ('theorems' in answer ? answer.theorems : answer);
export const openIn = (answer: Answering): string | undefined => ('but' in answer ? answer.but : undefined);
