/** Tests how the outputs of an executed notebook are judged and stored. */
import { Resvg } from '@resvg/resvg-js';
import { expect, it } from 'vitest';

const { cellErrors } = await import(new URL('../../scripts/test/cellErrors.ts', import.meta.url).href);
const { withStoredImage } = await import(new URL('../../scripts/test/notebookImages.ts', import.meta.url).href);

it.each([
  [{ data: { 'image/svg+xml': ['<text>violated; n = 1</text>'] } }, [], 1],
  [{ text: ['INCONCLUSIVE  mine'] }, [], 1],
  [{ text: ['HOLDS  mine'] }, ['expects-violated'], 1],
  [{ text: ['VIOLATED  mine'] }, ['expects-violated'], 0],
])('judges the output %j with the tags %j', (output, tags, count) => {
  expect(cellErrors({ cells: [{ outputs: [output], metadata: { tags } }] })).toHaveLength(count);
});

it.each([
  ['try { check(mine); } catch (error) { console.log(error); }', [], [], 1],
  ['show(result);', [{ data: { 'text/plain': '' } }], [], 1],
  ['show(result);', [{ data: { 'text/markdown': 'text' } }], [], 0],
  ['const steps = 100;', [], [], 0],
  ['const draw = () => show(figure);', [], ['expects-nothing'], 0],
  ['show(result);', [{ text: 'text' }], ['expects-nothing'], 1],
])('judges the cell %s with the outputs %j and the tags %j', (source, outputs, tags, count) => {
  expect(cellErrors({ cells: [{ cell_type: 'code', source, outputs, metadata: { tags } }] })).toHaveLength(count);
});

it('stores a figure as a PNG with the same pixels, in place of SVG and Plotly', () => {
  const svg = (content: string) => `<svg xmlns="http://www.w3.org/2000/svg" width="6" height="4">${content}</svg>`;
  const figure = svg('<rect width="6" height="4" fill="#0072b2"/><rect width="2" height="2" fill="#d55e00"/>');
  const { data, metadata } = withStoredImage({
    data: { 'image/svg+xml': [figure], 'application/vnd.plotly.v1+json': {} },
  });
  expect(Object.keys(data)).toEqual(['image/png']);
  expect(metadata).toEqual({ 'image/png': { width: 6 }, svgHash: expect.any(String) });
  const stored = svg(`<image width="6" height="4" href="data:image/png;base64,${data['image/png']}"/>`);
  const pixels = (image: string) => new Resvg(image, { fitTo: { mode: 'zoom', value: 1.5 } }).render().pixels;
  expect(pixels(stored)).toEqual(pixels(figure));
});
