/** Corrects a lemma that is only about one component f_c, and never about f, to the same lemma about f. */

import type { Edit, Suggestion } from '../../../common/edits.ts';
import type { Source } from '../../../language/syntax/source.ts';

const USE_OF_FUNCTION = /(?<![A-Za-z\\])[fF](?:_(?:\{[a-z]\}|[a-z]))?(?![A-Za-z])/g;

/** A mean, the minimizer and the minimum depend on all components. */
const RELATES_COMPONENTS = /sum|mean|∑|finite|[xfF][*⋆]|\\star|\\ast|\^\{?\*/;

export function asOneFunction(sources: readonly Source[]): Suggestion | undefined {
  const uses = sources.flatMap(({ text }) => text.match(USE_OF_FUNCTION) ?? []);
  const [component, another] = new Set(uses.map((use) => use.replace(/[{}]/g, '')));
  if (!component?.includes('_') || another || sources.some(({ text }) => RELATES_COMPONENTS.test(text)))
    return undefined;
  return { edits: sources.flatMap(withoutComponent), condition: `since the lemma is only about ${component}` };
}

function withoutComponent(source: Source): Edit[] {
  const found = [...source.text.matchAll(USE_OF_FUNCTION), ...source.text.matchAll(/@each/g)];
  let { text } = source;
  return found
    .toSorted((a, b) => b.index - a.index)
    .map(({ 0: use, index: from }) => {
      const edit = {
        kind: 'replace',
        source: text,
        from,
        to: from + use.length,
        text: use === '@each' ? '' : use[0],
      } as const;
      text = text.slice(0, from) + edit.text + text.slice(edit.to);
      return edit;
    });
}
