/** Prints a claim and its proof as a proposition that a reader can check by hand, for LaTeX and for the page. */

import {
  COUNTER,
  literal,
  NOW,
  POINT,
  reference,
  SCALAR,
  sampledComponent,
  variable,
} from '../../../language/ir/build.ts';
import { symbolic } from '../../../language/ir/formula.ts';
import type { Expr, Statement } from '../../../language/ir/nodes.ts';
import { parameterKey } from '../../../language/ir/symbols.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { leavesOf, type Proof, type ProofCase } from '../../../model/definitions/proof.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { distinctRequirements, isCondition } from '../../../model/problems/assumption.ts';
import { statedAssumption } from '../../../model/problems/statedAssumption.ts';
import { modeledDefinition } from '../checker/assumptions.ts';
import { casesOf, type Goal, goalsOf } from '../checker/check.ts';
import { conditionName, splitName } from '../checker/facts.ts';
import { isDeterministic } from '../checker/history.ts';
import { COMPONENT, type Setting } from '../checker/obligation.ts';
import { type ProofStatement, readStatement } from '../checker/statement.ts';
import { unlessCheckerRejects } from '../rejections.ts';
import { FormulaPrinter, type Line, titleOf, wordsOf } from './formulas.ts';
import { stepLines, type VectorNamer } from './step.ts';
import { partlyUpdated } from './vectors.ts';

export interface PrintedProof {
  readonly proposition: readonly Line[];
  readonly proof: readonly Line[];
}

const inline = (formulas: readonly string[]): string => formulas.map((formula) => `$${formula}$`).join(', ');

const allParts = ({ allFormulas }: ProofStatement): Expr[] => allFormulas.flatMap((expr) => IR.subexpressions(expr));

/** The checker has no definition of a box, since it proves the claim for one coordinate. */
function boxLine(side: string | undefined, { latex }: FormulaPrinter): Line {
  const size = side ? ` \\text{, with sides of length at most } ${latex(symbolic(side))}` : '';
  return { formula: `\\text{the feasible set is a box that contains the initial point}${size}` };
}

function assumptionLines(theorem: Theorem, claim: Claim, formulas: FormulaPrinter): Line[] {
  const assumed = distinctRequirements([...theorem.assumptions, ...claim.assumes]).flatMap((need) => {
    if (need.fact === 'box') return boxLine(need.symbols[0], formulas);
    const definition = unlessCheckerRejects(() => modeledDefinition(need));
    const [property, target] = wordsOf(need.fact);
    const name = isCondition(need.property) ? '' : `\\text{${property}${target}:}\\quad `;
    return {
      formula: definition ? name + statedAssumption(definition, need, formulas.latex).latex : `\\text{${property}}`,
    };
  });
  return assumed.length > 0 ? ['Assume the following, for all points and in any dimension.', ...assumed] : [];
}

/** The definition of σ by the variance σ² goes without saying. */
const ROOT_OF_SQUARE = /^(.+) = \\sqrt\{\1\^2\}$/;

/** States the method with the values of its parameters, without which the proposition would be false. */
function methodLines({ method, parameters, checked, kind }: Theorem, formulas: FormulaPrinter): Line[] {
  const { definitions, symbols, expand, rule } = formulas.statement;
  const defined = [...definitions].flatMap(([name, value]) =>
    name in parameters ? { value, equation: `${formulas.latex(formulas.parse(name))} = ${formulas.latex(value)}` } : [],
  );
  const { statements, parameters: open = [] } = method?.checked ?? rule;
  const assigned = (method?.checked ? open : []).flatMap((parameter) => {
    const name = formulas.latex(symbolic(parameter.symbol));
    const value = expand(checked!.methodParameter(parameterKey(parameter)));
    const text = formulas.latex(value);
    return text === name ? [] : { symbol: parameter.symbol, value, equation: `${name} = ${text}` };
  });
  // If the theorem has another symbol with the name of a parameter, the values are written into the rule.
  const hasClash = assigned.some(({ symbol }) => symbols.has(symbol));
  const lineOf = (line: Statement): Line => ({
    formula: formulas.typesetter.printer.statement(hasClash ? IR.mapExpressions(line, expand) : line),
  });
  const equations = [
    ...formulas.definitions.map((line) => ({ value: line.value, equation: formulas.definition(line) })),
    ...defined,
    ...(hasClash ? [] : assigned),
  ].filter(({ equation }) => !ROOT_OF_SQUARE.test(equation));
  const sentence = (opening: string, varies: boolean): string[] => {
    const chosen = equations.filter(({ value }) => IR.mentions(value, COUNTER) === varies);
    return chosen.length > 0 ? [`${opening} ${inline([...new Set(chosen.map(({ equation }) => equation))])}.`] : [];
  };
  return [
    ...(kind === 'lemma' ? [] : ['Consider the method', ...statements.map(lineOf)]),
    ...sentence('Let', false),
    ...sentence(`In each iteration $${rule.notation.counter}$, set`, true),
  ];
}

const FEASIBLE_SET =
  'The function $h$ is the indicator of the feasible set, $\\operatorname{proj}$ projects onto that set, and ' +
  '$\\operatorname{lmo}(g)$ minimizes $\\langle g, \\cdot \\rangle$ over it.';

const IMPLICIT_STEP =
  'At the result of a proximal step, a projection or a linear minimization, $\\nabla$ is the subgradient of its optimality condition.';

const SAMPLES =
  'The vector $g(x)$ is a stochastic gradient at $x$. Its samples are independent across iterations, and across subscripts, ' +
  'such as the workers $i$ in $g_i$.';

const DRAWS = 'Each draw is independent of the past, and uniform if it is from a set.';

/** Explains the symbols and the conventions that the formulas leave implicit. */
function conventions(formulas: FormulaPrinter): string[] {
  const { statement, latex } = formulas;
  const { rule, symbols, assumptions } = statement;
  const { iterate, objective, first } = rule.notation;
  const parts = allParts(statement);
  const uses = (symbol: string): boolean =>
    !symbols.has(symbol) && parts.some((part) => part.op === 'variable' && part.variable.symbol === symbol);
  const start = `${iterate}_${first}`;
  const initialized = rule.statements.filter(IR.isInitial).flatMap(IR.targetsOf);
  const defaults = rule.variables.flatMap((state) => {
    const isSet = state === rule.iterate || initialized.some((target) => target.variable === state);
    const indices = [...state.axes.slice(1).map(() => reference(COMPONENT)), literal(0)];
    const value = state.isPosition ? latex(formulas.parse(start)) : '0';
    return state.role === 'state' && !isSet ? `${latex(reference(state, indices))} = ${value}` : [];
  });
  const regularizer = assumptions.has('composite') && !assumptions.has('feasible-set') ? ` + h(${start})` : '';
  const values = [
    ...defaults,
    ...formulas.recurrences(statement.allFormulas),
    ...(uses('D') ? [`D = ${latex(formulas.parse(`|${start} - ${iterate}*|`))}`] : []),
    ...(uses('Delta')
      ? [`\\Delta = ${latex(formulas.parse(`${objective}(${start})${regularizer} - ${objective}*`))}`]
      : []),
    ...(uses('d') ? ['d = \\text{the dimension}'] : []),
  ];
  const integers = [...statement.integers].filter((name) => symbols.has(name)).map((name) => latex(symbolic(name)));
  const isSampled = parts.some((part) => IR.isQuery(part, 'sample'));
  return [
    ...(values.length > 0 ? [`Here ${inline(values)}.`] : []),
    ...(regularizer
      ? ['The function $h$ is closed and convex, $x^\\star$ minimizes $f + h$, and $f^\\star$ is that minimum.']
      : []),
    ...(assumptions.has('feasible-set') ? [FEASIBLE_SET] : []),
    ...(parts.some((part) => IR.isQuery(part, 'prox', 'project', 'linearMinimizer')) ? [IMPLICIT_STEP] : []),
    ...(assumptions.has('expected-mixing')
      ? ['The matrices $W_k$ are symmetric, doubly stochastic and independent of all other draws.']
      : []),
    ...(integers.length > 0 ? [`Only integer values of ${inline(integers)} are admitted.`] : []),
    ...(partlyUpdated(rule).length > 0 ? ['The other entries of a table keep their values.'] : []),
    ...(isSampled ? [SAMPLES] : []),
    ...(parts.some(sampledComponent)
      ? ['The assumptions on $g$ hold for $\\nabla f_i(x, \\xi_i)$, with $f_i$ in place of $f$.']
      : []),
    ...(parts.some(({ op }) => op === 'draw') ? [DRAWS] : []),
  ];
}

/** Returns the claim, with the expectation of each random side. */
function claimFormula(statement: ProofStatement): Expr {
  const expected = (side: Expr): Expr => {
    if (!statement.inExpectation || isDeterministic(statement, side) || side.op === 'statistic') return side;
    if (statement.isLeastExpectation && side.op === 'reduce')
      return { ...side, args: side.args.with(2, expected(side.args[2])) };
    return { op: 'statistic', statistic: 'expectation', args: [side], type: SCALAR, span: side.span };
  };
  return { ...statement.claim, args: statement.claim.args.map(expected) };
}

/** Typesets an entry of the region of a proof, such as 'every k >= 1', 'M in {1, 2}' or 'unless a < b and c < d'. */
function hypothesisText(text: string, formulas: FormulaPrinter): string {
  const [name, values] = text.split(' in {');
  if (values) return `$${formulas.latex(symbolic(name))} \\in \\{${values.slice(0, -1)}\\}$`;
  const [word, ...rest] = text.split(' ');
  const formula = word === 'every' || word === 'unless' ? rest.join(' ') : text;
  const latex = unlessCheckerRejects(() => formulas.latex(formulas.parse(formula)));
  return `${word === 'unless' ? 'unless ' : ''}${latex ? `$${latex}$` : formula}`;
}

/** Returns a function that numbers the vectors of a proof, with a letter that the theorem does not use. */
function vectorNamer(statement: ProofStatement): VectorNamer {
  const used = [
    ...statement.rule.variables,
    ...statement.allFormulas.flatMap(IR.references).map((use) => use.variable),
  ];
  const letter = [...'uvwezab'].find((candidate) => used.every(({ name }) => name[0] !== candidate || name.length > 2));
  const names = new Map<string, Expr>();
  return (key, isTable) => {
    const symbol = variable(`${letter}${names.size + 1}`, 'argument', { type: POINT, axes: isTable ? [{}] : [] });
    return names.getOrInsertComputed(key, () => reference(symbol, isTable ? [reference(COMPONENT)] : []));
  };
}

function headingOf({ stage, label, round }: Goal, { rule }: ProofStatement): string {
  const { counter, first } = rule.notation;
  const loop = `The loop invariant on ${label.split(' ').at(-1)}`;
  if (round) return round === 'first' ? `${loop}, before the loop.` : `${loop}, from one round to the next.`;
  const subject = label.replace(/^the (start|step) of the/, 'The').replace('lemma', 'lemma on');
  if (stage.kind === 'step') return `${subject}, from $${counter}$ to $${counter} + 1$.`;
  if (!('k' in stage)) return 'The claim.';
  return `${stage.kind === 'start' ? subject : 'The claim'} at $${counter} = ${stage.k + first}$.`;
}

const LOOP_RULE =
  'Within an iteration, we show the following by induction on the number $\\mathrm{round}$ of finished rounds of the inner loop. ' +
  'A variable of the loop stands for its value after these rounds, and a primed variable for its value in the next round, ' +
  'which has new draws. In the step of the method, a variable of the loop has its last value.';

/** A left side with more nodes gets a name. */
const MAX_UNNAMED_NODES = 24;

/** Names the auxiliary points and the Lyapunov functions of some invariants. */
function namingLines(invariants: readonly Goal[], formulas: FormulaPrinter): Line[] {
  formulas.forgetSequences();
  const isSequence = (expr: Expr): boolean =>
    expr.op === 'apply' &&
    IR.mentions(expr, COUNTER) &&
    ![...IR.freeVariables(expr)].some(({ role }) => role === 'index');
  const points = invariants
    .flatMap(({ expr }) => IR.subexpressions(expr))
    .flatMap((part) => (IR.isQuery(part, 'value') && isSequence(part.args[0]) ? part.args[0] : []));
  const functions = invariants
    .map(({ expr }) => expr.args[0])
    .filter((side) => isSequence(side) && IR.isApply(side, 'add', 'subtract'))
    .filter((side) => IR.subexpressions(side).length > MAX_UNNAMED_NODES);
  const equations = [
    ...points.flatMap((point) => formulas.nameSequence('zyw', point)),
    ...functions.flatMap((side) => formulas.nameSequence('VWU', side)),
  ];
  return equations.length > 0 ? ['Define', ...equations.map((formula) => ({ formula }))] : [];
}

/** Prints a case of a proof. It has a setting for each value of the entries of its `each`. */
function caseLines(
  part: ProofCase,
  settings: readonly Setting[],
  formulas: FormulaPrinter,
  nameFor: VectorNamer,
): Line[] {
  const { latex } = formulas;
  const [{ statement }] = settings;
  const { state = [], feasible = [], secondMoments = [], each = [], from = 0, history = 0 } = part;
  const { counter, first, horizon } = statement.rule.notation;
  const formula = (text: string): string => `$${latex(formulas.parse(text))}$`;
  const goals = goalsOf(statement, part);
  const invariants = goals.filter(({ stage }) => stage.kind === 'start');
  const limit = part.horizon ? ` up to the last iteration $${horizon}$ of the claim` : '';
  const range = (least: number): string => `for every $${counter} \\ge ${least + first}$${limit}`;
  // The induction for the facts without multipliers starts at the earliest iteration that a step reads.
  const ofState = range(from - history);
  const sense = statement.inExpectation ? ', with the expectation of both sides' : '';
  const stated = formulas.recurrences(statement.allFormulas);
  const used = [...state.map((text) => formulas.parse(text)), ...invariants.map(({ expr }) => expr)];
  const sequences = formulas.recurrences(used).filter((equation) => !stated.includes(equation));
  const introduction = [
    ...namingLines(invariants, formulas),
    ...(sequences.length > 0 ? [`Let ${inline(sequences)}.`] : []),
    ...state.map((text) => `By induction on the method, ${formula(text)} ${ofState}.`),
    ...feasible.map((text) => `As a convex combination of feasible points, ${formula(text)} is feasible ${ofState}.`),
    ...secondMoments.map(
      (text) =>
        `By induction, the entries of ${formula(text)} lie between $0$ and the squared gradient bound ${ofState}.`,
    ),
    ...(invariants.length > 0 ? [`We show by induction, ${range(from)}${sense}:`] : []),
    ...invariants.map(({ label, expr }) => ({
      formula: `\\text{${label.replace('the start of the ', '').replace('lemma', 'lemma on')}:}\\quad ${latex(expr)}`,
    })),
    ...(part.loop ? [LOOP_RULE] : []),
    ...goals.flatMap(({ label, expr, round }) =>
      round === 'first'
        ? { formula: `\\text{loop invariant on ${label.split(' ').at(-1)}:}\\quad ${latex(expr)}` }
        : [],
    ),
  ];
  const steps = goals.flatMap((goal): Line[] => {
    const subcases = settings.flatMap((setting) => {
      const lines = unlessCheckerRejects(() => stepLines(setting, goal, formulas, nameFor)) ?? [UNPRINTED];
      return lines.length > 0
        ? { lines, conditions: setting.conditions.slice(setting.conditions.length - each.length) }
        : [];
    });
    if (subcases.length === 0) return [];
    const { stage } = goal;
    const atStage = (condition: Expr): string =>
      latex('k' in stage ? IR.substitute(condition, COUNTER, literal(stage.k)) : condition);
    const isLast = stage.kind === 'conclusion' && part.horizon && !statement.usesHorizon;
    const usual = isLast ? `The claim, at $${counter} = ${horizon}$.` : headingOf(goal, statement);
    const heading = part.bound ? usual.replace('The claim', 'A sharper bound') : usual;
    if (new Set(subcases.map(({ lines }) => JSON.stringify(lines))).size === 1)
      return [{ heading }, ...subcases[0].lines];
    return subcases.flatMap(({ lines, conditions }) => [
      { heading: `${heading} Case ${inline(conditions.map(atStage))}.` },
      ...lines,
    ]);
  });
  return [...introduction, ...steps];
}

/** Stands for a step with a quantity that has no formula in the theorem's notation. */
export const UNPRINTED =
  'This step was checked by machine, but cannot be printed. Its multipliers are in the certificate.';

/** Describes the sign test of `checker/field.ts`, in the coordinates of `parametrization.ts`. */
const SIGNS =
  'The sign of a multiplier or a coefficient need not be visible: it was checked by machine, by substituting for bounded ' +
  'parameters their distances to the bounds, and expanding into nonnegative terms, if necessary with the help of a ' +
  'hypothesis, a square or a discriminant.';

const FREE_INDEX =
  'An inequality, a slack or a remainder with a free index $i$ stands for its mean over $i$, but an equation between ' +
  'vectors holds for each $i$.';

function proofLines(proof: Proof, formulas: FormulaPrinter): Line[] {
  const { statement } = formulas;
  const { cases } = casesOf(statement, proof);
  const nameFor = vectorNamer(statement);
  const settingsOf = (part: ProofCase): Setting[] =>
    cases.flatMap((entry) => (entry.part === part ? entry.setting : []));
  const leaves = leavesOf(proof);
  const keys = leaves
    .flatMap((part) => goalsOf(statement, part))
    .flatMap(({ multipliers }) => Object.keys(multipliers));
  const hasTables =
    statement.assumptions.has('finite-sum') || statement.rule.variables.some(({ axes }) => axes.length > 1);
  const method = [
    'The slack of an inequality is its larger side minus its smaller side, and that of an equation is its right side minus its left side.',
    'Each step subtracts multiples of known slacks from the slack of its goal, and leaves a nonnegative remainder.',
    SIGNS,
    ...(hasTables ? [FREE_INDEX] : []),
    ...(partlyUpdated(statement.rule).length > 0
      ? ['If one entry of a table is replaced, a mean over the table changes by $1/n$ times the change of that term.']
      : []),
    ...(statement.inExpectation
      ? ['Every invariant, lemma, slack and remainder is meant in expectation, and not for each outcome of the draws.']
      : []),
    ...(keys.some((key) => splitName(key).event) ? ['A slack on an event counts as $0$ outside that event.'] : []),
  ];
  const printed = leaves.map((part) => {
    const settings = settingsOf(part);
    const { conditions } = settings[0];
    // The comparison of a `bound` with the claim is listed after the settings of its case.
    const comparison = part.bound && cases[cases.findLastIndex((entry) => entry.part === part) + 1].part;
    const lines = [part, ...(comparison ? [comparison] : [])].flatMap((own) =>
      caseLines(own, settingsOf(own), formulas, nameFor),
    );
    return { lines, conditions: conditions.slice(0, conditions.length - (part.each?.length ?? 0)).map(formulas.latex) };
  });
  const possible = printed.filter(({ lines }) => lines.length > 0);
  const impossible = printed.flatMap(({ lines, conditions }) => (lines.length > 0 ? [] : conditions.slice(-1)));
  const exclusion =
    possible.length === 1 && impossible.length > 0 ? [`The hypotheses exclude ${inline(impossible)}.`] : [];
  const caseTexts = possible.flatMap(({ lines, conditions }, i) =>
    conditions.length > 0 && exclusion.length === 0
      ? [{ heading: `Case ${i + 1}: ${inline(conditions)}.` }, ...lines]
      : lines,
  );
  const others = possible.length > 1 && impossible.length > 0 ? ['The hypotheses exclude all other cases.'] : [];
  return [method.join(' '), ...exclusion, ...caseTexts, ...others];
}

/** States a claim about a training set, and the reduction to two runs with which its proof begins. */
function stabilityLines(coupled: Theorem, formulas: FormulaPrinter) {
  const isSampled = formulas.statement.assumptions.has('finite-sum');
  const { iterate, counter } = formulas.statement.rule.notation;
  const setting =
    'The objective $f = R_S$ is the mean of the losses $f_i = f(\\cdot\\,; z_i)$ of a training set $S$ of $n$ i.i.d. examples, and $R$ is the ' +
    'expected loss on a new example from the same distribution. The assumptions hold for the loss of every example. ' +
    (isSampled
      ? 'The stochastic gradient $g$ is that of an example that is drawn uniformly, and independently in each iteration. '
      : '') +
    'The initial point, the parameters (such as the step sizes) and all draws are independent of the examples. ' +
    `The run $${iterate}'_${counter}$ has the same start and the same draws, on a training set in which one example is replaced by any other.`;
  const replaced = isSampled
    ? 'By symmetry it is the first example, which is drawn with probability $1/n$.'
    : 'From here on, $f$ is the mean loss of the $n - 1$ common examples.';
  const isDistance = coupled.claims[0].left.op === 'norm';
  const toGap =
    `By the Lipschitz bound, its left side bounds the ${formulas.statement.inExpectation ? 'expected ' : ''}change of the loss on any example. ` +
    'If the replacement is an independent copy, the expected generalization gap is the expected change of the loss on the ' +
    'replaced example (Hardt, Recht and Singer 2016, Theorem 2.2). So this bound implies the claim.';
  const [secondRun] = coupled.method!.checked!.variables;
  const reduction = [
    `Of the replaced example, we use only the bound on its gradient. ${replaced} So the two runs are an instance of the following method, ` +
      `in which $${formulas.latex(reference(secondRun, [NOW]))}$ is $${iterate}'_${counter}$.`,
    ...methodLines(coupled, formulas).filter((line) => typeof line !== 'string'),
    ...(allParts(formulas.statement).some(({ op }) => op === 'draw') ? [DRAWS] : []),
    'We prove',
    { formula: formulas.latex(claimFormula(formulas.statement)) },
    ...(isDistance ? [] : [toGap]),
  ];
  return { setting, reduction };
}

const ONE_COORDINATE =
  'Replace each loss by its tangent at the iterate, plus the quadratic term of strong convexity if that is assumed. This does ' +
  'not decrease the regret, which is then a sum over the coordinates. So it suffices to show this bound in one dimension:';

/**
 * Prints a claim with all its hypotheses, and its proof. That takes a little longer than checking the proof.
 *
 * @param region - The values of k and of the parameters that the proof covers.
 */
export function printProof(theorem: Theorem, claim: Claim, proof: Proof, region: readonly string[]): PrintedProof {
  const statement = readStatement(theorem, claim);
  const formulas = new FormulaPrinter(theorem, statement);
  const coupled = theorem.coupledRuns?.(theorem, claim);
  const stability = coupled && stabilityLines(coupled, formulas);
  // The bounds on the sequences end the region, apart from its exceptions.
  const sequenceCount = statement.sequences.filter(({ isAuxiliary }) => !isAuxiliary).length;
  const ofSequences =
    sequenceCount > 0 ? region.filter((text) => !text.startsWith('unless ')).slice(-sequenceCount) : [];
  const always = ` for every $${statement.rule.notation.counter}$`;
  const hypotheses = region.map((text) => hypothesisText(text, formulas) + (ofSequences.includes(text) ? always : ''));
  const sense = statement.isConditional ? ', given the state before the step,' : '';
  const proved = { formula: formulas.latex(claimFormula(statement)) };
  const stated = statement.summedClaim ? { formula: formulas.latex(statement.summedClaim) } : proved;
  const toCoordinate = statement.summedClaim ? [ONE_COORDINATE, proved] : [];
  return {
    proposition: [
      ...assumptionLines(theorem, claim, formulas),
      ...methodLines(theorem, formulas),
      ...[stability?.setting ?? conventions(formulas).join(' ')].filter(Boolean),
      hypotheses.length > 0 ? `If ${hypotheses.join(', ')}, then${sense}` : 'Then',
      stability ? { formula: formulas.typesetter.claim(claim) } : stated,
    ],
    proof: [...(stability?.reduction ?? toCoordinate), ...proofLines(proof, formulas)],
  };
}

/** LaTeX breaks an inline formula between its terms, but not between `\left` and `\right`. */
function lineLatex(line: Line): string {
  if (typeof line === 'string') return `${line}\n`;
  if ('heading' in line) return `\\medskip\\textbf{${line.heading}}\\par\\nopagebreak`;
  return `\\proofline{${line.formula.replaceAll('\\left', '\\Bigl').replaceAll('\\right', '\\Bigr')}}`;
}

const PREAMBLE = String.raw`% Needs \usepackage{amsmath,amssymb,amsthm} and \newtheorem{proposition}{Proposition}.
\providecommand{\proofline}[1]{\par\nopagebreak\smallskip
  {\noindent\hangindent=4em\hskip2em\lineskip=4pt\lineskiplimit=4pt$\displaystyle #1$\par}\smallskip}`;

/** Returns a `proposition` and a `proof` environment. */
export function proofLatex(printed: PrintedProof): string {
  const environments = (['proposition', 'proof'] as const).flatMap((name) => [
    `\\begin{${name}}\\raggedright`,
    ...printed[name].map(lineLatex),
    `\\end{${name}}`,
  ]);
  return [PREAMBLE, ...environments].join('\n');
}

/** Returns the invariant of the first case of a proof that has one, and the conditions that its step uses, as LaTeX. */
export function caseOutline(theorem: Theorem, claim: Claim, proof: Proof) {
  // An outline has no place for definitions, so it writes them out.
  const formulas = new FormulaPrinter({ ...theorem, definitions: {} }, readStatement(theorem, claim));
  const cases = leavesOf(proof).filter((part) => part.invariant || part.conclusion || part.state);
  const [first = {}] = cases;
  const names = Object.keys(first.step ?? first.conclusion ?? {}).map((key) => conditionName(splitName(key).name));
  const used = [...formulas.statement.assumptions.conditions].filter(([name]) => names.includes(name));
  const conditions = used.map(([name, { holds, when, needs }]) => ({
    name: titleOf(name),
    latex: [formulas.asCompared(holds, first), ...(when ? [when] : [])].map(formulas.latex).join(' \\text{ if } '),
    needs: needs.map((fact) => fact.split('@')[0]),
  }));
  const invariant = first.invariant && formulas.latex(formulas.parse(first.invariant));
  return { invariant, conditions, caseCount: cases.length };
}
