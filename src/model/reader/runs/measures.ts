/**
 * The measures that a theorem refers to by name, such as `gap`. A measure is computed from the run after each
 * iteration.
 */

import { DEFAULT_NOTATION } from '../../../language/check/prelude.ts';
import { measuredVariable, type RunDeclarations, runScope } from '../../../language/check/theoremScope.ts';
import { NOW, variable } from '../../../language/ir/build.ts';
import type { Expr, UpdateRule, Variable } from '../../../language/ir/nodes.ts';
import { withoutRegularizer, withoutRows } from '../../../language/ir/rewrites.ts';
import type { SymbolInfo } from '../../../language/ir/symbolTable.ts';
import { references } from '../../../language/ir/traverse.ts';
import type { Measure } from '../../definitions/measure.ts';
import { RATE } from '../subjects/asymptotics.ts';
import { LIBRARY_MEASURES } from '../subjects/libraryQuantities.ts';
import { checkScalar, type FieldName } from '../subjects/subject.ts';

interface MeasureSetting {
  /** The theorem's own measures. */
  readonly measures?: readonly Measure[];
  /** The entries of `symbols`. One that nothing else declares is a constant of the scenarios. */
  readonly symbols: Readonly<Record<string, SymbolInfo>>;
  readonly hasRegularizer: boolean;
  readonly at: FieldName;
}

/** Declares each measure when a formula first uses it. */
export class MeasureTable {
  readonly variables = new Map<string, Variable>();
  private readonly meanings = new Map<Variable, Expr | undefined>();
  private readonly spec: MeasureSetting;
  private readonly rule: UpdateRule | undefined;
  private readonly declarations: Omit<RunDeclarations, 'lookUp'>;

  constructor(spec: MeasureSetting, rule: UpdateRule | undefined, declarations: Omit<RunDeclarations, 'lookUp'>) {
    this.spec = spec;
    this.rule = rule;
    this.declarations = declarations;
  }

  lookUp(name: string): Variable | undefined {
    const isMeasure = LIBRARY_MEASURES.has(name) || this.spec.measures?.some(({ symbol }) => symbol === name);
    if (!isMeasure && !Object.hasOwn(this.spec.symbols, name) && name !== RATE) return undefined;
    // If the method is written x_k = x_{k-1} - ..., the index of a measure is shifted like that of x.
    const isShifted = this.rule?.iterate.isShifted;
    const cached = this.variables.get(name);
    if (cached) return cached;
    const declared = isMeasure
      ? { ...measuredVariable(name), ...(isShifted && { isShifted }) }
      : variable(name, 'parameter');
    this.variables.set(name, declared);
    if (isMeasure && this.startsAtRandom(declared)) declared.randomFrom = 0;
    return declared;
  }

  named(name: string): Measure | undefined {
    return this.spec.measures?.find(({ symbol }) => symbol === name) ?? LIBRARY_MEASURES.get(name);
  }

  /** Returns the definition of a measure in terms of k, unless code computes it. */
  meaningOf(measure: Variable): Expr | undefined {
    return this.meanings.getOrInsertComputed(measure, () => this.checkMeaning(measure));
  }

  /** Tests whether a measure reads a variable of the method whose initial value is random. */
  private startsAtRandom(measure: Variable): boolean {
    const hasRandomStart = ({ role, randomFrom }: Variable): boolean => role === 'state' && randomFrom === 0;
    const meaning = this.rule?.variables.some(hasRandomStart) && this.meaningOf(measure);
    return meaning ? references(meaning).some((use) => hasRandomStart(use.variable)) : false;
  }

  /**
   * Checks the formula that defines a measure. It is written in the default notation (x, k, f), and a name in it means
   * a variable of the method rather than a symbol of the theorem.
   */
  private checkMeaning(measure: Variable): Expr | undefined {
    const text = this.variables.get(measure.name) === measure ? this.named(measure.name)?.is : undefined;
    if (text === undefined) return undefined;
    const { methodVariables, context } = this.declarations;
    const scope = runScope({
      ...this.declarations,
      lookUp: (name) => this.lookUp(name),
      notation: DEFAULT_NOTATION,
      hasSuperscripts: false,
      context: { ...context, isZeroSafe: true, hasScalarPoints: false },
    });
    scope.declare('k', { value: NOW });
    for (const binding of methodVariables.values())
      if ('variables' in binding)
        scope.declare(binding.variables[0].symbol, { variables: binding.variables, ignoresShift: true });
    const meaning = checkScalar(
      { scope, prepare: withoutRows },
      { text, where: this.spec.at(`the measure ${measure.name}`) },
    );
    return this.spec.hasRegularizer ? meaning : withoutRegularizer(meaning);
  }
}
