import { measure } from '../../simulation/measure.js';

export const distance = measure({ title: 'distance to the minimizer', symbol: 'dist', is: '|x - x*|' });

/** Its expectation is exact where moments are. */
export const distanceSquared = measure({
  title: 'squared distance to the minimizer',
  symbol: 'distSquared',
  is: '|x - x*|^2',
});

/** 0 for k = 0. */
export const displacement = measure({ title: 'length of the last step', symbol: 'moved', is: '|x - x-|' });
export const stepSquared = measure({
  title: 'squared length of the last step',
  symbol: 'stepSquared',
  is: '|x - x-|^2',
});

/** Where in one dimension the iterate stands, the start on the positive side. */
export const alongStart = measure({
  title: 'component of the error along the start',
  symbol: 'along',
  is: '<x - x*, x0 - x*>/|x0 - x*|',
  signed: true,
});

export const weightNormSquared = measure({ title: 'squared norm of the weights', symbol: 'normSquared', is: '|x|^2' });

/** For a quadratic: the gap is half its square. */
export const energyNorm = measure({
  title: 'energy norm of the error',
  symbol: 'energy',
  is: 'sqrt(<x - x*, ∇²f(x)*(x - x*)>)',
});

/** The anchor z of an accelerated method. */
export const anchorDistanceSquared = measure({
  title: 'squared distance of the anchor to the minimizer',
  symbol: 'anchorSquared',
  is: '|z - x*|^2',
});

/** What a compressor has held back so far. */
export const memory = measure({ title: 'length of what was held back', symbol: 'memory', is: '|e|', dimension: 'X' });

export const fixedPointResidual = measure({ title: 'fixed-point residual', symbol: 'residual', is: '|x - T(x)|' });
