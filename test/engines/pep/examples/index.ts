import { adaptive } from './adaptive.ts';
import { composite } from './composite.ts';
import type { Family } from './example.ts';
import { fixedPoints } from './fixedPoints.ts';
import { flows } from './flows.ts';
import { inclusions } from './inclusions.ts';
import { inexact } from './inexact.ts';
import { lowDimension } from './lowDimension.ts';
import { nonconvex } from './nonconvex.ts';
import { online } from './online.ts';
import { potentials } from './potentials.ts';
import { stochastic } from './stochastic.ts';
import { tutorials } from './tutorials.ts';
import { unconstrained } from './unconstrained.ts';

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
