import { MissingOracleError, UnsupportedError } from '../common/errors.js';
import { type Ability, answerOf, type Interpretations } from './oracleDefinition.js';
import * as abilities from './oracles/index.generated.js';

type Names<M> = { [K in keyof M]: M[K] extends Ability ? K : never }[keyof M];
type Facet<A> = A extends Ability<infer F> ? F : never;
type Facets<M> = { readonly [K in keyof Pick<M, Names<M>>]: Facet<M[K]> };

/**
 * What a method may ask of the problem: one facet for each ability. Where a problem lacks one, asking is a Refusal that
 * names it. `out` is overwritten, and aliases no argument unless the ability allows it.
 */
export interface Oracle extends Facets<typeof abilities> {}

const all = Object.entries(abilities as Readonly<Record<string, object>>).filter(
  (entry): entry is [string, Ability] => 'texts' in entry[1],
);
const functions = all.filter(([, { isValue }]) => !isValue);
const values = all.filter(([, { isValue }]) => isValue);
const readings = Object.fromEntries(values);

/** Values are looked up when they are read. Getters of a literal would give every oracle a shape of its own. */
class Values {
  static readonly first = new Values(() => undefined);

  constructor(readonly read: (name: string) => unknown) {}
}
for (const [name] of values)
  Object.defineProperty(Values.prototype, name, {
    get(this: Values) {
      return this.read(name);
    },
  });

/** V8 makes a table of an object that gets so many names one by one, unless another one has been defined with them. */
for (const [name] of functions)
  Object.defineProperty(Values.first, name, { value: refuse, writable: true, enumerable: true, configurable: true });

const lacking: { readonly [I in keyof Interpretations]: (title: string) => string } = {
  coordinates: (title) => `the problem has no ${title}`,
  moments: (title) => `exact expectations have no ${title}`,
  worstCase: (title) => `no function class models this oracle: ${title}`,
};

function refuse(as: keyof Interpretations, { title }: Ability): never {
  throw new (as === 'coordinates' ? MissingOracleError : UnsupportedError)(lacking[as](title));
}

const refusing = (as: keyof Interpretations) =>
  Object.fromEntries(functions.map(([name, ability]) => [name, () => refuse(as, ability)]));
const refusals = {
  coordinates: refusing('coordinates'),
  moments: refusing('moments'),
  worstCase: refusing('worstCase'),
};

/** The oracle of an interpretation. All oracles have one shape, in which calls of a method's text stay fast. */
export function oracleOf<I extends keyof Interpretations>(as: I, known: Interpretations[I]): Oracle {
  const found = new Map<string, unknown>();
  for (const [name, ability] of values) found.set(name, answerOf(ability, as, known));
  const oracle = new Values((name) => found.get(name) ?? refuse(as, readings[name]));
  const facets = oracle as unknown as Record<string, unknown>;
  for (const [name, ability] of functions) facets[name] = answerOf(ability, as, known) ?? refusals[as][name];
  return oracle as unknown as Oracle;
}
