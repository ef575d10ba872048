import { DefinitionError, shown } from '../../common/errors.js';
import { didYouMean, meantBy } from '../../common/suggestions.js';
import { checkFields } from '../../common/validateFields.js';
import * as library from '../../library/measures/index.generated.js';
import { requirement } from '../../problems/assumption.js';
import { nearGradient } from '../../simulation/compile/inexactGradient.js';
import { everyLine, namedIn, partsIn, proximalStep } from '../../simulation/compile/nameResolution.js';
import { type Measure, withoutPenalty } from '../../simulation/measure.js';
import { expectParameters, type Method, type MethodText, methodOf, type Tuned } from '../../simulation/method.js';
import {
  type Ablation,
  averagedIn,
  type Claim,
  type Extreme,
  type Mutant,
  type Proof,
  type TestCase,
  type Theorem,
} from '../../simulation/theorem.js';
import { textOf } from '../print/printer.js';
import { read } from '../syntax/parser.js';
import { letterNamed } from '../syntax/tokens.js';
import { conjunctsOf, type Line, replaced, shape, type Tree } from '../syntax/tree.js';
import { abbreviated, aheadIn, type Speaker } from './abbreviations.js';
import { alongFlow } from './alongFlow.js';
import { ARRIVES, endsIn, RATE, settling, UNDECIDED, varianceOf } from './asymptotics.js';
import { atStep } from './atStep.js';
import { type ClaimParts, claimOf, defined, extremalOf, givenOf, variantOf } from './claim.js';
import { madeOfOthers } from './compositeFunctions.js';
import { namedAssumption } from './conditions.js';
import { convexFunctions } from './convexFunctions.js';
import type { OfCoordinates } from './coordinateMeasure.js';
import { FUNCTION_FIELDS, OwnFunction } from './customFunction.js';
import { expectDeclarable } from './declaredNames.js';
import { isOwnFunction } from './derivedSymbol.js';
import { dimension } from './dimension.js';
import { freeSymbols } from './formula.js';
import { functions } from './functions.js';
import { expectData, GivenData } from './givenData.js';
import { renameIterate } from './iterateName.js';
import { ruleOf, spread } from './parameters.js';
import { namedAsked } from './placeholders.js';
import { reasonedLines } from './proofSketch.js';
import { Quantities } from './quantities.js';
import { isSequence, type Recursion, recursions, sequenceOf } from './recursion.js';
import { findShadowingMeasure, isReserved } from './reservedNames.js';
import { treeOf } from './scalarExpression.js';
import { type Letter, letterOf, letters } from './symbolTable.js';
import { caseOf, isPlace, on, type Placeable, type Values } from './testCase.js';
import { DEFAULT_HORIZON, parseHorizons, testedRules } from './testRanges.js';
import {
  type AblationSpec,
  type AnyExperiment,
  CLAIM_FIELDS,
  type ClaimSpec,
  FALSE_CLAIM_FIELDS,
  type FalseClaimSpec,
  INVARIANT_FIELDS,
  MUTANT_FIELDS,
  PROOF_FIELDS,
  type ProofSpec,
  type Rules,
  type TestCases,
  THEOREM_FIELDS,
  type TheoremSpec,
  WITHOUT_FIELDS,
} from './theoremSpec.js';

/** A claim of which it is not yet known what is measured. */
type EngineClaim = Omit<Claim, 'nonNegative'>;

/** A claim of the text, taken apart; `at` is where errors say it stands. */
interface Read extends ClaimParts {
  readonly name?: string;
  readonly at: string;
  readonly text: ClaimSpec<Rules>;
  /** Whether the sides were written the other way round. */
  readonly isTurned: boolean;
}

/** Quoted quantities, numerals and names: the c of 2c is a name, the e3 of 1e3 is not. */
const OPERANDS = /‹[^›]*›\w*|[\d.]+(?:e[-+]?\d+(?!\w))?|[a-z_]\w*'*/gi;

/** What `attainedAt` promises: a bound that is a thousandth smaller is refuted there. */
const ATTAINED = 0.999;

/** Points of a family of places that are tried. */
const FAMILY = 5;

/**
 * Reads the text of a theorem.
 *
 * @throws DefinitionError that names the field
 */
export function theorem<const P extends Rules = Record<never, never>, V = Record<never, never>>(
  text: TheoremSpec<P, V>,
): Theorem {
  checkFields(text, THEOREM_FIELDS, titled(text), 'the fields of a theorem');
  const spec = renameIterate({ ...text, ...namedAsked(text.method, text.parameters) });
  const named = { parameters: spelled(spec.parameters), symbols: spelled(spec.symbols), where: spelled(spec.where) };
  const testRanges = spelled(spec.testRanges);
  const stated = alongFlow(defined({ ...spec, ...named, testRanges }) as unknown as TheoremSpec<Rules>, titled(text));
  const hypotheses = stated.parameters ?? {};
  const parameters = testedRules(hypotheses, testRanges ?? {}, (field) => `${titled(text)}, ${field}`);
  const parsed = new Reader({ ...stated, parameters }, hypotheses).theorem();
  specs.set(parsed, text as unknown as TheoremSpec<Rules>);
  return parsed;
}

const specs = new WeakMap<Theorem, TheoremSpec<Rules>>();

/** Reads a result of `theorem` again, with some test ranges replaced. They must lie within its hypotheses. */
export function withTestRanges(parsed: Theorem, testRanges: Rules): Theorem {
  const text = specs.get(parsed)!;
  return theorem({ ...text, testRanges: { ...text.testRanges, ...testRanges } });
}

/** Letters that are above 0: constants of the assumptions, and parameters that say so. */
const positiveIn = ({ assumes, parameters = {} }: TheoremSpec<Rules>): ReadonlySet<string> =>
  new Set([
    ...named(assumes).flatMap((one) => requirement(one).symbols),
    ...Object.entries(parameters).flatMap(([name, rule]) => (/^(\(0,|[\d.]+$)/.test(String(rule)) ? name : [])),
  ]);

/** Names as formulas have them: η is eta. */
function spelled<T extends object>(all: T | undefined): T | undefined {
  const names = Object.keys(all ?? {});
  if (names.every((name) => /^\w*$/.test(name))) return all;
  return Object.fromEntries(Object.entries(all!).map(([name, held]) => [letterNamed(name), held])) as T;
}

const named = (assumes: readonly string[] = []): string[] => assumes.map(namedAssumption);

const originalClaim = (text: string, { left, is, right, when }: ClaimParts): Claim['original'] =>
  defined({ text, left, is, right, when });

const titled = (text: unknown): string => {
  const title = (text as { title?: unknown } | undefined)?.title;
  return typeof title === 'string' ? `theorem "${title}"` : 'theorem';
};

const bySymbol = new Map<string, Measure>(Object.values(library).map((leaf) => [leaf.symbol, leaf]));
/** Measures whose name in code is not their symbol. */
const byName = new Map(
  Object.entries(library).flatMap(([name, leaf]) => (leaf.symbol !== name ? [[name, leaf.symbol] as const] : [])),
);
/** 'gap' of 'gapPrev' and 'gap0': a measure one step before, and at the start. */
const base = (symbol: string): string => symbol.replace(/(Prev|0)$/, '');

class Reader {
  /** Short forms with what they mean, the latest first: it may speak of those before it. */
  private readonly short: [name: string, meaning: string][] = [];
  /** Short forms that would be about two steps before, or before the start. */
  private readonly twoBefore: string[] = [];
  /** Those that speak of the next step. */
  private readonly ahead = new Map<string, Tree>();
  private readonly sequences: Record<string, Recursion> = {};
  private readonly rules: Theorem['parameters'];
  private readonly own: Readonly<Record<string, Letter>>;
  /** Letters that the text says are numbers. */
  private readonly numbers: ReadonlySet<string>;
  /** Those of them that it also gives a value. */
  private readonly valued: ReadonlySet<string>;
  /** Quantities that only this theorem speaks of. */
  private readonly quantities: Quantities;
  /** Parameters, and constants of the assumptions: what a place may give values of. */
  private readonly parameters: string[];
  private readonly constants: string[];
  /** The one function that it is about, where the text has one. */
  private readonly function?: OwnFunction;
  private readonly coordinates?: OfCoordinates;
  /** Functions that are made of others. */
  private readonly functions: Readonly<Record<string, string>>;
  /** What it is about, where it has neither method nor experiment. */
  private readonly data?: GivenData;

  /**
   * @param text - The theorem, with the rules that tests draw from as its `parameters`.
   * @param hypotheses - The `parameters` as they were written.
   */
  constructor(
    private readonly text: TheoremSpec<Rules>,
    private readonly hypotheses: Rules,
  ) {
    this.expectClaim();
    const { where: all = {}, parameters = {}, claims = {}, symbols = {} } = text;
    this.functions = madeOfOthers(all, named(text.assumes), (field) => this.at(field));
    const said = Object.fromEntries(Object.entries(all).filter(([name]) => !(name.split('(')[0] in this.functions)));
    const isOfData = !text.method && !text.experiment;
    const isOfFunction = ([name]: [string, unknown]): boolean =>
      !isOfData && (FUNCTION_FIELDS as readonly string[]).includes(name);
    const where = Object.fromEntries(Object.entries(said).filter((entry) => !isOfFunction(entry)));
    const ofFunction = Object.fromEntries(Object.entries(said).filter(isOfFunction));
    this.own = Object.fromEntries(Object.entries(symbols).map(([name, words]) => [name, letterOf(words)]));
    this.valued = new Set([where, parameters].flatMap((names) => Object.keys(names)));
    expectDeclarable({ ...text, where }, (field) => this.at(field));
    if (ofFunction['f(x)'] !== undefined || (text.method && parameters.x0 !== undefined))
      this.function = new OwnFunction(ofFunction, parameters, (field) => this.at(field), where, hypotheses);
    const { lines = [] } = text.method ? (this.tuned(text.method).method as Method) : {};
    this.coordinates = this.function?.coordinates(lines);
    // Words about a vector of the method make no number of it.
    const kinds = text.method && !this.function ? namedIn(lines).kinds : undefined;
    const told = Object.keys(symbols).filter((name) => kinds?.get(name) !== 'vector');
    this.numbers = new Set([...this.valued, ...told]);
    const positive = positiveIn({ ...text, parameters: hypotheses });
    this.quantities = new Quantities(
      (said) => this.written(said),
      (name) => this.own[name]?.unit,
      text.method,
      this.coordinates,
      { convex: convexFunctions(named(text.assumes), this.functions, positive), positive },
    );
    if (isOfData) {
      expectData(parameters, this.at(''));
      const conditions = [text.when ?? []].flat();
      this.data = new GivenData(parameters, where, conditions, (field) => this.at(field), hypotheses);
    }
    const sequences = Object.keys(where).filter((name) => isSequence(name, where[name]));
    for (const [name, meaning] of this.data ? [] : Object.entries(where))
      if (sequences.includes(name))
        this.sequences[name] = this.each(sequenceOf(name, meaning, sequences, this.at(`where.${name}`)));
      else this.define(name, meaning, sequences);
    const { T: _, ...chosen } = this.data?.rules ?? parameters;
    const ofInstances = [...(this.function?.letters ?? []), ...(this.function ? ['d'] : [])];
    const others = Object.entries(chosen).filter(([name]) => !ofInstances.includes(name));
    this.rules = this.withHypotheses(this.rulesOf(Object.fromEntries(others), 'parameters'));
    this.parameters = [...Object.keys(this.rules), 'T'];
    for (const [name, claim] of Object.entries(claims)) checkFields(claim, CLAIM_FIELDS, this.at(`claims.${name}`));
    const assumed = [this.assumed, ...Object.values(claims).map((claim) => named(claim.assumes))].flat();
    const known = this.data?.names ?? this.function?.constants ?? ['D', 'Delta'];
    this.constants = [...known, ...assumed.flatMap((one) => requirement(one).symbols)];
    for (const one of assumed) this.expectOpen(one);
    if (!text.method) return;
    this.rejectReservedNames(assumed, lines);
    this.rejectUnknownFunctions(assumed, lines);
  }

  /** Any symbol before parentheses parses as a function, but only an assumption or a definition introduces one. */
  private rejectUnknownFunctions(assumed: readonly string[], lines: readonly Line[]): void {
    const known = [...assumed.map((one) => requirement(one).subject), ...Object.keys(this.functions)];
    const unknown = everyLine(lines)
      .flatMap(partsIn)
      .map((part) =>
        part.name === 'prox' && part.is === 'call' ? { ...proximalStep(part.args[0]).of, is: 'call' } : part,
      )
      .find(
        ({ is, name = '' }) => (is === 'call' || is === 'gradient') && isOwnFunction(name) && !known.includes(name),
      );
    if (unknown)
      this.refuse(
        this.at('method'),
        'f, h or a function that has an assumption',
        `"${unknown.name}"`,
        `The objective is f. For its second component write i = 2 and then f_i. For another function assume convex@${unknown.name} or the like. A product needs a *.`,
      );
  }

  /** The prover, the abbreviations and the compiler of update rules know some quantities by their name alone. */
  private rejectReservedNames(assumed: readonly string[], lines: readonly Line[]): void {
    const reject = (field: string, name: string | undefined): void => {
      if (name === undefined) return;
      const advice = `Choose another name, or remove the definition to use the built-in ${name}.`;
      this.refuse(this.at(field), 'a name that is not built in', `"${name}"`, advice);
    };
    reject('measures', findShadowingMeasure(this.text.measures ?? [])?.symbol);
    // In an update rule n is the number of components.
    const usesN = everyLine(lines).some((line) => partsIn(line).some(({ name }) => name === 'n'));
    const isTaken = (name: string): boolean => (name === 'n' ? usesN : !this.function && isReserved(name));
    // where: { D: '|x0 - x*|' } repeats the built-in meaning.
    const isRepeated = (name: string): boolean => this.short.some(([key, meaning]) => key === name && meaning === name);
    const definitions = Object.keys(this.text.where ?? {}).filter((name) => !isRepeated(name));
    reject('where', definitions.find(isTaken));
    reject('parameters', Object.keys(this.text.parameters ?? {}).find(isTaken));
    reject(
      'assumes',
      assumed.flatMap((one) => requirement(one).symbols).find((name) => name !== 'n' && isTaken(name)),
    );
  }

  /** A value of the text for a constant of an assumption would stand in the claim, and problems would keep their own. */
  private expectOpen(assumed: string): void {
    const letter = requirement(assumed).symbols.find((symbol) => this.valued.has(symbol));
    if (letter === undefined) return;
    this.refuse(
      this.at(`${letter in (this.text.where ?? {}) ? 'where' : 'parameters'}.${letter}`),
      `no value of ${letter}: each problem brings it, as the constant of ${assumed}`,
      'one',
      `Say which are meant, when: '${letter} <= 1/2'; or write a number or a formula in its place.`,
    );
  }

  theorem(): Theorem {
    const { text } = this;
    const { method } = text;
    const experiment = text.experiment ?? this.data?.experiment;
    const { claims, extremes } = this.claims();
    if (!method === !experiment)
      this.refuse(this.at(''), 'either a method or an experiment', method ? 'both' : 'neither');
    const published = this.published();
    const evidence = claims.map((claim, index) => this.evidenceOf(claim, index));
    // Beside several claims, evidence is about any of them.
    const shared = text.claims ? this.nearly(text.attainedAt, ATTAINED, this.at('attained'), { anyClaim: true }) : [];
    const mutants = [...evidence.flatMap((one) => one.mutants), ...shared];
    const spoken = [...claims, ...published, ...extremes, ...mutants].flatMap((said) =>
      [said.left, said.right, 'when' in said ? said.when : undefined].flatMap((formula) =>
        formula ? freeSymbols(formula) : [],
      ),
    );
    for (const { text, at } of claims) spoken.push(...freeSymbols(this.scaleOf(text.scale, at, text.claim) ?? '1'));
    const ends = method && spoken.some((symbol) => this.isOfEnds(symbol)) ? this.tuned(method) : undefined;
    if (method) this.refuseNames(ends ? spoken.filter((symbol) => !this.isOfEnds(symbol)) : spoken);
    const steps = ends ? undefined : method;
    const observed = ends ? settling(ends, spoken) : experiment;
    const sequences = recursions(this.sequences, (name) => this.own[name]?.unit ?? '1');
    const found = [...(text.measures ?? (steps ? this.measuresOf(spoken) : [])), ...sequences];
    // A claim about the start alone is one about runs all the same.
    const measures = steps && found.length === 0 ? [this.function ? library.gradientNormSquared : library.gap] : found;
    // Their texts are read when somebody asks: here an author is told of one that is none.
    for (const one of measures) dimension(one.dimension);
    if (this.function) this.expectLeast(measures);
    this.expectNotMeasured([...this.parameters, ...(this.function?.letters ?? [])], measures);
    const silent = this.silent([...spoken, ...this.parameters], measures);
    const tight = [
      ...evidence.flatMap((one) => one.tight),
      ...shared.map(({ on }) => on as TestCase),
      ...this.cases(text.examples, this.at('examples')),
    ];
    const sizes = new Set(measures.filter(({ signed }) => !signed).map(({ symbol }) => symbol));
    const judged = [...claims.map((claim) => this.judgedAs(claim)), ...published];
    const where = this.data?.where ?? [text.when ?? []].flat().map((condition) => this.said(condition, 'when'));
    const named = [...spoken, ...where.flatMap((one) => freeSymbols(one)), ...this.parameters, ...this.constants];
    return {
      title: text.title ?? text.claim ?? 'without a title',
      summary: text.summary,
      notes: text.notes,
      sources: [text.source ?? []].flat(),
      assumptions: this.assumed,
      ...(steps ? this.tuned(steps) : { with: {} }),
      ...(ends && { iterated: ends }),
      problem: this.function?.scenario,
      functions: this.functions,
      given: (this.function?.lines ?? this.data?.lines ?? []).map((line) => this.asHypothesis(line)),
      observe: observed?.observe,
      instance: observed?.shape as Theorem['instance'],
      counts: this.data?.counts,
      precision: steps ? 'any' : (observed?.precision ?? 'float64'),
      parameters: this.rules,
      ...(text.testRanges && { testRanges: this.testRanges() }),
      horizon: this.horizon(),
      ...(this.hypotheses.T !== undefined && {
        horizonHypothesis: parseHorizons(this.hypotheses.T, this.at('parameters.T')),
      }),
      steps: steps !== undefined || (text.parameters?.T ?? this.hypotheses.T) !== undefined,
      lasting: steps !== undefined && text.parameters?.T === undefined,
      symbols: {
        ...Object.fromEntries(observed ? [...silent, ...(this.data?.sizes ?? [])].map((name) => [name, '1']) : []),
        ...(ends && Object.fromEntries(Object.entries(endsIn(spoken)).map(([name, { unit = '1' }]) => [name, unit]))),
        ...this.units(),
        ...(this.function && this.pureNumbers(named, measures)),
      },
      letters: { ...(ends && endsIn(spoken)), ...this.data?.words, ...this.function?.words, ...this.own },
      defining: this.data?.defining,
      short: Object.fromEntries(Object.entries(text.where ?? {}).filter(([name]) => !(name in this.sequences))),
      where,
      measures,
      claims: judged.map((claim) => ({
        ...claim,
        nonNegative: sizes.has(claim.left) && averagedIn(claim).length === 1,
      })),
      extremes,
      tight,
      mutants,
      ablations: [
        ...claims.flatMap((claim, index) => this.withouts(claim, tight, { claim: index })),
        ...(text.claims && claims.length > 0
          ? this.withouts(
              { ...claims[0], at: this.at(''), text: { ...(text as ClaimSpec<Rules>), claim: claims[0].text.claim } },
              tight,
              { anyClaim: true },
            )
          : []),
      ],
      skipReasons: text.skipReasons ?? {},
      demo: text.demo,
    };
  }

  /** What the text assumes, and what its method says of inexact gradients. */
  private get assumed(): readonly string[] {
    const told = this.quantities.lines.flatMap((line) => nearGradient(line)?.assumes ?? []);
    const own = named(this.text.assumes);
    return [...own, ...told.filter((one) => !own.includes(one))];
  }

  /** Where in the text, for errors: 'theorem "Heavy ball", claims.cycle.wrong'. */
  private at(field: string): string {
    return field ? `${titled(this.text)}, ${field}` : titled(this.text);
  }

  private refuse(where: string, expected: string, received: string, advice = ''): never {
    throw new DefinitionError({ where, expected, received, advice });
  }

  private expectClaim(): void {
    const { claim, claims: several, falseClaims } = this.text;
    if (claim !== undefined && several !== undefined)
      this.refuse(this.at('claims'), 'either claim or claims', 'both', 'Give the one claim a name among the others.');
    if (claim === undefined && Object.keys({ ...several, ...falseClaims }).length === 0)
      this.refuse(this.at(''), 'a claim', 'none', "Write claim: 'gap <= ...'.");
  }

  private claims(): { claims: Read[]; extremes: Extreme[] } {
    const { claim, claims: several } = this.text;
    const one = claim === undefined ? [] : [{ name: undefined, at: this.at('claim'), text: this.text }];
    const named = Object.entries(several ?? {}).map(([name, text]) => ({ name, at: this.at(`claims.${name}`), text }));
    const claims: Read[] = [];
    const extremes: Extreme[] = [];
    for (const { name, at, text } of [...one, ...named]) {
      if (typeof text.claim !== 'string') this.refuse(at, "a claim such as 'gap <= ...'", shown(text.claim));
      const written = this.said(text.claim!, name === undefined ? 'claim' : `claims.${name}`);
      if (/^(min\[|sup\[)/.test(written)) extremes.push(this.extreme(written, name, at, text as ClaimSpec<Rules>));
      else {
        const read = this.afterAStep(this.stepByStep(claimOf(written, at)), text.claim!, at);
        const said = this.decided(this.onData(read), read);
        const turned = this.turned(said);
        // Beside several claims, a scale is that of each equality which has none.
        const own = { ...(said.is === '=' && { scale: this.text.scale }), ...text } as ClaimSpec<Rules>;
        claims.push({ name, at, text: own, ...turned, isTurned: turned !== said });
      }
    }
    return { claims, extremes };
  }

  /** What speaks of x+ is judged once that is known: not at the start. Where it speaks of the step before, too, that says so. */
  private afterAStep(said: ClaimParts, written: string, where: string): ClaimParts {
    const { left, right, when } = said;
    const spoken = [left, right, when ?? '1'].flatMap((formula) => freeSymbols(formula));
    if (this.data || spoken.some((symbol) => symbol.endsWith('Prev')) || !aheadIn(written, where, this.speaker))
      return said;
    return { ...said, when: when ? `(${when}) and k >= 1` : 'k >= 1' };
  }

  /** E[V+] <= c*V is about the mean of one step, given those before; it is judged by the means of both sides. */
  private stepByStep(said: ClaimParts): ClaimParts {
    const { quantifier, right } = said;
    const isBefore = (symbol: string): boolean => symbol.endsWith('Prev') && this.measureOf(base(symbol)) !== undefined;
    if (quantifier.kind !== 'in-expectation' || !freeSymbols(right).some(isBefore)) return said;
    return { ...said, quantifier: { ...quantifier, isOfBothSides: true } };
  }

  /** Whether a symbol is about where all runs of the method lead, and the text does not say that it is something else. */
  private isOfEnds(symbol: string): boolean {
    const { parameters = {}, where = {} } = this.text;
    return (
      symbol === ARRIVES ||
      (varianceOf(symbol) !== undefined && this.text.method !== undefined) ||
      (symbol === RATE && this.text.method !== undefined && !(RATE in { ...parameters, ...where }))
    );
  }

  /** Conditions on data and parameters hold for every claim. */
  private onData<S extends Partial<ClaimParts>>(said: S): S {
    const all = [said.when ?? [], this.data?.when.map((text) => this.said(text, 'when')) ?? []].flat();
    const [first] = all;
    if (first === undefined) return said;
    return { ...said, when: all.length > 1 ? all.map((one) => `(${one})`).join(' and ') : first };
  }

  /** A claim about where runs lead says nothing just where they stop leading there: there it is up to rounding. */
  private decided<S extends Partial<ClaimParts>>(said: S, { left, right, is }: ClaimParts): S {
    const isAboutEnds =
      is === '<=>' && [left, right].some((side) => freeSymbols(side).some((one) => this.isOfEnds(one)));
    if (!isAboutEnds) return said;
    const away = `abs(${RATE} - 1) > ${UNDECIDED}`;
    return { ...said, when: said.when ? `(${said.when}) and ${away}` : away };
  }

  /** What a wrong variant changes; a side alone is the one that was written on the right. */
  private variantOf(variant: string, claim: Read, where: string): Partial<ClaimParts> {
    const written = this.data?.completed(variant, claim.text.claim, where) ?? variant;
    const told = variantOf(this.saidAt(written, where, claim.text.claim), claim, where);
    const whole = { ...claim, ...told };
    const { when } = this.afterAStep(whole, told.left === undefined ? claim.text.claim! : variant, where);
    const changes = when === whole.when ? told : { ...told, when };
    const edits = changes.when ? this.decided(this.onData(changes), claim) : changes;
    if (edits.left !== undefined) return this.turned(edits as ClaimParts);
    if (!claim.isTurned || edits.right === undefined) return edits;
    const { right, ...others } = edits;
    return { ...others, left: right };
  }

  /** The claim with what is measured on its left: 'L*D^2/2 >= gap' is a bound on the gap. */
  private turned<S extends ClaimParts>(said: S): S {
    const { left, is, right, quantifier } = said;
    const other = { '<=': '>=', '>=': '<=' } as const;
    if (!this.text.method || quantifier.kind !== 'every-run' || (is !== '<=' && is !== '>=')) return said;
    const measured = (formula: string): boolean =>
      freeSymbols(formula).some(
        (symbol) => base(symbol) in this.sequences || this.measureOf(base(symbol)) !== undefined,
      );
    return measured(left) || !measured(right) ? said : { ...said, left: right, is: other[is], right: left };
  }

  private extreme(
    written: string,
    name: string | undefined,
    at: string,
    { mutants = {}, summary, unproved }: ClaimSpec<Rules>,
  ): Extreme {
    const why = (reason: unknown): string =>
      typeof reason === 'string' ? reason : this.refuse(`${at}.mutants`, 'words of what is wrong', shown(reason));
    return {
      ...extremalOf(written, at),
      name,
      summary,
      unproved,
      mutants: Object.fromEntries(Object.entries(mutants).map(([right, reason]) => [this.written(right), why(reason)])),
    };
  }

  private published(): EngineClaim[] {
    return Object.entries(this.text.falseClaims ?? {}).map(([claim, one]) => {
      const at = this.at(`falseClaims["${claim}"]`);
      const text: FalseClaimSpec = typeof one === 'string' ? { source: one } : one;
      checkFields(text, FALSE_CLAIM_FIELDS, at);
      if (!text.source) this.refuse(at, 'a source', 'none', 'Say who published it.');
      const { source, assumes } = text;
      const read = this.afterAStep(claimOf(this.said(claim, `falseClaims["${claim}"]`), at), claim, at);
      const said = this.measured(read, text, at, claim);
      return {
        ...said,
        original: originalClaim(claim, said),
        assumes: named(assumes),
        expected: 'violated',
        summary: source.startsWith('folklore') ? source : `published: ${source}`,
      };
    });
  }

  /** What a field says, by the names that the engine knows. */
  private said(text: string, field: string): string {
    return this.saidAt(text, this.at(field));
  }

  private saidAt(text: string, where: string, beside?: string): string {
    if (this.data) return this.data.said(text, where);
    const short = abbreviated(text, where, this.speaker, beside);
    const [unknown] = this.twoBefore.filter((name) => new RegExp(`(?<![\\w.])${name}(?!\\w)`).test(short));
    if (unknown !== undefined)
      this.refuse(
        where,
        'quantities of a step and the one before',
        `"${text}", two steps before where ${base(unknown)} has an x-`,
        'Let the method remember that point, as in z+ = x, and write z for x-.',
      );
    return this.written(short);
  }

  /**
   * Keeps what a short form stands for, at the start and a step before as well if it changes: V0 and VPrev of V.
   *
   * @param sequences  names of those in `where`
   */
  private define(name: string, text: string, sequences: readonly string[]): void {
    const meaning = this.said(text, `where.${name}`);
    const next = aheadIn(text, this.at(`where.${name}`), this.speaker);
    if (next) this.ahead.set(name, next);
    const isMeasured = (symbol = ''): boolean =>
      sequences.includes(symbol) || (!this.valued.has(symbol) && this.measureOf(symbol) !== undefined);
    const symbols = freeSymbols(meaning);
    const then = (ending: string, step: string): void => {
      const tree = replaced(treeOf(meaning), (part) => {
        if (part.is !== 'name') return undefined;
        if (part.name === 'k') return treeOf(step);
        return isMeasured(part.name) ? { ...part, name: `${part.name}${ending}` } : undefined;
      });
      this.short.unshift([`${name}${ending}`, textOf(tree)]);
    };
    if (symbols.some((symbol) => symbol.endsWith('Prev') && isMeasured(base(symbol))))
      this.twoBefore.push(`${name}0`, `${name}Prev`);
    else if (symbols.some(isMeasured) || symbols.includes('k')) {
      // A schedule may be made of a letter eta0.
      if (symbols.some(isMeasured)) then('0', '0');
      then('Prev', 'k - 1');
    }
    this.short.unshift([name, meaning]);
  }

  /** Puts the meaning of short forms in their place. */
  private written(text: string): string {
    return this.short.reduce(
      (now, [name, meaning]) =>
        now.replace(OPERANDS, (found, at: number) => {
          // A definition named floor leaves floor(a) alone.
          const isCall = Object.hasOwn(functions, name) && now[at + found.length] === '(';
          return found === name && !isCall ? `(${meaning})` : found;
        }),
      text,
    );
  }

  private each<T extends Readonly<Record<string, string>>>(formulas: T): T {
    return Object.fromEntries(
      Object.entries(formulas).map(([name, formula]) => [name, this.written(String(formula))]),
    ) as T;
  }

  private rulesOf(rules: Rules, field: string): Theorem['parameters'] {
    const read = ([name, rule]: [string, string | number]) =>
      [name, ruleOf(this.written(String(rule)), this.at(`${field}.${name}`))] as const;
    return Object.fromEntries(Object.entries(rules).map(read));
  }

  private horizon(): [number, number] {
    const [low, high] = parseHorizons(
      this.text.parameters?.T ?? this.hypotheses.T ?? '1..inf',
      this.at('parameters.T'),
    );
    return [low, Number.isFinite(high) ? high : Math.max(DEFAULT_HORIZON, 2 * low)];
  }

  /** Attaches its hypothesis to each rule that is only a test range. */
  private withHypotheses(rules: Theorem['parameters']): Theorem['parameters'] {
    const attach = ([name, rule]: [string, Theorem['parameters'][string]]) => {
      if (this.text.testRanges?.[name] === undefined) return [name, rule] as const;
      const hypothesis = this.rulesOf({ [name]: this.hypotheses[name] }, 'parameters')[name];
      return [name, { ...rule, hypothesis }] as const;
    };
    return Object.fromEntries(Object.entries(rules).map(attach));
  }

  private testRanges(): Theorem['testRanges'] {
    const entry = ([name, range]: [string, string | number]) =>
      [name, { range: String(range), hypothesis: String(this.hypotheses[name] ?? '1..inf') }] as const;
    return Object.fromEntries(Object.entries(this.text.testRanges ?? {}).map(entry));
  }

  /** Replaces the test range by the hypothesis in a line about data, such as 'n in 1..4'. */
  private asHypothesis(line: string): string {
    const [name] =
      Object.entries(this.text.testRanges ?? {}).find(([key, range]) => line === `${key} in ${range}`) ?? [];
    return name === undefined ? line : `${name} in ${this.hypotheses[name]}`;
  }

  private tuned(text: MethodText): Tuned {
    const method = methodOf(text);
    if (!('method' in method)) {
      // Letters of the lines that the text explains: where: { step: 'eta*(1 + (k < 10))' }.
      const told = Object.keys(method.parameters).filter((name) => this.short.some(([known]) => known === name));
      return { method, with: Object.fromEntries(told.map((name) => [name, this.written(name)])) };
    }
    expectParameters(method.method, method.with);
    return { method: method.method, with: this.each(method.with) };
  }

  private case(place: Placeable, where: string): TestCase {
    const [least, most] = this.horizon();
    const told = this.text.parameters?.T !== undefined && least === most ? on({ T: most }, place) : on(place);
    const whole = this.function?.placed(told, where) ?? this.data?.placed(told) ?? told;
    const known = [...new Set([...this.parameters, ...(this.function?.letters ?? []), ...this.constants])];
    const unknown = Object.keys(whole.values).find((name) => !known.includes(name));
    if (unknown !== undefined)
      this.refuse(where, `values of ${known.join(', ')}`, `"${unknown}"`, didYouMean(unknown, known).trim());
    return caseOf(whole, this.parameters);
  }

  /** The places of some evidence; of a family those at a few values of the parameters, all over their ranges. */
  private cases(evidence: TestCases<Rules> | undefined, where: string): TestCase[] {
    if (evidence === undefined) return [];
    if (typeof evidence !== 'function' || isPlace(evidence) || 'scenario' in evidence)
      return [evidence].flat().map((place) => this.case(place as Placeable, where));
    const ranges = Object.entries({
      ...this.rules,
      T: ruleOf(this.text.parameters?.T ?? this.horizon().join('..'), where),
    });
    const drawn = ranges.map(([name, rule]) => [name, spread(rule)] as const).filter(([, values]) => values.length > 0);
    return Array.from({ length: FAMILY }, (_, i) => {
      const at: Values = Object.fromEntries(drawn.map(([name, values]) => [name, values[i % values.length]]));
      return this.case(on(at, evidence(at as never)), where);
    });
  }

  /** Places where a bound smaller by a factor must be refuted. */
  private nearly(evidence: TestCases<Rules> | undefined, factor: number, where: string, of: Partial<Mutant>): Mutant[] {
    const why =
      factor === ATTAINED
        ? 'the bound is attained on a test case'
        : `measured/bound is at least ${factor} on a test case`;
    return this.cases(evidence, where).map((on) => ({ ...of, factor, on, why }));
  }

  private evidenceOf(claim: Read, index: number): { mutants: Mutant[]; tight: TestCase[] } {
    const { at, text } = claim;
    const near = Object.entries(text.tightness ?? {}).flatMap(([ratio, evidence]) => {
      if (!(Number(ratio) > 0 && Number(ratio) < 1))
        this.refuse(`${at}.tightness`, 'a ratio below 1 for each place', `"${ratio}"`, 'At 1 it is attained.');
      return this.nearly(evidence, Number(ratio), `${at}.tightness`, { claim: index });
    });
    const attained = this.nearly(text.attainedAt, ATTAINED, `${at}.attainedAt`, { claim: index });
    const wrong = Object.entries(text.mutants ?? {}).map(([variant, reason]): Mutant => {
      if (typeof reason !== 'string') checkFields(reason, MUTANT_FIELDS, `${at}.mutants`);
      const { reason: why, counterexample } =
        typeof reason === 'string' ? { reason, counterexample: undefined } : reason;
      const edits = this.variantOf(variant, claim, `${at}.mutants`);
      return { ...edits, claim: index, why, ...(counterexample && { on: this.case(counterexample, `${at}.mutants`) }) };
    });
    const tight = [...attained, ...near].map(({ on }) => on as TestCase);
    // An equality is attained wherever it holds: there is no smaller bound to refute.
    const isBound = claim.is === '<=' || claim.is === '>=';
    return { tight, mutants: [...(isBound ? [...attained, ...near] : []), ...wrong] };
  }

  private judgedAs({ text, name, at, isTurned, ...said }: Read): EngineClaim {
    const { summary, unproved, assumes } = text;
    const proof = text.proof && ([text.proof].flat() as ProofSpec[]).map((part) => this.proofOf(part, `${at}.proof`));
    // A single claim is the theorem: what it says and assumes stands there.
    const own = name === undefined ? { assumes: [] } : { name, summary, assumes: named(assumes) };
    const assumed = [...this.assumed, ...own.assumes].map((one) => requirement(one).property);
    const because = text.proofSketch && reasonedLines(text.proofSketch, assumed, `${at}.proofSketch`);
    return defined({
      ...this.measured(said, text, at, text.claim),
      ...own,
      original: isTurned ? undefined : originalClaim(text.claim!, said),
      expected: 'holds' as const,
      unproved,
      proof,
      proofSketch: because,
    });
  }

  /** A claim with how closely it is measured, and against what. */
  private measured(
    said: ClaimParts,
    {
      samplingBound,
      scale,
      tolerance,
      finiteHorizonClaim,
    }: Pick<ClaimSpec<Rules>, 'samplingBound' | 'scale' | 'tolerance' | 'finiteHorizonClaim'>,
    at: string,
    written?: string,
  ): ClaimParts & Pick<EngineClaim, 'scale' | 'tolerance'> {
    const bound = (text: string): string => this.data?.said(text, `${at}.samplingBound`) ?? this.written(text);
    const sure = samplingBound
      ? givenOf(samplingBound, said.quantifier, `${at}.samplingBound`, bound)
      : said.quantifier;
    const quantifier =
      finiteHorizonClaim && sure.kind === 'with-probability'
        ? ({ kind: 'almost-surely', delta: sure.delta, surrogate: finiteHorizonClaim } as const)
        : sure;
    if (tolerance !== undefined && said.is !== '=' && quantifier.kind !== 'rate')
      throw new DefinitionError({
        where: `${at}.tolerance`,
        expected: 'an equality, a limit or a rate, which may be met to some accuracy',
        received: `"${said.left} ${said.is} ${said.right}"`,
        advice: 'An inequality is judged as it is written: put the room that it needs into its bound.',
      });
    return defined({ ...said, quantifier, scale: this.scaleOf(scale, at, written), tolerance });
  }

  private scaleOf(told: string | undefined, at: string, claim?: string): string | undefined {
    const scale = told ?? (claim && this.data?.scaleOf(claim, at));
    return scale ? this.saidAt(scale, `${at}.scale`, claim) : undefined;
  }

  private proofOf(text: ProofSpec, where: string): Proof {
    checkFields(text, PROOF_FIELDS, where);
    const { region, scale, largest, invariant, ...formulas } = text;
    if (invariant) checkFields(invariant, INVARIANT_FIELDS, `${where}.invariant`);
    const written = (all: Proof): Proof =>
      Object.fromEntries(Object.entries(all).map(([block, one]) => [block, this.each(one as Record<string, string>)]));
    return defined({
      ...written(formulas),
      invariant: invariant && written(invariant),
      scale: scale && this.written(scale),
      region: region && this.rulesOf(region, 'proof.region'),
      largest,
    });
  }

  /** @param tight  places that the theorem names, where a change to what is done fails if it says nowhere else */
  private withouts(claim: Read, tight: readonly TestCase[], of: Partial<Ablation>): Ablation[] {
    const asked = [claim.left, claim.right].flatMap((side) => freeSymbols(side));
    const isOfEnds = asked.some((symbol) => this.isOfEnds(symbol));
    return Object.entries(claim.text.without ?? {}).flatMap(([drops, examples]) =>
      ([examples].flat() as AblationSpec[]).map((example) => {
        const where = `${claim.at}.without["${drops}"]`;
        checkFields(example, WITHOUT_FIELDS, where);
        const { reason, counterexample, claim: instead, method, variant, parameters } = example;
        const experiment = variant
          ? this.text.experiment?.but(variant as never)
          : (this.remade(example, where) ?? example.experiment);
        const isChanged = method ?? experiment ?? parameters;
        if (!counterexample && !(isChanged && tight.length > 0))
          this.refuse(where, 'a place where the claim fails then', 'none', 'Write counterexample: on(...).');
        return {
          ...of,
          drops,
          why: reason,
          on: counterexample ? this.case(counterexample, where) : tight,
          ...(this.data?.when.includes(drops) && { when: this.whenWithout(drops, claim) }),
          ...(instead && this.variantOf(instead, claim, where)),
          ...(method && (isOfEnds ? { observe: settling(this.tuned(method), asked).observe } : this.tuned(method))),
          ...(experiment && { observe: experiment.observe }),
          ...(parameters && { parameters: this.rulesOf(parameters, where) }),
        };
      }),
    );
  }

  /** The condition of a claim, without one on the data. */
  private whenWithout(dropped: string, { when }: Read): string {
    const gone = conjunctsOf(treeOf(this.said(dropped, 'when'))).map(shape);
    const left = conjunctsOf(treeOf(when!)).filter((one) => !gone.includes(shape(one)));
    return left.map((one) => `(${textOf(one)})`).join(' and ') || '1';
  }

  /** The data of the theorem, where some of its letters are made in another way. */
  private remade({ where: changes }: AblationSpec, at: string): AnyExperiment | undefined {
    if (!changes) return undefined;
    if (!this.data)
      this.refuse(`${at}.where`, 'a theorem about data', 'one of a method', 'Change its method or parameters.');
    return this.data.but(changes, (field) => `${at}.${field}`).experiment;
  }

  /** A measure has a name in code, 'averageGap', and a shorter symbol in formulas, 'avgGap': neither 'averageGap' nor 'avgGpa'. */
  private refuseNames(spoken: readonly string[]): void {
    const own = [this.own, this.sequences, letters].flatMap((names) => Object.keys(names));
    const brought = this.text.measures?.map(({ symbol }) => symbol) ?? [];
    const known = [
      ...own,
      ...brought,
      ...this.constants,
      ...this.parameters,
      ...(this.function?.letters ?? []),
      ...bySymbol.keys(),
      ...this.quantities.names(),
    ];
    const isKnown = (symbol: string): boolean => known.includes(symbol) || byName.has(symbol);
    const misspelt = spoken.find((symbol) => !isKnown(symbol) && !isKnown(base(symbol)));
    const meant = misspelt && meantBy(misspelt, known, [...bySymbol.keys()]).trim();
    if (meant) this.refuse(this.at('claim'), 'symbols that something supplies', `"${misspelt}"`, meant);
    const name = spoken.find((symbol) => byName.has(base(symbol)) && !known.includes(base(symbol)));
    if (name)
      this.refuse(
        this.at('claim'),
        `the symbol of a measure`,
        `"${name}", its name in code`,
        `Write ${byName.get(base(name))}.`,
      );
  }

  /** Measures of the library behind symbols that nothing in the text explains: 'dist', 'distPrev', 'consensus0'. */
  private measuresOf(symbols: readonly string[]): Measure[] {
    const own = [
      ...this.constants,
      ...this.parameters,
      ...(this.function?.letters ?? []),
      ...Object.keys(this.sequences),
    ];
    const found = symbols.flatMap((symbol) =>
      own.includes(base(symbol)) ? [] : (this.measureOf(symbol) ?? this.measureOf(base(symbol)) ?? []),
    );
    return [...new Set(found)];
  }

  private get speaker(): Speaker {
    const { numbers, quantities } = this;
    const isRedefined = (name: string): boolean =>
      Object.hasOwn(this.text.parameters ?? {}, name) ||
      name in this.sequences ||
      this.short.some(([own, meaning]) => own === name && meaning !== name);
    const isMeasured = (name: string): boolean =>
      (this.measureOf(name) !== undefined && !quantities.ofStep.has(name) && !isRedefined(name)) ||
      name in this.sequences ||
      this.twoBefore.includes(`${name}Prev`) ||
      this.short.some(([own]) => own === `${name}Prev`);
    const isVector = (name: string): boolean => !numbers.has(name) && quantities.isVector(name);
    const isOfLines = (name: string): boolean => isVector(name) || (!numbers.has(name) && quantities.ofStep.has(name));
    const meaningOf = (name: string): Tree | undefined => this.meaningOf(name);
    return {
      numbers,
      valued: this.valued,
      nameOf: quantities.name,
      isMeasured,
      isRedefined,
      isVector,
      isOfLines,
      meaningOf,
      ahead: this.ahead,
      coordinates: this.coordinates,
      isComposite: this.isComposite,
    };
  }

  /** Whether the theorem, or one of its claims, is about f + h. */
  private get isComposite(): boolean {
    const claims = Object.values(this.text.claims ?? {}).flatMap((claim) => named(claim?.assumes));
    return [...this.assumed, ...claims].some((one) => ['composite', 'splittable'].includes(requirement(one).property));
  }

  /** What a short form or a word of the library says of a run, in full. */
  private meaningOf(name: string): Tree | undefined {
    const isShort = this.short.some(([own]) => own === `${name}0`) || this.twoBefore.includes(`${name}0`);
    const isWord = !this.valued.has(name) && !this.quantities.isVector(name);
    const said = isShort
      ? this.short.find(([own]) => own === name)?.[1]
      : isWord
        ? this.measureOf(name)?.is
        : undefined;
    if (said === undefined || said === name) return undefined;
    if (isShort) return replaced(read(said), (part) => (part.is === 'name' ? this.wordIn(part.name!) : undefined));
    const hasPenalty = this.assumed.some((one) => /^(composite|splittable|proximable)/.test(one));
    return hasPenalty ? read(said) : withoutPenalty(read(said));
  }

  /** The same of a symbol in a formula of numbers, which may be of the step before or of the start. */
  private wordIn(symbol: string): Tree | undefined {
    const now = this.meaningOf(base(symbol));
    if (!now || symbol === base(symbol)) return now;
    return symbol.endsWith('0') ? atStep(now, '0') : atStep(now, 'k', -1);
  }

  private measureOf(symbol: string): Measure | undefined {
    return this.quantities.get(symbol) ?? bySymbol.get(symbol) ?? this.numberOf(symbol);
  }

  /** A number that the method's lines set, if it is the name of nothing else. */
  private numberOf(symbol: string): Measure | undefined {
    const isOther = this.valued.has(symbol) || this.assumed.some((one) => requirement(one).symbols.includes(symbol));
    return isOther ? undefined : this.quantities.numberSet(symbol);
  }

  /** Letters without words: neither the handbook's, nor of an assumption, a measure or the theorem's own. */
  private silent(spoken: readonly string[], measures: readonly Measure[]): string[] {
    // An experiment without a problem of the handbook, and without a unit, is about pure numbers.
    const { experiment, assumes } = this.text;
    const units = Object.values(this.own).flatMap(({ unit }) => unit ?? []);
    const isPure = !assumes && (this.data ? units.every((unit) => unit === '1') : experiment && units.length === 0);
    const usual = isPure ? {} : letters;
    const known = [...Object.keys({ ...usual, ...this.own }), ...this.constants, ...measures.map((one) => one.symbol)];
    return [...new Set(spoken)].filter((symbol) => !known.includes(symbol) && !known.includes(base(symbol)));
  }

  /** A measure would overwrite a parameter of the same name in every row of a run. */
  private expectNotMeasured(parameters: readonly string[], measures: readonly Measure[]): void {
    const name = parameters.find((one) => measures.some(({ symbol }) => symbol === one || symbol === base(one)));
    if (name !== undefined)
      this.refuse(
        this.at(`parameters.${name}`),
        'a name that no measure of the theorem has',
        `"${name}"`,
        'Rename the parameter.',
      );
  }

  /** Nobody guesses where a function that is given is least. */
  private expectLeast(measures: readonly Measure[]): void {
    const { 'x*': star, 'f*': least = star } = this.text.where ?? {};
    for (const [name, known, letter] of [
      ['x*', star, 'x^\\star'],
      ['f*', least, 'f^\\star'],
    ] as const) {
      const from = known === undefined && measures.find(({ latex }) => latex.includes(letter));
      if (from)
        this.refuse(
          this.at('where'),
          `${name}, from which "${from.title}" is measured`,
          'none',
          `Write '${name}': '0'.`,
        );
    }
  }

  /** A function that is given is one of numbers: nothing that is measured of it has a unit. */
  private pureNumbers(spoken: readonly string[], measures: readonly Measure[]): Record<string, string> {
    const measured = measures.flatMap(({ symbol }) => [symbol, `${symbol}0`, `${symbol}Prev`]);
    return Object.fromEntries([...spoken, ...measured].map((name) => [name, '1']));
  }

  /** Units of the theorem's own letters; what a formula computes has that formula's where none is written. */
  private units(): Record<string, string> {
    return Object.fromEntries(
      Object.entries(this.own).flatMap(([name, { unit }]) => {
        const computed = this.rules[name]?.kind === 'formula' || this.short.some(([known]) => known === name);
        return unit === undefined && computed ? [] : [[name, unit ?? '1']];
      }),
    );
  }
}
