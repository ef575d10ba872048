import { scenario } from 'boundlab/define';
import { filter, generic, list, real, record, roundedUp } from 'boundlab/functions';
import { dot } from 'boundlab/internal';

/** The scale-invariant function `f(w) = sum_i spectrum_i*w_i^2/|w|^2`. @experimental */
export const rayleighQuotient = scenario({
  title: 'Rayleigh quotient',
  formula: 'f(x) = sum_i spectrum_i*x_i^2/|x|^2',
  satisfies: ['scale-invariant', 'sphere-smooth(L)'],
  instance: filter(
    record({ spectrum: list('d', real(-3, 3)), start: list('d', real(-3, 3)) }, { d: [2, 6] }),
    'a start that is not 0',
    ({ start }) => Math.hypot(...start) > 1e-2,
  ),

  build({ spectrum, start }) {
    return {
      dim: start.length,
      start,
      objective: generic(start.length, (A) => {
        const curvatures = spectrum.map(A.of);
        const quotient = (w: Parameters<typeof dot>[1]) => {
          const squaredNorm = dot(A, w, w);
          const Hw = Array.from(curvatures, (h, i) => A.mul(h, w[i]));
          return { squaredNorm, Hw, value: A.div(dot(A, Hw, w), squaredNorm) };
        };
        return {
          value: (w) => quotient(w).value,
          /** The gradient is 2 (H w - f(w) w) / ||w||^2, with H = diag(spectrum). */
          gradient(w, out) {
            const { squaredNorm, Hw, value } = quotient(w);
            const residual = Hw.map((b, i) => A.sub(b, A.mul(value, w[i])));
            for (const [i, o] of residual.entries()) out[i] = A.div(A.mul(A.of(2), o), squaredNorm);
          },
        };
      }),
      extraConstants: { size: Math.hypot(...start) },
      // On a great circle of the unit sphere, f is a constant plus a*cos(2*angle), where a is at most half the range of
      // the spectrum. Its curvature is then at most 4*a.
      constants: { L: roundedUp(2 * (Math.max(...spectrum) - Math.min(...spectrum))) },
    };
  },
});
