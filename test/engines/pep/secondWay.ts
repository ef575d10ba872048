import type { FormulatedPep } from '../../../src/engines/pep/formulate.ts';
import { sidesOf } from '../../../src/engines/pep/query/claimSides.ts';
import { readClaim } from '../../../src/engines/pep/query/readClaim.ts';
import type { Method } from '../../../src/model/definitions/method.ts';
import type { Oracle } from '../../../src/model/problems/oracle.ts';
import { trajectory } from '../../../src/model/simulation/run/trajectory.ts';
import type { TheoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import type { LinearForm } from '../../../src/numerics/sdp/sdp.ts';
import { floatField, scalarsOf } from '../../../src/numerics/spaces/float64.ts';
import type { CoordinateOperations, Scalar, Space, Vector } from '../../../src/numerics/spaces/space.ts';

/**
 * An independent formulation of a PEP, with numbers instead of coefficients.
 *
 * The unknown vectors and function values get random numbers, the method runs on them, and the interpolation conditions
 * are evaluated in their textbook form. A constraint of the SDP that agrees at random values is the same constraint.
 */

/** The value and the gradient of one function or operator at one point. */
interface Sample {
  readonly name: string;
  readonly x: readonly number[];
  readonly g: readonly number[];
  readonly f: number;
}

/** A condition by its name, with the value of the form that is to be at most 0. */
export interface Expected {
  readonly name: string;
  readonly value: number;
  /** The value of the SDP's constraint, and the total size of its terms. */
  readonly found?: { readonly value: number; readonly size: number };
}

export interface Compared {
  readonly conditions: readonly Expected[];
  /** The objective. It is missing if the method uses an oracle that this formulation lacks. */
  readonly objective?: Expected;
}

const DIMENSION = 8;
const nowhere = new Array<number>(DIMENSION).fill(0);
const dot = (u: readonly number[], v: readonly number[]): number => u.reduce((sum, ui, i) => sum + ui * v[i], 0);
const less = (u: readonly number[], v: readonly number[]): number[] => u.map((ui, i) => ui - v[i]);
const sum = (terms: readonly number[]): number => terms.reduce((a, b) => a + b, 0);
const square = (u: readonly number[]): number => dot(u, u);

/** The interpolation conditions of a pair in this order, from the papers that prove them; by the title of the class. */
const PAIRS: Readonly<Record<string, (a: Sample, b: Sample, mu: number, L: number) => number>> = {
  // Taylor, Hendrickx & Glineur 2017, (4)
  curved(a, b, mu, L) {
    const x = less(a.x, b.x);
    const g = less(a.g, b.g);
    const inner = square(g) / L + mu * square(x) - (2 * mu * dot(g, x)) / L;
    return b.f - a.f + dot(b.g, x) + inner / (2 * (1 - mu / L));
  },
  // The subgradient inequality, with mu/2 ||x_a - x_b||^2
  supported: (a, b, mu) => b.f - a.f + dot(b.g, less(a.x, b.x)) + (mu / 2) * square(less(a.x, b.x)),
  // b.g is normal to the set at b
  normal: (a, b) => dot(b.g, less(a.x, b.x)),
};

export function comparedWith(underTest: TheoremUnderTest, pep: FormulatedPep, random: () => number): Compared {
  const { blocks } = pep;
  // Vectors of different blocks share no coordinate.
  const vectors = new Map(
    [...pep.position.keys()].map((i) => [
      i,
      Array.from({ length: DIMENSION }, (_, d) => ((d - i) % blocks === 0 ? random() : 0)),
    ]),
  );
  const values = Array.from({ length: pep.sdp.free }, random);
  const placed = (row: readonly number[]): number[] =>
    Array.from({ length: DIMENSION }, (_, d) => row.reduce((sum, c, i) => sum + c * (vectors.get(i)?.[d] ?? 0), 0));
  const columns = [...pep.position].sort(([, i], [, j]) => i - j).map(([i]) => vectors.get(i)!);
  const evaluated = ({ constant, gram, free }: LinearForm): { value: number; size: number } => {
    const terms = [
      constant,
      ...gram.map(([i, j, v]) => v * dot(columns[i], columns[j])),
      ...free.map(([m, v]) => (v * values[m]) / pep.heights[m]),
    ];
    return { value: terms.reduce((a, b) => a + b, 0), size: terms.reduce((a, b) => a + Math.abs(b), 0) };
  };

  const { functions, sdp } = pep;
  const byName = new Map(sdp.constraints.map(({ name, form }) => [name, form]));
  const asked = [functions.f, functions.h, ...functions.components].filter((func) => func !== undefined);
  const seen = new Map(
    asked.map((func) => [
      func,
      func.points.map(({ name, x, g, f }): Sample => {
        const inner = f.entries().map(([i, j, v]) => v * dot(vectors.get(i) ?? nowhere, vectors.get(j) ?? nowhere));
        const value = [...f.free].reduce((sum, [m, v]) => sum + v * values[m], f.constant + sum(inner));
        return { name, x: placed(x), g: placed(g), f: value };
      }),
    ]),
  );
  const groups = [...seen].map(([{ chosen }, points]) => ({ chosen, points }));
  if (functions.sum)
    groups.push({
      chosen: functions.sum,
      points: meansOf(functions.components.map((component) => seen.get(component)!)),
    });
  const conditions: Expected[] = [];
  for (const { chosen, points } of groups) {
    const { curvature, below } = chosen.conditions;
    const [kind, mu, L] = chosen.of.title.startsWith('indicators')
      ? (['normal', 0, 0] as const)
      : curvature
        ? (['curved', ...curvature] as const)
        : below !== undefined
          ? (['supported', below, 0] as const)
          : [];
    if (kind === undefined) continue;
    for (const a of points)
      for (const b of points) {
        const name = `${a.name}, ${b.name}`;
        const form = byName.get(name);
        if (a !== b && form) conditions.push({ name, value: PAIRS[kind](a, b, mu, L), found: evaluated(form) });
      }
  }
  return { conditions, objective: objectiveOf(underTest, pep, [...vectors][0]?.[1] ?? [], seen, evaluated) };
}

/** The mean of some functions, at the points where all are known. */
function meansOf(all: readonly (readonly Sample[])[]): Sample[] {
  const mean = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0) / values.length;
  return all[0].flatMap(({ name, x }) => {
    const there = all.flatMap((points) => points.find((other) => square(less(other.x, x)) < 1e-18) ?? []);
    if (there.length < all.length) return [];
    return [
      {
        name: `mean of ${name}`,
        x,
        g: x.map((_, d) => mean(there.map(({ g }) => g[d]))),
        f: mean(there.map(({ f }) => f)),
      },
    ];
  });
}

class Unknown extends Error {}

/** Runs the method with the oracle answers that the SDP recorded, and returns the left side of the claim. */
function objectiveOf(
  underTest: TheoremUnderTest,
  { functions, claim, symbols, sdp, squared, least, measuredRight }: FormulatedPep,
  start: readonly number[],
  seen: ReadonlyMap<unknown, readonly Sample[]>,
  evaluated: (form: LinearForm) => { value: number; size: number },
): Expected | undefined {
  if (measuredRight !== 'none' || sdp.constraints.some(({ name }) => name?.startsWith('minimum'))) return undefined;
  const { f, h } = functions;
  const answer = (of: unknown, fits: (point: Sample) => readonly number[]): Sample => {
    const found = (seen.get(of) ?? []).find((point) => square(fits(point)) < 1e-18 * (1 + square(point.x)));
    if (!found) throw new Unknown();
    return found;
  };
  const at = (x: Vector, of: unknown = f): Sample => answer(of, (point) => less(point.x, list(x)));
  const oracle = new Proxy(
    {
      value: (x: Vector) => scalar(at(x).f),
      gradient: (x: Vector, out: Vector) => write(out, at(x).g),
      prox: (x: Vector, step: Scalar, out: Vector) =>
        write(
          out,
          answer(h, (point) =>
            less(
              list(x),
              point.x.map((xi, i) => xi + number(step) * point.g[i]),
            ),
          ).x,
        ),
      project: (x: Vector, out: Vector) =>
        write(
          out,
          answer(h, (point) =>
            less(
              list(x),
              point.x.map((xi, i) => xi + point.g[i]),
            ),
          ).x,
        ),
      linearMinimizer: (g: Vector, out: Vector) =>
        write(out, answer(h, (point) => list(g).map((gi, i) => gi + point.g[i])).x),
      proximalValue: (x: Vector) => scalar(h ? at(x, h).f : 0),
    } as Partial<Oracle>,
    {
      get(known, name) {
        if (name in known) return known[name as keyof Oracle];
        throw new Unknown();
      },
    },
  ) as Oracle;
  const space = coordinates();
  const problem = { dim: DIMENSION, start, minimizer: start.map(() => 0), minimum: 0, facts: {} };
  const vectorFrom = (x: readonly number[]): Vector => [...x] as unknown as Vector;
  const interpretation = { space, oracle, A: floatField, vectorFrom, reveal: <T>(a: T): T => a };
  try {
    const { left } = sidesOf(
      readClaim(underTest, underTest.theorem.claims[claim]),
      symbols,
      floatField,
      (plan, scope, streams) =>
        trajectory({ ...plan, method: plan.method as Method }, problem, scope, interpretation, streams),
    );
    const value = number(left);
    return { name: 'objective', value: squared ? value ** 2 : least ? -value : value, found: evaluated(sdp.objective) };
  } catch (error) {
    if (error instanceof Unknown) return undefined;
    throw error;
  }
}

const list = (x: Vector): number[] => x as unknown as number[];
const number = (a: Scalar): number => a as unknown as number;
const scalar = (a: number): Scalar => a as unknown as Scalar;
const write = (out: Vector, x: readonly number[]): void => x.forEach((xi, i) => (list(out)[i] = xi));

/** Vectors as lists of coordinates. */
function coordinates(): Space {
  const mix = (x: Vector, a: number, y: Vector, b: number): void =>
    write(
      x,
      list(x).map((xi, i) => a * xi + b * list(y)[i]),
    );
  return {
    name: 'lists',
    scalar: scalarsOf(floatField),
    zeros: () => new Array(DIMENSION).fill(0) as unknown as Vector,
    copy: (x, y) => write(x, list(y)),
    scale: (x, a) => mix(x, number(a), x, 0),
    addScaled: (x, a, y) => mix(x, 1, y, number(a)),
    subtractScaled: (x, a, y) => mix(x, 1, y, -number(a)),
    mix: (x, a, y, b) => mix(x, number(a), y, number(b)),
    dot: (x, y) => scalar(dot(list(x), list(y))),
    get coordinates(): CoordinateOperations {
      throw new Unknown();
    },
  };
}
