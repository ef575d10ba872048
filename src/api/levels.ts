/** The names of the effort levels, for parsers that must not load the handbook. */

import { LEVELS, type Level } from '../simulation/effort.js';

export const LEVEL_NAMES = Object.keys(LEVELS) as readonly Level[];

export const isLevel = (name: unknown): name is Level => LEVEL_NAMES.includes(name as Level);
