/**
 * Tests that no display loses or changes a part of a theorem. `roundTrip.slow.ts` shows that the parts are the whole
 * theorem. Here every leaf of a part must reach the typeset theorem, and all of that must reach each display.
 */

import { describe, expect, it } from 'vitest';
import { mathml } from '../../../src/common/mathml.ts';
import { COUNTER, literal, reference, variable } from '../../../src/language/ir/build.ts';
import type { Expr } from '../../../src/language/ir/nodes.ts';
import { isApply, isLiteral, isScalar, isVariable } from '../../../src/language/ir/traverse.ts';
import { formulasOf, mapFormulas, type Part, partsOfKind } from '../../../src/model/definitions/parts.ts';
import { allClaims } from '../../../src/model/definitions/theorem.ts';
import { Abbreviations } from '../../../src/output/statement/abbreviations.ts';
import { hasNoise, withExactGradients } from '../../../src/output/statement/displayedParts.ts';
import { withoutIdleTerms } from '../../../src/output/statement/idleTerms.ts';
import { theoremLatex } from '../../../src/output/statement/latex.ts';
import { statementMarkdown } from '../../../src/output/statement/markdown.ts';
import { textOf } from '../../../src/output/statement/pieces.ts';
import { Symbols } from '../../../src/output/statement/symbols.ts';
import { typesetTheorem } from '../../../src/output/statement/typesetTheorem.ts';
import { statementEntry } from '../../../src/web/data/statementEntry.ts';
import { library } from '../../support/library.ts';
import { roundTripChanges } from '../../support/roundTrip.ts';
import { oneIn } from '../../support/tiers.ts';
import { allNames, theoremNamed, typesetTexts, userForms, userTheorem } from './statements.ts';

const MARKER = reference(variable('marker', 'parameter'));

/** Returns each formula that differs from the given one in a single number or scalar symbol. */
function withOneLeafChanged(formula: Expr): Expr[] {
  if (formula.op === 'literal') return [literal(Number(formula.digits) + 7919)];
  const isSymbol = formula.op === 'variable' && isScalar(formula);
  const inside = formula.args.flatMap((arg, i) =>
    isImplied(formula, i)
      ? []
      : withOneLeafChanged(arg).map((changed) => ({ ...formula, args: formula.args.with(i, changed) })),
  );
  return isSymbol ? [MARKER, ...inside] : inside;
}

/** Tests whether an operand of a formula goes without saying. */
function isImplied(formula: Expr, position: number): boolean {
  switch (formula.op) {
    // A vector of all members of a family has the size of the family.
    case 'tabulate':
      return position === 0;
    case 'entry':
      return position === 1 && isOnLine(formula.args[0]);
    // The variance is that of the long run, whatever the iteration of its operand.
    case 'statistic':
      return formula.statistic === 'variance';
    // The size of a permutation is printed from its type.
    case 'draw':
      return formula.distribution === 'permutation';
    // A measure such as an eigenvalue needs no subscript for the current iteration.
    case 'variable':
      return formula.variable.role === 'measure' && isVariable(formula.args[position], COUNTER);
    // 0*x is the zero vector.
    default:
      return position === 1 && isApply(formula, 'multiply') && isLiteral(formula.args[0], 0);
  }
}

const isOnLine = ({ type }: Expr): boolean =>
  type.kind === 'vector' && type.size.op === 'literal' && type.size.digits === '1';

/** @param abbreviations - Their names are not shown, since their values replace them. */
function changedParts(part: Part, abbreviations: Abbreviations): Part[] {
  // The indices on the left of `start_k = ...` are bound, so another name for one says the same.
  const equations = part.kind === 'definition' ? part.equations : part.kind === 'setting' ? [part] : [];
  const isBinder = (formula: Expr): boolean =>
    equations.some(({ target }) => target === formula && target.args.every(({ op }) => op === 'variable'));
  const changesOf = (formula: Expr): Expr[] => {
    if (!isBinder(formula)) return withOneLeafChanged(formula);
    const isReplaced = formula.op === 'variable' && abbreviations.has(formula.variable.name);
    return isReplaced ? [] : withOneLeafChanged({ ...formula, args: [] });
  };
  return formulasOf(part).flatMap((formula, index) =>
    changesOf(formula).map((changed) => {
      let position = 0;
      return mapFormulas(part, (original) => (position++ === index ? changed : original));
    }),
  );
}

const inDepth = [...oneIn(30, Object.keys(library.theorems)), ...userForms];

describe.each(allNames)('%s', (name) => {
  if (inDepth.includes(name))
    it('shows every number and symbol of each part', () => {
      const theorem = theoremNamed(name);
      const tested = new Set<string>();
      const lost = allClaims(theorem).flatMap((claim) => {
        // `asComputed.slow.ts` covers the terms that a parameter of 0 or 1 switches off.
        const stated = withoutIdleTerms(theorem.parts(claim));
        // An exact gradient has no sample, and so no index of one.
        const parts = hasNoise(stated, library) ? stated : withExactGradients(stated);
        const shown = (some: readonly Part[]): string =>
          typesetTexts({ ...theorem, parts: () => some }, claim).join('\n');
        const original = shown(parts);
        const abbreviations = new Abbreviations(theorem, parts, new Symbols(theorem, parts));
        // The parameter `interval` of a flow is called tau, so its setting says nothing.
        const fresh = parts.filter(({ text }) => !tested.has(text) && text !== 'interval = tau');
        for (const { text } of parts) tested.add(text);
        return fresh.flatMap((part) =>
          changedParts(part, abbreviations).some(
            (changed) => shown(parts.with(parts.indexOf(part), changed)) === original,
          )
            ? part.text
            : [],
        );
      });
      expect(lost).toEqual([]);
    });

  if (inDepth.includes(name))
    it('has the whole typeset theorem on the page, in a notebook and in the copy', () => {
      const theorem = theoremNamed(name);
      const stated = { theorem, library };
      for (const claim of allClaims(theorem)) {
        const typeset = typesetTheorem(stated, claim);
        const { opening, rule, premise, terms, closing, where, remarks, limits } = typeset;
        const texts = [
          textOf(opening),
          textOf(premise),
          closing,
          remarks,
          limits,
          ...where.map(({ description }) => description),
        ];
        const formulas = [
          ...texts.flatMap((text) => text.split('$').filter((_, i) => i % 2 === 1)),
          ...rule,
          ...where.map(({ latex }) => latex),
        ];
        const page = JSON.stringify(statementEntry(typeset));
        const onPage = (math: string): boolean => page.includes(JSON.stringify(math).slice(1, -1));
        expect(formulas.filter((latex) => !onPage(mathml(latex)))).toEqual([]);
        expect(terms.filter(({ latex }) => !onPage(mathml(latex, { display: true })))).toEqual([]);
        const all = [...formulas, ...terms.map(({ latex }) => latex.replace(/^\{\} /, ''))];
        const plainWords = texts.flatMap((text) => text.replace(/\$[^$]*\$/g, ' ').match(/[a-z]{4,}/g) ?? []);
        for (const display of [statementMarkdown(stated, { claim }), theoremLatex(stated, claim)])
          expect([...all, ...plainWords].filter((piece) => !display.includes(piece))).toEqual([]);
      }
    });

  it('introduces each symbol, and gives it one meaning', () => {
    const theorem = theoremNamed(name);
    for (const claim of allClaims(theorem)) {
      const parts = theorem.parts(claim);
      const symbols = new Symbols(theorem, parts);
      const abbreviations = new Abbreviations(theorem, parts, symbols);
      const { opening, rule, premise, where } = typesetTheorem({ theorem, library }, claim);
      const shown = typesetTexts(theorem, claim).join(' ');
      const headOf = (of: Parameters<typeof symbols.generic>[0]) =>
        symbols.generic(of).replace(/_(\w|\{[^{}]*\})$/, '');
      // The display leaves out a term that a setting switches off, such as ε = 0, and the lines that nothing reads.
      const isShown = (head: string) => new RegExp(`(?<![a-zA-Z\\\\])${RegExp.escape(head)}(?![a-zA-Z])`).test(shown);
      const variables = [...symbols.uses.values()]
        .map((use) => use.variable)
        .filter((of) => !abbreviations.has(of.name) && isShown(headOf(of)));
      const letters = variables.map(symbols.generic);
      expect(letters.filter((letter, i) => letters.indexOf(letter) < i)).toEqual([]);
      const leftSides = [
        ...rule,
        ...where
          .filter(({ latex, description }) => description || /=|\\sim|\\in/.test(latex))
          .map(({ latex }) => latex),
      ];
      const introductions = [
        ...textOf([...opening, ...premise])
          .split('$')
          .filter((_, i) => i % 2 === 1),
        ...leftSides.flatMap((line) =>
          line.split(/,\\; |times: \} /).map((equation) => equation.split(/ = | \\sim | \\gets /)[0]),
        ),
      ].join(' ');
      const heads = variables.filter((of) => of.name !== 'k').map(headOf);
      expect(heads.filter((head) => !introductions.includes(head))).toEqual([]);
      const given = partsOfKind(parts, 'range', 'setting').map((part) => symbols.formula(formulasOf(part)[0]));
      const defined = where.filter(({ latex }) => latex.includes(' = ')).map(({ latex }) => latex.split(' = ')[0]);
      const once = [...new Set(given), ...defined];
      expect(once.filter((letter, i) => once.indexOf(letter) < i)).toEqual([]);
      // A word is no symbol. Give it a letter under `symbols`, as in floor: '$B$ noise floor'.
      if (name in library.theorems) expect(shown.match(/\\mathrm\{(?!min|max|KL)[A-Za-z]{2,}\}/g)).toBeNull();
    }
  });
});

it.each(userForms)('reads the parts of a theorem with %s back as the same theorem', (form) => {
  expect(roundTripChanges(userTheorem(form))).toEqual([]);
});
