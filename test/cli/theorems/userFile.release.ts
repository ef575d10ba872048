/** The costly cases of userFile.slow.ts. */
import { describe, expect, it } from 'vitest';
import { boundlab, emptyFolder, jsonLines, writeText } from '../boundlab.ts';
import { SCENARIO } from './userFileFixtures.ts';

const LIE = SCENARIO.replace('L: curvature', 'L: curvature / 10');

describe('a scenario in a file', () => {
  it('is validated, and used to test the theorems that are named with it', async () => {
    const folder = emptyFolder();
    const path = writeText(folder, 'valley.ts', SCENARIO);
    const ended = await boundlab(['check', path, 'gd/pl-linear', '--quick', '--json', '--quiet'], folder);
    expect(ended.status).toBe(0);
    const [audit, verdict] = jsonLines<{ scenarios: { name: string }[] }>(ended);
    expect(audit).toMatchObject({ schema: 'boundlab/audit@1', scenario: 'steep-valley', verdict: 'holds' });
    expect(verdict.scenarios.map(({ name }) => name)).toContain('steep-valley');
  });

  it('is reported as invalid if it declares a wrong constant, while the theorem is not refuted', async () => {
    const folder = emptyFolder();
    const path = writeText(folder, 'valley.ts', LIE);
    const { status, stdout, stderr } = await boundlab(
      ['check', path, 'gd/convex-last-iterate-exact', '--quiet'],
      folder,
    );
    expect(status).toBe(2);
    expect(stdout).toMatch(
      /✗ smooth: "\|∇f\(x\) - ∇f\(y\)\| <= L\*\|x - y\|" is false at x = .*: [\d.]+ is not at most [\d.]+/,
    );
    expect(stdout).not.toContain('VIOLATED');
    expect(stderr).toContain('The scenario is wrong, not gd/convex-last-iterate-exact');
  });
});
