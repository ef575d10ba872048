/** Reads the gradient on a numbered example, `∇f(w_t; z_{i_t})`, as that of a component, `∇f_{i_t}(w_t)`. */

import { type Node, replaceNodes, type StatementNode, ungrouped } from './ast.ts';

/** The example z must be data, and so no variable of the rule. Its index is drawn, or is the usual i_t. */
export function withExamplesAsComponents(statements: readonly StatementNode[]): readonly StatementNode[] {
  const targets = statements.flatMap((line) =>
    'target' in line && line.target.kind === 'name' ? line.target.name : [],
  );
  const drawn = statements.flatMap((line) =>
    line.kind === 'draw' && line.target.kind === 'name' ? line.target.name : [],
  );
  let isChanged = false;
  const rewrite = (node: Node): Node | undefined => {
    if (node.kind !== 'derivative' || node.args.length !== 2 || node.callee.subscripts.length > 0) return undefined;
    const [point, example] = node.args;
    if (example.kind !== 'name' || example.subscripts.length !== 1 || targets.includes(example.name)) return undefined;
    const index = ungrouped(example.subscripts[0]);
    if (index.kind !== 'name' || index.subscripts.length === 0) return undefined;
    if (!drawn.includes(index.name) && (index.name !== 'i' || targets.includes('i'))) return undefined;
    isChanged = true;
    return { ...node, callee: { ...node.callee, subscripts: [index] }, args: [replaceNodes(point, rewrite)] };
  };
  const rewritten = replaceNodes(statements, rewrite);
  return isChanged ? rewritten : statements;
}
