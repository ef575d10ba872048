import type { Symbols } from '../pep/query/symbols.js';
import { ACCURACY, agree } from './regression/samples.js';
import type { AskedPlaces } from './samplePoints.js';
import type { AskedValue, ValueSource } from './values.js';

/** Differences have fewer digits. */
const COARSE = 10 * ACCURACY;
/** Parts of a worst case below which a difference is rounding, and below which it has not even these digits. */
const [NOTHING, FEW_DIGITS] = [1e-7, 1e-3];
/** Steps after which it is looked whether a value grows evenly. */
const LOOK = 3;

/**
 * A letter in which the worst case is a line, as it is in the variance of noise: then what it has at 0, and its slope, are two
 * questions, each with a letter less.
 */
export function* evenLetter(values: ValueSource, places: AskedPlaces): Generator<AskedValue, string | undefined> {
  const place = places.at(0);
  for (const name of place ? places.sizes : []) {
    const all: number[] = [];
    for (const value of [1, 2, 3]) {
      const found = yield* values.at({ ...place, [name]: value }, LOOK);
      if (found) all.push(found.value);
    }
    const [a, b, c] = all;
    if (all.length === 3 && !agree(a, b) && agree(c - b, b - a, COARSE)) return name;
  }
  return undefined;
}

/** What a worst case has where a letter is 0, or its slope in that letter. */
export class PartValues implements ValueSource {
  readonly accuracy = COARSE;

  constructor(
    private readonly whole: ValueSource,
    private readonly letter: string,
    private readonly part: 'rest' | 'slope',
  ) {}

  *at(place: Symbols, k: number): Generator<AskedValue, AskedValue | undefined> {
    const one = yield* this.whole.at({ ...place, [this.letter]: 1 }, k);
    const two = one && (yield* this.whole.at({ ...place, [this.letter]: 2 }, k));
    if (!two) return undefined;
    const slope = two.value - one.value;
    const value = this.part === 'slope' ? slope : one.value - slope;
    const share = Math.abs(value / two.value);
    return share < NOTHING ? { ...one, value: 0 } : share < FEW_DIGITS ? undefined : { ...one, value };
  }
}
