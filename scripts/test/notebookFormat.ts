/** The parts of Jupyter's notebook format that these scripts read. A text may be stored as a list of its lines. */

type Text = string | readonly string[];

export interface Output {
  readonly output_type: string;
  readonly name?: string;
  readonly text?: Text;
  readonly ename?: string;
  readonly evalue?: string;
  readonly data?: Readonly<Record<string, Text>>;
  readonly metadata?: object;
}

export interface Cell {
  readonly cell_type: string;
  readonly source?: Text;
  readonly outputs?: readonly Output[];
  readonly metadata: { readonly tags?: readonly string[]; readonly jupyter?: object };
}

export interface Notebook {
  readonly cells: readonly Cell[];
}
