/** The kinds of test cases that the page offers for a theorem. */

/**
 * The kind of a test case: it satisfies the assumptions ('fits'), attains the bound ('attains'), is a counterexample to
 * the theorem with one assumption removed ('drops'), or is a problem that lacks an assumption ('lacks').
 */
export type TestCaseGroup = 'fits' | 'attains' | 'drops' | 'lacks';

/** The key of a test case starts with its group, as in 'fits convex/huber'. */
export const groupOf = ({ key }: { readonly key: string }): TestCaseGroup => key.split(' ', 1)[0] as TestCaseGroup;
