/** Moves the factor of a noise that changes into the method. `assumptions/noiseSequences.ts` explains why. */

import { NOISE_SCALE } from '../../../language/check/samples.ts';
import { explicitRule, isNoisyGradient } from '../../../language/check/shorthands.ts';
import { flattened, offsetOf, operandNodes, scriptsOf } from '../../../language/check/targets.ts';
import { allNodes, type Node, type StatementNode } from '../../../language/syntax/ast.ts';
import { fail } from '../../../language/syntax/source.ts';
import { callNode, nodesIn } from '../formulas/nodes.ts';
import type { Relation } from '../formulas/relations.ts';
import { linesOf } from '../methodLines/trees.ts';
import type { ParsedTheorem } from '../sorting/parse.ts';
import { mayBeNoise, type Property } from './assumptions.ts';

/** These hold for a multiple of the noise if they hold for the noise. */
const SCALE_FREE = ['unbiased', 'symmetric-noise'];

const isSample = (node: Node): boolean => isNoisyGradient(node) || (node.kind === 'derivative' && node.args.length > 1);

/**
 * @param hypotheses - Those that are no assumptions.
 * @throws {@link FormulaError} if the scaled method would be another theorem.
 */
export function withScaledNoise(
  parsed: ParsedTheorem,
  assumptions: readonly (Property | string)[],
  hypotheses: readonly Relation[],
  isSystem: boolean,
): { parsed: ParsedTheorem; assumptions: readonly (Property | string)[] } {
  const scaled = assumptions.filter((it) => typeof it !== 'string').find(({ noiseScale }) => noiseScale);
  if (!scaled) return { parsed, assumptions };
  const { noiseScale, ...constant } = scaled;
  const { factor, isOfCall } = noiseScale!;
  const { lines, roles, declared } = parsed;
  const refuse = (reason: string, advice?: string): never =>
    fail(factor.span, `the size of the noise cannot depend on the iteration ${reason}`, advice);

  if (isSystem || lines.statements.length === 0)
    refuse(
      'unless the method is an update rule that the theorem writes',
      'Scale the noise in the method, as in x+ = x - eta*(∇f(x) + (g(x) - ∇f(x))/(k + 1)).',
    );
  const isAboutNoise = (other: Property | string): boolean =>
    typeof other === 'string' ? /\b[gd]\(/.test(other) : mayBeNoise(other) && !SCALE_FREE.includes(other.name);
  const ofClaims = parsed.parsedClaims.some(({ name, spec }) => name !== undefined && spec.assumes);
  if (ofClaims || assumptions.some((other) => other !== scaled && isAboutNoise(other)))
    refuse('next to another bound on the noise, or an assumption of a single claim', 'Keep one bound, and unbiased.');
  if ([...parsed.claims.flatMap((claim) => allNodes(claim)), ...nodesIn(hypotheses)].some(isSample))
    refuse('if a claim draws a gradient of its own', 'Name the gradient in the method, as in g_k = ∇f(x_k, ξ_k).');

  const explicit = explicitRule(lines.statements, { counter: roles.counter, numbers: declared, hasNoise: true });
  if (explicit.isOfComponents || explicit.sampling === 'component') refuse('if the method samples components');
  const points = flattened(explicit.statements)
    .flatMap(operandNodes)
    .flatMap((node) => allNodes(node))
    .flatMap((node) => (isNoisyGradient(node) ? allNodes(node.args[0]) : []));
  const offsets = points.flatMap((node) => scriptsOf(node)?.scripts ?? []).flatMap((index) => offsetOf(index) ?? []);
  const isShifted = offsets.some(({ symbol, offset }) => symbol === roles.counter && offset !== 0);
  if (isShifted && !isOfCall)
    refuse(
      'if it is not clear which iteration a gradient belongs to',
      'Write the assumption with the gradient of the method, as in E|g_t - ∇f(x_{t-1})|^2 <= sigma_t^2.',
    );

  const { span } = factor;
  const line: StatementNode = { kind: 'suppose', condition: callNode(NOISE_SCALE, [factor], span), span };
  return {
    parsed: { ...parsed, lines: linesOf({ ...lines, statements: [...lines.statements, line] }) },
    assumptions: assumptions.map((other) => (other === scaled ? constant : other)),
  };
}
