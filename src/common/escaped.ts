/** Escapes text for HTML and XML. */

/** Escapes text for use between tags. Quotes stay, because Plotly's labels would show their entity. */
export const escapeContent = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** Escapes text for use between tags or in a double-quoted attribute. */
export function escaped(text: string): string {
  return escapeContent(text).replaceAll('"', '&quot;');
}
