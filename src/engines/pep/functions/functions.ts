/**
 * The unknown functions, operators and noise of a performance estimation problem (PEP).
 *
 * A `GramVector` is a symbolic vector: its coefficient of x*, followed by its coefficients in the basis of the Gram
 * matrix. An `Affine` form is an affine function of that matrix and the function values.
 */

import type { OperatorName } from '../../../model/problems/problem.ts';
import type { Chosen } from '../classes/index.ts';
import type { Affine } from '../gram/affine.ts';
import type { GramVector } from '../gram/gramVector.ts';
import type { InexactGradient } from './inexactGradient.ts';
import type { LinearMap } from './linearMap.ts';
import type { NoisyGradient } from './noisyGradient.ts';
import type { NoNoise } from './noNoise.ts';
import type { PolyakStep } from './polyakStep.ts';
import type { UnknownFunction } from './unknownFunction.ts';
import type { UnknownLosses } from './unknownLosses.ts';

/** The functions of a problem. Only the class of each is known. */
export interface Functions {
  /** The objective, or its smooth part. It is missing if the objective is the mean of the components. */
  readonly f?: UnknownFunction;
  readonly components: readonly UnknownFunction[];
  /** The class of f, if f is a sum and more is assumed about it than about its terms. */
  readonly sum?: Chosen;
  /** The term with a proximal step. */
  readonly h?: UnknownFunction;
  /** Whether h is the indicator function of a feasible set. */
  readonly constrained: boolean;
  /** The losses of an online problem, which has no objective. */
  readonly losses?: UnknownLosses;
  /** The model of a stochastic gradient: a uniformly sampled component, or the gradient with or without noise. */
  readonly noise?: 'sampled' | NoisyGradient | NoNoise;
  /** The error model of an inexact gradient. */
  readonly inexact?: InexactGradient;
  readonly polyak: PolyakStep;
  /** The arbitrary points that initialize a method's table, one for each component. They are created on first use. */
  readonly stored?: GramVector[];
  /** The other arbitrary points, in the order in which the method creates them. */
  readonly arbitraryPoints: GramVector[];
  /** Whether the method may take proximal steps of the objective. */
  readonly proximable: boolean;
  /** The operators by name. For a splitting method they are the subdifferentials of f and h. */
  readonly operators: Readonly<Partial<Record<OperatorName, UnknownFunction>>>;
  /** The functions that the theorem names, as sums of unknown functions. They include f if it is defined by others. */
  readonly namedSums: Readonly<Record<string, readonly Summand[]>>;
  readonly maps: readonly LinearMap[];
}

/** A term of a weighted sum of functions. */
export interface Summand {
  readonly part: UnknownFunction;
  readonly weight: number;
  /** The linear map M of a term p(M*x). */
  readonly map?: LinearMap;
}

/** Returns the value of a term at a point, without its weight. */
export const termValue = ({ part, map }: Summand, x: GramVector): Affine =>
  part.valueAt(map ? [1, ...map.apply(x.slice(1))] : x);

/** Returns the gradient of a term at a point, which is M'*∇p(M*x) for p(M*x). */
export function termGradient({ part, map }: Summand, x: GramVector): readonly number[] {
  return map ? map.transpose(part.at([1, ...map.apply(x.slice(1))]).g) : part.at(x).g;
}

/** Returns the terms of f: f itself, the functions that define it, or the components with equal weights. */
export function summandsOf({
  f,
  components,
  namedSums,
}: Pick<Functions, 'f' | 'components' | 'namedSums'>): readonly Summand[] {
  if (f) return [{ part: f, weight: 1 }];
  if (namedSums.f) return namedSums.f;
  return components.map((part) => ({ part, weight: 1 / components.length }));
}

/** Returns all unknown functions and operators, each once. */
export function allFunctions({ f, h, components, operators, losses, namedSums }: Functions): UnknownFunction[] {
  const named = Object.values(namedSums).flatMap((sum) => sum.map(({ part }) => part));
  const all = [f, h, ...components, ...Object.values(operators), ...(losses?.all ?? []), ...named];
  return [...new Set(all)].filter((func) => func !== undefined);
}

/** Removes the interpolation points that neither the given forms nor any other point depends on. */
export function dropUnusedPoints(all: readonly UnknownFunction[], forms: readonly Affine[]): void {
  for (const func of all) {
    const basis = new Set<number>();
    const values = new Set<number>();
    const addBasis = (gramVector: readonly number[]): void =>
      gramVector.forEach((coefficient, i) => coefficient && basis.add(i));
    const reads = ({ free }: Affine): void => free.forEach((_, m) => values.add(m));
    for (const form of forms) {
      form.basis(basis);
      reads(form);
    }
    for (const other of all)
      for (const { x, g, f } of other === func ? [] : other.points) {
        addBasis(x);
        addBasis(g);
        reads(f);
      }
    func.dropUnused({ basis, values });
  }
}
