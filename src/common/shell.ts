/** Quotes text for the commands that boundlab suggests. */

/** Matches a text that bash, zsh or PowerShell would change between double quotes. */
const SPECIAL_IN_DOUBLE_QUOTES = /["“”„$`]|!(?!=)|\\(\\|\n|$)/;

/** Quotes a text as one word. It prefers double quotes, since cmd.exe knows no others. */
export const shellWord = (text: string): string =>
  SPECIAL_IN_DOUBLE_QUOTES.test(text) ? `'${text.replaceAll("'", "'\\''")}'` : `"${text}"`;
