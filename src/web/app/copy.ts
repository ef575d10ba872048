/** Puts a text on the clipboard, also where a page from a file may not ask for it. */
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

const LOOKS = [
  ...['fill', 'stroke', 'stroke-width', 'stroke-dasharray', 'opacity', 'font-family', 'font-size', 'font-style'],
  ...['font-weight', 'text-anchor', 'paint-order'],
];

/** The figures within an element as one file, below each other, so that it can be put into a paper. */
export function svgText(host: Element): string {
  const figures = [...host.querySelectorAll<SVGSVGElement>('svg[viewBox]')];
  let height = 0;
  const parts = figures.map((svg) => {
    const part = standalone(svg);
    part.setAttribute('y', String(height));
    height += svg.viewBox.baseVal.height;
    return part.outerHTML;
  });
  const width = Math.max(...figures.map((svg) => svg.viewBox.baseVal.width));
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">${parts.join('')}</svg>`;
}

/** A figure with its looks written into it. */
function standalone(svg: SVGSVGElement): SVGSVGElement {
  const copied = svg.cloneNode(true) as SVGSVGElement;
  const [from, to] = [svg, copied].map((root) => [root, ...root.querySelectorAll<SVGElement>('*')]);
  from.forEach((node, i) => {
    const style = getComputedStyle(node);
    for (const look of LOOKS) to[i].style.setProperty(look, style.getPropertyValue(look));
  });
  return copied;
}
