/**
 * Patterns for the names that training tools give to the fields of a log. Each list starts with the most reliable
 * pattern.
 */

import { UNNAMED } from './record.js';

const LR = '(?<![a-z])(?:lr|learning[ _-]?rate)s?(?![a-z])';
/** Names such as 'max_lr' and 'lr_decay' are settings of a schedule, not its values. */
const SETTING = '(?<![a-z])(?:initial|base|min|max|peak|target|warmup|decay|mult|scale|factor|scheduler?)(?![a-z])';

export const RATE = [
  new RegExp(`^(?!.*${SETTING}).*${LR}`, 'i'),
  new RegExp(LR, 'i'),
  /(?:^|\/)eta$/i,
  /^value$/i,
  new RegExp(`^${UNNAMED}$`),
];

export const STEP = [
  /(?:global|current|completed)[ _-]?(?:step|iter|iteration|batch)|num[ _-]?updates/i,
  /(?<![a-z])(?:time)?(?:step|iteration|iter|it|update|k)s?(?:[ _-]?(?:no|num|number|idx|index|done|#))?$/i,
  /(?<![a-z])(?:batch|ba)(?:[ _-]?(?:no|num|number|idx|index))?$/i,
];
/** timm and Swin begin a line with 'Train: 3 [50/1251]'. */
export const EPOCH = [/(?<![a-z])epochs?$/i, /(?<![a-z])train$/i];
export const AMOUNT = [/(?<![a-z])(?:samples|tokens|examples|images)/i];

export const ALL_STEPS = [
  /(?<![a-z])(?:max|total|num)[ _-]?(?:(?:train(?:ing)?|optimi[sz]ation)[ _-]?)?(?:step|iteration|iter)s?$/i,
  /(?<![a-z])(?:train[ _-]iters|max[ _-]?updates?)$/i,
];
export const ALL_EPOCHS = [/(?<![a-z])(?:max|total|num)[ _-]?(?:train(?:ing)?[ _-]?)?epochs$/i];

/** In a table in long format, these columns identify the run and the metric of each row. */
export const RUN = [/^(?:run|experiment)(?:[ _-]?(?:name|id))?$/i, /^name$/i];
export const CURVE = [/^(?:tag|metric|key|name)(?:[ _-]?name)?$/i];
/**
 * This column separates training from validation, whose records may also have a learning rate and their own counter.
 */
export const PART = [/^(?:mode|phase|split|stage|subset)$/i];
export const NOT_TRAINING = /^(?:val|eval|test|dev)/i;

/**
 * Returns the matching names in the order of the patterns. A prefix such as 'run-3 - ' and a suffix such as '(Cosine)'
 * are ignored.
 */
export function namesLike(patterns: readonly RegExp[], names: Iterable<string>): string[] {
  const all = [...names].map((name) => ({ name, plain: name.split(' - ').at(-1)!.replace(/\(.*$/, '') }));
  const fitting = patterns.flatMap((pattern) => all.filter(({ plain }) => pattern.test(plain)));
  return [...new Set(fitting.map(({ name }) => name))];
}

/** Tests whether a name means a learning rate, and not a setting of one or just any value. */
export const isNamedRate = (name: string): boolean => namesLike([RATE[0]], [name]).length > 0;
