import type { Shard } from './options.js';

/** What the results of a folder have in common. */
export interface WorkPlan {
  /** What was done; missing where theorems were judged. */
  readonly work?: 'search' | 'prove';
  readonly seed: number;
  /** Theorems are judged on so many seeds, from `seed` on. */
  readonly seeds?: number;
  readonly level: string;
  readonly runs?: number;
  readonly alpha?: number;
  readonly quick?: boolean;
  /** Everything that was to be done, before it was divided into shards. */
  readonly theorems: readonly string[];
  /** For each theorem the claims to be proved. */
  readonly claims?: readonly (readonly number[])[];
  /** Parts that the region of each claim is divided into, where it is covered by cells. */
  readonly cells?: number;
}

/** The least that is done in one go and kept in a file of its own: a theorem judged, a claim proved, a round of a search. */
export interface Piece {
  readonly id: string;
  readonly seed?: number;
  readonly claim?: number;
  readonly round?: number;
  /** Number of the part of a region, from 0. */
  readonly cell?: number;
}

/** Evaluations of one round of a search. */
export const ROUND = 500;

/** All pieces, in the order of reports. */
export function piecesOf({ work, seed, seeds, runs = 0, theorems, claims = [], cells }: WorkPlan): Piece[] {
  const count = (n: number): number[] => Array.from({ length: n }, (_, i) => i);
  if (work === 'search') return count(Math.ceil(runs / ROUND)).map((round) => ({ id: theorems[0], round }));
  if (work === 'prove') {
    const all = theorems.flatMap((id, i) => claims[i].map((claim) => ({ id, claim })));
    return cells === undefined ? all : all.flatMap((piece) => count(cells).map((cell) => ({ ...piece, cell })));
  }
  if (seeds === undefined) return theorems.map((id) => ({ id }));
  return count(seeds).flatMap((i) => theorems.map((id) => ({ id, seed: seed + i })));
}

/** Shards take turns, so that each gets its part of what takes long. */
export function ownPart(pieces: readonly Piece[], { index, count }: Shard = { index: 1, count: 1 }): Piece[] {
  return pieces.filter((_, i) => i % count === index - 1);
}

/** The file of a piece, without its ending; each seed has a folder. */
export function fileOf({ id, seed, claim, round, cell }: Piece): string {
  const name = id.replaceAll('/', '--');
  if (seed !== undefined) return `seed-${seed}/${name}`;
  if (claim !== undefined) return `${name}--claim-${claim}${cell === undefined ? '' : `--cell-${cell}`}`;
  return round === undefined ? name : `${name}--round-${round}`;
}
