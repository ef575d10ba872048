/** Renames the iterate of an update rule to x, the name that the built-in measures refer to. */
import { soleIterate } from '../../simulation/compile/initialValues.js';
import { everyLine, namedIn, partsIn } from '../../simulation/compile/nameResolution.js';
import { readLines } from '../syntax/lines.js';
import { unread } from '../syntax/syntaxError.js';
import { letterNamed, tokensOf } from '../syntax/tokens.js';

/** Fields whose strings are formulas, and fields whose keys are formulas or names. */
const FORMULAS = new Set(['method', 'claim', 'when', 'where', 'parameters', 'testRanges', 'scale']);
const FORMULA_KEYS = new Set(['where', 'parameters', 'testRanges', 'mutants', 'falseClaims']);
/** Fields that contain further specs, by name. */
const NESTED = new Set(['claims', 'without']);

interface Spec {
  readonly method?: unknown;
  readonly parameters?: object;
  readonly where?: object;
}

/**
 * Replaces w, theta or any other name by x in all formulas of a theorem, if its update rule has no x and only one state variable
 * that is a point. Other theorems are returned unchanged.
 */
export function renameIterate<S extends Spec>(spec: S): S {
  const name = findIterate(spec.method);
  const declared = Object.keys({ ...spec.parameters, ...spec.where }).map(letterNamed);
  return name === undefined || declared.includes(name) ? spec : (renameFields(spec, name) as S);
}

function findIterate(method: unknown): string | undefined {
  const texts = [method].flat();
  if (!texts.every((text) => typeof text === 'string')) return undefined;
  const lines = readLines(texts, { where: `method ${texts.join(', ')}` });
  const all = everyLine(lines);
  if (all.flatMap(partsIn).some(({ name }) => name === 'x')) return undefined;
  const assignments = all.filter((line) => line.is === 'set');
  const iterate = soleIterate(assignments, namedIn(lines));
  return iterate?.index ? undefined : iterate?.name;
}

function renameFields(spec: unknown, name: string): unknown {
  if (Array.isArray(spec)) return spec.map((one) => renameFields(one, name));
  if (!isRecord(spec)) return spec;
  const rename = (value: unknown): unknown =>
    typeof value === 'string' ? renameInFormula(value, name) : Array.isArray(value) ? value.map(rename) : value;
  const fields = Object.entries(spec).map(([field, content]) => {
    if (!isRecord(content)) return [field, FORMULAS.has(field) ? rename(content) : content];
    if (!FORMULA_KEYS.has(field) && !NESTED.has(field)) return [field, content];
    const entries = Object.entries(content).map(([key, value]) =>
      NESTED.has(field) ? [key, renameFields(value, name)] : [rename(key), FORMULAS.has(field) ? rename(value) : value],
    );
    return [field, Object.fromEntries(entries)];
  });
  return Object.fromEntries(fields);
}

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function renameInFormula(formula: string, name: string): string {
  let result = formula;
  const tokens = tokensOf(formula, unread(formula, 'formula'));
  for (const [i, token] of [...tokens.entries()].reverse()) {
    if (token.is !== 'word' || (token.text !== name && token.text !== `${name}0`)) continue;
    // The token of \mathbf{w} has no length, and extends to the next one.
    const end = token.to > token.from ? token.to : (tokens[i + 1]?.from ?? formula.length);
    // In LaTeX, \eta\theta must not become \etax.
    const space = token.isGlued && tokens[i - 1].is === 'word' ? ' ' : '';
    result = `${result.slice(0, token.from)}${space}x${token.text.slice(name.length)}${result.slice(end)}`;
  }
  return result;
}
