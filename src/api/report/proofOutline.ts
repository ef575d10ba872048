import { latexOfTree } from '../../language/untyped/latex.js';
import { inFull } from '../../language/untyped/meanings.js';
import { read } from '../../language/untyped/parser.js';
import { meaningsOf } from '../../simulation/claimLatex.js';
import type { Claim, Theorem } from '../../simulation/theorem.js';
import type { WhyEntry } from './data.js';
import { mathml } from './mathml.js';
import { type Outline, outlineOf } from './outline.js';
import { typesetText } from './typesetText.js';

/** Signs of LaTeX beyond which a line tells a reader nothing at a glance. */
const LONGEST = 260;

/** Why a claim holds: as its author tells it, or else from its proof, if that has short lines without words for symbols. */
export function outlineFor(theorem: Theorem, claim: Claim): Outline | undefined {
  const { proofSketch, proof } = claim;
  const letters = meaningsOf(theorem);
  if (proofSketch)
    return {
      lines: proofSketch.map(({ statement, reason, uses = [] }) => ({
        latex: latexOfTree(inFull(read(statement), letters)),
        by: reason,
        needs: uses,
      })),
    };
  const outline = proof && outlineOf(theorem, claim, proof);
  const isPlain = outline?.lines.every(({ latex }) => latex.length <= LONGEST && !latex.includes('\\mathrm'));
  return isPlain ? outline : undefined;
}

/** The same for a page: each line knows the counterexamples that do without what it needs. */
export function whyEntry(theorem: Theorem, claim: Claim): WhyEntry | undefined {
  const outline = outlineFor(theorem, claim);
  if (!outline) return undefined;
  const dropped = theorem.ablations.map(({ drops }) => drops.split(', ').map((one) => one.replace(/[(@].*/, '')));
  return {
    lines: outline.lines.map(({ latex, by, needs }) => ({
      math: mathml(latex, { display: true }),
      by: typesetText(by),
      fails: dropped.flatMap((names, i) => (names.some((name) => needs.includes(name)) ? [i] : [])),
    })),
    closing: outline.closing && typesetText(outline.closing),
  };
}
