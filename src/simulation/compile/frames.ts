import type { Line } from '../../language/syntax/tree.js';
import type { Vector } from '../../numerics/spaces/space.js';
import type { Oracle } from '../../problems/oracle.js';
import type { MethodContext } from '../methodContext.js';
import { COUNT } from './componentCount.js';
import { filled, frameOf, RoomTexts, type RunFrame } from './frame.js';
import type { Lines } from './lines.js';
import { everyLine, partsIn } from './nameResolution.js';

/** Begins runs of a method. Many have few steps: what is the same for all of them is found once. */
export class Frames {
  private readonly count: (oracle: Oracle) => number;
  private readonly parameters = new WeakMap<object, Pick<RunFrame, 'changes' | 'schedules'>>();
  private readonly texts: RoomTexts;

  constructor(
    private readonly code: Lines,
    lines: readonly Line[],
  ) {
    this.count = countIn(lines);
    this.texts = new RoomTexts(code.room);
  }

  begin(context: MethodContext, given: Readonly<Record<string, unknown>>): RunFrame {
    const { space, oracle } = context;
    const { room, loops, begin } = this.code;
    const { changes, schedules } = this.parametersOf(given);
    const { formulas, literals } = this.texts.in(space.scalar);
    const common = { changes, schedules: space.loops && schedules, formulas, literals };
    const run = frameOf(room, context, given, common);
    if (room.isCounted) run.indices[COUNT] = this.count(oracle);
    for (const count of room.tables) run.tables.push(filled(count(run), (): Vector => space.zeros()));
    run.loops = loops.begin(run);
    begin(run);
    return run;
  }

  private parametersOf(given: object): Pick<RunFrame, 'changes' | 'schedules'> {
    let known = this.parameters.get(given);
    if (!known) {
      // k itself is no parameter, and what takes no k is the same at all steps.
      const isChanging = ([name, value]: [string, unknown]): boolean =>
        name !== 'k' && typeof value === 'function' && value.length > 0;
      const changes = Object.entries(given).some(isChanging);
      known = { changes, schedules: filled(this.code.room.schedules, () => []) };
      this.parameters.set(given, known);
    }
    return known;
  }
}

/** How many components, nodes or coordinates there are, whichever the lines run over. */
function countIn(lines: readonly Line[]): (oracle: Oracle) => number {
  const all = everyLine(lines).flatMap(partsIn);
  if (all.some(({ name, index }) => name === 'W' && index)) return (oracle) => oracle.weights.length;
  if (all.some(({ is, args }) => is === 'gradient' && args.length === 2)) return (oracle) => oracle.coordinates;
  return (oracle) => oracle.components;
}
