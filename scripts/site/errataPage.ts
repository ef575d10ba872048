/** Generates the page of errata from the `falseClaims` of the handbook. */

import { library } from '../../src/api/handbook.ts';
import { citation } from '../../src/model/definitions/reference.ts';
import type { ErratumSpec } from '../../src/model/reader/fields/theoremSpec.ts';
import { specOf } from '../../src/model/reader/theorem.ts';
import { listFalseClaimIds } from '../../theorems/index.ts';

const INTRODUCTION = `# Errata

This page gives executable counterexamples to twelve statements in eleven papers.
Three are errors: the regret bounds of Adam and AdaBound, and the speedup of GRAWA.
The other nine are slips that leave the rate intact, and three of those need the usual reading of an assumption.
The last section has a theorem whose hypotheses no function satisfies.

The authors have not been contacted. Each entry names the version that we read, and other versions may be correct. If we have misread a statement, please open an issue.

The statements use our symbols and the [formula language](formulas.md): k counts the iterations, \`gap\` is \`f(x_k) - f*\`, and \`Delta\` is the initial gap.
The corrections are ours unless the entry says otherwise. They are derived by hand and tested, but not proved by machine.
Each command refutes the statement as its entry gives it, and tests the correction if there is one.
Its report begins with \`REFUTED AS EXPECTED\`, and the verdict below that is about the other claims of the file.
\`npm run update -- reference\` generates this page from the [handbook](../how-to/run-the-survey.md#search-the-handbook).`;

const HEADINGS: Readonly<Record<ErratumSpec['kind'], string>> = {
  error: '## Errors that affect a main result\n\nOthers found the errors of Adam and AdaBound before us.',
  slip: '## Slips\n\nA constant, a step size or a condition has to change, and the rate survives.',
};

/** A vacuous theorem has no counterexample, so it is not among the false claims of the handbook. */
const VACUOUS = `## Contradictory hypotheses

### Dimlioglu, Choromanska 2024, Theorem 1

**Version.** The proceedings of AISTATS 2024 (PMLR 238). In the appendix, it is Theorem 6.

**Statement.** The function is convex and L-smooth, lies above a cone, \`f(x) - f* >= s*|x - x*|\`, and satisfies \`|∇f(x)| >= m*(f(x) - f*)\`. If \`s*m >= L*sqrt(n)\`, the center of GRAWA has a loss no larger than that of any of the n workers. The source writes k for s, μ for m, and M for n.

**Contradiction.** Smoothness gives \`f(x) - f* <= L*|x - x*|^2/2\`, which is below the cone for \`0 < |x - x*| < 2*s/L\`. So the theorem is vacuous. Its conclusion fails for smooth strongly convex functions: on x²/2, workers at 1 and 2 have the center 4/3.

**Consequence.** Theorem 2 inherits these hypotheses. Its inequality for one step [does not need them](../../theorems/distributed/grawa-one-step.ts), but the argument for its rate uses the conclusion of Theorem 1. We prove [a linear rate to a larger floor](../../theorems/distributed/grawa.ts).`;

/** A false claim of the handbook that a publication states. */
export interface Erratum extends ErratumSpec {
  readonly id: string;
  readonly claim: string;
  readonly source: string;
}

/**
 * Lists the false claims of the handbook that are not folklore, the most recent source first.
 *
 * @throws Error if such a claim has no `erratum`.
 */
export function listErrata(): Erratum[] {
  const errata: Erratum[] = [];
  for (const id of listFalseClaimIds()) {
    for (const [claim, entry] of Object.entries(specOf(library.theorems[id])?.falseClaims ?? {})) {
      const source = typeof entry === 'string' ? entry : entry.source;
      if (source.startsWith('folklore')) continue;
      if (typeof entry === 'string' || !entry.erratum)
        throw new Error(`${id}: the false claim "${claim}" needs an erratum`);
      errata.push({ ...entry.erratum, id, claim, source });
    }
  }
  const year = ({ source }: Erratum): number => Number(library.works[source.split(',')[0]].year);
  return errata.sort((a, b) => year(b) - year(a) || (a.source < b.source ? -1 : 1));
}

const codeBlock = (language: string, lines: readonly string[]): string =>
  [`\`\`\`${language}`, ...lines, '```'].join('\n');

function erratumSection(erratum: Erratum): string {
  const { id } = erratum;
  const spec = specOf(library.theorems[id])!;
  const source = citation(erratum.source, library.works);
  const conditions = Array.isArray(spec.where) ? spec.where.map((condition) => `  where ${condition}`) : [];
  const correctedClaim = spec.claim ?? Object.values(spec.claims ?? {})[0].claim;
  const correction = erratum.correction
    ? [`**Correction.** ${erratum.correction}`, codeBlock('text', [correctedClaim])]
    : [];
  return [
    `### ${source.short}`,
    `**Source.** ${source.text}.`,
    `**Version.** ${erratum.versionRead}`,
    `**Statement.** ${erratum.setting}`,
    codeBlock('text', [erratum.claim, ...conditions]),
    `**Counterexample.** ${erratum.counterexample}`,
    ...correction,
    `**Consequence.** ${erratum.consequence}`,
    `To test [the theorem file](../../theorems/${id}.ts), run:`,
    codeBlock('sh', [`boundlab check ${id}`]),
  ].join('\n\n');
}

/** Returns the introduction, and the errata of each kind under their heading. */
export function errataSections(): string[] {
  const errata = listErrata();
  const sections = Object.entries(HEADINGS).flatMap(([kind, heading]) => [
    heading,
    ...errata.filter((erratum) => erratum.kind === kind).map(erratumSection),
  ]);
  return [INTRODUCTION, ...sections, VACUOUS];
}
