/**
 * Corrects a definition that is no formula of the language to the name of its class:
 *
 *     |∇f(x) - ∇f(y)|_* <= L*|x - y|           norm-smooth(L)
 *     f_i(x) + rho/2*|x|^2 is convex           weakly-convex(rho)@each
 */

import type { Suggestion } from '../../../common/edits.ts';
import { replacing, type Source, wholeSpan } from '../../../language/syntax/source.ts';
import { conditionsOf } from '../../problems/assumption.ts';
import { match } from '../../problems/conditions/matching.ts';
import { expanded, isPositive } from '../../problems/conditions/normalForm.ts';
import { withoutTarget } from '../../problems/conditions/targets.ts';
import { describeProperty } from '../assumptions/assumptions.ts';
import { FEASIBLE_SETS } from '../assumptions/qualifiers.ts';
import { inStandardSymbols } from '../assumptions/splitAssumptions.ts';
import { printed } from '../formulas/scalars.ts';
import { tokensOrNone } from './tokens.ts';

/** Each class, with the part of the text that the language lacks, its replacement, and the formula that results. */
const FORMS = [
  {
    name: 'norm-smooth',
    part: /_\{?(?:\*|\\ast\b|\\star\b)\}?/,
    replacement: '',
    form: '|∇f(x) - ∇f(y)| <= L*|x - y|',
    condition: 'for an arbitrary norm and its dual',
  },
  { name: 'weakly-convex', part: /\sis convex\s*$/, replacement: ' >= 0', form: 'f(x) + rho/2*|x|^2 >= 0' },
  { name: 'strongly-convex', part: /\sis convex\s*$/, replacement: ' >= 0', form: 'f(x) - mu/2*|x|^2 >= 0' },
];

export function asNamedAssumption(source: Source): Suggestion | undefined {
  for (const { name, part, replacement, form, condition } of FORMS) {
    const text = source.text.replace(part, replacement);
    const written = text === source.text ? undefined : inStandardSymbols({ ...source, text });
    if (!written) continue;
    const { target, plain } = withoutTarget(written);
    const constants = match(plain, conditionsOf(form, undefined, name)[0]);
    if (!constants?.every((constant) => isPositive(expanded(constant)))) continue;
    const property = { name, constants, target: target === 'each' ? target : undefined };
    if (['', 'each', 'F'].includes(target)) return replacing(wholeSpan(source), describeProperty(property), condition);
  }
  return undefined;
}

const SET_CURVATURE = 'f(x + h*(y - x)) <= f(x) + h*<∇f(x), y - x> + C/2*h^2';

/** Corrects that formula, for all x and y in X and all h in [0, 1]. */
export function asSetCurvature(source: Source): Suggestion | undefined {
  const tokens = tokensOrNone(source);
  const end = tokens.findIndex(({ text }) => text === '∀');
  const domains = tokens.slice(end + 1).map(({ text }) => text);
  const [, set, weight] = /^x , y in (\w+) , (?:∀ )?(\w+) in \[ 0 , 1 \]$/.exec(domains.join(' ')) ?? [];
  if (end < 0 || !FEASIBLE_SETS.includes(set)) return undefined;
  const written = inStandardSymbols({ ...source, text: source.text.slice(0, tokens[end].from).replace(/,\s*$/, '') });
  const [factor, constant] = (written && match(written, conditionsOf(SET_CURVATURE, undefined, 'curvature')[0])) ?? [];
  if (!constant || printed(factor) !== weight) return undefined;
  return replacing(wholeSpan(source), describeProperty({ name: 'set-curvature', constants: [constant] }));
}
