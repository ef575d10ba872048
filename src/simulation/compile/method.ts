import { lazyRecord } from '../../common/lazy.js';
import { BETWEEN, readLines } from '../../language/syntax/lines.js';
import { unread } from '../../language/syntax/syntaxError.js';
import type { Line } from '../../language/syntax/tree.js';
import type { Vector } from '../../numerics/spaces/space.js';
import type { MethodContext, MethodParameters, Step, Views } from '../methodContext.js';
import type { Code, RunFrame } from './frame.js';
import { Frames } from './frames.js';
import { Lines } from './lines.js';
import { everyLine, type Named, namedIn, partsIn } from './nameResolution.js';
import { validateUpdateRule } from './validation.js';

export interface MethodOfLines {
  readonly lines: readonly Line[];
  readonly parameters: MethodParameters;
  init(context: MethodContext, given: Readonly<Record<string, unknown>>): { step: Step; views: Views };
}

/** What lines mean, and the code that they become. */
interface LinesRead {
  readonly lines: readonly Line[];
  readonly named: Named;
  readonly parameters: MethodParameters;
  readonly compiled: { readonly code: Lines; readonly frames: Frames; readonly Seen: new (run: RunFrame) => object };
}

/**
 * The lines of a method as something that runs: ['x+ = y - eta*∇f(y)', 'y+ = x+ + beta*(x+ - x)']. Letters that are left open
 * are its parameters.
 *
 * Most methods of a library are only listed: lines are read when somebody asks what they say, who gets a FormulaError if that is
 * nothing, and compiled when they first run.
 */
export function methodOfLines(texts: string | readonly string[], where = 'method'): MethodOfLines {
  const text = [texts].flat().join(BETWEEN);
  const read: LinesRead = lazyRecord<LinesRead>({
    lines: () => {
      const lines = readLines(texts, { where });
      validateUpdateRule(lines, namedIn(lines), text, where);
      return lines;
    },
    named: () => namedIn(read.lines),
    parameters: () => parametersOf(read.lines, read.named),
    compiled: () => {
      const code = new Lines(read.lines, read.named, unread(text, where));
      return { code, frames: new Frames(code, read.lines), Seen: seen(code.views()) };
    },
  });
  const init = (context: MethodContext, given: Readonly<Record<string, unknown>>): { step: Step; views: Views } => {
    const { code, frames, Seen } = read.compiled;
    const run = frames.begin(context, given);
    const once = code.step;
    const step = (x: Vector, k: number): void => {
      run.k = k;
      if (run.vectors[0] !== x) {
        run.vectors[0] = x;
        code.loops.moved(run);
      }
      once(run);
    };
    return { step, views: new Seen(run) as Views };
  };
  made.add(init);
  return {
    get lines() {
      return read.lines;
    },
    get parameters() {
      return read.parameters;
    },
    init,
  };
}

const made = new WeakSet<object>();

/** Whether a method runs lines of mathematics, which remember nothing but what they name. */
export const isOfLines = (init: object): boolean => made.has(init);

function parametersOf(lines: readonly Line[], { open, whole }: Named): MethodParameters {
  const counted = everyLine(lines).some((line) => partsIn(line).some(({ name }) => name === 'k'));
  return Object.fromEntries([
    ...open.map((letter) => [letter, [whole.has(letter) ? 'integer' : 'schedule', letter] as const]),
    // What a formula says of the number of the step, proofs know as a letter.
    ...(counted ? [['k', ['schedule', 'k'] as const]] : []),
  ]);
}

/** What can be seen of a run, each found when somebody looks: most runs have few steps, and few readers. */
function seen(views: Readonly<Record<string, Code<unknown>>>): new (run: RunFrame) => object {
  class Seen {
    constructor(readonly run: RunFrame) {}
  }
  for (const [name, view] of Object.entries(views))
    Object.defineProperty(Seen.prototype, name, {
      get(this: Seen) {
        return view(this.run);
      },
    });
  return Seen;
}
