import { runLine } from '../../testing/counterexample.js';
import type { PlaceEntry } from './data.js';

/** Longest command that is offered to be copied, in characters. */
const MOST_COPIED = 1500;

interface Place {
  readonly scenario: string;
  readonly instance: unknown;
  readonly params: Readonly<Record<string, number>>;
  readonly at?: Readonly<Record<string, number>>;
}

/** The command that runs an instance, unless another one is given. */
export function placeEntry(id: string, place: Place, command: string = runLine(id, place)): PlaceEntry {
  return { command: command.length > MOST_COPIED ? undefined : command };
}
