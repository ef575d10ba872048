import { muon } from '../../../../src/model/library/methods/muon.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** False: on diagonal matrices Muon is sign descent, which can fail on nonsmooth functions. */
export default theorem({
  title: 'Muon converges on Lipschitz functions',
  source: 'notes: false on purpose',
  assumes: ['convex', 'lipschitz(G)', 'minimizer'],
  method: muon({ eta: 'D/sqrt(T + 1)' }),
  parameters: { T: '1..60' },
  claim: 'bestGap <= D*G*sqrt(d)/sqrt(T + 1) when k == T',
});
