/** Copies text to the clipboard, and saves figures and files. */

import { maxOf } from '../../common/arrays.js';

/** Copies text. The fallback is for a page that was opened from a file, which may not use the clipboard API. */
export async function copyText(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    const area = document.createElement('textarea');
    area.value = text;
    document.body.append(area);
    area.select();
    document.execCommand('copy');
    area.remove();
  }
}

export function saveFile(name: string, text: string, type = 'text/plain'): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1000);
}

const STYLE_PROPERTIES = [
  ...['fill', 'stroke', 'stroke-width', 'stroke-dasharray', 'opacity', 'font-family', 'font-size', 'font-style'],
  ...['font-weight', 'text-anchor', 'paint-order'],
];

/** Stacks the figures within an element into one SVG file. */
export function svgText(host: Element): string {
  const figures = [...host.querySelectorAll<SVGSVGElement>('svg[viewBox]')];
  let height = 0;
  const parts = figures.map((svg) => {
    const part = standalone(svg);
    part.setAttribute('y', String(height));
    height += svg.viewBox.baseVal.height;
    return part.outerHTML;
  });
  const width = maxOf(figures.map((svg) => svg.viewBox.baseVal.width));
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">${parts.join('')}</svg>`;
}

/** Copies a figure with its computed styles inlined. */
function standalone(svg: SVGSVGElement): SVGSVGElement {
  const copied = svg.cloneNode(true) as SVGSVGElement;
  const from = [svg, ...svg.querySelectorAll<SVGElement>('*')];
  const to = [copied, ...copied.querySelectorAll<SVGElement>('*')];
  from.forEach((node, i) => {
    const style = getComputedStyle(node);
    for (const property of STYLE_PROPERTIES) to[i].style.setProperty(property, style.getPropertyValue(property));
  });
  return copied;
}
