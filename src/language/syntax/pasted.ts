/**
 * The characters and wrappers that come with a formula that is pasted from Word, a PDF, a web page or a LaTeX source.
 *
 * The lexer asks about one character at a time, so that all positions stay those of the original text. Normalizing the
 * whole text to NFKC would be shorter, but would turn x² into x2.
 */

/** Marks without a width, such as the byte order mark. U+2062 to U+2064 are invisible operators, and are left out. */
const INVISIBLE = String.raw`[\p{Cf}--[\u2062-\u2064]]`;

/** The invisible times sign U+2062 separates two factors, as a space does. */
const BLANK = String.raw`\p{Zs}\u2062\t\r$`;

export const ZERO_WIDTH = new RegExp(`${INVISIBLE}+`, 'vy');

export const SPACES = {
  plain: new RegExp(`[${BLANK}]+`, 'uy'),
  latex: new RegExp(`[${BLANK}&]+`, 'uy'),
  /** In a display, a line break is a space, and so is a tie. */
  display: new RegExp(String.raw`[${BLANK}&\n~]+`, 'uy'),
};

/** Environments that only display a formula. They take no arguments. */
export const DISPLAYS: readonly string[] = ['equation', 'displaymath', 'align', 'gather', 'multline'];

const DISPLAY_START = new RegExp(
  String.raw`^(?:[\s\p{Cf}]|%.*\n)*(?:\$|\\[[(]|\{\\(?:display|text)style|\\begin\{(?:${DISPLAYS.join('|')})\*?\})`,
  'u',
);

/** Tests whether a text starts with `$`, `\[`, `\begin{equation}` or Wikipedia's `{\displaystyle`. */
export const isDisplay = (text: string): boolean => DISPLAY_START.test(text);

/** Signs that only look like those of the language, and that Unicode does not derive from them. */
const LOOKALIKES: Readonly<Record<string, string>> = {
  '−': '-',
  '′': "'",
  '’': "'",
  ʹ: "'",
  '∣': '|',
  '∕': '/',
  '≦': '≤',
  '≧': '≥',
  '\u3008': '⟨',
  '\u3009': '⟩',
  '\u2063': ',',
};

/** The mathematical alphabets that are only another shape of the plain letters: italic, bold, and bold italic. */
const ITALIC = /[ℎ𝐴-𝑧𝛢-𝜛]/u;
const BOLD = /[𝐀-𝐳𝑨-𝒛𝚨-𝛡𝜜-𝝕𝟎-𝟗]/u;

/** Chinese and Japanese input methods type these for the ASCII signs. */
const FULL_WIDTH = /[！-～\u2329\u232a]/;

/** Returns the plain character that another one stands for, such as f for 𝑓 and - for any dash. */
export function plainCharacter(character: string): { text: string; isBold: boolean } {
  const isBold = BOLD.test(character);
  const derived =
    isBold || ITALIC.test(character) || FULL_WIDTH.test(character) ? character.normalize('NFKC') : character;
  return { text: /\p{Pd}/u.test(derived) ? '-' : (LOOKALIKES[derived] ?? derived), isBold };
}

/** Does the same for words that are no formula, such as `L–smooth`. */
export const plainWords = (text: string): string =>
  text.replaceAll(new RegExp(INVISIBLE, 'gv'), '').replaceAll(/\p{Pd}|−/gu, '-');

/**
 * Tests whether the line break at a position lies inside a formula: after an operator with a space before it, or before
 * a sign that starts no relation. `y = x-` ends with the previous iterate, and `-1 <= c` is a line of its own.
 */
export function continuesLine(text: string, at: number): boolean {
  const before = text.slice(text.lastIndexOf('\n', at - 1) + 1, at);
  const end = text.indexOf('\n', at + 1);
  const after = text.slice(at + 1, end < 0 ? undefined : end);
  const startsWithSign = /^[\s&]*[-−+]/.test(after) && !/[=<>≤≥∈~←]|\\(?:[lg]e|in|sim|gets|leftarrow)/.test(after);
  return before.trim() !== '' && (/\s[-−+*/=]$/.test(before.trimEnd()) || startsWithSign);
}

/** Splits a text into its formulas. A line break does not end a formula that goes on, or a wrapper that is open. */
export function splitFormulas(text: string): string[] {
  const formulas: string[] = [];
  let start = 0;
  let depth = 0;
  let dollars = 0;
  for (const { 0: mark, index } of `${text}\n`.matchAll(/\n|\\\\|\$\$?|\\(?:begin|end)\b|\\[[\]()]/g)) {
    if (/^\\(?:begin|\[|\()/.test(mark)) depth++;
    else if (/^\\(?:end|\]|\))/.test(mark)) depth--;
    else if (mark.startsWith('$')) dollars++;
    const isOpen = depth > 0 || dollars % 2 === 1;
    if (mark !== '\n' || (index < text.length && (isOpen || continuesLine(text, index)))) continue;
    formulas.push(text.slice(start, index).trim());
    start = index + 1;
  }
  return formulas.filter((formula) => formula !== '' && !/^%.*$/.test(formula));
}
