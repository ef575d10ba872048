import { citation } from '../../simulation/reference.js';
import type { Library } from '../../simulation/registry.js';
import type { Claim } from '../../simulation/theorem.js';
import type { Published } from './data.js';
import { prose } from './prose.js';

/** Of a claim that is false: 'folklore: small updates add up' has words, 'published: kingma2015' a work. */
export function publishedOf({ expected, summary = '' }: Claim, { works }: Library): Published | undefined {
  if (expected !== 'violated') return undefined;
  const source = summary.replace(/^published: /, '');
  const [, by, quote] = /^([\w ]+): (.+)$/s.exec(source) ?? [];
  return quote ? { by, quote: prose(quote) } : { by: prose(citation(source, works).text) };
}
