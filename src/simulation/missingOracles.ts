import { BoundlabError, MissingOracleError, UnsupportedError } from '../common/errors.js';
import { seededStreams } from '../numerics/random.js';
import type { Facts } from '../problems/facts.js';
import type { World } from '../problems/problemSetup.js';
import { factsOf, prepare, type Subject, type Trial } from './experiment.js';
import type { Method } from './method.js';
import { requirementsOf } from './registry.js';

/** Steps after which a method has asked for all it needs. */
const FEW = 2;

const known = new WeakMap<Method, Map<string, string | undefined>>();

/**
 * What method and measures ask of the problem of a setting and do not find there, as a run of a few steps shows.
 *
 * @param draw  a trial of the setting with a horizon
 */
export function lackOf(subject: Subject, setting: string, draw: (T: number) => Trial): string | undefined {
  const { id, theorem, library } = subject;
  const { method, measures, horizon } = theorem;
  if (!method) return undefined;
  const lacks = known.get(method) ?? new Map<string, string | undefined>();
  known.set(method, lacks);
  const asking = measures.map(({ symbol }) => symbol).join();
  const remembered = (where: string, transform?: (world: World) => World): string | undefined => {
    const name = `${where}, ${asking}`;
    if (!lacks.has(name)) {
      const T = Math.max(horizon[0], Math.min(FEW, horizon[1]));
      try {
        prepare(subject, draw(T), 'float64', transform).run(seededStreams('lacking'));
        lacks.set(name, undefined);
      } catch (error) {
        if (!(error instanceof UnsupportedError || error instanceof BoundlabError)) throw error;
        // The check itself reports an input error, with the test case. It says nothing of the other settings.
        if (error instanceof MissingOracleError) lacks.set(name, error.reason);
        // An external program is not probed again for each setting, since each failure may take its full timeout.
        else if (!transform || method.outside) lacks.set(name, undefined);
      }
    }
    return lacks.get(name);
  };
  const needed = requirementsOf(library, theorem, `theorem ${id}`);
  // Where nothing is assumed of it, a problem need not even have a function.
  if (!needed.some(({ assumption }) => assumption.axis === 'objective')) return remembered(setting);
  const assumed = needed.map(({ requirement }) => requirement.fact);
  // Most methods ask for nothing that a problem may lack: one run on a bare one tells for all settings.
  return remembered(`bare ${assumed}`, (world) => bare(world, factsOf(library, world), assumed)) && remembered(setting);
}

/** A world whose problem brings nothing but its function, and of its facts those that every setting has. */
function bare(world: World, all: Facts, assumed: readonly string[]): World {
  const { dim, start, minimizer, minimum, objective, constants } = world.objective!;
  const facts = Object.fromEntries(Object.entries(all).filter(([fact]) => assumed.includes(fact)));
  return { ...world, objective: { dim, start, minimizer, minimum, objective, facts, constants } };
}
