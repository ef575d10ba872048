/** Displays MathML that was typeset when the report was built. */

import type { MathText } from '../data/data.ts';

export function Formula({ text, class: name }: { readonly text: MathText; readonly class?: string }) {
  return <span class={name} dangerouslySetInnerHTML={{ __html: text }} />;
}
