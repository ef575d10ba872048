import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { toSdpa } from '../../../../src/engines/pep/gram/sdpa.ts';
import { answer } from '../../../../src/engines/pep/worstCase.ts';
import { oneIn } from '../../../support/tiers.ts';
import { SMALLER } from '../cases.ts';
import { installed, OUTSIDE, solveOutside } from '../externalSolvers.ts';

describe.each(OUTSIDE)('$command on exported programs', (solver) => {
  const here = installed(solver);
  if (!here) console.log(`${solver.command} is not installed: its answers are not compared`);
  let folder = '';
  beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'boundlab-sdpa-'))));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it.skipIf(!here).each(oneIn(4, SMALLER, ({ name }) => name))(
    'finds the same worst case: $name',
    ({ underTest, claim, symbols, horizon }) => {
      const { pep, solution } = answer(underTest, { horizon, claim, symbols });
      const file = join(folder, 'program.dat-s');
      writeFileSync(file, toSdpa(pep.sdp, underTest.id));
      const { optimum } = solveOutside(solver, file);
      expect(Math.abs(optimum - solution.value)).toBeLessThan(solver.accuracy * Math.max(1, Math.abs(solution.value)));
    },
  );
});
