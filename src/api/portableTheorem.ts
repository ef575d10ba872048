/** Converts the mathematical fields of a theorem to JSON and back, so that a proof file can be verified on its own. */
import type { Notation } from '../language/ir/nodes.js';
import * as methods from '../library/methods/index.generated.js';
import type { ConfiguredMethod } from '../simulation/method.js';
import type { Theorem } from '../simulation/theorem.js';
import { specOf, theorem } from '../theorem/theorem.js';
import type { Rules, TheoremSpec } from '../theorem/theoremSpec.js';

type Spec = TheoremSpec<Rules>;

/** The fields of a theorem that say what is claimed. A method of the library is given by its name. */
export interface PortableTheorem {
  // The types are written out, because the generator of the JSON Schemas cannot read TheoremSpec, which contains functions.
  readonly assumes?: readonly string[];
  readonly parameters?: Readonly<Record<string, string | number>>;
  readonly where?: Readonly<Record<string, string>> | readonly string[];
  readonly when?: string | readonly string[];
  readonly notation?: Partial<Notation>;
  readonly symbols?: Readonly<Record<string, string>>;
  readonly claim?: string;
  readonly method?:
    | string
    | readonly string[]
    | { readonly name: string; readonly with?: Readonly<Record<string, string>> };
  readonly claims?: Readonly<Record<string, { readonly claim: string; readonly assumes?: readonly string[] }>>;
}

const LIBRARY: Readonly<Record<string, unknown>> = methods;

const isText = (method: unknown): method is string | readonly string[] | undefined =>
  method === undefined || typeof method === 'string' || Array.isArray(method);

/** Returns undefined if the theorem needs code: an experiment, a measure, or a method that is not in the library. */
export function portable(defined: Theorem): PortableTheorem | undefined {
  const spec = specOf(defined);
  if (!spec || spec.experiment || spec.measures) return undefined;
  const { assumes, parameters, where, when, notation, symbols, claim } = spec;
  const claims =
    spec.claims &&
    Object.fromEntries(
      Object.entries(spec.claims).map(([name, one]) => [name, { claim: one.claim, assumes: one.assumes }]),
    );
  const fields = { assumes, parameters, where, when, notation, symbols, claim, claims };
  if (isText(spec.method)) return { ...fields, method: spec.method };
  const tuned = ('method' in spec.method ? spec.method : { method: spec.method }) as Partial<ConfiguredMethod>;
  const name = Object.keys(LIBRARY).find((one) => LIBRARY[one] === tuned.method);
  return name === undefined ? undefined : { ...fields, method: { name, with: tuned.with } };
}

/** @throws {@link DefinitionError} if the fields do not define a theorem. */
export function fromPortable({ method, ...fields }: PortableTheorem): Theorem {
  if (isText(method)) return theorem({ ...fields, method } as Spec);
  const isKnown = Object.hasOwn(LIBRARY, method.name);
  return theorem({
    ...fields,
    method: isKnown ? { method: LIBRARY[method.name], with: method.with ?? {} } : method,
  } as Spec);
}
