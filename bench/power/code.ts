/**
 * Tests optimizers in code against the worst cases of their formulas:
 * `npm run bench -- code [linear | almost-linear] [NAME...]`. BOUNDLAB_PYTHON names a Python with PyTorch and Optax.
 */

import { program } from '../../src/external.ts';
import { check, theorem, worstCase } from '../../src/index.ts';
import { table } from '../shared/table.ts';
import { ALMOST_LINEAR, ALMOST_LINEAR_CLAIM, LINEAR, type MethodInCode } from './codeSet.ts';

/** The claims end here, so that the worst cases of the formula give their true constants. */
const LAST_STEP = 8;
const SEEDS = [1, 2, 3];
/** The factors of the true constant. The larger one allows for the accuracy of the worst cases. */
const FACTORS = { false: 0.95, true: 1 + 1e-5 };

function stated({ assumes, measure, shape }: MethodInCode, method: unknown, constant: number) {
  const claim = `${measure} <= ${constant}*${shape} when 1 <= k <= ${LAST_STEP}`;
  return theorem({ assumes, method, claim } as never);
}

function linearRow(entry: MethodInCode): string[] {
  const { rule, code } = entry;
  const ratioAt = (steps: number): number =>
    1 / worstCase(stated(entry, rule, 1), { steps, valueOnly: true }).boundOverWorst;
  const ratios = Array.from({ length: LAST_STEP }, (_, k) => ratioAt(k + 1));
  const constant = Math.max(...ratios);
  const method = typeof code === 'function' ? code : program(...code);
  const verdictAt = (factor: number, seed: number) => check(stated(entry, method, factor * constant), { seed }).verdict;
  const refuted = SEEDS.filter((seed) => verdictAt(FACTORS.false, seed) === 'violated');
  const tightAt = `${constant.toPrecision(6)} at k = ${ratios.indexOf(constant) + 1}`;
  return [tightAt, `${refuted.length} of ${SEEDS.length}`, verdictAt(FACTORS.true, 1)];
}

const words = process.argv.slice(2);

function printTable<T>(kind: string, set: Record<string, T>, columns: string[], rowOf: (entry: T) => string[]): void {
  const rows = Object.entries(set)
    .filter(([name]) => words.length === 0 || words.some((word) => word === kind || name.startsWith(word)))
    .map(([name, entry]) => {
      const row = [name, ...rowOf(entry)];
      console.error(row.join('  '));
      return row;
    });
  if (rows.length > 0) console.log(table([kind, ...columns], rows));
}

printTable('linear', LINEAR, ['true constant', 'seeds that refute 95% of it', 'the true bound'], linearRow);
printTable('almost-linear', ALMOST_LINEAR, ['a true bound'], (method) => [
  check(theorem({ ...ALMOST_LINEAR_CLAIM, method } as never)).verdict,
]);
