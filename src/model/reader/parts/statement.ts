/** Lists the parts of a theorem's statement (`definitions/parts.ts`), for all its claims or for one. */

import { type CheckedClaim, checkClaim } from '../../../language/check/claim.ts';
import { DEFAULT_NOTATION } from '../../../language/check/prelude.ts';
import { conjunction, DIMENSION, NOW, reference } from '../../../language/ir/build.ts';
import { usesSymbol } from '../../../language/ir/inequalities.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { standardSymbol } from '../../../language/ir/symbolTable.ts';
import { conjuncts, isSame, isVariable, plus, shiftOf } from '../../../language/ir/traverse.ts';
import { PHRASES } from '../../../language/print/phrases.ts';
import { type Claim, checkedForm, type WorstCaseClaim } from '../../definitions/claim.ts';
import { mapFormulas, type Part, partsOfKind } from '../../definitions/parts.ts';
import { INNER_STEP } from '../../simulation/dense/stepper.ts';
import type { CheckedTheorem, EngineClaims } from '../claims/checkClaims.ts';
import type { ReadClaim } from '../claims/claims.ts';
import { type Default, isOfMethod } from '../fields/defaults.ts';
import { definitionParts, impliedDefinitions, withoutUnusedDefinitions } from './definitions.ts';
import { assumptionPart, hypothesisParts } from './hypotheses.ts';
import { methodParts, settingParts } from './method.ts';
import { PartsPrinter } from './partsPrinter.ts';
import { systemParts } from './system.ts';

/** A claim as its engine has it (`tested`), and its parts. */
interface ListedClaim {
  readonly tested: CheckedClaim;
  readonly parts: readonly Part[];
}

/** Lists the parts of all claims that the theorem asserts. */
export function wholeStatement(context: CheckedTheorem, defaults: readonly Default[]): Part[] {
  const printer = new PartsPrinter(context);
  const claims = context.claims.map((claim): ListedClaim => {
    const named = withNamesKept(claim, printer);
    const assumed = claim.assumes.map(({ text }, i) => assumptionPart(text, true, claim.spec.assumes![i]));
    return {
      tested: claim.checked,
      parts: [{ kind: 'claim', text: printer.text.claim(named), claim: named }, ...assumed],
    };
  });
  const named = partsOfKind(
    claims.flatMap(({ parts }) => parts),
    'claim',
  ).map(({ claim }) => claim);
  return statementOf(claims, defaults, printer, named);
}

/** Lists the parts of one claim, with their formulas as a paper has them. It may be false, or have another bound. */
export function statementOfClaim(
  context: CheckedTheorem,
  defaults: readonly Default[],
  { asymptoticClaims }: EngineClaims,
  claim: Claim | WorstCaseClaim,
): Part[] {
  const printer = new PartsPrinter(context);
  const ofOrder = context.claims.filter(({ checked }) => checked.asymptotic);
  const read =
    ofOrder.find((_, i) => isSameClaim(asymptoticClaims[i].claim, claim)) ??
    context.reader.claims.find(({ parts }) => isSameClaim(parts, claim));
  const tested = read?.checked ?? checkedForm(claim as Claim);
  const named = read ? { ...withNamesKept(read, printer), when: namedCondition(read, printer) } : tested;
  const { assumes = [], tolerance, quantifier } = claim as Partial<Claim>;
  const finiteEvent = quantifier?.kind === 'almost-surely' ? quantifier.surrogate : undefined;
  const own: Part[] = [
    { kind: 'claim', text: printer.text.claim(named), claim: named, tolerance, finiteEvent },
    ...assumes.map(({ text }) => assumptionPart(text, true)),
  ];
  const parts = statementOf([{ tested, parts: own }], defaults, printer).map((part) =>
    mapFormulas(part, printer.forPaper),
  );
  const implied = context.run ? impliedDefinitions(context.run, parts, printer) : [];
  return withoutUnusedDefinitions([...parts, ...implied]);
}

type Sides = Pick<Claim, 'left' | 'is' | 'right' | 'when'>;

/** A claim about the worst case has no condition. */
const isSameClaim = (read: Sides, claim: Claim | WorstCaseClaim): boolean =>
  read.left === claim.left &&
  read.is === claim.is &&
  read.right === claim.right &&
  (!('quantifier' in claim) || read.when === claim.when);

/** @param named - If these claims are given, only the definitions are listed that they need. */
function statementOf(
  claims: readonly ListedClaim[],
  defaults: readonly Default[],
  printer: PartsPrinter,
  named?: readonly CheckedClaim[],
): Part[] {
  const { context } = printer;
  const { run, system } = context;
  const tested = claims.map((claim) => claim.tested);
  return [
    ...(run ? [...methodParts(run, tested, printer), ...settingParts(run, printer)] : []),
    ...(system ? systemParts(system, printer) : definitionParts(named, printer)),
    ...hypothesisParts(printer),
    ...roleParts(context),
    ...claims.flatMap(({ parts }) => parts),
    ...meaningParts(context),
    ...normParts(context),
    ...conditioningParts(tested, printer),
    ...defaults.map((applied): Part => ({ kind: 'default', text: applied.text, isOfMethod: isOfMethod(applied) })),
  ];
}

function withNamesKept({ tree, checked }: ReadClaim, { context, withNames }: PartsPrinter): CheckedClaim {
  if (!context.run && !context.system) return checked;
  const named = { ...checkClaim(tree, context.subject.scope, withNames), when: checked.when };
  // The names of definitions hide the iteration of a condition.
  return isConditional(checked) ? { ...named, sense: checked.sense } : named;
}

/** Restores the names of the definitions in those conditions of a claim that its author wrote. */
function namedCondition(
  { tree, checked }: ReadClaim,
  { context: { subject }, withNames }: PartsPrinter,
): Expr | undefined {
  const written = tree.when ? conjuncts(subject.scope.check(tree.when)) : [];
  const named = (condition: Expr): Expr => {
    const found = written.find((other) => isSame(subject.prepare(other), condition));
    return found ? withNames(found) : condition;
  };
  return checked.when && conjunction(conjuncts(checked.when).map(named));
}

const isConditional = ({ sense }: CheckedClaim): boolean => sense.kind === 'expectation' && sense.given !== undefined;

/** Lists the roles of symbols that do not follow from the other lines of "Read as". */
function roleParts({ spec, notation, numbers }: CheckedTheorem): Part[] {
  const hasOwnHorizon = notation.horizon !== DEFAULT_NOTATION.horizon && numbers.declared.T !== undefined;
  const roles = { ...spec.declaredNotation, ...(hasOwnHorizon && { horizon: notation.horizon }) };
  return Object.entries(roles).flatMap(([role, name]): Part[] =>
    role === 'first' || role === 'counter' ? [] : [{ kind: 'role', text: `${role} ${name}` }],
  );
}

/**
 * Says what a symbol of the problem means if a hypothesis restricts it, since `D <= 1` may have been meant to declare
 * it.
 */
function meaningParts({ run, numbers: { statement } }: CheckedTheorem): Part[] {
  const isRestricted = (symbol: string): boolean =>
    !statement.symbols.has(symbol) &&
    statement.hypotheses.some(({ original, restricts }) => !restricts && usesSymbol(original, symbol));
  const symbols = ['D', 'Delta', 'kappa'].filter(
    (symbol) => run && !run.spec.constants.includes(symbol) && !(symbol in run.spec.where),
  );
  const limitsDimension = statement.hypotheses.some(({ original }) =>
    original.args.some((side) => isVariable(side, DIMENSION)),
  );
  return [...symbols.filter(isRestricted), ...(limitsDimension ? ['d'] : [])].map((symbol) => ({
    kind: 'meaning',
    text: `${symbol} is the ${standardSymbol(symbol, {})!.description}`,
  }));
}

/** A named assumption with a constant, such as smooth(L), has a norm that its text does not show. */
function normParts({ spec: { shape, stated = [] } }: CheckedTheorem): Part[] {
  const hasNorm = (part: Part): boolean => part.kind === 'property' && part.constants.length > 0;
  return shape && stated.some((text) => hasNorm(assumptionPart(text, false)))
    ? [{ kind: 'meaning', text: PHRASES.frobenius }]
    : [];
}

/** Says what the conditional expectations are conditional on. */
function conditioningParts(claims: readonly CheckedClaim[], { context, print }: PartsPrinter): Part[] {
  const { run, system, notation } = context;
  const { counter, iterate } = notation;
  const part = (subscripts: readonly string[], states: readonly Expr[], texts = states.map(print)): Part => {
    const subscript = subscripts.length > 1 ? `{${subscripts.join(', ')}}` : counter;
    const text = `E_${subscript} is conditional on the draws up to ${texts.join(', ') || `iteration ${counter}`}`;
    return { kind: 'conditioning', text, subscripts, states };
  };
  if (run && claims.some(isConditional)) {
    const now = plus(NOW, shiftOf(run.iterate));
    return [part([counter], [reference(run.iterate, [now])], [`${iterate}_${counter}`])];
  }
  const { outer, inner } = system?.history?.named ?? {};
  if (!outer || !inner) return [];
  return [part([counter], outer), ...(inner.length > 0 ? [part([counter, INNER_STEP.name], inner)] : [])];
}
