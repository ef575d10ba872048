/** Makes a proved theorem false by one change, in its statement and in its proof alike, and expects a rejection. */

import { expect, it } from 'vitest';
import { checkClaim } from '../../../../../src/engines/proofs/prove.ts';
import { specOf, theorem } from '../../../../../src/model/reader/theorem.ts';
import { library } from '../../../../support/library.ts';

interface ClaimSpec {
  readonly claim?: string;
  readonly proof?: object;
  readonly assumes?: readonly string[];
}

interface Spec extends ClaimSpec, Record<'parameters' | 'where' | 'when', unknown> {
  readonly method: readonly string[] | { readonly rule: string };
  readonly claims: Readonly<Record<string, ClaimSpec>>;
}

type Edits = Readonly<Record<string, string>>;

/** For a theorem, or for `theorem#claim`: the replacements that make each false variant. */
const VARIANTS: Readonly<Record<string, Readonly<Record<string, Edits>>>> = {
  'decentralized/d-psgd#published': { 'no heterogeneity term': { '9*zeta2': '0*zeta2' } },
  'distributed/easgd-convex': {
    'half the floor': { 'eta*sigma2/2': 'eta*sigma2/4', 'k*eta^2*sigma2': 'k*eta^2*sigma2/2' },
  },
  'distributed/easgd-strongly-convex#all steps': { 'half the floor': { '+ floor': '+ floor/2' } },
  'distributed/easgd-strongly-convex#speed-up': { 'a floor of order 1/p^2': { 'alpha)/p': 'alpha)/p^2' } },
  'sharpness/sam-stochastic-nonconvex': { 'half the noise term': { '+ noise': '+ noise/2' } },
  'sharpness/sam-convex': { 'half the term of the radius': { '+ L*rho^2': '+ L/2*rho^2' } },
  'adam/nonconvex-epsilon#euclidean': {
    'no factor G': { '(G + eps)': '(eps)' },
    'no noise term': { 'sigma2/eps': '0/eps' },
  },
  'adaptive/rmsprop-nonconvex-epsilon': { 'second moments that grow': { '= beta2*v': '= 2*v' } },
  'distributed/local-sgd-pl': { 'noise of order 1/M^2': { '1/M +': '1/M^2 +' } },
  'distributed/local-sgd-identical-convex#sharp': {
    'no client drift': { 'drift = L': 'drift = 0*L' },
    'a period that is not an integer': { '"where":["H ∈ ℕ",': '"parameters":{"H":"[1, inf)"},"where":[' },
  },
  'distributed/local-sgd-identical-nonconvex#published': { 'no client drift': { 'sigma2*(H - 1)': '0' } },
  'distributed/local-sgd-heterogeneous-nonconvex#rate': { 'no heterogeneity term': { '(H - 1)*zeta2': '0*zeta2' } },
  'distributed/async-sgd-random-arrivals#nonconvex': { 'the step size of one worker': { '1/(4*M*L)': '1/L' } },
  ...Object.fromEntries(
    ['nonconvex', 'convex', 'pl'].flatMap((claim) => [
      [`sharpness/smoothout#${claim}`, { 'half the term of the radius': { 'd/3': 'd/6' } }],
      [`sharpness/lpf-sgd#${claim}`, { 'no factor d': { 's^2*d': 's^2' } }],
    ]),
  ),
  'stability/sgd-convex-uniform#distance': {
    'a smaller constant': { '2*G/n': '1.99*G/n' },
    'the order 1/n^2': { 'G/n': 'G/n^2' },
    'step sizes up to 3/L': { '2/L': '3/L' },
    'non-convex losses': { '"convex@each",': '' },
    'a bound on every run': { 'E[argStability]': 'argStability' },
  },
  'stability/gd-convex#distance': { 'half the bound': { '2*G*': 'G*' } },
  'adaptive/adagrad-norm-damped-regret': {
    'no term eta': { '+ eta)': '+ 0)' },
    'the step size of the previous round': { '∇l(x)/sqrt(s+)': '∇l(x)/sqrt(s)' },
  },
  'adaptive/adagrad-norm-any-step-size': { 'no term for long steps': { ' + (eta*L)^2/(2*b0)': '' } },
};

/** Checks the proof of one claim after some replacements. */
function statusAfter(key: string, edits: Edits): string {
  const [id, name] = key.split('#');
  const spec = specOf(library.theorems[id])! as unknown as Spec;
  const { claim, proof, assumes = [] } = name ? spec.claims[name] : { claim: spec.claim, proof: spec.proof };
  const { parameters, where, when } = spec;
  const method = Object(spec.method).rule ?? spec.method;
  // The text of a configured method lacks the values of its parameters.
  const isConfigured = Object.hasOwn(spec.method, 'with');
  let text = JSON.stringify({ assumes: [...spec.assumes!, ...assumes], method, parameters, where, when, claim, proof });
  for (const [from, to] of Object.entries(edits)) {
    expect(text).toContain(from);
    text = text.replaceAll(from, to);
  }
  const variant = theorem({ ...JSON.parse(text), ...(isConfigured && { method: spec.method }) });
  return checkClaim(variant, variant.claims[0]).status;
}

it.each(Object.entries(VARIANTS))('proves %s, and none of its false variants', (key, variants) => {
  expect(statusAfter(key, {})).toBe('proved');
  for (const [name, edits] of Object.entries(variants)) expect(statusAfter(key, edits), name).toBe('refused');
});
