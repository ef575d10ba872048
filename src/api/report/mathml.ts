import katex from 'katex';

/** Letters of laws. */
const SCRIPT = { E: 'ℰ', N: '𝒩', S: '𝒮', U: '𝒰' } as const;

/**
 * MathML of LaTeX, for a page that needs no fonts and no styles for it.
 *
 * The copy of the LaTeX that KaTeX puts beside it is left out: it is a third of the size, and the page keeps what a
 * reader may want to copy. Bars need no attribute that keeps them upright.
 */
export function mathml(latex: string, options: { readonly display?: boolean } = {}): string {
  const html = katex.renderToString(latex, {
    output: 'mathml',
    displayMode: options.display ?? false,
    throwOnError: true,
    strict: 'ignore',
  });
  return (
    html
      .replace(/^<span[^>]*>|<\/span>$/g, '')
      .replace(/<annotation[\s\S]*?<\/annotation>/g, '')
      // Browsers do not know this variant; the letter itself is in the font.
      .replace(/<mi mathvariant="double-struck">([EP])<\/mi>/g, (_, letter) => `<mi>${letter === 'E' ? '𝔼' : 'ℙ'}</mi>`)
      .replace(
        /<mi mathvariant="script">([ENSU])<\/mi>/g,
        (_, letter: keyof typeof SCRIPT) => `<mi>${SCRIPT[letter]}</mi>`,
      )
      .replace(/<\/?semantics>/g, '')
      .replaceAll(' mathvariant="normal">∥<', '>∥<')
      // Only these two bars grow with what they enclose, and stand close to it.
      .replaceAll(/(?<=<mo fence="true">)[∣∥]/g, (bar) => (bar === '∣' ? '|' : '‖'))
      // What these say browsers don't read.
      .replaceAll(/ (?:separator|fence)="(?:true|false)"/g, '')
      // Behind a name KaTeX puts a sign that nobody sees, and no room.
      .replaceAll(
        /<mrow><m([io])(?: mathvariant="normal")?>([a-z]{3,})<\/m\1><mo>\u2061<\/mo><\/mrow>/g,
        '<mo lspace="0.1em" rspace="0.17em">$2</mo>',
      )
      // A word is one name, for screen readers too: KaTeX spells it.
      .replaceAll(
        /(?:<mi mathvariant="normal">[A-Za-z]<\/mi>){2,}/g,
        (word) => `<mi>${word.replaceAll(/<[^>]*>/g, '')}</mi>`,
      )
      // The prime of the font is raised already.
      .replaceAll(
        /<msup>(<mi>[^<]*<\/mi>)(?:<mrow>((?:<mo[^>]*>′<\/mo>)+)<\/mrow>|(<mo[^>]*>′<\/mo>))<\/msup>/g,
        (_, letter, several, one) =>
          `<mrow>${letter}<mi mathvariant="normal">${(several ?? one).replaceAll(/<[^>]*>/g, '')}</mi></mrow>`,
      )
      // A minus behind a bracket, a comma or a relation is a sign, and takes nothing away.
      .replaceAll(/(?<=<mo[^>]*>[([{,=≤≥<>]<\/mo>)<mo>−/g, '<mo form="prefix">−')
      // In an index signs stand close: x_{k+1}.
      .replaceAll(
        /(?<=<mi>\w<\/mi>)<mo>([+−])<\/mo>(?=<mn>\d<\/mn><\/mrow><\/msu)/g,
        '<mo lspace="0" rspace="0">$1</mo>',
      )
      .replace(' xmlns="http://www.w3.org/1998/Math/MathML"', '')
  );
}
