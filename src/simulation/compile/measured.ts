import type { Kind } from '../../language/check/kinds.js';
import { type Unread, unread } from '../../language/syntax/syntaxError.js';
import { parts, replaced, type Tree } from '../../language/syntax/tree.js';
import type { Observer, Read, RunView } from '../methodContext.js';
import { withBestLoss } from './aggregates.js';
import { COUNT } from './componentCount.js';
import { validateExpression } from './expressions.js';
import { frameOf, RoomTexts, type RunFrame } from './frame.js';
import { keyOf, kindIn, type Named } from './nameResolution.js';
import { QuantityCode } from './quantity.js';
import { roundingOf } from './rounding.js';

/**
 * What a text says of a run: |x - x*|^2, mean_{j<k} |∇f(x_j)|^2. It may speak of x, of what the method's lines name, and of the
 * constants of the run.
 *
 * @throws FormulaError
 */
export function measuredAs(said: Tree, text: string, where: string): Starting {
  const tree = withBestLoss(said);
  validateExpression(said, unread(text, where));
  return byNames(tree, (names) => starting(tree, names, unread(text, where)));
}

/** What the same is off by, in units in the last place. */
export function roundingAs(said: Tree, text: string, where: string): Starting {
  const tree = withBestLoss(said);
  return byNames(tree, (names) => {
    const off = roundingOf(tree, (part) => kindIn(part, names.kinds) === 'vector');
    // What is not known yet is about as large as the latest.
    const latest = replaced(off, (part) => {
      if (part.is !== 'name' || part.index) return undefined;
      if (part.mark === '+') return { ...part, mark: undefined };
      return !part.mark && names.ofStep.has(part.name!) ? { ...part, mark: '-' } : undefined;
    });
    return starting(latest, names, unread(text, where));
  });
}

type Starting = (run: RunView) => Read | Observer;

/** What the names in a text are on the runs of a method; those that it does not show are constants. */
interface NamesShown {
  readonly kinds: Named['kinds'];
  /** Those that last for one step. */
  readonly ofStep: ReadonlySet<string>;
}

/** Each method has names of its own: what these are decides how a text is read, which is done once for all its runs. */
function byNames(tree: Tree, make: (names: NamesShown) => Starting): Starting {
  // r_j is r at step j, or the r of worker j.
  const named = new Set(parts(tree).flatMap((part) => (part.is === 'name' ? [keyOf(part), part.name!] : [])));
  const names = [...named].filter((name) => name !== 'x');
  const shown = names.flatMap((name) => [name, `${name}-`]);
  const made = new Map<string, Starting>();
  return (run) => {
    let key = '';
    for (const view of shown) key += kindOf(run, view)?.[0] ?? '-';
    let start = made.get(key);
    if (!start) {
      const kinds = new Map<string, Kind>([['x', 'vector']]);
      for (const name of names) {
        const kind = kindOf(run, name) ?? kindOf(run, `${name}-`);
        if (kind) kinds.set(name, kind);
      }
      const ofStep = new Set(names.filter((name) => kinds.has(name) && !kindOf(run, name)));
      made.set(key, (start = make({ kinds, ofStep })));
    }
    return start(run);
  };
}

function kindOf({ views }: RunView, name: string): Kind | undefined {
  const view = views[name];
  return view ? (typeof view === 'function' ? 'number' : 'vector') : undefined;
}

/** Begins to follow runs. There are many, most of a few steps: what is the same for all is found once. */
function starting(tree: Tree, { kinds, ofStep }: NamesShown, refuse: Unread): Starting {
  const quantity = new QuantityCode(tree, { kinds, whole: new Set(), open: [] }, ofStep, refuse);
  const { room, letters } = quantity;
  const texts = new RoomTexts(room);
  const indexed = parts(tree).flatMap((part) =>
    part.is === 'name' && part.index ? [keyOf(part), `${keyOf(part)}-`] : [],
  );
  let last: (Pick<RunView, 'scope' | 'parameters'> & { readonly given: Record<string, unknown> }) | undefined;
  const givenIn = ({ scope, parameters, space }: RunView): Record<string, unknown> => {
    if (last?.scope === scope && last.parameters === parameters) return last.given;
    // A letter is what the theorem says, or else what the method is told.
    const given: Record<string, unknown> = {};
    for (const [name, value] of Object.entries(parameters))
      given[name] = typeof value === 'function' ? value : () => value;
    for (const [name, value] of Object.entries(scope)) given[name] = () => value;
    for (const letter of letters) if (!(letter.name! in given)) quantity.refuseUnknown(letter, Object.keys(given));
    given.k = (k: number) => space.scalar.of(k);
    last = { scope, parameters, given };
    return given;
  };
  return (view) => {
    const { views, space, oracle } = view;
    const { formulas, literals } = texts.in(space.scalar);
    const run = frameOf(room, view, givenIn(view), { changes: true, schedules: undefined, formulas, literals });
    run.seen = view;
    if (room.isCounted) {
      // Vectors of many digits are lists as well: tables are told by their index.
      const table = indexed.find((name) => name in views);
      run.indices[COUNT] = table ? (views[table] as readonly unknown[]).length : oracle.components;
    }
    quantity.begin(run);
    const at = <T>(code: (run: RunFrame) => T): Read => {
      return (x, k) => {
        run.vectors[0] = x;
        run.k = k;
        return code(run) as never;
      };
    };
    const value = at(quantity.read);
    return quantity.isFollowed ? { each: at(quantity.each) as Observer['each'], read: value } : value;
  };
}
