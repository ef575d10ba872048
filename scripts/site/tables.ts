/** Formats text for the generated Markdown tables. */

/** Escapes the Markdown syntax in a text, apart from its code spans, and joins its lines. */
export const escapeCell = (text: string): string =>
  text
    .replace(/\s+/g, ' ')
    .split(/(`[^`]+`)/)
    .map((part, i) => part.replace(i % 2 === 1 ? /\|/g : /[\\`*_|<>[\]$]/g, '\\$&'))
    .join('');
