import type { BuildOptions, BuildResult, Message } from 'esbuild';
import type { DefinitionError } from '../common/errors.js';
import type { LeavesApart } from '../library/loadTheorem.js';

export function leafIndex(root?: string): string;
export function suspectIndex(ids: readonly string[]): string;
export function faultsOf(leaves: LeavesApart): Record<string, DefinitionError>;
export function buildWithLeaves<T extends BuildOptions>(
  options: T,
): Promise<BuildResult<T> & { readonly unread: ReadonlyMap<string, Message> }>;
