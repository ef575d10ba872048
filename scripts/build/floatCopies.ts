/**
 * Gives float64 its own copy of the code that is written for any arithmetic `A`.
 *
 * V8 records at each call which functions it has met. If `A.mul` has met float64, 60 digits, moments and derivatives,
 * it stays a call with boxed numbers, which costs twenty times as much as the product. So this plugin rewrites
 *
 *     function dot(A, x, y) { BODY }      as      function dot(A, x, y) { if (A === float64) { BODY; return; } BODY }
 *
 * The copy meets only float64, and V8 inlines its operations. Both branches are the same text, so the results and the
 * counted work cannot change. The copy is one line, which keeps the line numbers of the source maps.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from '@babel/parser';
import type { Plugin } from 'esbuild';

/** The fields of Babel's nodes that are read here. Each node has only some of them. */
interface Node {
  readonly type: string;
  readonly kind: string;
  readonly name: string;
  readonly start: number;
  readonly end: number;
  readonly id: Node;
  readonly value: Node & { readonly raw: string };
  readonly params: readonly Node[];
  readonly properties: readonly Node[];
  readonly declarations: readonly Node[];
  readonly body: Omit<Node, 'body'> & { readonly body: readonly Node[] };
}

const ARITHMETIC = join(import.meta.dirname, '..', '..', 'src', 'numerics', 'arithmetic.ts');
/** The folders whose code runs for each test case. */
const HOT = /[\\/](scenarios|src[\\/](numerics|language[\\/]ir|model[\\/](problems|simulation)))[\\/].*\.ts$/;
const COMPUTES = /\bA\.(add|sub|mul|div|pow|sqrt|exp|log|compare)\b/;

const isFunction = ({ type, kind }: Node): boolean =>
  /Function(Expression|Declaration)$|Method$/.test(type) && kind !== 'constructor';

const childrenOf = (node: Node): Node[] =>
  Object.entries(node)
    .flatMap(([key, value]) => (key.endsWith('Comments') ? [] : value))
    .filter((child) => typeof child?.type === 'string');

const contains = (node: Node, test: (part: Node) => boolean): boolean =>
  test(node) || childrenOf(node).some((child) => contains(child, test));

const bindsA = (pattern: Node): boolean =>
  pattern.name === 'A' ||
  (pattern.type === 'ObjectPattern' && pattern.properties.some(({ value }) => value?.name === 'A'));

const declaresA = ({ kind, declarations }: Node): boolean =>
  kind === 'const' && declarations.some(({ id }) => bindsA(id));

/** Returns the range of a function in which `A` is known, if it has one. */
function rangeWithA({ params, body }: Node): { isBlock: boolean; from: number; to: number } | undefined {
  const isBlock = body.type === 'BlockStatement';
  if (params.some(bindsA)) return { isBlock, from: body.start + Number(isBlock), to: body.end - Number(isBlock) };
  const at = isBlock ? body.body.findIndex(declaresA) : -1;
  // An earlier function could refer to a later constant, which the copy would not set.
  if (at < 0 || body.body.slice(0, at).some((statement) => contains(statement, isFunction))) return undefined;
  return { isBlock, from: body.body[at].end, to: body.end - 1 };
}

/** Returns the source with its copies, or undefined if it needs none. */
export function withFloatCopies(source: string): string | undefined {
  const { program, comments } = parse(source, { sourceType: 'module', plugins: ['typescript'] });
  let code = source;
  for (const { start, end } of comments ?? [])
    code = code.slice(0, start) + ' '.repeat(end! - start!) + code.slice(end);
  const insertions: [at: number, text: string][] = [];
  const visit = (node: Node): void => {
    const range = isFunction(node) && rangeWithA(node);
    const text = range && code.slice(range.from, range.to);
    const isOneLine = (): boolean =>
      !contains(node, ({ type, value }) => type === 'TemplateElement' && value.raw.includes('\n'));
    if (!range || !text || !COMPUTES.test(text) || !isOneLine()) {
      childrenOf(node).forEach(visit);
      return;
    }
    const copy = text.replaceAll(/\s*\n\s*/g, ' ');
    if (range.isBlock) insertions.push([range.from, ` if (A === $float64) { ${copy}; return; } `]);
    else insertions.push([range.from, `(A === $float64 ? (${copy}) : (`], [range.to, '))']);
  };
  visit(program as unknown as Node);
  if (insertions.length === 0) return undefined;
  const inserted = insertions.reduceRight((all, [at, text]) => all.slice(0, at) + text + all.slice(at), source);
  return `${inserted}\nimport { float64 as $float64 } from ${JSON.stringify(ARITHMETIC)};\n`;
}

export const floatCopies: Plugin = {
  name: 'float-copies',
  setup(plugin) {
    plugin.onLoad({ filter: HOT, namespace: 'file' }, ({ path }) => {
      const source = readFileSync(path, 'utf8');
      const contents = path !== ARITHMETIC && COMPUTES.test(source) && withFloatCopies(source);
      return contents ? { contents, loader: 'ts' } : undefined;
    });
  },
};
