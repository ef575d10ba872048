/** The grid of ordinary combinations of assumptions, and its cells that the scenarios do not cover. */
import { requirement } from '../../src/model/problems/assumption.ts';
import type { Scenario } from '../../src/model/problems/scenario.ts';
import { candidates, factNames, type Library } from '../../src/model/simulation/setup/registry.ts';

/** For each shape: its assumptions, and a stronger property that a typical member lacks. */
const SHAPES = {
  'strongly-convex': { assumes: (each: string) => [`strongly-convex${each}`], lacks: 'quadratic' },
  convex: { assumes: (each: string) => [`convex${each}`], lacks: 'strongly-convex' },
  pl: { assumes: () => ['pl'], lacks: 'convex' },
  'non-convex': { assumes: () => [], lacks: 'convex' },
};
const REGULARITIES = ['smooth', 'lipschitz'] as const;
const FAMILIES = {
  single: [],
  sum: ['finite-sum'],
  graph: ['finite-sum', 'dissimilarity', 'doubly-stochastic', 'mixing'],
  online: ['online-losses'],
};
const TERMS = { free: [], constrained: ['constrained'], composite: ['composite'] };
const NOISES = { exact: [], noisy: ['unbiased', 'bounded-variance'] };
/** The assumptions that have other names for online losses. */
const ONLINE: Readonly<Record<string, readonly string[]>> = {
  'strongly-convex': ['strongly-convex-losses'],
  convex: [],
  lipschitz: ['lipschitz-losses'],
  free: [],
  constrained: ['bounded-set'],
};

interface Cell {
  readonly shape: keyof typeof SHAPES;
  readonly regularity: (typeof REGULARITIES)[number];
  readonly family: keyof typeof FAMILIES;
  readonly term: keyof typeof TERMS;
  readonly noise: keyof typeof NOISES;
}

const keys = <T extends object>(table: T) => Object.keys(table) as (keyof T)[];

/** A strongly convex function is Lipschitz only on a bounded set. */
const needsSet = ({ shape, regularity }: Cell): boolean => shape === 'strongly-convex' && regularity === 'lipschitz';

function isOrdinary(cell: Cell): boolean {
  const { shape, regularity, family, term, noise } = cell;
  if (needsSet(cell) && term !== 'constrained') return false;
  if (family === 'online') return shape in ONLINE && noise === 'exact';
  return shape !== 'pl' || (regularity === 'smooth' && term === 'free');
}

function* allCells(): Generator<Cell> {
  for (const shape of keys(SHAPES))
    for (const regularity of REGULARITIES)
      for (const family of keys(FAMILIES))
        for (const term of keys(TERMS))
          for (const noise of keys(NOISES)) yield { shape, regularity, family, term, noise };
}

export const CELLS: readonly Cell[] = [...allCells()].filter(isOrdinary);

function listAssumptions(cell: Cell): string[] {
  const { shape, regularity, family, term, noise } = cell;
  if (family === 'online')
    return [...FAMILIES.online, ...[shape, regularity, term].flatMap((name) => ONLINE[name] ?? name)];
  const each = family === 'single' ? '' : '@each';
  const target = needsSet(cell) ? '@set' : each;
  return [...SHAPES[shape].assumes(each), regularity + target, ...FAMILIES[family], ...TERMS[term], ...NOISES[noise]];
}

function findObjectives(library: Library, cell: Cell, which: 'ordinary' | 'all'): Scenario[] {
  const [{ scenarios }] = candidates(
    library,
    { assumptions: listAssumptions(cell).map(requirement), claims: [] },
    'grid',
    which,
  );
  const objectives = scenarios.map(([, scenario]) => scenario);
  return objectives.filter((scenario) => cell.term !== 'free' || !factNames(library, scenario).has('bounded-set'));
}

function isTypical(facts: ReadonlySet<string>, { shape, regularity, term }: Cell): boolean {
  if (regularity === 'lipschitz' && facts.has('smooth')) return false;
  if (term === 'composite' && facts.has('constrained')) return false;
  return !facts.has(SHAPES[shape].lacks);
}

/** Names the cells that have no scenario, only scenarios of a smaller class, or no scenario with a `scaling`. */
export function findGaps(library: Library): Record<'empty' | 'special' | 'unscaled', string[]> {
  const gaps: ReturnType<typeof findGaps> = { empty: [], special: [], unscaled: [] };
  for (const cell of CELLS) {
    const name = Object.values(cell).join(' ');
    const ordinary = findObjectives(library, cell, 'ordinary');
    if (ordinary.length === 0) gaps.empty.push(name);
    else if (!ordinary.some((scenario) => isTypical(factNames(library, scenario), cell))) gaps.special.push(name);
    if (!findObjectives(library, cell, 'all').some(({ scaling }) => scaling)) gaps.unscaled.push(name);
  }
  return gaps;
}
