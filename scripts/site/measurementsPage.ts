/** Turns the stored measurements of bench/measurements.json into the sections of docs/reference/measurements.md. */
import { readFileSync } from 'node:fs';

export const MEASUREMENTS = new URL('../../bench/measurements.json', import.meta.url);

export interface Measurement {
  readonly title: string;
  /** The argument of `npm run bench -- summary` that measures it again. An entry without one is edited by hand. */
  readonly name?: string;
  readonly command: string;
  readonly hardware: string;
  /** Paragraphs of Markdown. */
  readonly method: readonly string[];
  /** Lines of Markdown. */
  readonly result: readonly string[];
}

export const readMeasurements = (): Measurement[] => JSON.parse(readFileSync(MEASUREMENTS, 'utf8'));

const INTRODUCTION = `# Measurements

\`npm run update -- reference\` generates this page from \`bench/measurements.json\`. The time of a single run can differ by a third. The programs of a comparison ran one after the other on the same machine, so ratios are more reliable than times. Claims are _model-labelled_ if a language model wrote them and judged them true or false.`;

export function measurementSections(): string[] {
  const entries = readMeasurements();
  const usual = entries[0].hardware;
  return [
    `${INTRODUCTION} Unless an entry names other hardware, it was measured with ${usual}.`,
    ...entries.flatMap(({ title, command, hardware, method, result }) => [
      `## ${title}`,
      ...method,
      result.join('\n'),
      `Command: \`${command}\`${hardware === usual ? '' : `. Hardware: ${hardware}`}.`,
    ]),
  ];
}
