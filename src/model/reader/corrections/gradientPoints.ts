/** Corrects the short form ∇f_k to ∇f(x_k). The parser refuses it, since ∇f_k(x) would be the gradient of a loss. */

import type { Suggestion } from '../../../common/edits.ts';
import { replacing, type Source } from '../../../language/syntax/source.ts';

/** A gradient with an index, but without a point. */
const SHORT_GRADIENT = /(?<=(?:∇|\\nabla)\s*[A-Za-z])_(?:\{[^{}]*\}|\w)(?!\s*(?:\\left)?\()/;

/** The symbol on the left side of a line, such as the w of `w_{t+1} = ...`. */
const TARGET = /(?:^|;)\s*(\\?\p{L}+)_[^=;]*=/gu;

/** Proposes each sequence of the method as the point. Only those with which the statement can be read are shown. */
export function withGradientPoint(source: Source, method: readonly Source[]): Suggestion[] {
  const { index: from, 0: subscript } = SHORT_GRADIENT.exec(source.text) ?? {};
  if (from === undefined) return [];
  const targets = method.flatMap(({ text }) => [...text.matchAll(TARGET)].map(([, name]) => name));
  const span = { source, from, to: from + subscript!.length };
  return [...new Set(targets)].map((name) => replacing(span, `(${name}${subscript})`));
}
