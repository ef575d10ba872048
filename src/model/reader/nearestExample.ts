/** Chooses the example that an error shows. It looks at the raw text, because a refused statement often does not parse. */

import type { StatementExample } from '../../common/edits.js';
import type { MethodText } from '../definitions/method.js';
import { EXAMPLES, type ExampleName, exampleNamed } from './examples.js';
import type { Rules, TheoremSpec } from './theoremSpec.js';

/** The first kind whose signs occur in the statement is shown. The signs decide nothing about its meaning. */
const SIGNS: readonly (readonly [ExampleName, RegExp])[] = [
  ['generalization', /generali[sz]|genGap|\b(test|train)|risk|population|\bR_S|~ ?D\b/i],
  ['stability', /stabil|neighbo|\b[wxvz]'|f\(w.*f\(v/i],
  ['decentralized', /doubly|gossip|mixing|spectral|\bW\b|\b[Ww]_\{?i,? ?j/],
  ['delayed', /delay|stale|(_\{|max\()\w ?- ?\\?(tau|τ|d)/i],
  ['federated', /worker|client|local|repeat|times:|_i\+|mod\b|\(\w, ?0\)|, ?0\}|sum.*prox\(.*f_/i],
  ['adaptive', /sqrt[({](\\hat )?v/],
  ['proximal', /prox|proj|argmin/],
  ['stochastic', /\bE\[|mathbb\{E\}|unbiased|\bg\(|ξ|\\xi/],
  ['deterministic', /∇|convex|smooth|grad|nabla|\b[fABT]\(/],
  ['sums', /sum/],
];

function methodTexts(given: MethodText = []): readonly (string | undefined)[] {
  if (typeof given === 'string') return [given];
  if ('method' in given) return methodTexts(given.method);
  return 'init' in given ? [given.title, given.rule ?? '∇f'] : given;
}

/** Returns the example that is most like a statement, which may have errors. */
export function nearestExample({ method, assumes, where, claim, claims = {} }: TheoremSpec<Rules>): StatementExample {
  const formulas = Object.values(claims).map((named) => named.claim);
  const parts = [methodTexts(method), assumes, Object.values(where ?? {}), claim, formulas];
  const text = parts
    .flat()
    .filter((part) => typeof part === 'string')
    .join('; ');
  const name = SIGNS.find(([, signs]) => signs.test(text))?.[0] ?? 'sequence';
  return { ...exampleNamed(name), others: EXAMPLES.flatMap((other) => (other.name === name ? [] : other.name)) };
}
