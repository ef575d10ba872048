import type { HandbookIndex } from '../../src/api/list.js';

export function readStoredIndex(): HandbookIndex | undefined;
export function storeIndex(index: HandbookIndex): void;
