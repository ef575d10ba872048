import { scenario } from 'boundlab/define';
import { radialInstance, radialPower } from '../shared/radialPower.js';

/** `f(x) = -weight*|x|^(1 + nu)/(1 + nu)`. Its gradient grows along a descent step. @experimental */
export const holderHill = scenario({
  title: 'Negative power of the norm',
  formula: 'f(x) = -weight*|x|^(1 + nu)/(1 + nu)',
  satisfies: ['holder-smooth(L, nu)'],
  onlyFor: [['holder-smooth']],
  instance: radialInstance,

  build: ({ weight, nu, start }) => radialPower(-weight, nu, start),
});
