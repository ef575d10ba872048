/**
 * An order in which to read theorems. Each chapter lists questions with the ids of the theorems that answer them.
 */
export interface ReadingOrder {
  /** The main question of each chapter. */
  readonly asks?: Readonly<Record<string, string>>;
  readonly chapters: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
}
