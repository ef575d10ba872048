import type { OperatorLetter } from '../../problems/problem.js';
import type { Chosen } from '../classes/index.js';
import type { Affine } from '../gram/affine.js';
import type { GramRow } from '../gram/gramRow.js';
import type { InexactGradient } from './inexactGradient.js';
import type { LinearMap } from './linearMap.js';
import type { NoisyGradient } from './noisyGradient.js';
import type { NoNoise } from './noNoise.js';
import type { PolyakStep } from './polyakStep.js';
import type { UnknownFunction } from './unknownFunction.js';
import type { UnknownLosses } from './unknownLosses.js';

/** The functions of a problem, each known by its class only. */
export interface Functions {
  /** The objective, or its smooth part; the mean of the components where those are given. */
  readonly f?: UnknownFunction;
  readonly components: readonly UnknownFunction[];
  /** The class of f, where it is a sum of which more is assumed than of its terms. */
  readonly sum?: Chosen;
  /** The proximable part. */
  readonly h?: UnknownFunction;
  /** Whether h is the indicator of a feasible set. */
  readonly constrained: boolean;
  /** Losses of an online problem, which has no objective. */
  readonly losses?: UnknownLosses;
  /** What a stochastic gradient is: that of a component drawn uniformly, or the gradient, with noise or none; missing where there is no such thing. */
  readonly noise?: 'sampled' | NoisyGradient | NoNoise;
  /** How far a direction may be from the gradient it stands for; missing where there is none. */
  readonly inexact?: InexactGradient;
  readonly polyak: PolyakStep;
  /** Points from before the start, one for each component, where the claim is about any such; filled as they are asked for. */
  readonly stored?: GramRow[];
  /** Whether a proximal step of the whole objective may be taken. */
  readonly proximable: boolean;
  /** Operators by their letters; of a composite problem that is split, the subgradients of f and h. */
  readonly operators: Readonly<Partial<Record<OperatorLetter, UnknownFunction>>>;
  /** Functions that a theorem gives letters of their own, as sums of unknown ones; also f, where it is made of others. */
  readonly letters: Readonly<Record<string, readonly Summand[]>>;
  readonly maps: readonly LinearMap[];
}

/** A function and its share in a sum. */
export interface Summand {
  readonly part: UnknownFunction;
  readonly weight: number;
  /** Of p(M x), M. */
  readonly map?: LinearMap;
}

/** Its value at a point. */
export const termValue = ({ part, map }: Summand, x: GramRow): Affine =>
  part.valueAt(map ? [1, ...map.apply(x.slice(1))] : x);

/** Its gradient at a point: M' grad p(M x) of p(M x). */
export function termGradient({ part, map }: Summand, x: GramRow): readonly number[] {
  return map ? map.transpose(part.at([1, ...map.apply(x.slice(1))]).g) : part.at(x).g;
}

/** What f is the sum of: itself, others by their letters, or the components in equal shares. */
export function summandsOf({
  f,
  components,
  letters,
}: Pick<Functions, 'f' | 'components' | 'letters'>): readonly Summand[] {
  if (f) return [{ part: f, weight: 1 }];
  if (letters.f) return letters.f;
  return components.map((part) => ({ part, weight: 1 / components.length }));
}

/** Functions and operators, each once: those of a split problem are its functions. */
export function everyOne({ f, h, components, operators, losses, letters }: Functions): UnknownFunction[] {
  const named = Object.values(letters).flatMap((sum) => sum.map(({ part }) => part));
  const asked = [f, h, ...components, ...Object.values(operators), ...(losses?.asked ?? []), ...named];
  return [...new Set(asked)].filter((one) => one !== undefined);
}

/** Drops the answers that neither the claim, by these forms, nor any other answer speaks of. */
export function forgetIdle(asked: readonly UnknownFunction[], forms: readonly Affine[]): void {
  for (const one of asked) {
    const basis = new Set<number>();
    const values = new Set<number>();
    const speaksOf = (row: readonly number[]): void => row.forEach((coefficient, i) => coefficient && basis.add(i));
    const reads = ({ free }: Affine): void => free.forEach((_, m) => values.add(m));
    for (const form of forms) {
      form.basis(basis);
      reads(form);
    }
    for (const other of asked)
      for (const { x, g, f } of other === one ? [] : other.points) {
        speaksOf(x);
        speaksOf(g);
        reads(f);
      }
    one.forget({ basis, values });
  }
}
