/** Rejects expressions with an exponent, subscript or argument that the compiler of update rules would not use. */

import { isOwnFunction } from '../../language/check/derivedSymbol.js';
import { functions } from '../../language/check/functions.js';
import { textOf } from '../../language/print/printer.js';
import type { Unread } from '../../language/syntax/syntaxError.js';
import { parts, type Tree } from '../../language/syntax/tree.js';
import { proximalStep } from './nameResolution.js';

/** Oracles that take one subscript: a component, a round, a sample or a worker. */
const INDEXED = new Set(['f', 'l', 'g', 'C', 'd']);
const PROXIMABLE = new Set(['f', 'h', 'A', 'B', 'T']);

/** @throws FormulaError at the first node that has an unsupported part */
export function validateExpression(tree: Tree, reject: Unread): void {
  const { is, args, index = [] } = tree;
  if (is === 'hessian')
    reject('∇²f(x)*v or ∇²f(x)^-1*v', tree, 'Put the product in parentheses, as in eta*(∇²f(x)^-1*∇f(x)).');
  if (is === 'call') validateCall(tree, reject);
  if (is === 'gradient') validateGradient(tree, reject);
  if (is === 'argmin') validateArgmin(tree, reject);
  const point = is === '*' ? hessianPoint(args[0], reject) : undefined;
  for (const part of [...index, ...(point ? [point, args[1]] : args)]) validateExpression(part, reject);
}

/** Returns x if the factor is ∇²f(x) or ∇²f(x)^-1. */
function hessianPoint(factor: Tree, reject: Unread): Tree | undefined {
  const [hessian, exponent] = factor.is === '^' ? factor.args : [factor];
  if (hessian.is !== 'hessian') return undefined;
  if (hessian.name !== 'f' || hessian.index || hessian.args.length > 1)
    reject('the Hessian of f, ∇²f(x)', hessian, 'No other second derivative is available.');
  if (exponent && textOf(exponent) !== '-1')
    reject('the exponent -1 on a Hessian', exponent, 'Write a square as ∇²f(x)*(∇²f(x)*v). Roots are not available.');
  return hessian.args[0];
}

function validateCall(tree: Tree, reject: Unread): void {
  const { name = '', args, index = [] } = tree;
  if (name === 'prox') {
    validateProx(tree, reject);
    return;
  }
  const arity = Object.hasOwn(functions, name) ? functions[name].arity : 1;
  if (arity === 'any' && args.length < 2)
    reject(`at least 2 arguments of ${name}`, tree, 'Write the largest absolute entry of a vector as |v|_inf.');
  if (arity !== 'any' && args.length !== arity)
    reject(
      `${arity} argument${arity === 1 ? '' : 's'} of ${name}`,
      tree,
      `Write ${name}(${arity === 1 ? 'x' : 'a, b'}).`,
    );
  const allowed = INDEXED.has(name) ? 1 : 0;
  if (index.length > allowed)
    reject(allowed ? `at most one subscript on ${name}` : `${name} without a subscript`, tree, subscriptHint(name));
}

const subscriptHint = (name: string): string =>
  name === 'log' ? 'Write log(a)/log(b).' : `Write ${name}${INDEXED.has(name) ? '_i' : ''}(...).`;

function validateProx(tree: Tree, reject: Unread): void {
  const hint = 'Write prox(eta*h, x) for the nonsmooth term h, or prox(eta*f, x) for the objective.';
  if (tree.args.length !== 2) reject('2 arguments of prox', tree, hint);
  const { of, length } = proximalStep(tree.args[0]);
  const { is, name = '', mark, index = [] } = of;
  const isFunction = is === 'name' && !mark && (PROXIMABLE.has(name) || isOwnFunction(name));
  const hasFunctionInStep =
    length && parts(length).some((part) => part.is === 'name' && part.name === 'f' && !part.mark);
  if (!isFunction || hasFunctionInStep || index.length > (name === 'f' ? 1 : 0))
    reject('a step size times the name of one function', tree.args[0], hint);
}

function validateGradient(tree: Tree, reject: Unread): void {
  const { name = '', args, index = [] } = tree;
  if (!['f', 'h', 'l'].includes(name) && !isOwnFunction(name))
    reject('the gradient of f, f_i, h or l', tree, 'The objective is f. Write a stochastic gradient as g(x).');
  const isIndexed = name === 'f' || (name === 'l' && args.length === 1);
  if (index.length + args.length - 1 > Number(isIndexed))
    reject(
      isIndexed ? `at most one subscript on ∇${name}` : `∇${name} without a subscript`,
      tree,
      'Write ∇f_i(x) for component i, ∇_i f(x) for coordinate i, or ∇l(x) for the loss of the current round.',
    );
}

function validateArgmin(tree: Tree, reject: Unread): void {
  const [variable, ...others] = tree.index ?? [];
  if (variable?.is !== 'name' || others.length > 0)
    reject('argmin over one unconstrained variable', tree, 'Write argmin_u (...), or proj(...) for a constraint.');
  const dependsOnVariable = (part: Tree): boolean =>
    parts(part).some(({ is, name }) => is === 'name' && name === variable.name);
  for (const part of parts(tree.args[0]).filter(dependsOnVariable)) {
    const { is, name = '' } = part;
    if (is === 'length' && name) reject('the Euclidean norm in argmin', part, 'Write |u - x|^2.');
    if (is === 'call' && !['f', 'h', 'l'].includes(name) && !isOwnFunction(name))
      reject('a function such as f or h in argmin', part, 'Write argmin_u (h(u) + |u - x|^2/(2*eta)).');
  }
}
