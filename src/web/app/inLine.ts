/** Rewrites fractions, roots and powers in MathML in inline form, so that lines can break within them. */

/** Creates a MathML element. */

function mathElement(name: string, ...inside: (Node | string)[]): Element {
  const element = document.createElementNS('http://www.w3.org/1998/Math/MathML', name);
  element.append(...inside);
  return element;
}

const bracketed = (...inside: Element[]): Element =>
  mathElement('mrow', mathElement('mo', '('), ...inside, mathElement('mo', ')'));

/**
 * Rewrites a fraction as (a)/(b), a root as √(a), cases as {a if b; c else}, a power as a^(b), and a text as its
 * words. Returns undefined for other elements.
 */
export function inLine(part: Element): Element[] | undefined {
  const [first, second] = part.children;
  switch (part.localName) {
    case 'mfrac': {
      // A fraction without a line is a binomial coefficient.
      if (part.hasAttribute('linethickness')) return undefined;
      const quotient = [
        bracketed(first),
        mathElement('mo', '/'),
        ['mn', 'mi'].includes(second.localName) ? second : bracketed(second),
      ];
      // A following factor would seem to belong to the denominator.
      return part.nextElementSibling ? [bracketed(...quotient)] : quotient;
    }
    case 'mtext': {
      const words = part.textContent.split(/(?<=\S\s)(?=\S)/);
      return words.length > 1 ? words.map((word) => mathElement('mtext', word)) : undefined;
    }
    case 'msqrt':
      return [mathElement('mi', '√'), bracketed(...part.children)];
    case 'msup': {
      if (second.getBoundingClientRect().width > first.getBoundingClientRect().width)
        return [first, mathElement('mi', '^'), bracketed(second)];
      const last = first.lastElementChild;
      if (first.localName !== 'mrow' || last?.localName !== 'mo') return undefined;
      const raised = mathElement('msup', last, second);
      return [...first.children, raised];
    }
    case 'mtable': {
      if (part.previousElementSibling?.textContent !== '{') return undefined;
      const rows = [...part.children].map(({ children: [value, condition] }) => [
        value,
        mathElement('mtext', '\u2002'),
        condition,
      ]);
      return [
        ...rows.flatMap((row, i) => (i === 0 ? row : [mathElement('mo', ';'), ...row])),
        mathElement('mo', '}'),
      ].flatMap((element) => (element.localName === 'mtd' ? [...element.children] : element));
    }
    default:
      return undefined;
  }
}
