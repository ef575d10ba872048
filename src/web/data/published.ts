/** Finds the origin of a known false claim. */

import type { Claim } from '../../model/definitions/claim.ts';
import { citation } from '../../model/definitions/reference.ts';
import type { Library } from '../../model/simulation/setup/registry.ts';
import { prose } from '../../output/statement/prose.ts';
import type { Published } from './data.ts';

/**
 * Parses the summary of a false claim. 'folklore: small updates add up' has a quotation, and 'published: kingma2015'
 * cites a work.
 */
export function publishedOf({ expected, summary = '' }: Claim, { works }: Library): Published | undefined {
  if (expected !== 'violated') return undefined;
  const source = summary.replace(/^published: /, '');
  const [, by, quote] = /^([\w ]+): (.+)$/s.exec(source) ?? [];
  return quote ? { by, quote: prose(quote) } : { by: prose(citation(source, works).text) };
}
