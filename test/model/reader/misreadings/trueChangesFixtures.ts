/** Definitions that trueChanges.slow.ts and trueChanges.release.ts share. */
import { check } from '../../../../src/api/check.ts';
import { BoundlabError } from '../../../../src/common/errors.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

export type Text = TheoremJson & { readonly claim: string; readonly where?: readonly string[] };

export const GD = 'x+ = x - ∇f(x)/L';
export const EACH_LOSS = ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'];

/**
 * Tight or nearly tight results with textbook proofs, each with its symbols. The handbook proves those of a class in
 * gd/convex-last-iterate-exact, gd/strongly-convex-distance, gd/pl-linear, sgd/nonconvex-fixed-step and stability/.
 */
export const THEOREMS = {
  convex: ['D L d Delta x0 gap T', { assumes: ['convex', 'smooth(L)'], method: GD, claim: 'gap <= L*D^2/(4*k + 2)' }],
  'strongly convex': [
    'kappa D L mu',
    { assumes: ['strongly-convex(mu)', 'smooth(L)'], method: GD, claim: 'dist <= (1 - 1/kappa)^k*D' },
  ],
  'default assumptions': ['L mu Delta kappa', { method: GD, claim: 'gap <= (1 - mu/L)^k*Delta' }],
  'built-in method': [
    'eta D L',
    {
      assumes: ['convex', 'smooth(L)'],
      method: { name: 'gradientDescent', with: { eta: '1/L' } },
      claim: 'gap <= D^2/(eta*(4*k + 2))',
    },
  ],
  stochastic: [
    'Delta sigma2 eta L',
    {
      assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
      method: 'x+ = x - eta*g(x)',
      where: ['0 < eta <= 1/L'],
      claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + L*eta*sigma2',
    },
  ],
  'finite sum': ['n G d', { assumes: EACH_LOSS, method: 'x+ = x - (sum_i ∇f_i(x))/L', claim: '|x+ - x| <= n*G/L' }],
  generalization: [
    'n G d',
    { assumes: EACH_LOSS, method: 'x+ = x - ∇f_i(x)/L', claim: 'E[argStability] <= 2*G*k/(L*n)' },
  ],
  workers: [
    'm n',
    {
      assumes: EACH_LOSS,
      method: 'x+ = x - (mean_i ∇f_i(x; ξ_i))/L',
      claim: 'E[argStability] <= 2*G*k/(L*n*m)',
    },
  ],
  system: [
    'D L d Delta',
    {
      assumes: ['convex', 'smooth(L)'],
      method: 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j})/L; x_{k+1} = y_{k,2}',
      claim: 'gap <= L*D^2/(8*k + 2)',
    },
  ],
  'own function': [
    'x0 D Delta',
    { method: 'x+ = x - ∇f(x)/4', where: ['f(x) = x^2', 'x* = 0'], claim: 'gap <= (Delta + D^2)/(2*4^k)' },
  ],
} satisfies Record<string, [symbols: string, text: Text]>;

export type Hypothesis = readonly [symbol: string, relation: string, right: string];

/** The fields that take a hypothesis. A record takes only equations. */
export const FIELDS = {
  where: (text, added) => ({ ...text, where: [...(text.where ?? []), added.join(' ')] }),
  record: (text, added) => (text.where ? FIELDS.where(text, added) : { ...text, where: { [added[0]]: added[2] } }),
  when: (text, added) => ({ ...text, when: added.join(' ') }),
  assumes: (text, added) => ({ ...text, assumes: [...(text.assumes ?? []), added.join(' ')] }),
  claim: (text, added) => ({ ...text, claim: `${text.claim} when ${added.join(' ')}` }),
} as Record<string, (text: Text, added: Hypothesis) => TheoremJson>;

export function unlessRefused(text: TheoremJson): Theorem | undefined {
  try {
    return theoremFromJson(text);
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

/** `check` decides, since it also tries the other readings of an ambiguous text. */
export const isViolated = (theorem: Theorem): boolean =>
  verdictWithoutSearch(theorem) === 'violated' && check(theorem, { quick: true }).verdict === 'violated';
