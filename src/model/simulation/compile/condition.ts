/**
 * Compiles an assumption that holds for all points, such as `|∇f(x) - ∇f(y)| <= L*|x - y|`, so that it can be tested at
 * many. The caller writes the points into slots of the frame, which is the memory of the compiled code (`frame.ts`).
 */

import { append } from '../../../common/arrays.ts';
import type { CheckedCondition, QuantifiedKind } from '../../../language/check/condition.ts';
import { quantifiedIn, START } from '../../../language/check/condition.ts';
import { apply, literal, magnitude } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Variable } from '../../../language/ir/nodes.ts';
import { conjuncts, contains, isApply, isQuery, isScalar } from '../../../language/ir/traverse.ts';
import { fail } from '../../../language/syntax/source.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { isRandomQuery } from './builder.ts';
import { createCompiler } from './compiler.ts';
import { COUNT_SLOT, type Code, type RunFrame, slotOf, startOf } from './frame.ts';
import { bindIndex, compileCondition, isRelation } from './integers.ts';
import { roundingError } from './rounding.ts';
import { compileBranch } from './scalars.ts';

/**
 * One comparison of a condition. An equation of two vectors has the kind `apart`, and compares their distance with 0.
 */
export interface ComparedSides {
  readonly is: 'at most' | 'less than' | 'equal to' | 'apart';
  readonly lesser: Code<Scalar>;
  readonly greater: Code<Scalar>;
  /** The rounding error of both sides together, in units of the machine precision. */
  readonly roundingError?: Code<Scalar>;
  /** The slots of `run.numbers` that hold the sampling errors of the expectations in the two sides. */
  readonly samplingErrors: readonly number[];
}

/** A variable that the condition holds for all values of, or the random draw. */
export interface Quantifier {
  readonly name: string;
  readonly kind: QuantifiedKind | 'draw';
  /** The slot of the frame that holds an index or a vector. */
  readonly slot: number;
}

/** The slot of `run.indices` that holds the number of draws of an expectation. */
export const DRAWS_SLOT = COUNT_SLOT + 1;

/** The sampling error is this many standard errors. */
const STANDARD_ERRORS = 6;

const isExpectation = (expr: Expr): boolean => expr.op === 'statistic' && expr.statistic === 'expectation';

const isRandom = (expr: Expr): boolean => !isExpectation(expr) && (isRandomQuery(expr) || expr.args.some(isRandom));

export class CompiledCondition {
  private readonly c;
  readonly layout;
  /** The last one changes most often. */
  readonly quantifiers: Quantifier[] = [];
  /** Stage 0 runs once, and stage i whenever quantifier i - 1 has a new value. */
  readonly stages: Code[] = [];
  readonly relations: ComparedSides[] = [];
  /** Whether the premise of the condition holds. */
  applies: Code<boolean> = () => true;
  /** The slot of x*, if the condition uses it. */
  readonly minimizerSlot: number | undefined;
  /** Whether the condition projects onto the feasible set. */
  readonly usesProjection: boolean;
  private readonly vectors = new Map<Variable | 'minimizer', Code<Vector>>();
  private samplingErrors: number[] = [];
  private readonly condition: CheckedCondition;
  private readonly withRounding: boolean;

  /** @param withRounding - Whether to bound the rounding errors, which needs numbers that are known. */
  constructor(condition: CheckedCondition, withRounding: boolean) {
    this.condition = condition;
    this.withRounding = withRounding;
    this.c = createCompiler({
      scalar: (expr) => (isExpectation(expr) ? this.scalarMean(expr) : undefined),
      vector: (expr) => this.vector(expr),
    });
    this.layout = this.c.builder.layout;
    const parts = [condition.holds, condition.when ?? condition.holds];
    this.layout.indices = DRAWS_SLOT + 1;
    this.usesProjection = parts.some((expr) => contains(expr, (part) => isQuery(part, 'project')));
    if (parts.some((expr) => contains(expr, (part) => isQuery(part, 'minimizer'))))
      this.minimizerSlot = this.allocate('minimizer');
    this.stage([...quantifiedIn(condition), ...(parts.some(isRandom) ? [{ kind: 'draw' } as const] : [])]);
  }

  /** Compiles nested blocks, one for each quantifier, so that each value is computed as rarely as possible. */
  private stage(
    remaining: readonly { kind: Quantifier['kind']; variable?: Variable }[],
    current?: (typeof remaining)[number],
  ): void {
    const { builder } = this.c;
    this.stages[current ? this.quantifiers.length + 1 : 0] = builder.block(() => {
      if (current) this.quantify(current.kind, current.variable);
      if (remaining.length > 0) return this.stage(remaining.slice(1), remaining[0]);
      if (this.condition.when) this.applies = compileCondition(this.c, this.condition.when);
      append(
        this.relations,
        conjuncts(this.condition.holds).map((conjunct) => this.relation(conjunct)),
      );
    });
  }

  private quantify(kind: Quantifier['kind'], variable?: Variable): void {
    const { builder } = this.c;
    const slot =
      kind === 'index'
        ? bindIndex(this.c, variable!)
        : kind === 'point' || kind === 'direction'
          ? this.allocate(variable!)
          : -1;
    this.quantifiers.push({ name: variable?.name ?? 'draw', kind, slot });
    if (variable) builder.assigned(variable);
    else builder.samplingLevel = builder.level;
  }

  private allocate(key: Variable | 'minimizer'): number {
    this.vectors.set(key, this.c.builder.newVector());
    return slotOf(this.vectors.get(key)!)!;
  }

  private relation(expr: Expr): ComparedSides {
    const isOfVectors = !expr.args.every(isScalar);
    if (!isRelation(expr) || isApply(expr, '!=') || (isOfVectors && !isApply(expr, '=')))
      fail(expr.span, 'an assumption compares two numbers, or says that two vectors are equal');
    const { primitive, args } = expr as ExprOf<'apply'>;
    const sides = isOfVectors ? [magnitude(apply('subtract', args)), literal(0)] : args;
    const [lesser, greater] = primitive.startsWith('>') ? sides.toReversed() : sides;
    const samplingErrors = (this.samplingErrors = []);
    const compiled = { lesser: this.c.scalar(lesser), greater: this.c.scalar(greater), samplingErrors };
    this.samplingErrors = [];
    const error = this.withRounding
      ? compileBranch(
          this.c,
          apply(
            'add',
            sides.map((side) => roundingError(side, START)),
          ),
        )
      : undefined;
    const is = isOfVectors
      ? 'apart'
      : primitive === '='
        ? 'equal to'
        : primitive.endsWith('=')
          ? 'at most'
          : 'less than';
    return { ...compiled, is, roundingError: error };
  }

  private vector(expr: Expr): Code<Vector> | undefined {
    if (isExpectation(expr)) return this.vectorMean(expr);
    if (expr.op === 'variable') return expr.variable === START ? startOf : this.vectors.get(expr.variable);
    return isQuery(expr, 'minimizer') ? this.vectors.get('minimizer') : undefined;
  }

  private scalarMean(expr: Expr): Code<Scalar> {
    const { builder } = this.c;
    return builder.stored(expr, () => {
      const sum = this.layout.numbers++;
      const squares = this.layout.numbers++;
      const draws = this.draws(() => {
        const value = this.c.scalar(expr.args[0]);
        builder.emit((run) => {
          const { scalar, numbers } = run;
          const sampled = value(run);
          numbers[sum] = scalar.add(numbers[sum], sampled);
          numbers[squares] = scalar.add(numbers[squares], scalar.mul(sampled, sampled));
        });
      });
      this.samplingErrors.push(squares);
      return (run) => {
        const { scalar, numbers } = run;
        numbers[sum] = numbers[squares] = scalar.of(0);
        draws(run);
        const mean = scalar.div(numbers[sum], scalar.of(run.indices[DRAWS_SLOT]));
        numbers[squares] = samplingError(run, numbers[squares], scalar.mul(mean, mean));
        return mean;
      };
    });
  }

  private vectorMean(expr: Expr): Code<Vector> {
    const { builder } = this.c;
    return builder.once(expr, 'vector', (level) => {
      const out = builder.newVector();
      const squares = this.layout.numbers++;
      const draws = this.draws(() => {
        const value = this.c.vector(expr.args[0]);
        builder.emit((run) => {
          run.space.addScaled(out(run), run.one, value(run));
          run.numbers[squares] = run.scalar.add(run.numbers[squares], run.space.dot(value(run), value(run)));
        });
      });
      this.samplingErrors.push(squares);
      this.layout.hasZero = true;
      builder.emit((run) => {
        const { space, scalar, numbers } = run;
        space.copy(out(run), run.zero!);
        numbers[squares] = scalar.of(0);
        draws(run);
        space.scale(out(run), scalar.div(run.one, scalar.of(run.indices[DRAWS_SLOT])));
        numbers[squares] = samplingError(run, numbers[squares], space.dot(out(run), out(run)));
      }, level);
      return out;
    });
  }

  /** Compiles code that runs once for each draw. */
  private draws(compile: () => void): Code {
    const draw = this.c.builder.samplingBlock(compile);
    return (run) => {
      for (let i = 0; i < run.indices[DRAWS_SLOT]; i++) draw(run);
    };
  }
}

/** Bounds the error of a sample mean, given the sum of the squares of the draws and the square of the mean. */
function samplingError({ scalar, indices }: RunFrame, squares: Scalar, squaredMean: Scalar): Scalar {
  const count = scalar.of(indices[DRAWS_SLOT]);
  const variance = scalar.sub(scalar.div(squares, count), squaredMean);
  const isPositive = scalar.compare(variance, scalar.of(0)) > 0;
  return isPositive ? scalar.mul(scalar.of(STANDARD_ERRORS), scalar.sqrt(scalar.div(variance, count))) : scalar.of(0);
}
