import type { Dimension } from '../ir/dimension.js';
import { functions, scalarFunction } from '../ir/functions.js';
import { BIG, COMPARISONS, isPoint, type Tree } from './tree.js';

/** Powers of F, of X, and of the units of letters that are not known yet. */
type Powers = Readonly<Record<string, number>>;

const PURE: Powers = {};
const VALUE: Powers = { F: 1 };
const POINT: Powers = { X: 1 };
const SLOPE: Powers = { F: 1, X: -1 };

/** What calls are measured in, where their arguments don't tell. */
const CALLS: Readonly<Record<string, Powers>> = {
  ...{ f: VALUE, h: VALUE, l: VALUE, F: VALUE },
  ...{ g: SLOPE, d: SLOPE, A: SLOPE, B: SLOPE },
  steepest: PURE,
  ...{ T: POINT, prox: POINT, proj: POINT, lmo: POINT },
};

/**
 * What a quantity of vectors and functions is measured in; nothing where it speaks of a name that nothing is known of, or adds what
 * does not fit.
 *
 * @param letters  what other names are measured in, or themselves where the quantity may tell
 */
export function unitOf(tree: Tree, letters: (name: string) => Dimension | string | undefined): Dimension | undefined {
  const units = new VectorUnits(letters);
  const unit = units.of(tree);
  return unit && units.known(unit);
}

/**
 * What letters are measured in if conditions are to make sense: L in F/X^2, of |∇f(x) - ∇f(y)| <= L*|x - y|. Those of which the
 * conditions leave it open are missing, and all are if some condition compares what does not fit.
 */
export function impliedUnits(
  conditions: readonly Tree[],
  letters: readonly string[],
): Readonly<Record<string, Dimension>> {
  const units = new VectorUnits((name) => (isPoint(name) && !letters.includes(name) ? undefined : name));
  if (conditions.some((one) => !units.of(one))) return {};
  const found = letters.flatMap((name) => {
    const unit = units.known({ [name]: 1 });
    return unit ? [[name, unit] as const] : [];
  });
  return Object.fromEntries(found);
}

class VectorUnits {
  /** Letters that a sum runs over. */
  private readonly counting = new Set<string>();
  private readonly found = new Map<string, Powers>();

  /** @param letters  what a name is measured in, or itself where that is to be found out */
  constructor(private readonly letters: (name: string) => Dimension | string | undefined) {}

  /** A unit in which nothing is open. */
  known(unit: Powers): Dimension | undefined {
    const { F = 0, X = 0, ...open } = this.resolved(unit);
    return Object.keys(open).length === 0 ? { F, X } : undefined;
  }

  private resolved(unit: Powers): Powers {
    return Object.entries(unit).reduce<Powers>((all, [name, power]) => {
      const found = this.found.get(name);
      return times(all, found ? this.resolved(found) : { [name]: 1 }, power);
    }, PURE);
  }

  /** The unit of what is added or compared; a letter whose unit is open gets the one that makes them fit. */
  private fitting(a: Powers | undefined, b: Powers | undefined): Powers | undefined {
    if (!a || !b) return undefined;
    const { F = 0, X = 0, ...open } = this.resolved(times(a, b, -1));
    const [first] = Object.entries(open);
    if (!first) return F === 0 && X === 0 ? a : undefined;
    const [name, power] = first;
    const { [name]: _, ...others } = open;
    this.found.set(name, times(PURE, { F, X, ...others }, -1 / power));
    return a;
  }

  of(one: Tree): Powers | undefined {
    const { is, args, name = '', mark, index = [] } = one;
    if (BIG.has(is)) {
      for (const range of index) this.counting.add(range.args[0]?.name ?? range.name ?? '');
      return this.of(args[0]);
    }
    const units = args.map((arg) => this.of(arg));
    const [a, b] = units;
    if (COMPARISONS.has(is)) return args.some(isNothing) || this.fitting(a, b) ? PURE : undefined;
    switch (is) {
      case 'number':
        return PURE;
      case 'name':
        if (name === 'f' && mark === '*') return VALUE;
        return this.counting.has(name) || name === 'pi' ? PURE : this.named(name);
      case 'gradient':
        return SLOPE;
      case 'hessian':
        return { F: 1, X: -2 };
      case 'length':
      case 'negative':
      case 'E':
        return a;
      case '+':
      case '-':
        if (isNothing(args[0])) return b;
        return isNothing(args[1]) ? a : this.fitting(a, b);
      case '*':
      case 'inner':
        return a && b && times(a, b);
      case '/':
        return a && b && times(a, b, -1);
      case '^':
        return this.power(a, args[1], b);
      case 'if':
        return a;
      case 'and':
      case 'or':
      case 'when':
        return a && b && PURE;
      case 'call': {
        if (Object.hasOwn(CALLS, name)) return CALLS[name];
        if (!Object.hasOwn(functions, name) && !/^(sign|C)$/.test(name)) return VALUE;
        const rule = Object.hasOwn(functions, name) ? scalarFunction(name).unit : 'same';
        if (rule === 'none') return a && PURE;
        if (rule === 'pure') return this.fitting(PURE, a);
        return a && (rule === 'same' ? a : times(PURE, a, rule === 'root' ? 0.5 : 2));
      }
      default:
        return undefined;
    }
  }

  private named(name: string): Powers | undefined {
    const told = this.letters(name);
    if (typeof told === 'string') return { [told]: 1 };
    return told ? times(PURE, { ...told }) : isPoint(name) ? POINT : undefined;
  }

  private power(of: Powers | undefined, { is, name }: Tree, exponent: Powers | undefined): Powers | undefined {
    if (is === 'number') return of && times(PURE, of, Number(name));
    return this.fitting(PURE, exponent) && this.fitting(PURE, of);
  }
}

/** a b^power */
function times(a: Powers, b: Powers, power = 1): Powers {
  const all: Record<string, number> = { ...a };
  for (const [name, of] of Object.entries(b)) all[name] = (all[name] ?? 0) + power * of;
  return Object.fromEntries(Object.entries(all).filter(([, one]) => Math.abs(one) > 1e-12));
}

const isNothing = ({ is, name }: Tree): boolean => is === 'number' && Number(name) === 0;
