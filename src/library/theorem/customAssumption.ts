/** The name of an assumption that a file makes itself, which the compiler can't know. */
export type OwnAssumption = string & { readonly own: true };

/** An assumption of one's own among those of the handbook: assumes: [own('gentle(M)'), 'minimizer']. */
export const custom = (assumption: string): OwnAssumption => assumption as OwnAssumption;
