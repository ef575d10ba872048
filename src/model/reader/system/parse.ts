/** Brings a theorem about a system of indexed equations to the form in which its hypotheses are sorted. */

import { DEFAULT_NOTATION } from '../../../language/check/prelude.ts';
import { SAMPLE_ORACLE } from '../../../language/check/samples.ts';
import { bareName, type Node } from '../../../language/syntax/ast.ts';
import { fail, wholeSpan } from '../../../language/syntax/source.ts';
import { symbolsOfShape } from '../../problems/oracles/matrixShapes.ts';
import { withComponentConstants } from '../assumptions/componentConstants.ts';
import { splitAssumptions } from '../assumptions/splitAssumptions.ts';
import type { Rules, TheoremSpec } from '../fields/theoremSpec.ts';
import { claimNodes } from '../formulas/fieldTexts.ts';
import { callNode, fixedIndex, nodesIn } from '../formulas/nodes.ts';
import { numeral, type Relation, sidesOf, statementOf } from '../formulas/relations.ts';
import { symbolsIn } from '../formulas/scalars.ts';
import { isMatrixDeclaration } from '../methodLines/matrixShape.ts';
import { constantsOf, type ParsedTheorem } from '../sorting/parse.ts';
import { knownRoles, type Statement as TheoremStatement } from '../statement/statement.ts';
import type { FieldName } from '../subjects/subject.ts';
import { isOfNetwork, numberRecursionOf } from './needsSystem.ts';
import { isOwnDeclaration } from './shape.ts';
import type { ParsedSystem } from './sorted.ts';
import { type StandardForm, toStandardForm } from './standardForm.ts';
import { SystemText, targetOf } from './text.ts';

/**
 * @param feature - What makes the method a system.
 * @param supplied - The symbols of the problem that the relations restrict.
 * @param mayBeOfMatrices - Whether a declared matrix may be the shape of the points.
 * @throws {@link FormulaError} if a formula has no meaning.
 */
export function parseSystem(
  statement: TheoremStatement,
  feature: string,
  supplied: readonly string[],
  mayBeOfMatrices = true,
): ParsedSystem {
  const { spec, at } = statement;
  const text = new SystemText(statement, supplied);
  const { named: written, writtenOut } = splitAssumptions(statement, nodesIn(text.lines));
  const ofAssumes = writtenOut.flatMap((source) => statement.relationsOf(source)).flatMap(withEigenvalues);
  const isOfMatrices = mayBeOfMatrices && [...text.entries, ...ofAssumes].some(isMatrixDeclaration);
  const { named, relations: entries } = withComponentConstants(written, text.entries);
  text.entries = entries.flatMap(withEigenvalues);
  // Without a function, an assumption is a hypothesis like those under `where`.
  const isAboutNumbers = numberRecursionOf(statement) !== undefined;
  const moved = isAboutNumbers ? ofAssumes : ofAssumes.filter(isOwnDeclaration);
  const assumed = ofAssumes.filter((relation) => !moved.includes(relation));
  text.entries = [...moved, ...text.entries];
  const listed = named.map(({ assumption }) => assumption);
  const hasNetwork = listed.some(isOfNetwork);
  for (const name of [...Object.keys(spec.parameters ?? {}), ...listed.flatMap(constantsOf), ...supplied])
    text.numbers.add(name);
  const form = toStandardForm(text, {
    notation: knownRoles(statement),
    assumptions: listed,
    assumed,
    hasNetwork,
    isAboutNumbers,
  });
  if (isOfMatrices && !form.shape) return parseSystem(statement, feature, supplied, false);
  return { parsed: parsedTheorem(spec, at, text, form, { named, assumed }), feature, text, form, hasNetwork };
}

/**
 * Reads `A ⪯ B` with the mixing matrix as a limit on the smallest eigenvalue of B - A. Every mixing matrix has W ⪯ I.
 */
function withEigenvalues(relation: Relation): Relation[] {
  if (relation.kind !== 'inequality' || !relation.isSemidefinite || !sidesOf(relation).flatMap(symbolsIn).includes('W'))
    return [relation];
  const { left, right, span } = relation;
  if (bareName(left) === 'W' && bareName(right) === 'I') return [];
  const number = [left, right].find(
    (side) => fixedIndex(side) !== 0 && !symbolsIn(side).some((name) => name === 'W' || name === 'I'),
  );
  if (number) fail(number.span, 'this is not a matrix', 'Write a multiple of I.');
  const difference: Node =
    fixedIndex(left) === 0
      ? right
      : { kind: 'binary', operator: '-', left: right, right: { kind: 'group', operand: left, span }, span };
  return [
    {
      kind: 'inequality',
      left: numeral(0, span),
      right: callNode('lambdaMin', [difference], span),
      isStrict: false,
      span,
    },
  ];
}

function parsedTheorem(
  spec: TheoremSpec<Rules>,
  at: FieldName,
  text: SystemText,
  form: StandardForm,
  { named, assumed }: { named: ParsedTheorem['named']; assumed: readonly Relation[] },
): ParsedTheorem {
  const { notation, properties } = form;
  const texts = [spec.method ?? []].flat() as string[];
  const ofMethod = text.lines.filter(({ isOfMethod }) => isOfMethod);
  const nodes = nodesIn(ofMethod);
  const samples = text.nodes.flatMap((node) =>
    node.kind === 'call' && node.callee.name === SAMPLE_ORACLE ? node : [],
  );
  const assumptions = [...named.map(({ assumption }) => assumption), ...properties];
  const parameters = spec.parameters ?? {};
  return {
    subject: 'method',
    shape: form.shape,
    lines: { statements: [], texts, nodes, span: wholeSpan({ text: texts.join('; '), where: at('method') }) },
    samples: {
      sampling: form.isSampled ? 'argument' : undefined,
      isOfComponents: samples.some(({ args }) => args.length > 1),
      // An assumption can name the stochastic gradient of the method, if it has only one.
      ...(samples.length > 0 && { statements: ofMethod.map(statementOf) }),
    },
    assumptions,
    named,
    relations: [...assumed, ...text.entries.filter((entry) => !text.isLine(entry))],
    whereField: at('where'),
    parameters,
    definitions: {},
    claims: text.claims.flatMap(({ tree }) => claimNodes(tree)),
    formulas: text.entries.flatMap(sidesOf),
    declared: [
      ...Object.keys(parameters),
      ...text.lines.map((line) => targetOf(line)!.name),
      ...assumptions.flatMap(constantsOf),
      notation.count,
      form.nodes ?? [],
      symbolsOfShape(form.shape),
      form.starts.point ?? [],
    ].flat(),
    functions: [],
    variables: new Set(form.variables),
    comparators: [],
    initialParameters: form.initialParameters,
    notation: { ...notation, count: undefined },
    roles: { ...DEFAULT_NOTATION, ...notation },
    isFirstGuessed: form.isFirstGuessed,
    defaults: form.defaults,
    parsedClaims: text.claims,
    parseClaim: text.parseClaim,
  };
}
