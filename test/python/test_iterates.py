"""Tests the comparison of a solver's iterates with those of a method."""

import numpy as np
import pytest

import boundlab as bl


def heavy_ball(gradient, start, steps):
    x = start.astype(np.float32)
    velocity = np.zeros_like(x)
    for _ in range(steps):
        velocity = 0.9 * velocity + gradient(x).astype(np.float32)
        x -= 0.1 * velocity
    return x


def test_passes_a_solver_in_float32():
    bl.assert_same_iterates(heavy_ball, "heavyBall", eta=0.1, beta=0.9)
    bl.assert_same_iterates(heavy_ball, ["m+ = 0.9*m + g(x)", "x+ = x - 0.1*m+"])
    bl.assert_same_iterates(heavy_ball, bl.load_theorem("momentum/stochastic-pl"), alpha=1, beta=0.9)


def test_compares_two_implementations():
    def momentum(beta):
        def start(lr):
            velocity = [0]

            def step(x, gradient):
                velocity[0] = beta * velocity[0] + gradient
                return x - lr * velocity[0]

            return step

        return bl.optimizer(start, lr=0.1)

    bl.assert_same_iterates(heavy_ball, momentum(0.9))
    with pytest.raises(AssertionError, match="First difference at k = 2"):
        bl.assert_same_iterates(momentum(0.8), heavy_ball)


def test_gives_a_solver_components_and_random_numbers():
    def sgd(gradient, x, steps, p):
        for _ in range(steps):
            yield (x := x - p.component_gradient(p.random.integers(p.n), x) / p.L)

    assumes = ["finite-sum(n)", "convex@each", "smooth(L)@each"]
    descends = bl.theorem(assumes=assumes, method=sgd, claim="f(x) <= f(x0)", test_ranges={"T": "1..3"})
    assert descends.check(quick=True).verdict == "violated"


def test_reports_the_first_difference_of_an_optimizer():
    without_momentum = bl.optimizer(lambda lr: lambda x, gradient: x - lr * gradient, lr=0.1)
    with pytest.raises(AssertionError, match="First difference at k = 2"):
        bl.assert_same_iterates(without_momentum, "heavyBall", eta=0.1, beta=0.9)


def test_gives_a_solver_the_proximal_map_and_the_hessian():
    def ista(gradient, x, steps, p):
        return [x := p.prox(x - 0.5 * gradient(x), 0.5) for _ in range(steps)]

    def newton(gradient, x, steps, p):
        def hessian(at):
            return [p.hessian_product(at, v) for v in np.eye(len(at))]

        return [x := x - np.linalg.solve(hessian(x), gradient(x)) for _ in range(steps)]

    bl.assert_same_iterates(ista, "proximalGradient", eta=0.5)
    bl.assert_same_iterates(newton, "newton", steps=5)


def sgd(gradient, x, steps):
    return [x := x - 0.1 * gradient(x) for _ in range(steps)]


def test_fails_for_a_number_of_the_rule_without_effect():
    with pytest.raises(AssertionError, match="tau: twice or half"):
        bl.assert_same_iterates(sgd, "x+ = x - 0.1*min(1, tau/|g(x)|)*g(x)", tau=1e9, steps=5)


def test_warns_at_the_users_line_of_a_parameter_without_effect():
    with pytest.warns(UserWarning, match="beta is not tested") as caught:
        bl.assert_same_iterates(sgd, "stochasticHeavyBall", eta=0.1, beta=1e-9, steps=5)
    assert {warning.filename for warning in caught} == {__file__}


def test_lengthens_the_run_for_a_late_decay():
    with pytest.raises(AssertionError, match="First difference at k = 51"):
        bl.assert_same_iterates(sgd, "x+ = x - eta*0.1^floor(k/50)*g(x)", eta=0.1)


def test_writes_a_keyword_with_an_underscore():
    def decaying(gradient, x, steps, p):
        return [x := x - 0.1 * (gradient(x) + p.lambda_ * x) for _ in range(steps)]

    bl.assert_same_iterates(decaying, "sgdWithWeightDecay", eta=0.1, lambda_=0.5)
    bl.assert_same_iterates(decaying, bl.load_method("sgdWithWeightDecay").at(lambda_=0.5), eta=0.1)
    bl.assert_same_iterates(sgd, "x+ = x - pass*g(x)", pass_=0.1)


def test_compares_the_optimizers_of_pytorch():
    optim = pytest.importorskip("torch").optim
    bl.assert_same_iterates(bl.torch_optimizer(optim.Adam), "adam")
    bl.assert_same_iterates(
        bl.torch_optimizer(optim.AdamW, lr=0.01, betas=(0.8, 0.999)), "adamW", alpha=0.01, beta1=0.8
    )
    bl.assert_same_iterates(bl.torch_optimizer(optim.SGD, lr=0.1, momentum=0.9), "heavyBall", eta=0.1, beta=0.9)
    nesterov = bl.torch_optimizer(optim.SGD, lr=0.1, momentum=0.9, nesterov=True)
    bl.assert_same_iterates(nesterov, "nesterovSgd", eta=0.1, beta=0.9)
    with pytest.raises(AssertionError, match="First difference at k = 1"):
        bl.assert_same_iterates(bl.torch_optimizer(optim.AdamW), "adam")
    with pytest.raises(bl.DefinitionError, match="torch_optimizer"):
        bl.assert_same_iterates(optim.Adam, "adam")


STRONG = ["strongly-convex(mu)", "smooth(L)", "minimizer"]


def test_refutes_a_linear_rate_with_a_large_factor_for_a_solver_and_an_optimizer():
    def descent(gradient, x, steps, p):
        return [x := x - gradient(x) / p.L for _ in range(steps)]

    claim = "gap <= 1000*Delta*(1 - mu/L)^(3*k) when mu < L/2"
    optimizer = bl.optimizer(lambda lr: lambda x, gradient: x - lr * gradient, lr="1/L")
    cubed = bl.theorem(assumes=STRONG, method=optimizer, claim=claim)
    assert cubed.check().verdict == "violated"
    with pytest.raises(AssertionError, match="VIOLATED"):
        bl.assert_meets_bound(descent, bl.theorem(assumes=STRONG, method="x+ = x - ∇f(x)/L", claim=claim))
