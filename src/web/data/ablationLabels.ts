/** Names what goes wrong in an ablation, in a few words. */

import { numeralValue } from '../../language/ir/formula.ts';
import { formulaText } from '../../language/print/formula.ts';
import type { Ablation, Theorem } from '../../model/definitions/theorem.ts';
import { hypothesisOf } from '../../model/simulation/setup/hypotheses.ts';
import { prose } from '../../output/statement/prose.ts';

/** Describes a problem that lacks an assumption. */
const LACKING: Readonly<Record<string, string>> = {
  convex: 'f not convex',
  smooth: 'too much curvature',
  'sublevel-smooth': 'too much curvature',
  'strongly-convex': 'a flat direction',
  'quadratic-growth': 'a flat direction',
  pl: 'a flatter loss',
  kl: 'a plateau',
  'bounded-below': 'no lower bound on f',
  lipschitz: 'gradient norms above G',
  'lipschitz-losses': 'gradient norms above G',
  'hessian-lipschitz': 'a curvature that jumps',
  'bounded-set': 'a larger set',
  'bounded-variance': 'larger noise',
  unbiased: 'biased gradients',
  interpolation: 'one example that does not fit',
  'nemirovski-worst': 'an easier function',
  'nesterov-worst': 'an easier function',
  'nesterov-worst-strongly-convex': 'an easier function',
  isotropic: 'directions with different curvatures',
  'scale-invariant': 'weights whose size matters',
  'weakly-convex': 'too much negative curvature',
  'generalized-smooth': 'curvature above the assumed bound',
  'self-concordant': 'curvature that jumps',
  'strong-growth': 'noise where the gradient vanishes',
  'variance-at-minimizer': 'larger noise at the minimum',
  'relative-error': 'larger errors',
  'absolute-error': 'larger errors',
  'bounded-noise': 'larger noise',
  'additive-noise': 'noise that depends on the point',
  'surely-bounded-gradient': 'large gradients',
  'unbiased-compressor': 'a biased compressor',
};

/** The largest length of a label, in characters. */
const SHORT = 36;

/** Labels each ablation of a theorem. Two with the same label are distinguished by their reasons. */
export function ablationLabels(theorem: Theorem): string[] {
  const labels = theorem.ablations.map((ablation) => ablationLabel(ablation, theorem));
  return labels.map((label, i) => (labels.indexOf(label) < i ? prose(theorem.ablations[i].why) : label));
}

/** Returns a label such as 'too much curvature', 'h beyond 1' or 'without momentum'. */
function ablationLabel({ drops, why }: Pick<Ablation, 'drops' | 'why'>, { parameters }: Theorem): string {
  const rule = Object.hasOwn(parameters, drops) ? hypothesisOf(parameters[drops]) : undefined;
  if (rule?.kind === 'range' && numeralValue(rule.high) !== Infinity)
    return prose(`${drops} beyond ${formulaText(rule.high)}`);
  if (rule) return prose(`other values of ${drops}`);
  if (Object.hasOwn(LACKING, drops)) return LACKING[drops];
  const isShort = why.length <= SHORT && !/[:;,]/.test(why);
  return isShort ? prose(why) : `without ${prose(drops.replace(/^no /, '')).replaceAll('-', ' ')}`;
}
