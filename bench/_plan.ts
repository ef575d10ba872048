import { declaredExperiments } from '../src/api/experiments/declaredExperiments.js';
import { reproduceTheorem } from '../src/api/experiments/reproduceTheorem.js';
import { library } from '../src/api/handbook.js';
import { workDone } from '../src/common/work.js';
import { rateClaims } from '../src/engines/reproduce/plan.js';

const ids = Object.keys(library.theorems).filter(
  (id) =>
    rateClaims(library.theorems[id]).length > 0 &&
    !library.theorems[id].training &&
    declaredExperiments(library.theorems[id]).length === 0,
);
for (const id of ids) {
  const w = workDone();
  try {
    const r = reproduceTheorem(id, {});
    console.log(
      id,
      '|',
      r.status,
      '|',
      r.fitted,
      r.runs,
      r.points.at(-1)?.x,
      r.reason,
      r.caveat,
      r.controls.map((c) => c.fitted).join(),
      '#',
      ((workDone() - w) / 1.5e8).toFixed(1),
    );
  } catch (e) {
    console.log(id, 'ERR', String(e).slice(0, 100));
  }
}
