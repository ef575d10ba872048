import { adaptive } from './adaptive.js';
import { composite } from './composite.js';
import type { Family } from './example.js';
import { fixedPoints } from './fixedPoints.js';
import { flows } from './flows.js';
import { inclusions } from './inclusions.js';
import { inexact } from './inexact.js';
import { lowDimension } from './lowDimension.js';
import { nonconvex } from './nonconvex.js';
import { online } from './online.js';
import { potentials } from './potentials.js';
import { stochastic } from './stochastic.js';
import { tutorials } from './tutorials.js';
import { unconstrained } from './unconstrained.js';

/** By the names of their folders in PEPit. */
export const FAMILIES: Readonly<Record<string, Family>> = {
  adaptive_methods: adaptive,
  composite_convex_minimization: composite,
  fixed_point_problems: fixedPoints,
  continuous_time_models: flows,
  monotone_inclusions_variational_inequalities: inclusions,
  inexact_proximal_methods: inexact,
  low_dimensional_worst_cases_scenarios: lowDimension,
  nonconvex_optimization: nonconvex,
  online_learning: online,
  potential_functions: potentials,
  stochastic_and_randomized_convex_minimization: stochastic,
  unconstrained_convex_minimization: unconstrained,
  tutorials,
};
