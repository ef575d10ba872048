/** The type of a number in any arithmetic. It has its own file, since both spaces and random streams need it. */

declare const kind: unique symbol;

/** A number in float64, in high precision, or in symbolic form. It has no operators: use a `Field`. */
export type Scalar = { readonly [kind]: 'scalar' };
