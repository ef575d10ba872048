/** The searchable texts of a theorem or of a built-in name, with the most informative fields first. */

import type { Rarity } from './rarityScore.ts';
export interface Findable {
  readonly id: string;
  readonly title: string;
  readonly method?: string;
  /** The names of the method whose convergence it establishes. */
  readonly analyzes?: readonly string[];
  /** The rows of the survey's table in which it is a convergence result. */
  readonly surveyMethods?: readonly string[];
  /** Keywords for its claims, such as 'converges, linear rate' or 'lower bound'. */
  readonly kinds?: string;
  /** The names of its assumptions. */
  readonly assumes?: string;
  /** The authors, years and arXiv numbers of the papers that state it. */
  readonly by?: string;
  /** The same for papers from which our own variant was derived. */
  readonly after?: string;
  /** The search terms of its bounds; see `boundTerms`. */
  readonly bounds?: string;
  readonly summary?: string;
  readonly area?: string;
  /** The titles of the papers, the summaries of the claims, and the titles of the measures. */
  readonly about?: string;
  /** How specialized it is. Among equally good matches, the least specialized ranks first. */
  readonly rarity?: Rarity;
}
