/** What docs/reasons.md says of a theorem, as LaTeX text. No machine checks it. */
export interface TheoremWords {
  /** Opens the statement of a theorem that has neither assumptions nor a method. */
  readonly setting?: string;
  /** The idea of the argument for its first claim, sentence by sentence. */
  readonly why?: readonly string[];
}

/** The sections of docs/reasons.md, by the ids of their theorems. */
export function reasonsIn(text: string): Map<string, TheoremWords> {
  const sections = text.split(/^## /m).slice(1);
  return new Map(
    sections.map((section) => {
      const said = (name: string): string | undefined => new RegExp(`^- ${name}: (.*)$`, 'm').exec(section)?.[1];
      return [section.split('\n')[0], { setting: said('Setting'), why: said('Why')?.split(/(?<=\.) (?=[A-Z$])/) }];
    }),
  );
}
