import { textOf } from '../../language/untyped/printer.js';
import { shape } from '../../language/untyped/tree.js';
import { causeOf } from './gradientTransforms.js';
import type { OptimizerText, SetLine } from './openRun.js';

/** A line of a paper, and what a program does instead. */
export interface LineChange {
  readonly paper: string;
  readonly implementation: string;
  /** How a training loop comes to do that. */
  readonly cause?: string;
}

/** Lines as a person writes them. */
export const lineText = ({ what, value }: SetLine): string => `${textOf(what)} = ${textOf(value)}`;

/** What was changed in a text, settings first. */
export function changesOf(paper: OptimizerText, here: OptimizerText): LineChange[] {
  const settings = Object.entries(here.settings).flatMap(([name, value]) =>
    value === paper.settings[name]
      ? []
      : [{ paper: `${name} = ${paper.settings[name]}`, implementation: `${name} = ${value}` }],
  );
  const gradient = here.gradient
    ? [{ paper: 'g(x)', implementation: textOf(here.gradient), cause: causeOf(here.gradient) }]
    : [];
  const before = new Map(paper.lines.map((line) => [textOf(line.what), line]));
  const lines = here.lines.flatMap((line) => {
    const name = textOf(line.what);
    const its = before.get(name);
    if (its && shape(its.value) === shape(line.value)) return [];
    // What is kept from step to step begins at 0 where nothing is said.
    return [{ paper: its ? lineText(its) : `${name} = 0`, implementation: lineText(line), cause: line.cause }];
  });
  return [...settings, ...gradient, ...lines];
}
