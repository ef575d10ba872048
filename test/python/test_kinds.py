"""Runs every kind of method on every kind of problem, and tests what an optimizer gets and what it is refused.

The cases with PyTorch or Optax are skipped without them. `scripts/test/pytorch.sh` has both.
"""

import boundlab as bl
import numpy as np
import pytest

STEP = 0.05


def descent(gradient, x, steps, p):
    for _ in range(steps):
        yield (x := x - p.step_size * gradient(x))


def with_numpy(step_size, inner, mode: str):
    assert mode == "plain_sum"
    return lambda x, gradient: x - step_size / inner * sum(gradient for _ in range(inner))


# Each is gradient descent with the step size STEP.
METHODS = {
    "rule": lambda: bl.method("x+ = x - step_size*grad f(x)").at(step_size=STEP),
    "theorem": lambda: bl.load_theorem("gd/pl-linear").with_method(f"x+ = x - {STEP}*grad f(x)"),
    "solver": lambda: bl.method(descent).at(step_size=STEP),
    "numpy": lambda: bl.optimizer(with_numpy, step_size=STEP, inner=2, mode="plain_sum"),
    "torch": lambda: bl.torch_optimizer(pytest.importorskip("torch").optim.SGD, lr=STEP, weight_decay=0),
    "optax": lambda: pytest.importorskip("optax").sgd(STEP),
}

FEATURES = np.array([[1.0, 0], [0, 2], [1, 1], [3, -1]])
LABELS = np.array([1.0, 2, 0, 1])


def from_function(loss=lambda x: (x @ x / 4, x / 2)):
    smooth = ["convex", "smooth(L)"]
    return bl.Problem.from_function(loss, np.ones(3), minimizer=np.zeros(3), assumes=smooth, constants={"L": 1})


def from_model():
    torch = pytest.importorskip("torch")
    return bl.Problem.from_model(torch.nn.Linear(2, 1), torch.nn.MSELoss(), FEATURES, LABELS[:, None])


PROBLEMS = {
    "scenario": lambda: bl.Problem.from_scenario("large/spectral-quadratic", d=4),
    "assumptions": lambda: bl.Problem.from_assumptions(["convex", "smooth(L)"], d=4),
    "data": lambda: bl.Problem.from_data(FEATURES, LABELS, loss="squared", ridge=0.1),
    "function": from_function,
    "torch-model": from_model,
}


def last_value(method, on):
    return bl.run([method], on=on, steps=3, measure="f(x)").curves[0].last


@pytest.mark.parametrize("problem", PROBLEMS)
@pytest.mark.parametrize("method", METHODS)
def test_gives_the_curve_of_the_built_in_method(method, problem):
    subject, on = METHODS[method](), PROBLEMS[problem]()
    expected = last_value(bl.load_method("gradientDescent").at(eta=STEP), on)
    assert last_value(subject, on) == pytest.approx(expected, rel=1e-9)


def test_takes_an_optimizer_of_optax_as_the_method_of_a_theorem():
    smooth = ["convex", "smooth(L)", "minimizer"]
    mine = bl.theorem(assumes=smooth, method=METHODS["optax"](), claim="gap <= L*D^2/(4*k + 2)")
    assert mine.check().verdict == "violated"


def test_raises_the_exception_of_a_loss_that_a_solver_has_called():
    def loss(x):
        return (x @ x / 4, x / 2) if x[0] != 77 else 1 / 0

    def far_away(gradient, x, steps):
        return [x - gradient(np.full(3, 77.0))] * steps

    with pytest.raises(ZeroDivisionError):
        last_value(far_away, from_function(loss))


def test_says_how_to_pass_a_text():
    with pytest.raises(bl.BoundlabError, match="annotate its parameter with str"):
        last_value(bl.optimizer(lambda mode: lambda x, gradient: x, mode="plain"), from_function())


def test_keeps_the_settings_of_muon_in_torch():
    torch = pytest.importorskip("torch")
    muon = bl.torch_optimizer(torch.optim.Muon, lr=0.02, weight_decay=0.1, ns_steps=5, adjust_lr_fn="match_rms_adamw")
    on = bl.Problem.from_data(np.tile(FEATURES, (5, 1)), [0, 1, 2, 0] * 5, loss="softmax", ridge=0.1)
    assert last_value(muon, on) < np.log(3)


def training_step(use):
    """Return a constructor whose step calls `use(loss, w)`, and then descends along w.grad."""

    def make(params):
        [w] = params

        def step(loss):
            w.grad = None
            use(loss, w)
            w.data -= STEP * w.grad

        return step

    return make


def ascend_first(loss, w):
    loss().backward()
    w.data += w.grad
    loss().backward()


@pytest.mark.parametrize(
    "use",
    [
        lambda loss, w: [(loss() / 2).backward() for _ in range(2)],
        lambda loss, w: (0 * w.sum() + 1 * loss()).backward(),
        lambda loss, w: setattr(w, "grad", pytest.importorskip("torch").autograd.grad(loss(), w)[0]),
    ],
)
def test_takes_a_training_step_of_torch_with_one_gradient(use):
    pytest.importorskip("torch")
    assert last_value(bl.torch_optimizer(training_step(use)), from_function()) == pytest.approx(0.75 * 0.975**6)


@pytest.mark.parametrize(
    "use",
    [
        ascend_first,
        lambda loss, w: loss().item(),
        lambda loss, w: (loss() ** 2).backward(),
        lambda loss, w: w * loss(),
        lambda loss, w: loss().backward(create_graph=True),
    ],
)
def test_refuses_a_training_step_of_torch_that_needs_more(use):
    pytest.importorskip("torch")
    with pytest.raises(bl.UnsupportedError, match="as a solver"):
        last_value(bl.torch_optimizer(training_step(use)), from_function())


@pytest.mark.parametrize(
    ("library", "create"),
    [
        ("torch", lambda torch: bl.torch_optimizer(torch.optim.LBFGS)),
        ("optax", lambda optax: optax.polyak_sgd()),
        ("optax", lambda optax: optax.lbfgs()),
        ("optax", lambda optax: optax.contrib.momo()),
    ],
)
def test_refuses_an_optimizer_that_needs_the_loss(library, create):
    with pytest.raises(bl.UnsupportedError, match="as a solver"):
        last_value(create(pytest.importorskip(library)), from_function())
