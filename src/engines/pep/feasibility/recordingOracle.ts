/**
 * Repeats each symbolic oracle call of a performance estimation problem (PEP) on a concrete instance.
 *
 * The symbolic call returns a combination of unknown basis vectors, and the concrete call its actual value. From these
 * pairs, `unknowns.ts` recovers the basis vectors, so that the PEP's constraints can be tested on a real run.
 */

import { UnsupportedError, unsupportedOperation } from '../../../common/errors.ts';
import type { Oracle } from '../../../model/problems/oracle.ts';
import type { Stream } from '../../../numerics/random.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Listener } from '../formulate.ts';
import type { Functions } from '../functions/functions.ts';
import { inside } from '../gram/affine.ts';
import { asGramVector } from '../gram/gramSpace.ts';
import { type Ask, answers, type OracleQuestion, QUESTIONS, questionsTo } from './oracleQueries.ts';
import { lengthOf, plus, type Real } from './reals.ts';
import type { RecoveredUnknowns } from './unknowns.ts';

/** Only additive noise and sampled components have sample paths that can be enumerated. */
const otherNoise = unsupportedOperation('the noise is neither additive nor a sampled component');
const NO_DRAWS = { sign: otherNoise, uniform: otherNoise, normal: otherNoise };

/**
 * Returns an oracle that calls both the symbolic oracle and the instance, so that each new basis vector gets its
 * concrete value.
 */
export function listener(unknowns: RecoveredUnknowns): Listener {
  const { concrete } = unknowns;
  const { A } = concrete;
  let current: Functions;
  const at = (x: Vector): Real => {
    if (!unknowns.vectorOf(asGramVector(x))) unknowns.separate({ functions: current });
    const vectorOf = unknowns.vectorOf(asGramVector(x));
    if (!vectorOf)
      throw new UnsupportedError('a vector of the run combines oracle outputs that the instance cannot separate');
    return vectorOf;
  };

  const both =
    (gram: Readonly<Record<string, Ask>>, of: (oracle: Oracle) => Readonly<Record<string, Ask>>) =>
    (name: string, question: OracleQuestion): Ask =>
    (...given) => {
      // The arguments are converted first, because the result may overwrite one of them.
      const concreteArgs = given.map((arg, i) => {
        if (i === question.at) return at(arg as Vector);
        if (i === question.along)
          return Array.isArray(arg) && name === 'subspaceSearch' ? arg.map(at) : at(arg as Vector);
        return i === question.step ? A.of(inside(arg as Scalar) as number) : arg;
      });
      // The instance uses the same component as the symbolic run.
      let component = 0;
      const stream = given[question.out + 1] as Stream | undefined;
      const noted =
        name === 'sample' && stream ? { ...stream, index: (n: number) => (component = stream.index(n)) } : stream;
      gram[name](...given.map((arg, i) => (i === question.out + 1 ? noted : arg)));
      const args = concreteArgs.map((arg, i) =>
        i === question.out + 1 && name === 'sample' ? { ...NO_DRAWS, index: () => component } : arg,
      );
      const answer = concrete.ask((oracle, out, on) => {
        of(oracle)[name](...onPath(args, name, question, out, on));
      });
      unknowns.learn(asGramVector(given[question.out] as Vector), answer, name);
    };

  return (space, gram, start, functions) => {
    for (const path of concrete.paths) path.restart();
    current = functions;
    unknowns.begin({ functions });
    unknowns.learn(start, concrete.start, 'the start');
    const { onLineStep } = space;
    space.onLineStep = (from, to, along) => {
      onLineStep(from, to, along);
      const x = at(from as never);
      const direction = at(along as never);
      unknowns.learn(to, plus(A, x, A.neg(lineSearch(x, direction)), direction), 'a line search');
    };
    const lineSearch = (x: Real, along: Real): Scalar => {
      if (concrete.paths.length > 1) throw new UnsupportedError('a line search sees one sample path at a time');
      return lengthOf(A, along) === 0
        ? A.of(0)
        : concrete.mean((oracle, on) => oracle.exactLineSearch(on(x), on(along)));
    };
    const own: Partial<Oracle> = {
      ...answers(
        QUESTIONS,
        both(gram as never, (oracle) => oracle as never),
      ),
      operator: (symbol) =>
        answers(
          questionsTo(symbol),
          both(gram.operator(symbol) as never, (oracle) => oracle.operator(symbol) as never),
        ) as never,
    };
    return Object.assign(Object.create(gram), own);
  };
}

/** Converts the vectors among the arguments of an oracle call to those of one sample path, and inserts the output. */
function onPath(
  args: readonly unknown[],
  name: string,
  question: OracleQuestion,
  out: Vector,
  on: (x: Real) => Vector,
): unknown[] {
  return args.map((arg, i) => {
    if (i === question.out) return out;
    if (i === question.along && name === 'subspaceSearch') return (arg as Real[]).map(on);
    return i === question.at || i === question.along ? on(arg as Real) : arg;
  });
}
