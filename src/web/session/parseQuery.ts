/** Sorts a question that was typed or pasted into the page's search box into the parts of a theorem. */

import { BoundlabError } from '../../common/errors.js';
import { operandNodes, scriptsOf, targetNodes } from '../../language/check/targets.js';
import { allNodes, type Node, type StatementNode } from '../../language/syntax/ast.js';
import { parseStatements } from '../../language/syntax/statements.js';
import type { TheoremJson } from '../../theorem/json.js';

/** The symbol before a class of functions, as in β-smooth. */
const CONSTANT = String.raw`(?:(\\[A-Za-z]+|(?<!\p{L})\p{L}|\b[A-Za-z]+(?=-))[- ])?`;

/** The words for each class of functions, its assumption, and its usual constant. "convex" comes after the phrases that contain it. */
const CLASSES: readonly (readonly [phrase: string, assumption: string, constant?: string])[] = [
  [`${CONSTANT}strongly[- ]convex`, 'strongly-convex', 'mu'],
  [`${CONSTANT}weakly[- ]convex`, 'weakly-convex', 'rho'],
  ['convex', 'convex'],
  [String.raw`${CONSTANT}smooth(?:\((\w+)\))?`, 'smooth', 'L'],
  [`${CONSTANT}Lipschitz`, 'lipschitz', 'G'],
  [String.raw`(?:PL|Polyak[\- –]+[ŁL]ojasiewicz)(?: (?:inequality|condition))?(?: with (\\?mu|μ))?`, 'pl', 'mu'],
  ['quadratic', 'quadratic'],
];
const KNOWN_CLASSES = 'The classes are convex, L-smooth, μ-strongly convex, G-Lipschitz, PL and quadratic.';
const FILLERS =
  /\b(?:let|be|an?|the|f|is|are|and|with|that|for|any|every|function|functions|where|then|satisfies|satisfying|satisfy|has|have|suppose|assume|minimizer|steps?)\b/gi;

const INEQUALITY = /<=|>=|≤|≥|\\leq?(?![a-z])|\\geq?(?![a-z])/;

const isFormula = (line: string): boolean => /[=<>∈]|\\in\b/.test(line) || INEQUALITY.test(line);

/** Tests whether a text is a question about a method, as opposed to keywords or a single formula. */
export const isQuery = (text: string): boolean =>
  INEQUALITY.test(text) && /∇|\\nabla|grad|x\s*\+\s*=|x_\{?k\s*\+\s*1/.test(text);

/**
 * The last inequality about the run is the claim. An equation belongs to the method if it has a gradient or a
 * mark, or uses the result of such an equation. The other formulas are hypotheses.
 *
 * @throws {@link BoundlabError} if a part is missing or cannot be read.
 */
export function parseQuery(text: string): TheoremJson {
  const lines = linesOf(text);
  const formulas = lines.filter(isFormula).map((line) => {
    const statements = parseStatements({ text: line, where: 'question' });
    return {
      line,
      nodes: statements.flatMap(nodesOf),
      target: statements.find((one) => one.kind === 'assign')?.target,
    };
  });
  const isStep = (node: Node): boolean =>
    node.kind === 'derivative' || (node.kind === 'name' && (node.mark === '+' || node.mark === '-'));
  const variables = formulas.flatMap(({ target, nodes }) =>
    target && nodes.some(isStep) ? (scriptsOf(target)?.head.name ?? []) : [],
  );
  const usesVariable = (node: Node): boolean => node.kind === 'name' && variables.includes(node.name);
  const method = formulas.filter(
    ({ target, nodes }) =>
      target && nodes.some(usesVariable) && !nodes.some((node) => 'mark' in node && node.mark === '*'),
  );
  const inequalities = formulas.filter(({ target }) => !target);
  const isOfRun = (node: Node): boolean => usesVariable(node) || node.kind === 'placeholder';
  const claim = inequalities.findLast(({ nodes }) => nodes.some(isOfRun)) ?? inequalities.at(-1);
  if (method.length === 0) reject('the query has no update rule', 'Write one, such as x+ = x - 1/L*∇f(x).');
  if (!claim) return reject('the query has no claim', 'Write f(x) - f* <= ?.');
  return {
    assumes: classesIn(lines.filter((line) => !isFormula(line)).join(' ')),
    method: method.map(({ line }) => line).join('\n'),
    where: formulas.filter((one) => one !== claim && !method.includes(one)).map(({ line }) => line),
    claim: claim.line,
  };
}

const nodesOf = (statement: StatementNode): Node[] =>
  [...targetNodes(statement), ...operandNodes(statement)].flatMap((node) => allNodes(node));

const reject = (problem: string, advice: string): never => {
  throw new BoundlabError({ where: 'question', problem, advice });
};

/** Returns the lines of plain text. Of LaTeX it returns the formulas, and all the words around them as one more line. */
function linesOf(text: string): string[] {
  const pieces = text.replaceAll(/\\[[\]()]|\$\$/g, '$').split('$');
  const isMath = (piece: string, i: number): boolean => i % 2 === 1 && isFormula(piece);
  const lines =
    pieces.length > 1
      ? [...pieces.filter(isMath), pieces.filter((piece, i) => !isMath(piece, i)).join('')]
      : text.split(/\n|(?<!\\);/);
  return lines
    .map((line) => line.replace(/^\s*(?:let|then|and|with|where)\s+(?=\S+\s*=)|\.\s*$/gi, '').trim())
    .filter(Boolean);
}

/** Returns the assumptions that some words name. The default is convex and smooth. */
function classesIn(description: string): string[] {
  let left = description;
  const found = CLASSES.flatMap(([source, assumption, usual]) => {
    const [match, ...symbols] = new RegExp(source, 'iu').exec(left) ?? [];
    if (!match) return [];
    left = left.replace(match, ' ');
    const constant = symbols.find((symbol) => symbol && !/^[af]$/i.test(symbol));
    return usual ? `${assumption}(${constant ?? usual})` : assumption;
  });
  const [unknown] = left.replaceAll(FILLERS, ' ').match(/[\p{L}-]{3,}/u) ?? [];
  if (unknown) reject(`unknown function class “${unknown}”`, KNOWN_CLASSES);
  return found.length > 0 ? found : ['convex', 'smooth(L)'];
}
