import type { MathText } from '../../api/report/data.js';

/** A formula that was typeset when the report was made. */
export function Formula({ text, class: name }: { readonly text: MathText; readonly class?: string }) {
  return <span class={name} dangerouslySetInnerHTML={{ __html: text }} />;
}
