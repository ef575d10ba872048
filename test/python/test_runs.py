"""Tests `run` and `reproduce`, and that the examples of their guides give equal results in both languages."""

import json
import re
import subprocess
from pathlib import Path

import boundlab as bl
import matplotlib.pyplot as plt
import numpy as np
import pytest

ROOT = Path(__file__).parents[2]
DATA = ROOT / "docs/data"
GUIDE = "".join((ROOT / f"docs/how-to/{page}.md").read_text("utf-8") for page in ["compare-methods", "define-a-problem"])
WITHOUT_THEOREM = ["plain", "batches", "graphs", "accuracy"]
IN_ENGINE = ["synthetic", "linear", "reduced", "lasso", "federated", "rate", "tuned", *WITHOUT_THEOREM]
WITH_OWN_LOSS = ["own", "mine", "swept"]

# These continue the guides' program, on its last problem.
MORE = """
step = bl.optimizer(lambda lr: lambda x, gradient: x - lr * gradient, lr="eta")
mine = bl.run({"Mine": sgd.with_method(step).at(eta="1/L")}, on=p, steps=50, runs=4)
swept = bl.reproduce(sgd, on=p, sweep={"eta": [0.1, 100]}, steps=100)
rate = bl.reproduce(heavy)
"""


def code(language):
    return "\n".join(re.findall(rf"(?s)```{language}\n(.*?)```", GUIDE))


@pytest.fixture(scope="module")
def python():
    scope = {}
    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(DATA)
        exec(code("python") + MORE, scope)
    return scope


@pytest.fixture(scope="module")
def typescript(python):
    data = json.dumps([python["X"].tolist(), python["y"].tolist()])
    names = ", ".join([*IN_ENGINE, *WITH_OWN_LOSS])
    translation = (ROOT / "test/python/comparisons.txt").read_text("utf-8")
    program = f"const [X, y] = {data};\n{code('js')}\n{translation}\nconsole.log(JSON.stringify({{ {names} }}));"
    return json.loads(subprocess.check_output(["node", "--input-type=module"], input=program.encode(), cwd=DATA))


@pytest.mark.parametrize("name", IN_ENGINE)
@pytest.mark.release
def test_both_languages_give_the_same_table_and_figure(python, typescript, name):
    assert {**python[name].raw, "figure": python[name].figure} == typescript[name]


@pytest.mark.parametrize("name", WITH_OWN_LOSS)
@pytest.mark.release
def test_a_loss_in_each_language_gives_the_same_rows_up_to_rounding(python, typescript, name):
    assert python[name].rows == [pytest.approx(row, rel=1e-9) for row in typescript[name]["rows"]]


@pytest.mark.release
def test_tuning_selects_the_values_that_the_guide_shows(typescript):
    assert f"# {[curve['name'] for curve in typescript['tuned']['curves']]}" in GUIDE


@pytest.mark.release
def test_the_examples_have_their_bounds(python):
    names = set(IN_ENGINE + WITH_OWN_LOSS) - {"rate", "swept", "tuned", *WITHOUT_THEOREM}
    assert {curve.status for name in names for curve in python[name].curves} == {"within bound"}
    assert [curve.status for curve in python["plain"].curves] == ["measured", "measured", "diverged"]
    assert python["swept"].curves[0].status == "measured"
    assert python["swept"].rows[0]["value"] < python["swept"].rows[0]["bound"]
    assert python["rate"].curves[0].status == "same rate"


@pytest.mark.release
def test_matplotlib_draws_the_rows(python):
    rows = python["linear"].to_pandas().query("curve == 'Momentum' and x > 0")
    lines = {line.get_label(): line for line in python["linear"].plot().lines}
    plt.close()
    assert list(lines["Momentum"].get_ydata()) == rows["value"].tolist()
    assert list(lines["Momentum: bound"].get_ydata()) == rows["bound"].tolist()
    assert lines["Momentum: bound"].get_linestyle() == "--"


def test_results_on_the_same_axes_stay_distinct_and_in_view():
    ax = plt.subplots()[1]
    for variance in (100, 1, 0.01):
        on = bl.Problem.from_scenario("large/spectral-dented", d=4, noise={"variance": variance})
        bl.run(bl.load_theorem("sgd/nonconvex-fixed-step").at(eta=0.1), on, 20).plot(ax)
    plt.close()
    low, high = ax.get_ylim()
    assert all(low < line.get_ydata()[-1] < high for line in ax.lines)
    assert len({(line.get_color(), line.get_linestyle()) for line in ax.lines}) == len(ax.get_legend().texts) == 6
    assert [text.get_text()[:3] for text in ax.get_legend().texts[::2]] == ["(1)", "(2)", "(3)"]
    assert len(ax.get_title("left").splitlines()) == 1


@pytest.mark.release
def test_the_iterates_give_the_values_of_a_measure_in_python(python):
    iterates = python["trained"].iterates["Adam"]
    assert iterates.shape == (10, 101, 31)
    expected = np.apply_along_axis(python["test_accuracy"], 2, iterates).mean(axis=0)
    assert [row["value"] for row in python["accuracy"].rows] == pytest.approx(expected)
    assert python["accuracy"].iterates is None


def test_sweeps_a_function_on_two_problems():
    on = {f"from {x}": bl.Problem.from_function(lambda w: (w @ w / 2, w), [x]) for x in (1, 2)}
    swept = bl.reproduce("x+ = x - eta*grad f(x)", on, sweep={"eta": [0.1, 0.5]}, steps=2, measure=lambda w: w[0])
    assert [curve.last for curve in swept.curves] == [0.25, 0.5]


def test_reports_the_errors_of_a_measure():
    on = bl.Problem.from_scenario("large/spectral-quadratic", d=2)
    with pytest.raises(IndexError):
        bl.run("nesterov", on, 2, measure=lambda w: w[2])
    with pytest.raises(bl.DefinitionError, match="one number"):
        bl.run("nesterov", on, 2, measure=lambda w: w)


def test_an_unknown_option_is_named_next_to_the_python_options():
    with pytest.raises(bl.DefinitionError, match='"lowerBound".*lower_bound.*workers'):
        bl.Problem.from_function(lambda w: (w @ w, 2 * w), [1], lowerBound=1)
    with pytest.raises(bl.DefinitionError, match='"l1".*noise'):
        bl.Problem.from_assumptions(["convex"], l1=1)


@pytest.mark.release
def test_a_proximal_map_in_python_gives_the_curve_of_the_l1_penalty(python):
    def shrink(x, step):
        return np.sign(x) * np.maximum(0, np.abs(x) - step * 0.1)

    X, y = python["X"][:, :3], python["y"]
    own = bl.Problem.from_data(X, y, loss="squared", prox=shrink, penalty=lambda x: 0.1 * np.abs(x).sum())
    builtin = bl.Problem.from_data(X, y, loss="squared", l1=0.1)
    first, second = (bl.run("fista", on, 10).to_pandas()["value"].tolist() for on in (own, builtin))
    assert first == pytest.approx(second, abs=1e-10)


def test_the_optimum_of_a_function_is_computed_once():
    calls = []

    def loss(w):
        calls.append(w)
        return np.cosh(w - 1).sum(), np.sinh(w - 1)

    p = bl.Problem.from_function(loss, [0, 2], assumes=["convex", "smooth(L)"], constants={"L": 2})
    assert abs(p.minimum - 2) <= p.accuracy < 1e-10
    calls.clear()
    assert p.value([1, 1]) == 2
    assert len(calls) < 5


@pytest.mark.release
def test_an_optimizer_in_python_is_a_curve_with_a_cost(python):
    on = bl.Problem.from_data(python["X"], python["y"], loss="logistic", noise={"batch": 5})
    step = bl.optimizer(lambda lr: lambda x, gradient: x - lr * gradient, lr="1/L")
    curves = {"code": step, "rule": bl.method("x+ = x - g(x)/L")}
    rows = bl.run(curves, on, gradients=100, runs=2, measure="testLoss").to_pandas()
    code, rule = (rows[rows["curve"] == name] for name in curves)
    assert code["x"].tolist() == list(range(0, 101, 5))
    assert code["value"].tolist() == pytest.approx(rule["value"].tolist(), rel=1e-12)


def test_sweeps_the_learning_rate_of_an_optimizer():
    step = bl.optimizer(lambda lr: lambda x, gradient: x - lr * gradient, lr="eta")
    on = bl.Problem.from_function(lambda w: (w @ w / 2, w), [1], lower_bound=0)
    rows = bl.reproduce(step, on, sweep={"eta": [0.01, 0.5]}, steps=2).rows
    assert [row["value"] for row in rows] == pytest.approx([(1 - row["x"]) ** 4 / 2 for row in rows])


@pytest.mark.release
def test_sweeps_the_size_of_the_training_set(python):
    on = bl.Problem.from_data(python["X"], python["y"], loss="logistic", ridge=0.1)
    rows = bl.reproduce("nesterov", on, sweep={"n": [10, 400]}, steps=5, measure="genGap").rows
    assert [rows[0]["gradients"], rows[-1]["gradients"]] == [50, 2000]


def test_reproduces_the_rate_of_a_new_theorem():
    mine = bl.theorem(
        assumes=["convex", "smooth(L)", "minimizer"],
        method=["x+ = y - grad f(y)/L", "y+ = x+ + k/(k + 5)*(x+ - x)"],
        claim="gap <= 8*L*D^2/(k + 3)^2 when k >= 1",
    )
    for on in (None, bl.Problem.from_scenario("large/spectral-quadratic", spread=1e10)):
        assert bl.reproduce(mine, on).curves[0].status == "same rate"


def test_check_refutes_a_wrong_stochastic_solver_without_retyping_the_theorem():
    ascent = bl.optimizer(lambda lr: lambda x, gradient: x + lr * gradient, lr="eta")
    assert bl.load_theorem("sgd/nonconvex-fixed-step").with_method(ascent).check(quick=True).verdict == "violated"


@pytest.mark.parametrize("loss", [lambda w: w @ w, lambda w: (w, w), lambda w: (1, w[:1]), lambda w: (1, [w])])
def test_loss_with_a_wrong_shape_is_an_error(loss):
    with pytest.raises(bl.InstanceError, match="expected"):
        bl.Problem.from_function(loss, [1, 2])


def test_saves_no_formula_in_a_csv_file():
    on = bl.Problem.from_scenario("convex/huber")
    bl.run({"=1+1": bl.load_method("gradientDescent").at(eta=0.1)}, on, steps=1).to_csv("rows.csv")
    with open("rows.csv") as file:
        assert file.readlines()[1].startswith("'=1+1,")
