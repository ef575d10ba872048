/** Finds the string literals in the TypeScript source of a theorem file. */

import { parse } from '@babel/parser';
import { InstanceError } from '../../common/errors.ts';

/** A string literal, or a template literal without substitutions. */
export interface SourceString {
  /** The offsets of the opening quote, and of the character after the closing one. */
  readonly start: number;
  readonly end: number;
  /** The text between the quotes, with its escape sequences. */
  readonly raw: string;
  /** The name of the innermost property whose value contains the literal. */
  readonly field?: string;
  /** Whether the literal is the entire value of that property. */
  readonly isFieldValue: boolean;
  /** All properties of the object that has that property, each with the offsets of its start and end. */
  readonly siblings: readonly { readonly name: string; readonly start: number; readonly end: number }[];
}

/** The fields of Babel's syntax tree that are read here. */
interface SyntaxNode {
  readonly type?: string;
  readonly start: number;
  readonly end: number;
  readonly key?: { readonly name?: string; readonly value?: string };
  readonly value?: unknown;
  readonly properties?: readonly SyntaxNode[];
  readonly expressions?: readonly unknown[];
}

const nameOf = ({ key }: SyntaxNode): string => key?.name ?? key?.value ?? '';

/**
 * Lists the string literals of a module, except for the keys of properties.
 *
 * @param path - The name of the file in error messages.
 * @throws {@link InstanceError} if the text is not a TypeScript module.
 */
export function sourceStrings(path: string, text: string): SourceString[] {
  const visit = (value: unknown, property?: SyntaxNode, properties: readonly SyntaxNode[] = []): SourceString[] => {
    if (typeof value !== 'object' || value === null) return [];
    const node = value as SyntaxNode;
    if (node.type === 'ObjectProperty') return visit(node.value, node, properties);
    const isString = node.type === 'StringLiteral' || (node.type === 'TemplateLiteral' && !node.expressions?.length);
    if (!isString) return Object.values(node).flatMap((child) => visit(child, property, node.properties ?? properties));
    const { start, end } = node;
    const field = property && nameOf(property);
    const siblings = properties.map((sibling) => ({ name: nameOf(sibling), start: sibling.start, end: sibling.end }));
    return [
      { start, end, raw: text.slice(start + 1, end - 1), field, siblings, isFieldValue: property?.value === node },
    ];
  };
  return visit(parseModule(path, text));
}

function parseModule(path: string, text: string): unknown {
  try {
    return parse(text, { sourceType: 'module', plugins: ['typescript'], attachComment: false }).program;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const problem = `cannot parse the file: ${error.message}`;
    throw new InstanceError({ where: path, problem, advice: 'Edit the file by hand.' });
  }
}
