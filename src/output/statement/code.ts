/** Says how a reader gets the parts of a theorem that are code, and so cannot be typed from a display. */

import type { Expr } from '../../language/ir/nodes.ts';
import { nameLatex, standardLatex } from '../../language/print/latexLayout.ts';
import { type Part, partsOfKind } from '../../model/definitions/parts.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { idOf } from '../../model/library/loadTheorem.ts';
import { builtinNameOf } from '../../model/reader/json.ts';
import { specOf } from '../../model/reader/theorem.ts';

export function codeTexts(theorem: Theorem, parts: readonly Part[], typeset: (formula: Expr) => string): string[] {
  const id = idOf(theorem);
  if (specOf(theorem)?.computation)
    return id ? [`Its quantities are computed by code. In boundlab, this theorem is called ${id}.`] : [];
  return partsOfKind(parts, 'code').flatMap(({ method, parameters }) => {
    const name = builtinNameOf(method);
    if (!name) return [];
    const values = parameters.flatMap(({ key, use }) => {
      const symbol = typeset(use);
      const standard = method.parameters[key][1];
      const isDefault = [nameLatex(standard), standardLatex(standard)].includes(symbol.replace(/_k$/, ''));
      return isDefault ? [] : `${key} = $${symbol}$`;
    });
    return `In boundlab, this method is called ${name}${values.length > 0 ? `(${values.join(', ')})` : ''}.`;
  });
}
