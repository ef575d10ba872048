/**
 * The timed program of bench/proofs/index.ts. `check` lists the proved claims, `check "ID CLAIM"` times one check in a
 * cold and in a warm process, and `search "ID CLAIM"` searches for the proof without using the stored one.
 */
import { checkClaim, proveClaim } from '../../src/engines/proofs/prove.ts';
import { theorems } from '../../theorems/index.ts';

/** Processor and wall time in seconds. */
export interface Measured {
  readonly name: string;
  readonly status: string;
  readonly cpu: number;
  readonly wall: number;
}

function measured(name: string, work: () => { readonly status: string }): Measured {
  const before = process.cpuUsage();
  const from = performance.now();
  const { status } = work();
  const { user, system } = process.cpuUsage(before);
  return { name, status, cpu: (user + system) / 1e6, wall: (performance.now() - from) / 1e3 };
}

const proved = Object.entries(theorems).flatMap(([id, theorem]) =>
  theorem.claims.flatMap((claim, index) => (claim.proof ? [{ name: `${id} ${index}`, theorem, claim }] : [])),
);
/** The number of checks that warm up the process. */
const WARMING = 10;
const [what, asked] = process.argv.slice(2);
const chosen = proved.filter(({ name }) => name === asked);
const all = asked
  ? chosen.flatMap(({ name, theorem, claim }) => {
      if (what === 'search') return measured(name, () => proveClaim(theorem, { ...claim, proof: undefined }, {}));
      const times = Array.from({ length: WARMING + 1 }, () => measured(name, () => checkClaim(theorem, claim)));
      return [times[0], times[WARMING]];
    })
  : proved.map(({ name }) => ({ name }));
process.stdout.write(JSON.stringify(all));
