/** Parts of a formula that no line can break, written as one would in running text. */

function made(name: string, ...inside: (Node | string)[]): Element {
  const element = document.createElementNS('http://www.w3.org/1998/Math/MathML', name);
  element.append(...inside);
  return element;
}

const bracketed = (...inside: Element[]): Element => made('mrow', made('mo', '('), ...inside, made('mo', ')'));

/** A fraction as (a)/(b), a root as √(a), cases as {a if b; c else}, a power as a^(b) or with its exponent at its last bracket; nothing for the rest. */
export function inLine(part: Element): Element[] | undefined {
  const [first, second] = part.children;
  switch (part.localName) {
    case 'mfrac': {
      // Without a line it is a binomial coefficient.
      if (part.hasAttribute('linethickness')) return undefined;
      const quotient = [
        bracketed(first),
        made('mo', '/'),
        ['mn', 'mi'].includes(second.localName) ? second : bracketed(second),
      ];
      // A factor behind it would be read as a part of the denominator.
      return part.nextElementSibling ? [bracketed(...quotient)] : quotient;
    }
    case 'msqrt':
      return [made('mi', '√'), bracketed(...part.children)];
    case 'msup': {
      if (second.getBoundingClientRect().width > first.getBoundingClientRect().width)
        return [first, made('mi', '^'), bracketed(second)];
      const last = first.lastElementChild;
      if (first.localName !== 'mrow' || last?.localName !== 'mo') return undefined;
      const raised = made('msup', last, second);
      return [...first.children, raised];
    }
    case 'mtable': {
      if (part.previousElementSibling?.textContent !== '{') return undefined;
      const rows = [...part.children].map(({ children: [value, condition] }) => [
        value,
        made('mtext', '\u2002'),
        condition,
      ]);
      return [...rows.flatMap((row, i) => (i === 0 ? row : [made('mo', ';'), ...row])), made('mo', '}')].flatMap(
        (one) => (one.localName === 'mtd' ? [...one.children] : one),
      );
    }
    default:
      return undefined;
  }
}
