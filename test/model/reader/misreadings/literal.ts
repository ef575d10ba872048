/**
 * Computes the terms of a method by taking its equations literally. It imports nothing, and knows no convention: a term
 * is the initial point, or the first equation that fits its indices gives it.
 *
 * The problem is the mean of f_1(x) = x^2/2 + x and f_2(x) = x^2 - x, from x = 2. A sample selects one of the two.
 */

const TERM = /(?<![∇\w])(\w|ξ)_\{([^{}]*)\}/g;
const MAX_DEPTH = 60;

const componentGradient = (i: number, x: number): number => (i === 1 ? x + 1 : 2 * x - 1);
const ORACLES = {
  f: (x: number) => 0.75 * x * x,
  gradient: (x: number, sample?: number) => (sample ? componentGradient(sample, x) : 1.5 * x),
  componentGradient,
};

/** Thrown by the first use of a sample, so that both of its outcomes are tried. */
class Undrawn {
  readonly key: string;

  constructor(key: string) {
    this.key = key;
  }
}

/** Returns the values of the symbols with which the indices `k+1, 0` are some numbers. */
function match(pattern: readonly string[], indices: readonly number[]): Record<string, number> | undefined {
  const values: Record<string, number> = {};
  for (const [axis, text] of pattern.entries()) {
    const [, symbol, offset] = /^([a-z]?)(.*)$/.exec(text)!;
    if (symbol) values[symbol] = indices[axis] - Number(offset);
    else if (Number(offset) !== indices[axis]) return undefined;
  }
  return values;
}

function compile(formula: string): (scope: object) => number {
  const code = formula
    .replace(/^(.*) if (\w) = (\d) else /, '$2 === $3 ? $1 : ')
    .replace(TERM, "term('$1', [$2])")
    .replace(/∇f_\{(.*?)\}\(/g, 'componentGradient($1, ')
    .replaceAll('∇f', 'gradient')
    .replaceAll(';', ',');
  return new Function('scope', `with (scope) return ${code}`) as (scope: object) => number;
}

/**
 * @param lines - Equations such as `x_{k+1} = x_{k} - ∇f(x_{k}; ξ_{k})`. The iteration is the first index of a term,
 *   and a name without an equation is a sample.
 * @param first - The index of the initial point.
 * @returns The mean square of a formula in iteration k. It is NaN if the equations leave a term open.
 */
export function literalMeanSquare(lines: readonly string[], first: number, formula: string, k: number): number {
  const symbolCount = (pattern: readonly string[]): number => pattern.filter((index) => /[a-z]/.test(index)).length;
  const equations = lines
    .filter((line) => !line.includes('~'))
    .map((line) => /^(\w)_\{(.*?)\} = (.*?)(, i = 1\.\.2|, k >= \d)*$/.exec(line)!)
    .map(([, name, indices, right]) => ({ name, pattern: indices.split(','), value: compile(right) }))
    .sort((a, b) => symbolCount(a.pattern) - symbolCount(b.pattern));

  const mean = (drawn: Readonly<Record<string, number>>): number => {
    const known = new Map(Object.entries(drawn));
    const term = (name: string, indices: number[], depth: number): number => {
      const key = `${name} ${indices}`;
      const own = equations.filter((equation) => equation.name === name);
      if (known.has(key)) return known.get(key)!;
      if (own.length === 0) throw new Undrawn(key);
      if (name === 'x' && indices[0] === first) return 2;
      const equation = own.find(({ pattern }) => match(pattern, indices));
      if (!equation || depth > MAX_DEPTH || indices[0] < first - 2) return Number.NaN;
      known.set(key, equation.value(scope(match(equation.pattern, indices)!, depth + 1)));
      return known.get(key)!;
    };
    const scope = (values: object, depth: number) => ({
      ...ORACLES,
      ...values,
      term: (name: string, indices: number[]) => term(name, indices, depth),
    });
    try {
      return compile(formula)(scope({ k }, 0)) ** 2;
    } catch (error) {
      if (!(error instanceof Undrawn)) throw error;
      return (mean({ ...drawn, [error.key]: 1 }) + mean({ ...drawn, [error.key]: 2 })) / 2;
    }
  };
  return mean({});
}
