/** Generates the page of errata from the `falseClaims` of the handbook. */
import { library } from '../../src/api/handbook.js';
import { citation } from '../../src/definitions/reference.js';
import { specOf } from '../../src/reader/theorem.js';
import type { ErratumSpec } from '../../src/reader/theoremSpec.js';

const INTRODUCTION = `# Errata

These statements are false as printed. Most are slips in a constant or a step size, and leave the main result of the paper intact.
Each entry names the version that it concerns. We have not seen later versions, which may be corrected. If we have misread a statement, please open an issue.

The statements use our symbols and the [formula language](formulas.md): k counts the iterations, \`gap\` is \`f(x_k) - f*\`, and \`Delta\` is the initial gap.
The corrections are ours unless the entry says otherwise. They are derived by hand and tested, but not proved by machine.
Each command refutes the printed statement and tests the correction. \`npm run reference\` generates this page from the [handbook](handbook.md).`;

/** A false claim of the handbook that a publication states. */
export interface Erratum extends ErratumSpec {
  readonly id: string;
  readonly claim: string;
  readonly source: string;
}

/**
 * Lists the false claims of the handbook that are not folklore, ordered by source.
 *
 * @throws Error if such a claim has no `erratum`.
 */
export function listErrata(): Erratum[] {
  const errata: Erratum[] = [];
  for (const [id, theorem] of Object.entries(library.theorems)) {
    for (const [claim, entry] of Object.entries(specOf(theorem)?.falseClaims ?? {})) {
      const source = typeof entry === 'string' ? entry : entry.source;
      if (source.startsWith('folklore')) continue;
      if (typeof entry === 'string' || !entry.erratum)
        throw new Error(`${id}: the false claim "${claim}" needs an erratum`);
      errata.push({ ...entry.erratum, id, claim, source });
    }
  }
  return errata.sort((a, b) => (a.source < b.source ? -1 : 1));
}

const codeBlock = (language: string, lines: readonly string[]): string =>
  [`\`\`\`${language}`, ...lines, '```'].join('\n');

function erratumSection(erratum: Erratum): string {
  const { id } = erratum;
  const spec = specOf(library.theorems[id])!;
  const source = citation(erratum.source, library.works);
  const conditions = Array.isArray(spec.where) ? spec.where.map((condition) => `  where ${condition}`) : [];
  const correctedClaim = spec.claim ?? Object.values(spec.claims ?? {})[0].claim;
  return [
    `## ${source.short}`,
    `**Source.** ${source.text}.`,
    `**Version.** ${erratum.version}`,
    `**Statement.** ${erratum.setting}`,
    codeBlock('text', [erratum.claim, ...conditions]),
    `**Counterexample.** ${erratum.counterexample}`,
    `**Correction.** ${erratum.correction}`,
    codeBlock('text', [correctedClaim]),
    `**Consequence.** ${erratum.consequence}`,
    `To test both statements of [the theorem file](../../theorems/${id}.ts), run:`,
    codeBlock('sh', [`boundlab check ${id}`]),
  ].join('\n\n');
}

/** Returns the introduction, and one section for each erratum. */
export const errataSections = (): string[] => [INTRODUCTION, ...listErrata().map(erratumSection)];
