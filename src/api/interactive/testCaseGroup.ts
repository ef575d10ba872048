/** How a place stands to a theorem: it attains the bound, satisfies what is assumed, refutes without an assumption, or lacks one. */
export type PlaceGroup = 'fits' | 'attains' | 'drops' | 'lacks';

/** Keys of places begin with it: 'fits convex/huber'. */
export const groupOf = ({ key }: { readonly key: string }): PlaceGroup => key.split(' ', 1)[0] as PlaceGroup;
