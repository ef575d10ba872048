import { isOwnFunction } from '../../language/check/derivedSymbol.js';
import type { Tree } from '../../language/syntax/tree.js';
import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import type { RunFrame } from './frame.js';
import { proximalStep } from './nameResolution.js';

/** What a method asks of the problem for a vector: out = the answer at some vectors. */
export interface AskedOfOracle {
  readonly at: readonly Tree[];
  /** Whether the answer may be written over what it was asked at. */
  readonly inPlace?: boolean;
  /** Whether the answer has coordinates of its own: others may be a multiple of data. */
  readonly isWritten?: boolean;
  /** Whole numbers that it speaks of, as i of f_i. */
  readonly index?: Tree;
  readonly indexInto?: 'components' | 'coordinates';
  readonly number?: Tree;
  answer(run: RunFrame, out: Vector, at: Vector, also: Vector, index: number, number: Scalar): void;
}

/** The question that a part of a text is, if it is one; of samples and compressors, which need random numbers, others know. */
export function questionIn(tree: Tree): AskedOfOracle | undefined {
  const { is, args, name = '' } = tree;
  if (is === 'gradient') return gradient(tree);
  if (is === '*') return curvature(args[0], args[1]);
  if (is !== 'call') return undefined;
  if (name === 'prox') return proximal(tree);
  if (/^[ABT]$/.test(name))
    return { at: args, answer: ({ oracle }, out, at) => oracle.operator(name as 'A').apply(at, out) };
  const plain = Object.hasOwn(PLAIN, name) ? PLAIN[name] : undefined;
  return plain && { at: args, ...plain };
}

const PLAIN: Readonly<Record<string, Pick<AskedOfOracle, 'answer' | 'inPlace'>>> = {
  proj: { inPlace: true, answer: ({ oracle }, out, at) => oracle.project(at, out) },
  lmo: { answer: ({ oracle }, out, at) => oracle.linearMinimizer(at, out) },
  steepest: { answer: ({ oracle }, out, at) => oracle.steepest(at, out) },
};

function gradient({ args: [x, coordinate], name, index }: Tree): AskedOfOracle {
  const at = [x];
  if (coordinate)
    return {
      at,
      index: coordinate,
      indexInto: 'coordinates',
      answer: ({ oracle }, out, at, _, i) => oracle.partialGradient(i, at, out),
    };
  if (name === 'l') return { at, answer: ({ oracle, k }, out, at) => oracle.loss(k, at, out) };
  if (index) return { at, index: index[0], answer: ({ oracle }, out, at, _, i) => oracle.component(i, at, out) };
  if (name === 'h' || isOwnFunction(name!))
    return { at, answer: ({ oracle }, out, at) => oracle.functionNamed(name!).gradient(at, out) };
  return { at, isWritten: true, answer: ({ oracle }, out, at) => oracle.gradient(at, out) };
}

/** ∇²f(x)*v and ∇²f(x)^-1*v */
function curvature(matrix: Tree, v: Tree): AskedOfOracle | undefined {
  if (matrix.is === 'hessian') return { at: [v], answer: ({ oracle }, out, at) => oracle.hessian(at, out) };
  const [of] = matrix.args;
  if (matrix.is !== '^' || of.is !== 'hessian') return undefined;
  return { at: [of.args[0], v], answer: ({ oracle }, out, x, g) => oracle.newtonDirection(x, g, out) };
}

function proximal({ args: [step, x] }: Tree): AskedOfOracle {
  const { of, length } = proximalStep(step);
  const { name = '', index } = of;
  const all = { at: [x], inPlace: true, ...(length && { number: length }) };
  if (name === 'h') return { ...all, answer: ({ oracle }, out, at, _, _i, step) => oracle.prox(at, step, out) };
  if (/^[ABT]$/.test(name))
    return {
      ...all,
      answer: ({ oracle }, out, at, _, _i, step) => oracle.operator(name as 'A').resolvent(at, step, out),
    };
  if (index)
    return {
      ...all,
      index: index[0],
      answer: ({ oracle }, out, at, _, i, step) => oracle.componentProx(i, at, step, out),
    };
  if (isOwnFunction(name))
    return {
      ...all,
      answer: ({ oracle, one }, out, at, _, _i, step) =>
        oracle.argmin({ shares: [{ letter: name, by: step }], center: at, pull: one }, out),
    };
  return { ...all, answer: ({ oracle }, out, at, _, _i, step) => oracle.proximalPoint(at, step, out) };
}
