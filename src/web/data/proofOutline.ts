/** Builds the short outline of a proof that a theorem's page shows. */

import { mathml } from '../../common/mathml.ts';
import { ownValue } from '../../common/records.ts';
import { isPointName } from '../../language/check/measure.ts';
import { splitIndexSuffix } from '../../language/check/references.ts';
import type { Fragment } from '../../language/print/latexLayout.ts';
import { standardLatex } from '../../language/print/latexLayout.ts';
import { latexOfSyntax } from '../../language/print/latexOfSyntax.ts';
import { parseClaim } from '../../language/syntax/parser.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { Typesetter } from '../../model/simulation/text/claimLatex.ts';
import { variableFor } from '../../model/simulation/text/describe.ts';
import type { WhyEntry } from './data.ts';
import { type Outline, outlineOf } from './outline.ts';
import { typesetText } from './typesetText.ts';

/** The largest length of a line of LaTeX that a reader can take in at a glance. */
const LONGEST = 260;

/**
 * Returns the author's proof sketch, or else an outline of the stored proof if its lines are short and use standard
 * symbols.
 */
export function outlineFor(theorem: Theorem, claim: Claim): Outline | undefined {
  const { proofSketch, proof } = claim;
  if (proofSketch)
    return {
      lines: proofSketch.map(({ statement, reason, uses = [] }) => ({
        latex: sketchLatex(statement, theorem),
        by: reason,
        needs: uses,
      })),
    };
  const outline = proof && outlineOf(theorem, claim, proof);
  const isPlain = outline?.lines.every(({ latex }) => latex.length <= LONGEST && !latex.includes('\\mathrm'));
  return isPlain ? outline : undefined;
}

/** Typesets a line of a proof sketch, with the theorem's measures written out. */
function sketchLatex(text: string, theorem: Theorem): string {
  const typesetter = new Typesetter(theorem);
  const { symbolInfo, measures, parameters } = theorem;
  const isPoint = (name: string): boolean => isPointName(name) && !Object.hasOwn(parameters, name);
  const lookUp = (name: string): Fragment | undefined => {
    const isKnown =
      ownValue(symbolInfo, name)?.latex ?? standardLatex(name) ?? measures.some(({ symbol }) => symbol === name);
    if (isKnown) return typesetter.printer.expression(typesetter.writtenOut(variableFor(theorem, name)));
    const { base = '', suffix } = splitIndexSuffix(name) ?? {};
    const isMeasure = measures.some(({ symbol }) => symbol === base) && theorem.method;
    return suffix && isMeasure ? typesetter.printer.expression(typesetter.writtenOut(theorem.parse(name))) : undefined;
  };
  const { statement, when } = parseClaim({ text, where: 'proofSketch' });
  return [statement ?? [], when ?? []]
    .flat()
    .map((node) =>
      latexOfSyntax(node, { isVector: isPoint, isSequence: (name) => isPoint(name) && !/\d/.test(name), lookUp }),
    )
    .join(' \\text{ when } ');
}

/** Typesets the outline, and links each line to the ablations that remove an assumption that it uses. */
export function whyEntry(theorem: Theorem, claim: Claim): WhyEntry | undefined {
  const outline = outlineFor(theorem, claim);
  if (!outline) return undefined;
  const dropped = theorem.ablations.map(({ drops }) =>
    drops.split(', ').map((dropped) => dropped.replace(/[(@].*/, '')),
  );
  return {
    lines: outline.lines.map(({ latex, by, needs }) => ({
      math: mathml(latex, { display: true }),
      by: typesetText(by),
      fails: dropped.flatMap((names, i) => (names.some((name) => needs.includes(name)) ? [i] : [])),
    })),
    closing: outline.closing && typesetText(outline.closing),
  };
}
