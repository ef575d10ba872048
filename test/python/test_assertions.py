"""Tests `assert_holds`, `assert_meets_bound`, `for_all`, and optimizers that are written in Python."""

import gc
import traceback
import weakref

import boundlab as bl
import numpy as np
import pytest

SMOOTH = ["convex", "smooth(L)", "minimizer"]
TIGHT = "gap <= L*D^2/(4*k + 2)"


def replay_line(error):
    return "\n".join([str(error), *getattr(error, "__notes__", [])]).partition("Replay: ")[2]


def fista(p, steps, faulty=False):
    x = y = p.start
    t = 1
    for _ in range(steps):
        previous = y if faulty else x
        x = p.prox(y - p.gradient(y) / p.L, 1 / p.L)
        t, last_t = (1 + np.sqrt(1 + 4 * t * t)) / 2, t
        y = x + (last_t - 1) / t * (x - previous)
    return x


def test_failure_shows_the_counterexample_and_a_line_that_replays_it(mine):
    with pytest.raises(AssertionError, match="Counterexample at k = 1") as failure:
        bl.assert_holds(mine.with_claim("gap <= L*D^2/(5*k + 2)"))
    assert "\n" not in replay_line(failure.value)
    assert eval(replay_line(failure.value)).verdict == "violated"


@pytest.mark.parametrize("dtype", [np.float64, np.float32])
@bl.for_all("composite/proximal-gradient-convex", count=10)
def test_accepts_a_solver_that_works_in_place(p, theorem, dtype):
    eta = p.constants.get("eta", 1 / p.L)
    x = np.asarray(p.start, dtype=dtype)
    for _ in range(3):
        x -= eta * p.gradient(x)
        x[:] = p.prox(x, eta)
    theorem.assert_bound(p, x, k=3)


def test_strict_requires_a_mutant(mine):
    with pytest.raises(AssertionError, match="declares no mutant"):
        bl.assert_holds(mine.with_claim(TIGHT), quick=True, strict=True)


def test_for_all_refutes_a_faulty_fista_and_replays_it():
    @bl.for_all("momentum/nesterov-convex", count=0)
    def solver(p, theorem):
        theorem.assert_bound(p, fista(p, 20, faulty=True), k=20)

    with pytest.raises(AssertionError, match="First violation at k = 20") as failure:
        solver()
    with pytest.raises(AssertionError) as again:
        eval(replay_line(failure.value))
    assert str(again.value) == str(failure.value)


def test_for_all_draws_free_parameters():
    drawn = set()

    @bl.for_all("gd/convex-last-iterate-exact", count=10)
    def solver(p, theorem):
        drawn.add(p.h)
        theorem.assert_bound(p, p.start - p.eta * p.gradient(p.start), k=1)

    solver()
    assert len(drawn) > 5


def descent(gradient, x, steps, p):
    return [x := p.prox(x - p.eta * gradient(x), p.eta) for _ in range(steps)]


@pytest.mark.parametrize(
    "id", [pytest.param("sgd/nonconvex-fixed-step", marks=pytest.mark.release), "composite/proximal-gradient-convex"]
)
def test_meets_bound_passes_descent_and_fails_ascent(id):
    bl.assert_meets_bound(descent, id, quick=True, steps=2)
    with pytest.raises(AssertionError, match="(?s)VIOLATED.*your solver.*update rule") as failure:
        bl.assert_meets_bound(lambda g, x, n, p: descent(lambda y: -g(y), x, n, p), id, quick=True, steps=3)
    assert "has not read" not in str(failure.value)


@pytest.mark.parametrize("has_start", [True, pytest.param(False, marks=pytest.mark.release)])
@pytest.mark.parametrize(
    "form", ["generator", *(pytest.param(form, marks=pytest.mark.release) for form in ["list", "array"])]
)
def test_meets_bound_numbers_the_iterates_in_every_form(form, has_start):
    def iterates(gradient, x, steps, p):
        if has_start:
            yield x
        for _ in range(steps):
            yield (x := x - gradient(x) / p.L)

    collect = {"list": list, "array": lambda points: np.array(list(points)), "generator": iter}[form]
    setting = {"assumes": SMOOTH, "measure": "gap", "quick": True, "steps": 2}

    def solver(gradient, x, steps, p):
        return collect(iterates(gradient, x, steps, p))

    bl.assert_meets_bound(solver, lambda L, D, k: L * D**2 / (4 * k + 2), **setting)


def test_meets_bound_names_a_parameter_that_a_generator_has_not_read():
    def own_step(gradient, x, steps, p):
        while True:
            x -= gradient(x) / p.L
            yield x

    with pytest.raises(AssertionError, match="has its own eta"):
        bl.assert_meets_bound(own_step, "gd/strongly-convex-distance", quick=True, steps=3)


def test_meets_bound_tests_a_function_at_every_iterate():
    def in_place(gradient, x, steps, p):
        for _ in range(steps):
            x -= gradient(x) / p.L
        return [x] * steps

    setting = {"assumes": SMOOTH, "measure": "gap", "quick": True, "steps": 4}
    bl.assert_meets_bound(in_place, lambda L, D, k: L * D**2 / (4 * k + 2), **setting)
    with pytest.raises(AssertionError, match="Counterexample at k = 2"):
        bl.assert_meets_bound(in_place, lambda L, D, k: L * D**2 / 10.1 if k == 2 else np.inf, **setting)
    with pytest.raises(bl.DefinitionError, match='"mu" is not defined'):
        bl.assert_meets_bound(in_place, lambda mu: mu, **setting)


@pytest.mark.release
def test_meets_bound_gives_a_function_its_parameters():
    def solver(gradient, x, steps, p):
        return [x := x - p.lambda_ * gradient(x) for _ in range(steps)]

    setting = {"assumes": SMOOTH, "measure": "gap", "quick": True, "steps": 2}
    with pytest.raises(AttributeError, match='parameters={"lambda": '):
        bl.assert_meets_bound(solver, lambda lambda_, D, k: D**2 / (2 * lambda_ * k), **setting)
    setting["parameters"] = {"lambda": "(0, 1/L]"}
    bl.assert_meets_bound(solver, lambda lambda_, D, k: D**2 / (2 * lambda_ * k), **setting)
    with pytest.raises(AssertionError, match="Counterexample"):
        bl.assert_meets_bound(solver, lambda lambda_, D, k: D**2 / (7 * lambda_ * k), lambda_="1/L", **setting)


def test_a_theorem_takes_a_keyword_with_an_underscore():
    rule = {"method": "x+ = x - lambda*grad f(x)", "parameters": {"lambda": "(0, 1/L]"}}
    mine = bl.theorem(assumes=SMOOTH, **rule, claim="gap <= D^2/(4*lambda*k + 2/L)")
    assert mine.bound(D=1, L=1, lambda_=1, k=1) == pytest.approx(1 / 6)
    assert mine.worst_case(1, D=1, L=1, lambda_=1).value == pytest.approx(1 / 6)
    assert mine.at(lambda_=1).at(lambda_=0.5).values == {"lambda": 0.5}
    p = mine.problems(count=1, steps=1, lambda_=0.01)[0]
    mine.assert_bound(p, p.start - p.lambda_ * p.gradient(p.start), k=1, lambda_=0.01)


def test_an_optimizer_takes_a_keyword_with_an_underscore():
    step = bl.optimizer(lambda lambda_: lambda x, gradient: x - lambda_ * gradient, lambda_="1/L")
    on = bl.Problem.from_scenario("convex/huber")
    code, rule = bl.run({"code": step, "rule": "gradientDescent"}, on, steps=2).curves
    assert code.last == pytest.approx(rule.last)


def test_a_function_as_a_claim_shows_the_form_that_works(gd):
    for misuse in [gd.with_claim, bl.assert_holds, lambda bound: bl.assert_meets_bound(descent, bound)]:
        with pytest.raises(bl.DefinitionError, match="assert_meets_bound.solver, lambda L, D, k"):
            misuse(lambda k: 1 / k)


def test_stochastic_gradient_rejects_a_wrong_shape():
    with pytest.raises(bl.InstanceError, match="expected a vector of length"):
        bl.assert_meets_bound(lambda gradient, x, steps: gradient([*x, 0]), "sgd/nonconvex-fixed-step", steps=3)


class TestForAllInAClass:
    @pytest.mark.parametrize("steps", [3])
    @bl.for_all("composite/fista", count=10)
    def test_leaves_fixtures_to_pytest(self, p, theorem, steps, tmp_path):
        assert tmp_path.is_dir()
        theorem.assert_bound(p, fista(p, steps), k=steps)


def test_diverging_solver_fails_the_assertion():
    @bl.for_all("momentum/nesterov-convex", count=0)
    def solver(p, theorem):
        x = p.start
        with np.errstate(all="ignore"):
            for _ in range(5):
                x = x - 1e200 * p.gradient(x)
        theorem.assert_bound(p, x, k=5)

    with pytest.raises(AssertionError, match="not finite"):
        solver()


def test_optimizer_with_half_the_step_is_refuted_and_freed():
    steps = weakref.WeakSet()

    def make(lr):
        steps.add(step := lambda x, gradient: x - lr * gradient / 2)
        return step

    your_theorem = bl.theorem(assumes=SMOOTH, method=bl.optimizer(make, lr="1/L"), claim=TIGHT)
    with pytest.raises(AssertionError, match="VIOLATED") as failure:
        bl.assert_holds(your_theorem)
    assert eval(replay_line(failure.value)).verdict == "violated"
    gc.collect()
    assert len(steps) == 0


def test_steps_of_an_optimizer_count_against_the_budget():
    steps = 0

    def make(lr):
        def step(x, gradient):
            nonlocal steps
            steps += 1
            # A quick check has the work of 20 s, and a step counts as a third of a millisecond.
            assert steps <= 60_000
            return x - lr * gradient

        return step

    bl.assert_holds(bl.theorem(assumes=SMOOTH, method=bl.optimizer(make, lr="1/L"), claim=TIGHT), quick=True)


def test_quick_check_of_an_optimizer_searches_beyond_the_random_tests():
    step = bl.optimizer(lambda lr: lambda x, gradient: x - lr * gradient, lr="1/L")
    too_strong = bl.theorem(assumes=SMOOTH, method=step, claim="gap <= L*D^2/(4.1*k + 2)")
    # A quick search misses this excess of 2% on about one seed in ten.
    verdicts = [too_strong.check(quick=True, seed=seed).verdict for seed in range(1, 6)]
    assert verdicts.count("violated") >= 4


def test_stateful_optimizer_runs_like_its_update_rule():
    def make(lr):
        velocity = 0

        def step(x, gradient):
            nonlocal velocity
            velocity = velocity / 2 + gradient
            x -= lr * velocity
            return x

        return step

    methods = [bl.optimizer(make, lr="1/(2*L)"), "x+ = x - grad f(x)/(2*L) + (x - x-)/2"]
    theorems = [bl.theorem(assumes=SMOOTH, method=method, claim="gap <= L*D^2") for method in methods]
    on = bl.Problem.from_scenario("data/least-squares")
    code, rule = ([row["value"] for row in bl.run(theorem, on, steps=10).rows] for theorem in theorems)
    assert code == pytest.approx(rule, abs=1e-12)


def test_exception_in_a_callback_keeps_its_traceback(gd):
    def faulty_step(x, gradient):
        return {}["momentum"]

    with pytest.raises(KeyError) as failure:
        bl.assert_holds(bl.theorem(assumes=SMOOTH, method=bl.optimizer(lambda: faulty_step), claim=TIGHT))
    assert traceback.extract_tb(failure.tb)[-1].name == "faulty_step"
    assert gd.bound(L=1, D=1, h=1, k=0) == 0.5


@pytest.mark.parametrize("step, message", [(lambda x, g: None, "got None"), (lambda x, g: [x], "got shape")])
def test_optimizer_must_return_the_next_iterate(step, message):
    with pytest.raises(bl.InstanceError, match=message):
        bl.theorem(assumes=SMOOTH, method=bl.optimizer(lambda: step), claim=TIGHT).check()
