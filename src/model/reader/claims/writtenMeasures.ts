/**
 * Recognizes the measures of generalization in the notation of their displays. No formula can define its symbols x', R
 * and x^{(i)}, since they belong to another training set or to the population:
 *
 *     E[‖x_T - x'_T‖] <= 2*G*eta*T/n     becomes     E[argStability_{T}] <= 2*G*eta*T/n
 *
 * A theorem that has such a symbol of its own keeps it.
 */

import { flattened, nodesOfStatement, scriptsOf } from '../../../language/check/targets.ts';
import { allNodes, bareName, childNodes, type Node, replaceNodes, structureOf } from '../../../language/syntax/ast.ts';
import { isLatex } from '../../../language/syntax/lexer.ts';
import { parseClaim, parseExpression } from '../../../language/syntax/parser.ts';
import { type Source, type Span, spanText } from '../../../language/syntax/source.ts';
import { parseStatements } from '../../../language/syntax/statements.ts';
import type { Rules, TheoremSpec } from '../fields/theoremSpec.ts';
import { namesIn } from '../formulas/nodes.ts';
import { claimNodes, type FormulaSources, formulaSources } from '../methodLines/trees.ts';
import { TRAINING_MEASURES } from '../subjects/libraryQuantities.ts';
import type { FieldName } from '../subjects/subject.ts';

/** A measure as a claim writes it, with the text of its iteration. */
interface WrittenMeasure {
  readonly symbol: string;
  readonly iteration: string;
  readonly node: Node;
}

const INDEXED_ITERATE = 'x^{(i)}';

/** Returns those of x', R and x^{(i)} that some nodes have. */
function foreignSymbols(nodes: readonly Node[]): string[] {
  const names = namesIn(nodes).map(({ name }) => name);
  const isIndexed = nodes.map(scriptsOf).some((use) => use?.head.name === 'x' && use.scripts.length > 1);
  return [...['xprime', 'R'].filter((name) => names.includes(name)), ...(isIndexed ? [INDEXED_ITERATE] : [])];
}

/** Replaces the notation of each measure in the claims by its name. */
export function withNamedMeasures(spec: TheoremSpec<Rules>, at: FieldName): TheoremSpec<Rules> {
  if (!spec.method || (spec.notation?.iterate ?? 'x') !== 'x') return spec;
  const sources = formulaSources(spec, at);
  const found = sources.claims.map((source) => claimNodes(parseClaim(source)).flatMap(measuresIn));
  if (found.flat().length === 0) return spec;
  const own = ownSymbols(spec, sources);
  const isOfMeasure = ({ node }: WrittenMeasure): boolean =>
    !foreignSymbols(allNodes(node)).some((symbol) => own.includes(symbol));
  const texts = sources.claims.map((source, i) => withNames(source, found[i].filter(isOfMeasure)));
  if (spec.claim !== undefined) return { ...spec, claim: texts[0] };
  const claims = Object.entries(spec.claims!).map(([name, fields], i) => [name, { ...fields, claim: texts[i] }]);
  return { ...spec, claims: Object.fromEntries(claims) };
}

function ownSymbols(spec: TheoremSpec<Rules>, { method, where }: FormulaSources): string[] {
  const nodes = flattened([...method, ...where].flatMap(parseStatements)).flatMap(nodesOfStatement);
  const keys = Object.keys({ ...spec.parameters, ...(!Array.isArray(spec.where) && spec.where) });
  return [
    ...foreignSymbols(nodes),
    ...keys.map((key) => key.split(/[(_]/)[0].replace("'", 'prime')),
    ...Object.values(spec.notation ?? {}).map(String),
    // A method of the library may have workers.
    ...(method.length === 0 ? [INDEXED_ITERATE] : []),
  ];
}

function measuresIn(node: Node): WrittenMeasure[] {
  const nodes = allNodes(node);
  if (foreignSymbols(nodes).length === 0) return [];
  const iteration = namesIn(nodes).find(({ name }) => name === 'x')?.subscripts[0];
  const isWritten = ({ latex, symbol }: (typeof TRAINING_MEASURES)[number]): boolean => {
    const pattern = parseExpression({ text: `$${latex}$`, where: symbol });
    const atIteration = replaceNodes(pattern, (part) => (bareName(part) === 'k' ? iteration : undefined));
    return structureOf(atIteration) === structureOf(node);
  };
  const measure = iteration && TRAINING_MEASURES.find(isWritten);
  return measure
    ? [{ symbol: measure.symbol, iteration: spanText(iteration.span), node }]
    : childNodes(node).flatMap(measuresIn);
}

function withNames({ text }: Source, measures: readonly WrittenMeasure[]): string {
  const spanOf = ({ node }: WrittenMeasure): Span => node.span;
  return measures
    .toSorted((a, b) => spanOf(b).from - spanOf(a).from)
    .reduce((rest, measure) => {
      const name = isLatex(text) ? `\\mathrm{${measure.symbol}}` : measure.symbol;
      return `${rest.slice(0, spanOf(measure).from)} ${name}_{${measure.iteration}}${rest.slice(spanOf(measure).to)}`;
    }, text);
}
