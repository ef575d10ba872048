/** The form of the theorems of deep learning on which `check` is to find proofs. */

export interface Statement {
  readonly method: string;
  readonly assumes: readonly string[];
  readonly where: readonly string[];
  readonly claim: string;
}

/** A true theorem, with a false variant. Both labels are model-labelled. */
export interface OrdinaryTheorem extends Statement {
  /** Why it is true. */
  readonly reason: string;
  /** The fields that the variant replaces, and why it is false. */
  readonly variant: Partial<Statement> & { readonly reason: string };
}

export const NOISE = ['unbiased', 'bounded-variance(sigma^2)'];
export const NONCONVEX = ['L-smooth', 'bounded-below'];
export const PL = ['L-smooth', 'pl(mu)'];

/** Returns the statement of a theorem without its reason. */
export const statementOf = ({ method, assumes, where, claim }: Statement): Statement => ({
  method,
  assumes,
  where,
  claim,
});

export const variantOf = (theorem: OrdinaryTheorem): Statement => statementOf({ ...theorem, ...theorem.variant });

/** Our Lyapunov function for `nesterov-nonconvex`: the gap at the auxiliary point, plus a multiple of |m|^2. */
export const NESTEROV_INVARIANT =
  'f(x - eta*beta^2/(1 - beta)*m) - f* + L^2*eta^3*beta^4/(2*(1 - beta)^4)*|m|^2' +
  ' + eta/(4*(1 - beta))*sum_{j<k} |∇f(x_j)|^2 <= Delta + 3*L*eta^2*sigma^2*k/(4*(1 - beta)^2)';
