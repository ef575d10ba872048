import type { Family } from './example.ts';

export const flows: Family = {
  gradient_flow_convex: {
    assumes: ['convex', 'minimizer'],
    method: "x' = -∇f(x)",
    parameters: { t: '2.5' },
    where: { V: 't*(f(x) - f*) + |x - x*|^2/2' },
    claim: "V' <= 0",
    steps: 1,
  },
  gradient_flow_strongly_convex: {
    assumes: ['strongly-convex(mu)', 'minimizer'],
    method: "x' = -∇f(x)",
    where: { V: 'f(x) - f*' },
    claim: "V' <= -2*mu*V",
    tooStrong: "V' <= -2.01*mu*V",
    steps: 1,
    at: { mu: 0.1 },
  },
  accelerated_gradient_flow_convex: {
    assumes: ['convex', 'minimizer'],
    method: ["x' = v", "v' = -3/t*v - ∇f(x)"],
    parameters: { t: '3.4' },
    where: { V: 't^2*(f(x) - f*) + 2*|x - x* + t/2*v|^2' },
    claim: "V' <= 0",
    steps: 1,
  },
  accelerated_gradient_flow_strongly_convex: {
    assumes: ['strongly-convex(mu)', 'minimizer'],
    method: ["x' = v", "v' = -2*sqrt(mu)*v - ∇f(x)"],
    where: { V: 'f(x) - f* + |sqrt(mu)*(x - x*) + v|^2/2' },
    claim: "V' <= -sqrt(mu)*V",
    tooStrong: "V' <= -1.01*sqrt(mu)*V",
    steps: 1,
    at: { mu: 0.1 },
  },
};
