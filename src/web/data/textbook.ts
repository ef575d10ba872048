/** The textbook results, which the page lists before the user searches. */

/** In the order of a textbook. */
const TEXTBOOK: readonly string[] = [
  'gd/convex-last-iterate-exact',
  'gd/strongly-convex-distance',
  'gd/pl-linear',
  'gd/nonconvex-min-gradient',
  'gd/silver-stepsizes-convex',
  'momentum/nesterov-convex',
  'composite/fista',
  'composite/subgradient-fixed-step',
  'sgd/convex-lipschitz-average-fixed-step',
  'sgd/strongly-convex-additive-noise',
  'sgd/pl-constant-step',
  'sgd/nonconvex-fixed-step',
  'sgd/interpolation-convex',
  'variance-reduction/svrg',
  'adaptive/adagrad-diagonal-regret',
  'online/ogd-anytime',
];

export function textbookRank(id: string): number | undefined {
  const rank = TEXTBOOK.indexOf(id);
  return rank < 0 ? undefined : rank;
}
