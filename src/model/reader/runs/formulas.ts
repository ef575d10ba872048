/** Converts the formulas of a theorem about runs to the scalar formulas that the engines read. */

import { lazyRecord } from '../../../common/lazy.ts';
import type { CheckedClaim } from '../../../language/check/claim.ts';
import { DEFAULT_NOTATION } from '../../../language/check/prelude.ts';
import { type CheckedSequence, checkSequence } from '../../../language/check/sequence.ts';
import { runScope } from '../../../language/check/theoremScope.ts';
import type { UnitInference } from '../../../language/check/unitInference.ts';
import { COUNTER, conjunction, HORIZON, NOW, reference, variable } from '../../../language/ir/build.ts';
import { previousKeys, soleSymbol, symbolic, unfold } from '../../../language/ir/formula.ts';
import { isUseOf } from '../../../language/ir/inequalities.ts';
import type { Expr, Reference, Variable } from '../../../language/ir/nodes.ts';
import { firstAllowedBy, fromIteration, scheduleOf } from '../../../language/ir/schedule.ts';
import type { KnownSigns } from '../../../language/ir/signs.ts';
import { parameterKey, symbolFor } from '../../../language/ir/symbols.ts';
import { contains, isQuery, isSame, mentions, references, rewrite, substitute } from '../../../language/ir/traverse.ts';
import { startConstantText } from '../../../language/print/notation.ts';
import type { RuleNode } from '../../../language/syntax/ast.ts';
import { fail } from '../../../language/syntax/source.ts';
import { parseRule } from '../../../language/syntax/statements.ts';
import type { Measure } from '../../definitions/measure.ts';
import { termOfSequence } from '../subjects/coefficients.ts';
import { LIBRARY_MEASURES, libraryFormulaOf, RECURRENCES } from '../subjects/libraryQuantities.ts';
import { RunQuantities } from '../subjects/runQuantities.ts';
import { type Recursion, recursions } from '../subjects/sequences.ts';
import {
  type ClaimFormulas,
  checkScalar,
  definitionFinder,
  onlyScalars,
  scalarFormula,
  type TheoremSubject,
} from '../subjects/subject.ts';
import type { Run } from './run.ts';
import { unitsOfMethod } from './units.ts';

/** What follows from the hypotheses, which can only be checked once the names are declared. */
export interface RunLimits {
  /** Whether the hypotheses may restrict the horizon. */
  readonly hasFixedHorizon: boolean;
  readonly leastHorizon: number;
  readonly signs: Omit<KnownSigns, 'statements'>;
  /** The formulas that the engines get in place of some symbols. */
  readonly families: ReadonlyMap<string, { readonly formula: Expr }>;
}

const NO_LIMITS: RunLimits = {
  hasFixedHorizon: false,
  leastHorizon: 1,
  signs: { convex: new Set(), positive: new Set() },
  families: new Map(),
};

export interface RunFormulas extends TheoremSubject {
  readonly withFamilies: (expr: Expr) => Expr;
  /** Writes D for |x_0 - x*| and Delta for the initial gap. */
  readonly withConstants: (expr: Expr) => Expr;
  /** The expressions behind the engines' formulas that contain a family. */
  readonly withoutFamilies: WeakMap<Expr, Expr>;
  readonly units: () => UnitInference;
  /** Returns the measures behind some variables of the engines' formulas, and the sequences. */
  readonly measuresOf: (used: readonly Variable[]) => Measure[];
}

/** @param limits - They are left out while the hypotheses themselves are checked. */
export function runFormulas(run: Run, limits = NO_LIMITS): RunFormulas {
  const { spec, scope, definitions, prepare } = run;
  const withFamilies = (expr: Expr): Expr => substituteFamilies(limits.families, expr);
  const lazy = lazyRecord({ units: () => unitsOfMethod(run, withFamilies) });
  const quantities = new RunQuantities(
    {
      iterate: run.iterate,
      notation: run.notation,
      ownFunction: spec.ownFunction,
      isComposite: spec.isComposite,
      signs: { ...limits.signs, statements: run.method.method.checked?.statements ?? [] },
      units: () => lazy.units,
      meaningOf: (measure) => run.measures.meaningOf(measure),
      formulaOf: (schedule) => withFamilies(run.methodParameter(parameterKey(schedule.variable))),
      termOf: sequenceTerms(run, () => formulas),
      builtIn: (symbol) => builtIn(run, symbol),
    },
    run.quantities,
  );
  const formulas: RunFormulas = {
    scope,
    definitions,
    prepare,
    withFamilies,
    withoutFamilies: new WeakMap(),
    units: () => lazy.units,
    constantFormula: (expr) => quantities.constantFormula(withFamilies(expr)),
    withConstants: (expr) => unfold(quantities.withConstants(expr)),
    abbreviated: (expr) => quantities.abbreviated(withFamilies(expr), definitionFinder(definitions, prepare)),
    claimFormulas: (claim) => claimFormulas(run, formulas, limits, claim),
    formula(expr) {
      const tested = withFamilies(expr);
      const formula = quantities.formula(tested);
      if (!isSame(tested, expr)) formulas.withoutFamilies.set(formula, formulas.withConstants(expr));
      return formula;
    },
    measuresOf(used) {
      const found = [...(spec.measures ?? []), ...used.flatMap((of) => measureOf(run, quantities, of) ?? [])];
      const sequences = [...run.sequences].map(([of, lines]) => [of.symbol, recursion(run, formulas, of, lines)]);
      return [
        ...new Set(found),
        ...recursions(Object.fromEntries(sequences), (name) => spec.symbols[name]?.unit ?? '1'),
      ];
    },
  };
  return formulas;
}

function substituteFamilies(families: RunLimits['families'], expr: Expr): Expr {
  if (families.size === 0) return expr;
  return rewrite(expr, (part) => {
    const family = part.op === 'variable' && isUseOf(part, part.variable.symbol) && families.get(part.variable.symbol);
    if (!family) return undefined;
    return {
      ...substitute(substituteFamilies(families, family.formula), COUNTER, part.args[0] ?? NOW),
      span: part.span,
      standsFor: { variable: part.variable, indices: part.args },
    };
  });
}

function claimFormulas(
  run: Run,
  formulas: TheoremSubject,
  limits: RunLimits,
  { left, right, when }: CheckedClaim,
): ClaimFormulas {
  const parts = [left, right, ...(when ? [when] : [])];
  expectKnownOptimum(run, parts);
  const { move, first, lead, atHorizon } = scheduleOf(parts, () => isAnytime(run, limits), limits.leastHorizon);
  const formula = (expr: Expr): Expr => formulas.formula(move(expr));
  const condition = (sides: readonly Expr[]): Expr | undefined => {
    const own = when && formula(when);
    // If a formula uses the previous iteration, the engines skip iteration 0 without being told.
    const skipsStart = [...sides, own ?? []].flat().flatMap(previousKeys).length > 0;
    const all = conjunction([
      when && move(when),
      first > Math.max(Number(skipsStart), when ? firstAllowedBy(move(when)) : 0) ? fromIteration(first) : undefined,
      atHorizon,
    ]);
    return all && formulas.formula(all);
  };
  return { reindex: move, lead, formula, condition };
}

/** Tests whether the run is the same for every horizon. */
function isAnytime(run: Run, limits: RunLimits): boolean {
  const formulas = Object.keys(run.method.method.parameters).flatMap((name) =>
    name === 'k' ? [] : run.methodParameter(name),
  );
  // The method also depends on the formulas of the recurrences that it reads.
  const seen = new Set<Variable>();
  const all = new Set(formulas);
  for (const formula of all)
    for (const { variable: of } of references(formula)) {
      const lines = run.sequences.get(of);
      if (!lines || seen.has(of)) continue;
      seen.add(of);
      const { isForward, boundary, rule } = checkSequence(of, lines, run.scope, run.prepare);
      if (!isForward) return false;
      all.add(boundary).add(rule);
    }
  return !limits.hasFixedHorizon && ![...all].some((formula) => mentions(formula, HORIZON));
}

/** Returns the variable for a symbol of the library, unless the theorem gives the symbol another meaning. */
function builtIn(run: Run, symbol: string): Variable | undefined {
  const binding = run.scope.value(symbol);
  const [found] = binding && 'variables' in binding ? binding.variables : [];
  if (symbol === 'D' || symbol === 'Delta') {
    if (found?.symbol === symbolFor(symbol)) return shadowedConstant(run, symbol);
    // A definition may repeat the meaning of a built-in constant.
    if (found?.role === 'definition' && found.axes.length === 0) {
      const formula = libraryFormulaOf(run.prepare(reference(found)));
      return formula && soleSymbol(formula) === symbol ? symbolic(symbol).variable : shadowedConstant(run, symbol);
    }
    return found?.role === 'parameter' && !run.spec.parameters.includes(symbol) ? found : undefined;
  }
  const isOfLibrary =
    found === run.measures.variables.get(symbol) && run.measures.named(symbol) === LIBRARY_MEASURES.get(symbol);
  return isOfLibrary ? found : undefined;
}

/** Returns D or Delta for a theorem that gives the name another meaning. It is printed as its formula. */
function shadowedConstant(run: Run, symbol: 'D' | 'Delta'): Variable | undefined {
  if (symbol === 'Delta' && run.spec.isComposite) return undefined;
  return run.measures.variables.getOrInsertComputed(symbol, () => {
    const expression = checkScalar(run, { text: startConstantText(symbol, run.notation), where: run.spec.at('claim') });
    return variable(symbol, 'parameter', { expression });
  });
}

function measureOf(run: Run, quantities: RunQuantities, of: Variable): Measure | undefined {
  const isNamed = of.role === 'measure' && run.measures.variables.get(of.name) === of;
  return isNamed ? run.measures.named(of.name) : of.axes.length > 0 ? quantities.measures.get(of.symbol) : undefined;
}

/** Returns the recurrence of a sequence of `where` or of the library, if it runs forward. */
export function recurrenceOf(run: Run, measure: Variable): CheckedSequence | undefined {
  const text =
    run.measures.variables.get(measure.name) === measure
      ? RECURRENCES.get(run.measures.named(measure.name))
      : undefined;
  const own = run.sequences.get(measure);
  const scope = own ? run.scope : runScope({ ...run.declarations, notation: DEFAULT_NOTATION, hasSuperscripts: false });
  const lines = own ?? (text && parseRule([{ text, where: run.spec.at(`the measure ${measure.name}`) }]));
  const sequence = lines ? checkSequence(measure, lines, scope, run.prepare) : undefined;
  return sequence?.isForward ? sequence : undefined;
}

/** Returns the function that gives a method the terms of the recurrences in `where`. */
function sequenceTerms(run: Run, formulas: () => TheoremSubject): (use: Reference) => Expr | undefined {
  const started = new Set<Variable>();
  function recursionOf(symbol: string): Recursion | undefined {
    const of = [...run.sequences.keys()].find((other) => other.symbol === symbol);
    if (!of) return undefined;
    const lines = run.sequences.get(of)!;
    if (started.has(of))
      fail(
        lines.span,
        `${of.name} and a parameter of the method define each other`,
        'Write the formula of the parameter into the recurrence.',
      );
    started.add(of);
    try {
      return recursion(run, formulas(), of, lines);
    } finally {
      started.delete(of);
    }
  }
  return (use) =>
    run.sequences.has(use.variable) ? termOfSequence(use, formulas().constantFormula, recursionOf) : undefined;
}

function recursion(run: Run, formulas: TheoremSubject, of: Variable, lines: RuleNode): Recursion {
  const { isForward, boundary, rule } = checkSequence(of, lines, run.scope, run.prepare);
  const formula = (expr: Expr): Expr =>
    scalarFormula(expr, (part) => {
      if (part.op === 'variable' && run.sequences.has(part.variable)) return symbolic(part.variable.symbol);
      return part.op === 'reduce' || (part.op === 'variable' && part.variable.role === 'schedule')
        ? formulas.constantFormula(part)
        : onlyScalars(part);
    });
  return { isForward, boundary: formula(boundary), rule: formula(rule) };
}

/** Rejects x* and f* if the theorem defines f by a formula without giving them, since nothing computes them. */
function expectKnownOptimum(run: Run, parts: readonly Expr[]): void {
  const own = run.spec.ownFunction?.checked;
  if (!own) return;
  const uses = (expr: Expr, query: 'minimizer' | 'minimum'): boolean =>
    contains(
      expr,
      (part) =>
        isQuery(part, query) ||
        (part.op === 'variable' &&
          part.variable.role === 'measure' &&
          uses(run.measures.meaningOf(part.variable) ?? NOW, query)),
    );
  for (const [name, query, isKnown] of [
    ['x*', 'minimizer', own.minimizer],
    ['f*', 'minimum', own.minimizer ?? own.minimum],
  ] as const) {
    const part = !isKnown && parts.find((part) => uses(part, query));
    if (part)
      fail(
        part.span,
        `this needs the ${query} of f, which is not given`,
        `Add '${name}' to \`where\`, as in '${name}': '0'.`,
      );
  }
}
