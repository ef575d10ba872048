/** Collects the searchable texts of each theorem. */

import { mathText } from '../../common/mathText.ts';
import { citation } from '../../model/definitions/reference.ts';
import { isCited } from '../../model/definitions/standing.ts';
import type { SurveyPosition } from '../../model/definitions/surveyPosition.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { candidates, type Library } from '../../model/simulation/setup/registry.ts';
import { claimText } from '../../model/simulation/text/describe.ts';
import { listPositions } from '../survey/rows.ts';
import { analyzedMethods, surveyMethods } from './analyzedMethods.ts';
import { areasOf } from './areas.ts';
import { boundsText, kindsText } from './claims.ts';
import type { Findable } from './findable.ts';
import { bitsOf, type Rarity } from './rarityScore.ts';
import { SURVEY_SOURCES } from './surveySources.ts';

/** Bits that rank a theorem of the supplement behind one of the core that matches a query about as well. */
const SUPPLEMENT_BITS = 20;
/** A theorem that leads a cell of the survey gets this many bits less, unless it has a restriction. */
const CELL_BITS = 10;

/** Returns a function that gives the searchable texts for the id of a theorem. */
export function findables(library: Library): (id: string) => Findable {
  const allPositions = listPositions();
  return (id) => {
    const theorem = library.theorems[id];
    const { title, summary, assumptions, claims, measures } = theorem;
    const { authors, titles } = sourcesOf(theorem, library);
    const positions = allPositions.filter((position) => position.id === id);
    const surveys = new Set(positions.map((position) => SURVEY_SOURCES['method' in position ? 'method' : 'topic']));
    return {
      id,
      title,
      summary: summary && mathText(summary),
      method: nameOfMethod(theorem),
      ...authors,
      analyzes: analyzedMethods(theorem, positions),
      surveyMethods: surveyMethods(positions),
      kinds: kindsText(theorem),
      assumes: assumptions.map(({ property }) => property.replaceAll('-', ' ')).join(', '),
      bounds: boundsText(theorem),
      area: areasOf([id])[0].title,
      about: [
        ...titles,
        ...surveys,
        ...claims.flatMap((claim) => claim.summary ?? []),
        ...measures.map((measure) => measure.title),
      ].join('. '),
      rarity: rarityOf(id, library, positions),
    };
  };
}

/** The further theorems of a method's row are specialized, and rank like those of the supplement. */
function bitsInSurvey(positions: readonly SurveyPosition[]): number {
  const cells = positions.filter((position) => 'method' in position);
  // A bound for parameters that nobody uses comes after those, even if it leads a cell.
  if (cells.some(({ restriction }) => restriction === 'no noise, big ε')) return 2 * SUPPLEMENT_BITS;
  const leading = cells.filter(({ principal }) => principal);
  if (leading.some(({ restriction, order }) => !restriction || order === 'can fail')) return -CELL_BITS;
  return cells.length > 0 && leading.length === 0 ? SUPPLEMENT_BITS : 0;
}

function rarityOf(id: string, library: Library, positions: readonly SurveyPosition[]): Rarity {
  const theorem = library.theorems[id];
  const tested = Object.values(library.scenarios).filter(({ experimentOnly }) => !experimentOnly);
  let bits = theorem.tier === 'core' ? bitsInSurvey(positions) : SUPPLEMENT_BITS;
  for (const { axis, scenarios } of candidates(library, theorem, id))
    bits += bitsOf(scenarios.length, tested.filter((scenario) => scenario.axis === axis).length);
  // A theorem without a method counts as having a problem, a method and a measured quantity that no other theorem
  // shares. One about a single function counts as having its own problem and quantity.
  const ofKind = theorem.method ? (theorem.problem ? 2 : 0) : 3;
  // Formulas for the parameters of the method count as one more such feature.
  const unique = ofKind + Number(Object.keys(theorem.methodArguments).length > 0);
  const year = citation(theorem.sources[0] ?? '', library.works).work?.year;
  return { bits: Math.round(10 * bits) / 10, features: featuresOf(theorem), unique, year };
}

/** Lists the method, and the symbols of the first claim. */
function featuresOf({ method, claims: [claim] }: Theorem): string[] {
  const symbols = new Set(claim && claimText(claim).match(/\b[a-zA-Z]\w*\b(?!\()/g));
  return [...(method ? [method.title] : []), ...symbols];
}

/** Returns the name of a theorem's method. An inline update rule has none: its title is its formula. */
export const nameOfMethod = ({ method }: Theorem): string | undefined =>
  method?.title.includes('=') ? undefined : method?.title;

/** Authors count less in a search if the first claim is our own variant of their result. */
function sourcesOf(
  { sources, claims: [first] }: Theorem,
  { works }: Library,
): { authors: Pick<Findable, 'by' | 'after'>; titles: string[] } {
  const cited = sources.map((source) => citation(source, works));
  const names = cited.map(({ work, text }) =>
    work ? [...work.authors, work.year, work.arxiv].filter(Boolean).join(' ') : text,
  );
  return {
    authors: { [isCited(first?.standing) ? 'by' : 'after']: names.join('; ') },
    titles: cited.flatMap(({ work }) => work?.title ?? []),
  };
}
