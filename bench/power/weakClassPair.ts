/** The format of a false claim with its repair, for the sets of `npm run bench -- weak-classes`. */

export interface Pair {
  readonly name: string;
  readonly assumes: readonly string[];
  readonly method?: string;
  readonly where?: readonly string[];
  /** The claim, the method or an assumption has `#` where the two differ. */
  readonly claim: string;
  readonly wrong: string;
  readonly right: string;
}

export const STEP = 'x+ = x - ∇f(x)/L';
export const SGD = 'x_{k+1} = x_k - eta*g(x_k)';
export const hoelder = (exponent: string): string => `|∇f(x) - ∇f(y)| <= L*|x - y|^(${exponent})`;

/** Returns the false or the true claim of a pair. The default method is gradient descent with any step size. */
export function statementOf(pair: Pair, which: 'wrong' | 'right'): object {
  const { assumes, claim, method = 'x+ = x - eta*∇f(x)', where = pair.method ? [] : ['eta > 0'] } = pair;
  const fill = (text: string): string => text.replace('#', pair[which]);
  return { assumes: assumes.map(fill), where, method: fill(method), claim: fill(claim) };
}
