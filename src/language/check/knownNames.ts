/**
 * The types with which the compiler checks the names that a user writes.
 *
 * A function takes the text as a type argument, as in `check<Id extends string>(theorem: Known<Id, TheoremId>)`. The
 * call `check('gd/pl-linaer')` then has a parameter of the type `TheoremId`, and fails. For a variable of the type
 * `string`, the parameter has that type too, and the name is checked at run time.
 */

import type { MeasureName, Property, Standard } from './names.generated.ts';

/** Keeps the types with infinitely many strings, such as `string` and `gd/${string}`. Their records need no key. */
type Computed<Text> = Text extends string ? (Record<never, never> extends Record<Text, 0> ? Text : never) : never;

/** One of the names, or a computed string. */
export type Known<Given, Name> = Name | Computed<Given>;

/** The same, for a function whose result depends on the name: the compiler then infers `Given` from a known one too. */
export type KnownAndInferred<Given, Name> = Given extends Name ? Given : Known<Given, Name>;

/** 'convex', 'smooth(L)' or 'smooth(Li)@each'. The empty record keeps the standard spellings visible to an editor. */
export type NamedAssumption<Name extends string = Property> =
  | Name
  | Standard
  | ((`${Name}(${string})` | `${Name}@${string}` | `${Name}(${string})@${string}`) & Record<never, never>);

/** An assumption on a given problem: a name, or a condition such as '|∇f(x)| <= G'. */
export type ProblemAssumption<Name extends string = Property> =
  NamedAssumption<Name> | `${string}${'<' | '>' | '=' | '≤' | '≥' | '\\'}${string}`;

/** The symbol of a built-in measure, or a formula. The names in a formula are checked at run time. */
export type MeasureText = MeasureName | `${string}${'(' | '[' | '|' | '‖' | '\\' | '_' | ' ' | Operator}${string}`;
type Operator = '+' | '-' | '*' | '/' | '^' | '<' | '²';

type Split<List, By extends string> = List extends `${infer First}${By}${infer Rest}` ? First | Split<Rest, By> : List;
type Trim<Name> = Name extends ` ${infer Rest}` ? Rest : Name;
type InParentheses<Text> = Text extends `${string}(${infer List})${string}` ? Trim<Split<List, ','>> & string : never;

/** The constants that an assumption names: 'L' for 'smooth(L)'. Those of a formula are not known to the compiler. */
export type ConstantsIn<Text> = Text extends `${Property}(${string}`
  ? InParentheses<Text>
  : Text extends Property
    ? InParentheses<Extract<Standard, `${Text}(${string})`>>
    : string;

type WithKappa<Name> = Name | ('L' | 'mu' extends Name ? 'kappa' : never);

/** The symbols of a problem with these assumptions. */
export type SymbolsIn<Assumed> = 'd' | 'D' | 'Delta' | WithKappa<ConstantsIn<Assumed>>;

/** Forbids a constant that no assumption names, if the compiler knows all names. */
export type ConstantsOf<Text, Built> = Built extends { constants: infer Given }
  ? [Computed<Text | keyof Given>] extends [never]
    ? { constants: { [Unused in Exclude<keyof Given, InParentheses<Text>>]: 'is not named in satisfies' } }
    : unknown
  : unknown;
