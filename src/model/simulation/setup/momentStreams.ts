/**
 * The random streams of a run on moments (`numerics/moments.ts`).
 *
 * A draw from a standard distribution is a symbol. A finite choice, such as the index of a component, decides what the
 * code does next. So the iteration is repeated from the same state for each outcome, and the results are mixed.
 *
 * For `i ~ 1..2; x+ = x - i` at x = 0, the branches end at -1 and -2. Their mixture is -3/2 + p/2, with a new symbol p
 * of mean 0 and variance 1. The next iteration again has two branches, where an enumeration has four paths.
 */

import { countWork } from '../../../common/work.ts';
import { type Moments, noMoments } from '../../../numerics/moments.ts';
import type { Law, Stream, Streams } from '../../../numerics/random.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import type { Method } from '../../definitions/method.ts';
import { isCompiled } from '../compile/method.ts';
import { enumeratePaths, pathWeight } from '../enumerate.ts';

/** The largest number of outcomes of one iteration. */
const MAX_BRANCHES = 32;

/** The streams of the measures. Which draws a measure shares with the method depends on how often it is evaluated. */
export const NO_DRAWS: Streams = { of: () => noMoments('a measured quantity draws random numbers') };

export function momentStreams(moments: Moments, A: Field, method: Method): Streams {
  const drawsByStream = new Map<string, ({ readonly law?: Law; readonly value: Scalar } | undefined)[]>();
  let choices: Stream | undefined;
  let hasBranched = false;
  let hasReused = false;
  const continuous = (): never => noMoments('a continuous number is drawn as a plain number');
  const streams: Streams = {
    of(name, index = 0) {
      const key = `${name}#${index}`;
      const draws = drawsByStream.getOrInsert(key, []);
      let position = 0;
      /** A stream that is opened again repeats its numbers, which only a symbol can do. */
      const takeOnce = (): void => {
        if (position++ < draws.length) noMoments('a random number is used again');
        draws.push(undefined);
      };
      const choose = (): Stream => {
        takeOnce();
        if (hasReused) noMoments('a random number is used again');
        hasBranched = true;
        return choices ?? noMoments('a finite choice is made outside an update rule');
      };
      return {
        index: (n) => choose().index(n),
        sign: () => choose().sign(),
        weighted: (probabilities) => choose().weighted!(probabilities),
        uniform: continuous,
        normal: continuous,
        symbol(law) {
          const earlier = draws[position];
          if (earlier && earlier.law === law && !hasBranched) {
            hasReused = true;
            return draws[position++]!.value;
          }
          takeOnce();
          return (draws[position - 1] = { law, value: moments.draw(law) }).value;
        },
        noise(variance) {
          takeOnce();
          return moments.noise(variance);
        },
      };
    },
    mix({ read, write }, iterate) {
      const before = read();
      const branches: Scalar[][] = [];
      const probabilities: Scalar[] = [];
      enumeratePaths(
        MAX_BRANCHES,
        (streams) => {
          choices = streams.of('choices');
          countWork(300 + 30 * before.length);
          write(before);
          iterate();
          choices = undefined;
          branches.push(read());
        },
        (probability) => probabilities.push(pathWeight(A, probability)),
      );
      const valuesOf = (_: Scalar, i: number): Scalar[] => branches.map((branch) => branch[i]);
      if (branches.length > 1) write(moments.mix(probabilities, before.map(valuesOf)));
    },
  };
  // Code around an update rule may keep a state of its own, which the repetition would not restore.
  return isCompiled(method.init) ? streams : { of: streams.of };
}
