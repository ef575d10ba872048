/**
 * The statement of a theorem as a list of typed parts. "Read as" and the typeset theorem both print this list. A
 * printer may reorder the parts and add words, but it may not leave one out.
 *
 * The parts of AMSGrad's regret bound, by kind and text, begin and end with
 *
 *     step         m_0 = 0
 *     step         x_{k + 1} = proj(x_k - alphaMethod_k*m_{k + 1}/sqrt(v_{k + 1}))
 *     counter      for k = 0, 1, ...
 *     property     box(Dinf)
 *     range        alpha in (0, inf)
 *     setting      alphaMethod_k = alpha/sqrt(k + 1)
 *     claim        regret_k <= ... when k >= 1
 */

import type { CheckedClaim } from '../../language/check/claim.ts';
import type { Expr, Reference, Statement } from '../../language/ir/nodes.ts';
import type { Method } from './method.ts';

/** `text` is the part in the formula language. It has the names that tell the symbols of a theorem apart. */
export type Part = { readonly text: string } & (MethodPart | HypothesisPart | DefinitionPart | ClaimPart | Remark);

export type PartOf<Kind extends Part['kind']> = Extract<Part, { readonly kind: Kind }>;

type MethodPart =
  /** An initial value or a line of the method, with the ranges of its indices. */
  | { readonly kind: 'step'; readonly statement: Statement; readonly ranges?: readonly IndexRange[] }
  /** A method in code has no tree, but only the pseudocode of its author. That calls each parameter `written`. */
  | {
      readonly kind: 'code';
      readonly method: Method;
      readonly title: string;
      readonly latex?: string;
      readonly parameters: readonly { readonly key: string; readonly written: string; readonly use: Expr }[];
    }
  /** The derivatives of the variables with respect to time. */
  | { readonly kind: 'flow'; readonly equations: readonly Equality[] }
  | { readonly kind: 'counter'; readonly first: number; readonly isOfSystem?: boolean }
  /** The arbitrary points of a lemma. */
  | { readonly kind: 'points'; readonly names: readonly string[] };

type HypothesisPart =
  /** An assumption of the library, such as `smooth(2*L)@each`. Its constants may be left without a name. */
  | {
      readonly kind: 'property';
      readonly name: string;
      readonly constants: readonly Expr[];
      readonly target: string;
      readonly qualifier: string;
      readonly isOfClaim: boolean;
    }
  /** An assumption that is a formula about all points. */
  | {
      readonly kind: 'inequality';
      readonly holds: Expr;
      readonly when?: Expr;
      readonly qualifier: string;
      readonly isOfClaim: boolean;
    }
  /** A symbol in the product of some sets. With `sizes`, it is an array with entries in one set. */
  | {
      readonly kind: 'range';
      readonly symbol: Expr;
      readonly sets: readonly NumberSet[];
      readonly sizes?: readonly Expr[];
      readonly sequence?: 'any' | 'nonincreasing';
    }
  | { readonly kind: 'condition'; readonly holds: Expr; readonly forAllIterations?: { readonly when?: Expr } };

type DefinitionPart =
  /** The value of a parameter of the method. */
  | ({ readonly kind: 'setting' } & Equality)
  /** Equations for a name, or for the theorem's own function. A recurrence has two. */
  | { readonly kind: 'definition'; readonly name?: string; readonly equations: readonly Equality[] }
  /** A constant of the theorem's own function that a numerical search has determined. */
  | { readonly kind: 'estimate'; readonly symbol: Expr; readonly value?: Expr };

interface ClaimPart {
  readonly kind: 'claim';
  readonly claim: CheckedClaim;
  /** The relative tolerance with which tests compare the sides of an equality. */
  readonly tolerance?: number;
  /** For a claim that stands for one about the infinite run: the finite event in words. */
  readonly finiteEvent?: string;
}

type Remark =
  /** What a conditional expectation with these subscripts is conditional on. */
  | { readonly kind: 'conditioning'; readonly subscripts: readonly string[]; readonly states: readonly Expr[] }
  | { readonly kind: 'training'; readonly hasWorkers: boolean }
  /** These three repeat what the formulas of other parts say: a role, a standard meaning, and an applied default. */
  | { readonly kind: 'role' }
  | { readonly kind: 'meaning' }
  | { readonly kind: 'default'; readonly isOfMethod: boolean };

export interface Equality {
  readonly target: Expr;
  readonly value: Expr;
  readonly ranges?: readonly IndexRange[];
}

export interface IndexRange {
  readonly index: Expr;
  readonly first: Expr;
  readonly last: Expr;
}

/** The ends may be infinite. */
export type NumberSet =
  | { readonly kind: 'values'; readonly values: readonly Expr[] }
  | { readonly kind: 'integers'; readonly low: Expr; readonly high: Expr }
  | {
      readonly kind: 'interval';
      readonly low: Expr;
      readonly high: Expr;
      readonly open: { readonly low: boolean; readonly high: boolean };
    };

/** Selects the parts of some kinds, in their order. */
export const partsOfKind = <Kind extends Part['kind']>(parts: readonly Part[], ...kinds: Kind[]): PartOf<Kind>[] =>
  parts.filter((part): part is PartOf<Kind> => kinds.includes(part.kind as Kind));

type Transform = (formula: Expr) => Expr;

/** Transforms every formula of a part. Its text stays as it is. */
export function mapFormulas(part: Part, change: Transform): Part {
  const equality = <Some extends Equality>(some: Some): Some => ({
    ...some,
    target: change(some.target),
    value: change(some.value),
    ranges: mapRanges(some.ranges, change),
  });
  switch (part.kind) {
    case 'step':
      return { ...part, statement: mapStatement(part.statement, change), ranges: mapRanges(part.ranges, change) };
    case 'flow':
    case 'definition':
      return { ...part, equations: part.equations.map(equality) };
    case 'setting':
      return equality(part);
    case 'property':
      return { ...part, constants: part.constants.map(change) };
    case 'inequality':
      return { ...part, holds: change(part.holds), when: part.when && change(part.when) };
    case 'range': {
      const symbol = change(part.symbol);
      return { ...part, symbol, sets: part.sets.map((set) => mapSet(set, change)), sizes: part.sizes?.map(change) };
    }
    case 'condition': {
      const { holds, forAllIterations: all } = part;
      return { ...part, holds: change(holds), forAllIterations: all && { when: all.when && change(all.when) } };
    }
    case 'estimate':
      return { ...part, symbol: change(part.symbol), value: part.value && change(part.value) };
    case 'claim':
      return { ...part, claim: mapClaim(part.claim, change) };
    case 'conditioning':
      return { ...part, states: part.states.map(change) };
    case 'code':
      return {
        ...part,
        parameters: part.parameters.map((parameter) => ({ ...parameter, use: change(parameter.use) })),
      };
    case 'counter':
    case 'points':
    case 'training':
    case 'role':
    case 'meaning':
    case 'default':
      return part;
  }
}

export function formulasOf(part: Part): Expr[] {
  const found: Expr[] = [];
  mapFormulas(part, (formula) => {
    found.push(formula);
    return formula;
  });
  return found;
}

const mapRanges = (ranges: readonly IndexRange[] | undefined, change: Transform): IndexRange[] | undefined =>
  ranges?.map(({ index, first, last }) => ({ index: change(index), first: change(first), last: change(last) }));

const mapSet = (set: NumberSet, change: Transform): NumberSet =>
  set.kind === 'values'
    ? { ...set, values: set.values.map(change) }
    : { ...set, low: change(set.low), high: change(set.high) };

/** Unlike `mapExpressions`, it also transforms the targets and the counts. */
function mapStatement(statement: Statement, change: Transform): Statement {
  const target = (use: Reference): Reference => change(use) as Reference;
  switch (statement.kind) {
    case 'assign':
      return { ...statement, target: target(statement.target), value: change(statement.value) };
    case 'range':
      return { ...statement, last: change(statement.last) };
    case 'choose': {
      const { targets, condition } = statement;
      return { ...statement, targets: targets.map(target), condition: condition && change(condition) };
    }
    case 'suppose':
      return { ...statement, condition: change(statement.condition) };
    case 'repeat':
      return {
        ...statement,
        count: change(statement.count),
        body: statement.body.map((line) => mapStatement(line, change)),
      };
  }
}

function mapClaim(claim: CheckedClaim, change: Transform): CheckedClaim {
  const { sense, left, right, when, vectors } = claim;
  return {
    ...claim,
    // An equality of vectors is tested as |a - b| = 0, but stated with its own sides.
    ...(vectors ? { vectors: [change(vectors[0]), change(vectors[1])] } : { left: change(left), right: change(right) }),
    sense: sense.kind === 'probability' ? { ...sense, failure: change(sense.failure) } : sense,
    when: when && change(when),
  };
}
