import type { Streams } from '../../numerics/random.js';
import type { Vector } from '../../numerics/spaces/space.js';
import type { MethodContext, OutsideMethod, Step } from '../../simulation/methodContext.js';
import { OutsideError } from './error.js';
import { comparison, ROUNDING } from './firstMismatch.js';
import { spacingOf } from './floatPrecision.js';
import type { RunWeights } from './openRun.js';
import { UNROUND } from './probes.js';
import type { RunPiece } from './program.js';
import { precisionDefects } from './robustnessChecks.js';

type Ask = (pieces: readonly RunPiece[]) => readonly RunWeights[];
/** Numbers, and for the rate a function of k. */
type Parameters = Readonly<Record<string, unknown>>;

/** Runs of a program in which each gradient is taken at the weights that it has come to. */
export class ClosedRuns implements OutsideMethod {
  private started?: { readonly ask: Ask; readonly spacing: number };
  /** The run that the program is in. */
  private current?: readonly RunPiece[];
  /** Whether weights have been seen to depend on each other. */
  private isCoupled = false;

  constructor(
    private readonly name: string,
    private readonly start: () => Ask,
  ) {}

  spacing(): number {
    return this.started?.spacing ?? Number.EPSILON;
  }

  /** The steps of one run. */
  alone(context: MethodContext, parameters: Parameters): Step {
    const { read, write, gradients } = numbersOf(context);
    const gradient = gradients(context.streams);
    const pieces: RunPiece[] = [];
    return (x, k) => {
      const piece = pieceOf(parameters, k, () => read(x), gradient(x));
      write(x, this.next(pieces, piece));
    };
  }

  /**
   * Most optimizers treat each weight by itself, so the weights of many runs can be those of one: a step then takes one answer for all.
   * Whether this one does is asked each time, by making the last run again alone.
   */
  together(context: Omit<MethodContext, 'streams'>, parameters: Parameters, runs: readonly Streams[], steps: number) {
    if (this.isCoupled || runs.length < 2 || steps === 0) return undefined;
    const { read, write, gradients } = numbersOf(context);
    const [start, x] = [read(context.start), context.space.zeros()];
    const part = (all: readonly number[], i: number) => all.slice(i * start.length, (i + 1) * start.length);
    const each = runs.map((streams) => ({ gradient: gradients(streams), iterates: [] as (readonly number[])[] }));
    const pieces: RunPiece[] = [];
    for (let k = 0; k < steps; k++) {
      const all = each.flatMap(({ gradient, iterates }) => gradient(write(x, iterates.at(-1) ?? start)));
      const piece = pieceOf(parameters, k, () => runs.flatMap(() => start), all);
      const weights = this.next(pieces, piece);
      for (const [i, { iterates }] of each.entries()) iterates.push(part(weights, i));
    }
    const last = runs.length - 1;
    const again = pieces.map((piece) => ({
      ...piece,
      start: piece.start && start,
      gradients: [part(piece.gradients[0], last)],
    }));
    const compare = comparison(each[last].iterates, { start, gradients: [] }, Math.max(ROUNDING, 100 * this.spacing()));
    const isOff = (alone: readonly number[], k: number): boolean =>
      alone.join() !== each[last].iterates[k].join() && compare(alone, k) !== undefined;
    this.isCoupled = this.whole(again).flat().some(isOff);
    return this.isCoupled ? undefined : each.map(({ iterates }) => iterates);
  }

  /** The weights after one more piece of a run; where another run came between, it is made again from its start. */
  private next(pieces: RunPiece[], piece: RunPiece): readonly number[] {
    pieces.push(piece);
    const answers = this.current === pieces ? this.started!.ask([piece]) : this.whole(pieces);
    return answers.at(-1)![0];
  }

  private whole(pieces: readonly RunPiece[]): readonly RunWeights[] {
    this.started ??= this.tried(this.start(), pieces[0].settings);
    this.current = pieces;
    return this.started.ask(pieces);
  }

  /** @throws OutsideError if its rounding would excuse anything, or if chance has a part in it: one run would be taken for all */
  private tried(ask: Ask, settings: RunPiece['settings']): NonNullable<ClosedRuns['started']> {
    const [one, again] = ask([0, 1].map(() => ({ ...UNROUND, settings })));
    const [coarse] = precisionDefects(one.flat());
    if (coarse)
      throw new OutsideError({
        where: this.name,
        problem: `the weights need at least seven significant digits, but ${coarse}`,
      });
    if (one.join() === again.join()) return { ask, spacing: spacingOf(one.flat()) };
    throw new OutsideError({
      where: this.name,
      problem: 'the optimizer returned different weights for the same gradients',
      advice: 'Reset its state and its random seed at the start of each run.',
    });
  }
}

/** What a program is told at step k. */
function pieceOf(
  parameters: Parameters,
  k: number,
  start: () => readonly number[],
  gradient: readonly number[],
): RunPiece {
  const rate = parameters.lr as ((k: number) => number) | undefined;
  const changed: RunPiece['settings'] = rate && (k === 0 || rate(k) !== rate(k - 1)) ? { lr: rate(k) } : {};
  if (k > 0) return { settings: changed, gradients: [gradient] };
  return { start: start(), settings: { ...(parameters as RunPiece['settings']), ...changed }, gradients: [gradient] };
}

/** Vectors of a run as lists of numbers. */
function numbersOf({ space, oracle }: Omit<MethodContext, 'streams'>) {
  const { field, ...coordinates } = space.coordinates;
  const out = space.zeros();
  const read = (x: Vector): number[] => coordinates.read(x).map(field.toNumber);
  return {
    read,
    write(x: Vector, numbers: readonly number[]): Vector {
      coordinates.write(x, numbers.map(field.of));
      return x;
    },
    gradients(streams: Streams): (x: Vector) => number[] {
      const stream = streams.of('sample');
      return (x) => {
        oracle.sample(x, out, stream);
        return read(out);
      };
    },
  };
}
