/** Defines measures, the quantities of a run that claims are about. */

import { DefinitionError, FormulaError } from '../../../common/errors.ts';
import { lazyRecord } from '../../../common/lazy.ts';
import { ownValue } from '../../../common/records.ts';
import { anyString, type Check, callable, checkDefinition, code, flag, text } from '../../../common/validateFields.ts';
import { checkMeasure, checkMeasureAlone, isPointName, type VariableKind } from '../../../language/check/measure.ts';
import { splitIndexSuffix } from '../../../language/check/references.ts';
import { UnitInference } from '../../../language/check/unitInference.ts';
import { type Dimension, dimension, showDimension, standardDimensions } from '../../../language/ir/dimension.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { withoutRegularizer } from '../../../language/ir/rewrites.ts';
import { latexOf } from '../../../language/print/latex.ts';
import { latexOfSyntax } from '../../../language/print/latexOfSyntax.ts';
import type { Node } from '../../../language/syntax/ast.ts';
import { allNodes } from '../../../language/syntax/ast.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import type { Source } from '../../../language/syntax/source.ts';
import type { Measure } from '../../definitions/measure.ts';
import { compileQuantity } from '../compile/quantity.ts';
import { roundingError } from '../compile/rounding.ts';

/** A measure that is defined in code. */
export type ProgramMeasure = Omit<
  Measure,
  'is' | 'expression' | 'sameAs' | 'hasValue' | 'startWithRounding' | 'startWithRoundingOnRequest'
>;

const FIELDS: Readonly<Record<keyof ProgramMeasure, Check>> = {
  title: text,
  symbol: (value) => (typeof value === 'string' && /^[A-Za-z]\w*$/.test(value) ? undefined : 'a name for formulas'),
  dimension: text,
  latex: anyString,
  signed: flag,
  training: code,
  start: callable,
};

/** A measure that is defined by a formula. */
export interface FormulaMeasure extends Pick<Measure, 'title' | 'symbol' | 'signed'> {
  /** A formula such as '|x - x*|^2'. It may use x, the variables of the method, and constants. */
  readonly is: string;
  /** Its unit, if that cannot be inferred because the formula uses variables of the method. */
  readonly dimension?: string;
}

const FORMULA_FIELDS: Readonly<Record<keyof FormulaMeasure, Check>> = {
  title: text,
  symbol: FIELDS.symbol,
  is: text,
  signed: flag,
  dimension: text,
};

/**
 * Defines a quantity of a run by a formula. List it in a theorem's `measures`, and use its `symbol` in claims.
 *
 * @experimental
 * @throws {@link BoundlabError} if a field is unknown or the formula cannot be read.
 * @example
 * measure({ title: 'distance from the initial point', symbol: 'traveled', is: '|x - x0|' });
 */
export function measure(definition: FormulaMeasure): Measure;
/** Defines a measure in code. @experimental */
export function measure(definition: ProgramMeasure): Measure;
export function measure(definition: ProgramMeasure | FormulaMeasure): Measure {
  if (!('start' in definition) && 'is' in definition) return fromFormula(definition);
  // If code extends another measure, the formula of that measure no longer applies.
  const {
    is: _text,
    expression: _expression,
    sameAs: _same,
    hasValue: _hasValue,
    startWithRounding: _start,
    startWithRoundingOnRequest: _onRequest,
    ...program
  } = definition as Measure;
  checkDefinition(program, FIELDS, ['title', 'symbol', 'dimension', 'latex', 'start'], 'measure');
  return program;
}

/** Parses the formula lazily, because most measures of a library are only listed. */
function fromFormula(definition: FormulaMeasure): Measure {
  checkDefinition(definition, FORMULA_FIELDS, ['title', 'symbol', 'is'], 'measure');
  const { is, title } = definition;
  const where = `measure ${title}`;
  const text = lazyRecord({ node: () => parseExpression({ text: is, where }) });
  const derived = lazyRecord<Pick<Required<Measure>, 'dimension' | 'latex' | 'start' | 'startWithRounding'>>({
    dimension: () => dimensionOf(text.node, is, where),
    latex: () => measureLatex(text.node),
    start: () => compileForViews({ text: is, where }),
    startWithRounding: () => compileForViews({ text: is, where }, roundingError),
  });
  // Declared fields override derived ones.
  return Object.assign(derived, definition);
}

/** Compiles a text once for each combination of variables that the methods it is used with have. */
function compileForViews(source: Source, rounding?: (expr: Expr, iterate: Variable) => Expr): Measure['start'] {
  const node = parseExpression(source);
  const names = new Set(
    allNodes(node).flatMap((part) =>
      part.kind === 'name' ? [part.name, splitIndexSuffix(part.name)?.base ?? part.name] : [],
    ),
  );
  const candidates = [...names].flatMap((name) => (name === 'x' ? ['x_i'] : [name, `${name}_i`]));
  const compiled = new Map<string, Measure['start']>();
  return (run) => {
    const kinds: Record<string, VariableKind> = {};
    for (const name of candidates) {
      const view = name in run.views ? name : `${name}-`;
      if (view in run.views)
        kinds[view] = name.endsWith('_i') ? 'family' : typeof run.views[view] === 'function' ? 'scalar' : 'vector';
    }
    const key = JSON.stringify(kinds);
    return compiled.getOrInsertComputed(key, () => {
      const { expr, iterate } = checkMeasure(node, kinds);
      return compileQuantity(expr, rounding?.(expr, iterate));
    })(run);
  };
}

/** Returns undefined if the text has a meaning only with the variables of a method. */
function meaningAlone(node: Node): Expr | undefined {
  try {
    return checkMeasureAlone(node).expr;
  } catch (error) {
    if (error instanceof FormulaError) return undefined;
    throw error;
  }
}

/** The gap is f(x) + h(x) - f*. Most problems have no h, so it is not printed. */
function measureLatex(node: Node): string {
  const meaning = meaningAlone(node);
  return meaning
    ? latexOf(withoutRegularizer(meaning))
    : latexOfSyntax(node, { isVector: isPointName, isSequence: isPointName });
}

function standardUnit({ name, role }: Variable): Dimension | undefined {
  if (role === 'index') return undefined;
  const unit = isPointName(name) ? 'X' : ownValue(standardDimensions, name);
  return unit === undefined ? undefined : dimension(unit);
}

function dimensionOf(node: Node, is: string, where: string): string {
  const meaning = meaningAlone(node);
  const unit = meaning && new UnitInference(standardUnit).dimensionOf(meaning);
  if (unit) return showDimension(unit);
  throw new DefinitionError({
    where,
    problem: 'cannot infer the unit of this quantity',
    source: is,
    advice: "Check that its terms have the same unit. A measure can declare its unit, as in dimension: 'X^2'.",
  });
}
