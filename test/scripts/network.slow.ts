/** Tests that the stored bounds on a network are current, and that they support the sentences about them. */
import { expect, it } from 'vitest';
import stored from '../../scenarios/survey/results/network.json' with { type: 'json' };
import { findDefect, METHODS, measureMethod, networkSvg } from '../../scripts/results/network.ts';
import { read } from '../docs/pages.ts';
import { oneIn } from '../support/tiers.ts';

const UPDATE = 'run npm run update -- network';

it('stores six cases of each method, without a defect', () => {
  const names = METHODS.map(([name]) => name);
  expect(
    stored.map(({ method }) => method),
    UPDATE,
  ).toEqual(new Array(6).fill(names).flat());
  expect(stored.filter(findDefect)).toEqual([]);
});

it.each([{ status: 'no bound' }, { tunedStep: 0.01 }, { tunedStep: 1000 }])(
  'does not store a line with %j',
  (change) => {
    expect(findDefect({ ...stored[0], ...change })).toBeDefined();
  },
);

// The methods take the six cases in turn. Line searches and the large tuned steps can amplify rounding errors, so their
// iterates are not compared.
const cases = METHODS.map((entry, i) => [entry[0], entry, i % 6] as const);

it.each(oneIn(12, cases, ([name]) => name))('recomputes one case of %s', (name, entry, index) => {
  const row = stored.filter(({ method }) => method === name)[index];
  const { measured, loss, ...planned } = measureMethod(entry, row.data, row.seed, []);
  expect(row, UPDATE).toMatchObject(row.step ? { ...planned, measured, loss } : planned);
});

it('draws the stored table in the figure and in the notebook', async () => {
  expect(read('docs/network.svg'), UPDATE).toBe(networkSvg(stored));
  const { cells } = JSON.parse(read('notebooks/bounds-on-a-network.ipynb'));
  const { withStoredImage } = await import(new URL('../../scripts/test/notebookImages.ts', import.meta.url).href);
  const { metadata } = withStoredImage({ data: { 'image/svg+xml': networkSvg(stored) } });
  expect(cells[1].outputs[0].metadata).toEqual(metadata);
});

it('supports the numbers in the README', () => {
  const readme = read('README.md').replaceAll(/\s+/g, ' ');
  const ratios = (name: string) =>
    stored.filter(({ method }) => method === name).map((row) => row.bound / row.measured);
  expect(readme).toContain(`${METHODS.length} methods stay within`);
  expect(Math.min(...ratios('Adam'))).toBeGreaterThan(1e6);
});
