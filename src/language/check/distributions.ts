/** Checks a random draw, or the set from which an arbitrary value is taken. */

import { reference, SCALAR } from '../ir/build.ts';
import { DISTRIBUTIONS, type Domain, distributionNamed, drawsVector, signatureOf } from '../ir/distributions.ts';
import type { Expr, ExprOf, Type } from '../ir/nodes.ts';
import { isScalar, isVariable } from '../ir/traverse.ts';
import { allNodes, childNodes, type DistributionNode, type Node, nameNode, replaceNodes } from '../syntax/ast.ts';
import { fail, spanText } from '../syntax/source.ts';
import { describeType, expectScalar, isColumn, typeOfSizes } from './operators.ts';
import { isSize } from './references.ts';
import type { Scope } from './scope.ts';

type Named = Extract<DistributionNode, { kind: 'named' }>;
type Draw = Pick<ExprOf<'draw'>, 'distribution' | 'args' | 'type'>;

/** @param defaultType - The type of a draw from `normal` or `sphere` without parameters and sizes. */
export function checkDistribution(node: DistributionNode, scope: Scope, defaultType?: Type): Expr {
  const { span, arbitrary } = node;
  const sizes = node.sizes.map((size) => checkSize(size, scope));
  const type = typeOfSizes(sizes, span);
  const draw = (details: Draw): Expr => ({ op: 'draw', ...details, ...(arbitrary && { arbitrary }), span });
  if (node.kind === 'named') {
    const named = defaultType && sizes.length > 0 ? withoutStandardParameters(node) : node;
    return draw(checkNamed(named, scope, type, sizes.length === 0 && drawsVector(node.name) ? defaultType : type));
  }
  const first = scope.check(node.first);
  const last = scope.check(node.last);
  const integers = (ends: readonly Expr[]): Expr => draw({ distribution: 'integers', args: ends, type });
  // {x_1, ..., x_T} is an iterate at a random iteration.
  const isOfIterates = first.op === 'variable' && isVariable(last, first.variable) && first.variable.role === 'state';
  if (isOfIterates && first.args.length === 1)
    return reference(first.variable, [integers([first.args[0], last.args[0]])], span);
  return integers([first, last].map(expectScalar));
}

/** An update rule draws vectors only from a standard distribution, which N(0, 1)^d and U(0, 1)^d are. */
function withoutStandardParameters(node: Named): Named {
  const parameters = node.args.map((arg) => (arg.kind === 'number' && arg.subscripts.length === 0 ? arg.digits : ''));
  const isStandard = ['normal', 'uniform'].includes(distributionNamed(node.name) ?? '') && parameters.join() === '0,1';
  return isStandard ? { ...node, args: [] } : node;
}

function checkSize(node: Node, scope: Scope): Expr {
  const size = scope.check(node);
  return isSize(size)
    ? size
    : fail(size.span, 'this is not a size', "A size is a positive integer, or a parameter such as n: '1..4'.");
}

function checkNamed(node: Named, scope: Scope, type: Type, standardType = type): Draw {
  const { name, span } = node;
  const numbers = (): Expr[] => node.args.map((arg) => expectScalar(scope.check(arg)));
  if (name === 'values') return { distribution: name, args: numbers(), type };
  const distribution = distributionNamed(name);
  if (!distribution && node.arbitrary) return { distribution: name as Domain, args: numbers(), type };
  // In `i ~ p`, the vector p has the probabilities.
  if (!distribution && node.args.length === 0 && scope.value(name))
    return checkNamed({ ...node, name: 'categorical', args: [nameNode(name, span)] }, scope, type);
  if (!distribution)
    return fail(
      span,
      `"${name}" is not a distribution`,
      `Write 1..n or one of ${Object.keys(DISTRIBUTIONS).join(', ')}.`,
    );
  if (distribution === 'permutation' && node.args.length === 0 && node.sizes.length === 1)
    return checkNamed({ ...node, args: node.sizes, sizes: [] }, scope, SCALAR);
  const { parameters, hasStandard, lengthAt } = signatureOf(distribution);
  if (node.args.length !== parameters.length && !(hasStandard && node.args.length === 0))
    fail(
      span,
      `${distribution} takes ${parameters.length} parameter${parameters.length === 1 ? '' : 's'}`,
      `Write ${distribution}${parameters.length > 0 ? `(${parameters.join(', ')})` : ''}.`,
    );
  if (lengthAt !== undefined) {
    if (node.sizes.length > 0) fail(span, `a ${distribution} takes no size`, 'Give the variable another index.');
    return { distribution, args: numbers(), type: { kind: 'vector', size: checkSize(node.args[lengthAt], scope) } };
  }
  if (distribution === 'sphere' && standardType.kind !== 'vector')
    fail(span, 'a point of the sphere needs one size', 'Write sphere^d.');
  if (node.args.length === 0) return { distribution, args: [], type: standardType };
  if (distribution === 'normal') return checkNormal(node, scope, type);
  if (distribution !== 'categorical') return { distribution, args: numbers(), type };
  const probabilities = scope.check(node.args[0]);
  if (!isColumn(probabilities))
    fail(span, `the probabilities must be a vector, but they are ${describeType(probabilities.type)}`);
  return { distribution, args: [probabilities], type };
}

/** A vector as the mean, or a multiple of the identity as the variance, makes the draw a vector. */
function checkNormal({ args, sizes, span }: Named, scope: Scope, type: Type): Draw {
  // `N(0, I_d)` is `N(0, I)^d`.
  const identity = allNodes(args[1]).find((node) => node.kind === 'name' && node.name === 'I' && node.subscripts[0]);
  const withoutSize = replaceNodes(args, (node) => (node === identity ? nameNode('I', node.span) : undefined));
  const [mean, variance] = withoutSize.map((arg) => scope.check(arg));
  const written =
    identity &&
    typeOfSizes(
      childNodes(identity).map((size) => checkSize(size, scope)),
      span,
    );
  if (!isScalar(variance) && variance.type.kind !== 'identity')
    fail(
      variance.span,
      `the variance "${spanText(variance.span)}" must be a number or a multiple of I`,
      'For a covariance matrix C, multiply a standard normal vector by C^(1/2).',
    );
  const ofParameters = isScalar(mean) ? (isScalar(variance) ? undefined : (written ?? scope.context.point)) : mean.type;
  if (ofParameters ? sizes.length > 0 && !isScalar(mean) : sizes.length === 0 && !isScalar(variance))
    fail(span, 'the size of this vector is not clear', 'Write normal(0, s^2)^d, or give a vector as the mean.');
  return { distribution: 'normal', args: [mean, variance], type: sizes.length > 0 ? type : (ofParameters ?? type) };
}
