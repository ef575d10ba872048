/**
 * Builds the English sentence that states the hypotheses and the method before the formula of a claim. Each piece of
 * the sentence records in `drops` which hypothesis it states, so that the page can link the piece to its ablation.
 */

import { parseFormula } from '../../language/check/formula.js';
import { unfold } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { conjuncts, isApply, isLiteral } from '../../language/ir/traverse.js';
import { formulaText } from '../../language/print/formula.js';
import { latexOf } from '../../language/print/latex.js';
import { latexOfSyntax } from '../../language/print/latexOfSyntax.js';
import { parseExpression } from '../../language/syntax/parser.js';
import type { Claim } from '../../model/definitions/claim.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import { distinctRequirements, isCondition, type Requirement } from '../../model/problems/assumption.js';
import { closureOfNames } from '../../model/problems/facts.js';
import { statedAssumption } from '../../model/problems/statedAssumption.js';
import { claimExpression, Typesetter } from '../../model/simulation/claimLatex.js';
import { conditionsBeyondRanges } from '../../model/simulation/hypotheses.js';
import { type Library, lookUpAssumption, rules } from '../../model/simulation/registry.js';
import { type AssumptionPhrase, PHRASES, type PhraseTarget } from './assumptionPhrases.js';
import { methodTextOf } from './methodText.js';
import { prose } from './prose.js';

const toLatex = (formula: string): string => latexOf(parseFormula(formula));

/** A piece of the sentence before a formula, as LaTeX text. */
export interface SentencePart {
  readonly text: string;
  /** The name under which an ablation removes this piece, such as 'pl', 'h' or 'exact line search'. */
  readonly drops?: string;
  /** For a line of the update rule: its LaTeX. */
  readonly ruleLine?: string;
}

/**
 * Builds a sentence such as 'Let f be L-smooth. Then x_{k+1} = ... with ... satisfies'. It names the assumptions, the
 * method, its parameters, and any other hypothesis that an ablation removes.
 *
 * @param setting - An opening sentence, for a theorem whose setting is defined only by the code of its computation.
 */
export function sentenceOf(theorem: Theorem, claim: Claim, library: Library, setting?: string): SentencePart[] {
  const typesetter = new Typesetter(theorem);
  const dropped = droppedFrom(theorem, claim);
  const assumed = assumedIn(theorem, claim, library, dropped).map((need) => clauseFor(need, library, typesetter));
  const sentences: SentencePart[] = [
    ...(setting ? [{ text: `${setting} ` }] : []),
    ...[...new Set(assumed.map(({ about }) => about))].flatMap((about) =>
      sentenceAbout(
        about,
        assumed.filter((assumption) => assumption.about === about),
      ),
    ),
    ...customFunctionParts(theorem, typesetter),
  ];
  const method = methodParts(theorem, claim, typesetter);
  const mentioned = [...sentences, ...method].flatMap(({ drops }) => drops ?? []);
  const given = joined(
    dropped
      // Without a method, a parameter belongs to the computation, and the list of symbols explains it.
      .filter(
        (drops) =>
          !drops
            .split(', ')
            .some((dropped) => mentioned.includes(dropped) || Object.hasOwn(theorem.parameters, dropped)),
      )
      .map((drops) => [{ text: plainText(drops), drops }]),
  );
  if (method.length > 0)
    return [
      ...sentences,
      { text: 'Then ' },
      ...method,
      ...(given.length > 0 ? [{ text: ', given ' }, ...given, { text: ',' }] : []),
      { text: ' satisfies' },
    ];
  if (given.length > 0) return [...sentences, { text: setting ? 'Then, given ' : 'Given ' }, ...given, { text: ',' }];
  return sentences.length > 0 ? [...sentences, { text: 'Then' }] : [];
}

/** Returns the hypotheses that the ablations of a claim remove. */
function droppedFrom({ ablations, claims }: Theorem, claim: Claim): string[] {
  const own = ablations.filter(({ claim: index = 0, anyClaim }) => anyClaim || claims[index] === claim);
  // An ablation that changes the method removes no hypothesis.
  const ofHypotheses = own.filter((ablation) => !ablation.method && !ablation.with);
  return [...new Set(ofHypotheses.map(({ drops }) => drops.replaceAll('==', '=')))];
}

/** Returns the assumptions, without those that follow from others and have no ablation. */
function assumedIn(theorem: Theorem, claim: Claim, library: Library, dropped: readonly string[]): Requirement[] {
  const all = distinctRequirements([...theorem.assumptions, ...claim.assumes]);
  const facts = all.map(({ fact }) => fact);
  const implications = rules(library);
  return all.filter(({ property, symbols }, i) => {
    // The phrase for a constraint set already mentions the minimizer.
    if (property === 'minimizer' && facts.includes('constrained')) return false;
    const others = facts.filter((fact) => fact !== facts[i]);
    return dropped.includes(property) || symbols.length > 0 || !closureOfNames(others, implications).has(facts[i]);
  });
}

/** What one assumption says about its subject, such as 'convex' with the verb 'be'. */
interface Clause extends SentencePart {
  /** The subject of its sentence: '$f$', 'each $f_i$'. */
  readonly about: string;
  readonly verb: AssumptionPhrase[1];
}

const SUBJECTS: Readonly<Record<PhraseTarget, string>> = {
  f: '$f$',
  g: '$g$',
  d: '$d_k$',
  A: 'it',
  C: 'the compressor $C$',
  W: 'the network $W$',
  X: 'the set $X$',
  losses: 'the losses $\\ell_t$',
};

function clauseFor(needed: Requirement, library: Library, typesetter: Typesetter): Clause {
  const { text, property, target } = needed;
  const assumption = lookUpAssumption(library, needed, text);
  if (!Object.hasOwn(PHRASES, property)) {
    const { latex, definition } = statedAssumption(assumption, needed);
    const isFormula = isCondition(property) || assumption.holds !== undefined;
    return {
      about: '$f$',
      verb: isFormula ? 'satisfy' : 'let',
      text: isFormula ? `$${latex}$` : plainText(definition.replace(/\.$/, '')),
      drops: property,
    };
  }
  const [about, verb, description] = PHRASES[property];
  const symbols = (assumption.constants ?? []).map(({ symbol }, i) => needed.symbols[i] ?? symbol);
  const withSymbols = description.replaceAll(/#(\d)/g, (_, number) => typesetter.symbol(symbols[Number(number) - 1]));
  return {
    about: target === 'each' ? 'each $f_i$' : about === 'A' && target ? `the operator $${target}$` : SUBJECTS[about],
    verb,
    text: `${withSymbols}${target === 'set' ? ' on $X$' : ''}`,
    drops: property,
  };
}

/** 'Let f be convex and L-smooth, and have a minimizer. ' */
function sentenceAbout(about: string, clauses: readonly Clause[]): SentencePart[] {
  const of = (kind: AssumptionPhrase[1]): SentencePart[][] =>
    clauses.filter(({ verb }) => verb === kind).map(({ text, drops }) => [{ text, drops }]);
  const groups = (['be', 'satisfy', 'have'] as const).flatMap((verb) =>
    of(verb).length > 0 ? [[{ text: `${verb} ` }, ...joined(of(verb))]] : [],
  );
  // "Of variance at most ..." needs a noun before it.
  if (of('of').length > 0 && groups.length === 0) groups.push([{ text: 'be a gradient' }]);
  return [
    ...of('let').flatMap((parts) => [...parts, { text: '. ' }]),
    ...(groups.length === 0
      ? []
      : [
          { text: `Let ${about} ` },
          ...joined(groups, ', and '),
          ...(of('of').length > 0 ? [{ text: ' of ' }, ...joined(of('of'))] : []),
          { text: '. ' },
        ]),
  ];
}

/** 'a, b and c' */
function joined(all: readonly (readonly SentencePart[])[], last = ' and ', between = ', '): SentencePart[] {
  return all.flatMap((parts, i) => (i === 0 ? parts : [{ text: i === all.length - 1 ? last : between }, ...parts]));
}

/** States the theorem's custom function and the ranges of its parameters. */
function customFunctionParts({ given, method }: Theorem, typesetter: Typesetter): SentencePart[] {
  if (!method || given.length === 0) return [];
  const formulas = given.map((condition) => {
    const [, name, range] = /^(\w+) in (.*)$/.exec(condition) ?? [];
    return name === undefined
      ? latexOfSyntax(parseExpression({ text: condition, where: 'where' }))
      : `${typesetter.symbol(name)} ${rangeLatex(range)}`;
  });
  return [{ text: 'Let ' }, ...joined(formulas.map((latex) => [{ text: `$${latex}$` }])), { text: '. ' }];
}

/** Typesets a range as '\in [0, 1]', '= 2', '\in \{1, \dots, 5\}' or '= (2, 1)'. */
function rangeLatex(range: string): string {
  const [, first, last] = /^(\S+)\.\.(\S+)$/.exec(range) ?? [];
  if (last === 'inf') return `\\in \\{${toLatex(first)}, ${Number(first) + 1}, \\dots\\}`;
  if (last) return `\\in \\{${toLatex(first)}, \\dots, ${toLatex(last)}\\}`;
  const sets = range.split(/, (?![^[({]*[\])}])/);
  if (sets.every((set) => !/^[[({]/.test(set)))
    return sets.length === 1 ? `= ${toLatex(range)}` : `= (${sets.map((set) => toLatex(set)).join(', ')})`;
  const each = sets.map((set) => (/^[[({]/.test(set) ? set : `{${set}}`).replaceAll(/[{}]/g, '\\$&'));
  return `\\in ${each.join(' \\times ').replaceAll(/\binf\b/g, '\\infty')}`;
}

/** Tests whether a condition such as `D > 0` only excludes that the initial point is a minimizer. */
const isTrivial = (condition: Expr): boolean =>
  isApply(condition, '>') && unfold(condition.args[0]).op === 'variable' && isLiteral(condition.args[1], 0);

/** States the update rule and its parameters. */
function methodParts(theorem: Theorem, claim: Claim, typesetter: Typesetter): SentencePart[] {
  const configured = theorem.method ? { method: theorem.method, with: theorem.methodArguments } : theorem.iterated;
  if (!configured) return [];
  const { lines, parameters } = methodTextOf(configured, theorem, claimExpression(claim));
  const limits = conditionsBeyondRanges(theorem)
    .filter((condition) => !isTrivial(condition))
    .flatMap(conjuncts)
    .map((condition) => [
      { text: `$${typesetter.formula(condition)}$`, drops: formulaText(condition, theorem.notation) },
    ]);
  const settings = [...parameters.map(({ latex, name }) => [{ text: `$${latex}$`, drops: name }]), ...limits];
  // A loop contains commas, so the lines are separated by semicolons.
  const between = configured.method.checked?.statements.some(({ kind }) => kind === 'repeat') ? '; ' : ', ';
  return [
    ...joined(
      lines.map((line) => [{ text: `$${line}$`, ruleLine: line }]),
      between,
      between,
    ),
    ...(settings.length > 0 ? [{ text: ' with ' }, ...joined(settings)] : []),
  ];
}

/** Converts plain text from a theorem file to LaTeX text. */
const plainText = (description: string): string => prose(description).replaceAll('$', '');
