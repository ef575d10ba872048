/** Turns each `?` in the lines of a method into a parameter, whose best value `ask` then finds. */

import { flattened, operandNodes, targetNodes } from '../language/check/targets.js';
import type { Node } from '../language/syntax/ast.js';
import { allNodes } from '../language/syntax/ast.js';
import { fail, spanText } from '../language/syntax/source.js';
import { parseStatements } from '../language/syntax/statements.js';
import type { MethodText } from '../simulation/method.js';
import type { Rules } from './theoremSpec.js';

/** The names for a step size, and for any other parameter. */
const STEP_SIZES = ['eta', 'alpha', 'gamma', 'tau'];
const OTHERS = ['beta', 'theta', 'lambda', 'omega'];

const isGradient = (node: Node | undefined): boolean =>
  node?.kind === 'derivative' ||
  (node?.kind === 'call' ? node.callee.name : node?.kind === 'name' && node.name) === 'g';

/**
 * Names the placeholders of a method.
 *
 * @example
 * namePlaceholders('x+ = x - ?_k*∇f(x)'); // { method: 'x+ = x - eta*∇f(x)', parameters: { eta: '?_k' } }
 */
export function namePlaceholders<M extends MethodText | undefined>(
  method: M,
  parameters: Rules = {},
): { readonly method: M; readonly parameters: Rules } {
  const lines = typeof method === 'string' || Array.isArray(method) ? ([method].flat() as string[]) : [];
  if (!lines.some((line) => line.includes('?'))) return { method, parameters };
  const nodesByLine = lines.map((text) =>
    flattened(parseStatements({ text, where: 'method' }))
      .flatMap((statement) => [...targetNodes(statement), ...operandNodes(statement)])
      .flatMap((node) => allNodes(node)),
  );
  const nodes = nodesByLine.flat();
  const usedNames = new Set([
    ...Object.keys(parameters),
    ...nodes.flatMap((node) => (node.kind === 'name' ? node.name : 'callee' in node ? node.callee.name : [])),
  ]);
  const stepSizes = nodes.flatMap((node) =>
    node.kind === 'product' ? node.factors.filter((_, i) => isGradient(node.factors[i + 1]?.operand)) : [],
  );
  const unknowns: Record<string, string> = {};
  const named = lines.map((line, i) => {
    const placeholders = nodesByLine[i].filter((node) => node.kind === 'placeholder');
    let [text, position] = ['', 0];
    for (const node of new Set(placeholders.toSorted((a, b) => a.span.from - b.span.from))) {
      const candidates = stepSizes.some(({ operand }) => operand === node)
        ? [...STEP_SIZES, ...OTHERS]
        : [...OTHERS, ...STEP_SIZES];
      const name =
        candidates.find((one) => !usedNames.has(one)) ??
        fail(node.span, 'the method has too many placeholders', "Name them, as in parameters: { a: '?' }.");
      usedNames.add(name);
      unknowns[name] = spanText(node.span);
      // A space keeps the name apart from an adjacent factor, as in `2?x`.
      const [before, after] = [line[node.span.from - 1], line[node.span.to]].map((next = '') =>
        /\w/.test(next) ? ' ' : '',
      );
      text += `${line.slice(position, node.span.from)}${before}${name}${after}`;
      position = node.span.to;
    }
    return text + line.slice(position);
  });
  return { method: (typeof method === 'string' ? named[0] : named) as M, parameters: { ...parameters, ...unknowns } };
}
