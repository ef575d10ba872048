/** A problem of one variable in the interval arithmetic of one cell. It shares no evaluation with the fit. */

import { type Enclosure, Enclosures, UNDECIDED } from '../../../numerics/enclosures.ts';
import type { LineProblem } from '../../problems/conditions/onLine.ts';
import { knotsOf, type Line, type TiltedSpline } from '../../problems/line.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import type { Cell, Piece } from './cells.ts';
import { ascending } from './grid.ts';

/** The exact coefficients of 1, x and x^2/2. The last is missing at a kink. */
type Quadratic = readonly [Enclosure, Enclosure, Enclosure?];

const P = new Enclosures([]);

/** Integrates the curvatures from 0 up to a piece. At 0 itself, the subgradient of a spline is 0. */
function quadraticOn({ right, left, tilt }: TiltedSpline, [from, to]: Piece): Quadratic {
  if (from === to) return [[], P.of(tilt)];
  const side = from >= 0 ? 1 : -1;
  const { slope = 0, knots, curvatures } = side > 0 ? right : left;
  const passed = knots.filter((knot) => knot <= Math.min(Math.abs(from), Math.abs(to)));
  let constant = P.of(0);
  let linear = P.add(P.of(side * slope), P.of(tilt));
  // Beyond a knot a, the change c of the curvature adds c*(x - a)^2/2.
  for (const [j, knot] of passed.entries()) {
    const shift = P.mul(P.sub(P.of(curvatures[j + 1]), P.of(curvatures[j])), P.of(side * knot));
    constant = P.add(constant, P.mul(shift, P.of((side * knot) / 2)));
    linear = P.sub(linear, shift);
  }
  return [constant, linear, P.of(curvatures[passed.length])];
}

export class EnclosedProblem {
  /** They cover the line, and each is inside or outside the feasible set. A kink is a piece of its own. */
  readonly pieces: readonly Piece[];
  private readonly line: Line;
  /** For each piece: the objective, and then each component. */
  private readonly quadratics: ReadonlyMap<Piece, readonly Quadratic[]>;
  private readonly setup: ProblemSetup;

  constructor(setup: ProblemSetup) {
    this.setup = setup;
    this.line = setup.problem!.line!;
    const { components, interval } = this.line;
    const ends = ascending([-Infinity, ...knotsOf(this.line), 0, ...interval, Infinity]);
    const kinks: Piece[] = components.some(({ right, left }) => right.slope || left.slope) ? [[0, 0]] : [];
    this.pieces = [...kinks, ...ends.slice(1).map((to, j): Piece => [ends[j], to])];
    this.quadratics = new Map(
      this.pieces.map((piece) => {
        const each = components.map((spline) => quadraticOn(spline, piece));
        const mean = each[0].map((_, i) => P.div(each.map((terms) => terms[i]!).reduce(P.add), P.of(each.length)));
        return [piece, [mean as unknown as Quadratic, ...each]];
      }),
    );
  }

  isFeasible([from, to]: Piece): boolean {
    return from >= this.line.interval[0] && to <= this.line.interval[1];
  }

  on(cell: Cell, A: Enclosures): LineProblem {
    const pieceOf = (x: Enclosure): Piece => cell.pieces[cell.points.indexOf(x)] ?? this.locate(x, A);
    const functionAt = (i: number): Record<string, (x: Enclosure) => Enclosure> => {
      const termsAt = (x: Enclosure): Quadratic => this.quadratics.get(pieceOf(x))![i];
      return {
        value(x) {
          const [constant, linear, curvature = []] = termsAt(x);
          return A.add(constant, A.mul(x, A.add(linear, A.mul(A.mul(curvature, A.of(0.5)), x))));
        },
        slope: (x) => A.add(termsAt(x)[1], A.mul(termsAt(x)[2] ?? [], x)),
        curvature: (x) => termsAt(x)[2] ?? undecided(),
      };
    };
    const { components: splines, interval } = this.line;
    const distinct = splines.map((_, i) => functionAt(i + 1));
    const project = (x: Enclosure): Enclosure => {
      const piece = pieceOf(x);
      return this.isFeasible(piece) ? x : A.of(interval[piece[1] <= interval[0] ? 0 : 1]);
    };
    return {
      A,
      objective: functionAt(0),
      components: splines.map((spline) => distinct[splines.indexOf(spline)]),
      atoms: this.setup.noise?.atoms,
      start: A.of(this.setup.problem!.start[0]),
      project,
    } as never;
  }

  /** Finds the piece of any other point, such as x_0. Only at a kink do the formulas of two pieces disagree. */
  private locate(x: Enclosure, A: Enclosures): Piece {
    const hasKink = this.pieces[0][0] === 0;
    const isBeyond = (end: number, sign: number): boolean => {
      if (!Number.isFinite(end)) return true;
      if (end === 0 && hasKink) return A.compare(x, []) === sign;
      return A.signs(A.mul(A.of(sign), A.sub(x, A.of(end))))[0] >= 0;
    };
    const contains = ([from, to]: Piece): boolean =>
      from === to ? x.length === 0 : isBeyond(from, 1) && isBeyond(to, -1);
    return this.pieces.find(contains) ?? undecided();
  }
}

function undecided(): never {
  throw UNDECIDED;
}
