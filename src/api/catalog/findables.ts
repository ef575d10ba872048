/** Collects the searchable texts of each theorem. */

import { mathText } from '../../common/mathText.js';
import { citation } from '../../model/definitions/reference.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import type { Library } from '../../model/simulation/registry.js';
import { listPositions } from '../survey/rows.js';
import { analyzedMethods, surveyMethods } from './analyzedMethods.js';
import { areasOf } from './areas.js';
import { boundsText, kindsText } from './claims.js';
import type { Findable } from './findable.js';
import { rarityScores } from './rarityScore.js';
import { SURVEY_SOURCES } from './surveySources.js';

/** Returns a function that gives the searchable texts for the id of a theorem. */
export function findables(library: Library): (id: string) => Findable {
  const bits = rarityScores(library);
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
      bits: Math.round(10 * bits(id)) / 10,
    };
  };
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
    authors: { [first?.standing?.kind === 'published' ? 'by' : 'after']: names.join('; ') },
    titles: cited.flatMap(({ work }) => work?.title ?? []),
  };
}
