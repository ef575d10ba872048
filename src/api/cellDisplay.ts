/**
 * Lets Deno's kernel typeset a theorem or a verdict that ends a cell, in place of printing its fields.
 *
 * The use cases create these values, but may not import the code that formats them. So the entry point supplies it.
 */

/** Deno's kernel calls the method with this key, and shows the MIME types that it returns. */
const DISPLAY = Symbol.for('Jupyter.display');

let markdownOf: ((value: unknown) => string | undefined) | undefined;

export function typesetCellsWith(format: typeof markdownOf): void {
  markdownOf = format;
}

/** Adds the method to a value. It is not enumerable, so JSON, copies and comparisons do not see it. */
export function typesetInCell<T extends object>(value: T): T {
  const display = (): object => ({ 'text/markdown': markdownOf!(value) });
  return markdownOf ? Object.defineProperty(value, DISPLAY, { value: display, configurable: true }) : value;
}
