/**
 * The names of the effort levels of `check`. The command line validates its arguments with them, and this separate file
 * lets it do so without the slow import of all built-in theorems.
 */

import { LEVELS, type Level } from '../model/simulation/effort.ts';

export const LEVEL_NAMES = Object.keys(LEVELS) as readonly Level[];

export const isLevel = (name: unknown): name is Level => LEVEL_NAMES.includes(name as Level);
