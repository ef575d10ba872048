/** Typesets a sentence with inline LaTeX. */

import { escaped } from '../../common/escaped.ts';
import { mathml } from '../../common/mathml.ts';

/** Converts the formulas between dollar signs to MathML. Punctuation after a formula stays on its line. */
export function typesetText(text: string): string {
  return text
    .split(/\$([^$]*)\$([.,;:)]?)/)
    .map((part, i, all) => {
      if (i % 3 === 0) return escaped(part);
      if (i % 3 === 2) return '';
      return all[i + 1] ? `<span class="tied">${mathml(part)}${all[i + 1]}</span>` : mathml(part);
    })
    .join('');
}
