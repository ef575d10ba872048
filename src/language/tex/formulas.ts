/** Extracts the formulas of a statement or an algorithm. The only words that are read are those of a uniform draw. */

import { BoundlabError } from '../../common/errors.js';
import type { Block } from './document.js';
import type { Macros } from './macros.js';
import {
  childrenOf,
  environmentOf,
  isFormula,
  isMacro,
  sourceOf,
  splitDisplay,
  type TexNode,
  takeArguments,
} from './nodes.js';

export interface Formula {
  /** LaTeX between dollars, without the paper's macros. */
  readonly text: string;
  readonly isDisplayed: boolean;
}

/** Commands that relate two things. A formula without one only mentions a symbol. */
export const RELATIONS =
  `le leq leqslant leqq ge geq geqslant geqq ne neq lt gt in notin ni sim simeq approx asymp propto equiv doteq
  triangleq coloneqq coloneq eqqcolon gets leftarrow longleftarrow lesssim gtrsim ll gg prec succ preceq succeq preccurlyeq
  succcurlyeq iff implies Rightarrow perp to rightarrow longrightarrow xrightarrow downarrow uparrow searrow nearrow`.split(
    /\s+/,
  );

function hasRelation(nodes: readonly TexNode[]): boolean {
  // `f: X → Y` says what kind of thing f is.
  const isSignature =
    nodes.some((node) => isMacro(node, 'to', 'rightarrow', 'mapsto')) &&
    /^[^=]*(:|\\colon)[^=]*$/.test(sourceOf(nodes));
  const isScript = (i: number): boolean => ['_', '^'].includes(sourceOf(nodes.slice(i - 1, i)).slice(-1));
  return (
    !isSignature &&
    nodes.some((node, i) =>
      node.type === 'string'
        ? /[<=>≤≥∈]/.test(node.content)
        : isMacro(node, ...RELATIONS) || (!isScript(i) && hasRelation(childrenOf(node))),
    )
  );
}

export const mathText = (nodes: readonly TexNode[]): string => `$${sourceOf(nodes).trim()}$`;

const isAside = (nodes: readonly TexNode[], i: number): boolean =>
  nodes[i].type === 'group' && isMacro(nodes[i - 1], 'footnote', 'caption', 'Comment', 'COMMENT', 'tcp', 'tcc');

/** Returns the formulas in some text that state something. */
export function formulasIn(nodes: readonly TexNode[], macros: Macros, where: string): Formula[] {
  return nodes.flatMap((node, i): Formula[] => {
    if (isAside(nodes, i) || environmentOf(node) === 'proof') return [];
    if (!isFormula(node)) return formulasIn(childrenOf(node), macros, where);
    const { math, prose } = splitDisplay(node);
    const content = macros.expand(math, where);
    const own = hasRelation(content) ? [{ text: mathText(content), isDisplayed: node.type !== 'inlinemath' }] : [];
    return [...own, ...formulasIn(prose, macros, where)];
  });
}

/** The lines of an algorithm, and the formulas of its input and output. */
export interface Algorithm {
  readonly lines: readonly string[];
  readonly where: readonly string[];
}

/**
 * Reads an algorithm with one loop, as the packages algorithmic, algpseudocode and algorithm2e write it.
 *
 * @throws {@link BoundlabError} if it has a second loop, a branch, or a nonuniform draw that only words describe.
 */
export function readAlgorithm({ content, file, line }: Block, macros: Macros): Algorithm {
  const at = `${file}:${line}`;
  const reject = (what: string): never => {
    throw new BoundlabError({
      where: at,
      problem: `the algorithm has ${what}`,
      advice: 'Give its update as formulas: % boundlab: method x_{t+1} = ...',
    });
  };
  const texts = (nodes: readonly TexNode[]): string[] => formulasIn(nodes, macros, at).map(({ text }) => text);
  const flattened = (nodes: readonly TexNode[]): TexNode[] =>
    nodes.flatMap((node) => (environmentOf(node)?.startsWith('algorithm') ? flattened(childrenOf(node)) : [node]));
  const commandsIn = (nodes: readonly TexNode[]): string[] =>
    nodes.flatMap((node) =>
      node.type === 'macro' ? node.content.toLowerCase() : isFormula(node) ? [] : commandsIn(childrenOf(node)),
    );
  const nodes = flattened(content);
  const commands = commandsIn(nodes);
  if (commands.some((name) => BRANCHES.includes(name))) reject('a branch');
  if (commands.filter((name) => LOOPS.includes(name)).length !== 1) reject('no loop, or more than one');
  const start = nodes.findIndex((node) => node.type === 'macro' && LOOPS.includes(node.content.toLowerCase()));
  if (start < 0) reject('its loop inside another command');
  const isEnd = (node: TexNode): boolean => node.type === 'macro' && /^end(for|while)$/i.test(node.content);
  const [header, braced] = takeArguments(nodes, start + 1, nodes.some(isEnd) ? 'm' : 'm m');
  const end = braced ? start : nodes.findIndex(isEnd);
  const limits = header.filter(isFormula).map((node) => sourceOf(macros.expand(childrenOf(node), at)));
  const isCounted = commands.some((name) => name === 'for') && limits.length > 0;
  const range = isCounted ? [`$${limits.join(', \\dots, ')}$`] : [];
  const stepText = (step: readonly TexNode[]): string[] =>
    texts(withDraw(step) ?? reject(`a draw whose distribution is in words, "${sourceOf(step).trim()}"`));
  // What precedes the loop is sorted like any other hypothesis, which finds the initial values.
  return {
    lines: [...range, ...splitSteps(braced ?? nodes.slice(start + 1, end)).flatMap(stepText)],
    where: texts([...nodes.slice(0, start), ...nodes.slice(end + 1)]),
  };
}

/** Splits the body of a loop into its steps, without braces and asides. */
function splitSteps(body: readonly TexNode[]): TexNode[][] {
  const unbraced = (nodes: readonly TexNode[]): TexNode[] =>
    nodes.flatMap((node, i) => (isAside(nodes, i) ? [] : node.type === 'group' ? unbraced(node.content) : node));
  const steps: TexNode[][] = [[]];
  for (const node of unbraced(body)) {
    if (node.type === 'parbreak' || isMacro(node, 'State', 'STATE', ';', '\\')) steps.push([]);
    else steps.at(-1)!.push(node);
  }
  return steps;
}

const RANDOM_WORDS = /^(sampl|draw|random|uniform|probabilit|distribut|iid)/;

/** Any other word, as in "without replacement", may change the distribution. */
const UNIFORM_DRAW_WORDS =
  'sample draw pick choose select a an index uniformly at random independently and set compute update'.split(' ');

/**
 * Rewrites "Sample $i \in S$ uniformly at random" to $i \sim S$, because `\in` alone leaves the choice to an adversary.
 * Returns undefined if the words describe any other random choice.
 */
function withDraw(step: readonly TexNode[]): readonly TexNode[] | undefined {
  const prose = sourceOf(step.filter((node) => node.type === 'string' || node.type === 'whitespace'));
  const words: string[] = prose.toLowerCase().match(/\p{L}+/gu) ?? [];
  const math = step.filter(isFormula).flatMap(childrenOf);
  const [member, another] = math.filter((node) => isMacro(node, 'in'));
  const hasDistribution = math.some((node) => isMacro(node, 'sim'));
  if (!member || hasDistribution || !words.some((word) => RANDOM_WORDS.test(word))) return step;
  if (another || !words.includes('uniformly') || words.some((word) => !UNIFORM_DRAW_WORDS.includes(word)))
    return undefined;
  return step.map((node) => {
    const position = childrenOf(node).indexOf(member);
    if (position < 0) return node;
    return { type: 'inlinemath', content: childrenOf(node).with(position, { type: 'macro', content: 'sim' }) };
  });
}

const LOOPS = ['for', 'forall', 'foreach', 'while', 'repeat', 'loop'];
const BRANCHES = ['if', 'eif', 'uif', 'lif', 'else', 'elsif'];
