/** The one difference between fast-check 4 and 5 that an arbitrary has to allow for. */

import * as fc from 'fast-check';

export type Shrinks<T> = ReturnType<fc.Arbitrary<T>['shrink']>;

/** fast-check 4 needs its own streams, and version 5 takes iterators. */
export const asShrinks = <T>(values: Shrinks<T>): Shrinks<T> => Object(fc).stream?.(values) ?? values;
