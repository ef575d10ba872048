/** Parses theorems/_data/reasons.md, which explains theorems in words. */

/** The section of theorems/_data/reasons.md on one theorem, as LaTeX text. No machine checks it. */
export interface TheoremProse {
  /** Opens the statement of a theorem that has neither assumptions nor a method. */
  readonly setting?: string;
  /** The idea of the argument for its first claim, sentence by sentence. */
  readonly why?: readonly string[];
}

/** The sections of theorems/_data/reasons.md, by the ids of their theorems. */
export function reasonsIn(text: string): Map<string, TheoremProse> {
  const sections = text.split(/^## /m).slice(1);
  return new Map(
    sections.map((section) => {
      const field = (name: string): string | undefined => new RegExp(`^- ${name}: (.*)$`, 'm').exec(section)?.[1];
      return [section.split('\n')[0], { setting: field('Setting'), why: field('Why')?.split(/(?<=\.) (?=[A-Z$])/) }];
    }),
  );
}
