"""Tests `run` and `reproduce`, and that the examples of their guide give equal results in both languages."""

import json
import re
import subprocess
from pathlib import Path

import boundlab as bl
import matplotlib.pyplot as plt
import pytest

ROOT = Path(__file__).parents[2]
GUIDE = (ROOT / "docs/how-to/compare-methods.md").read_text("utf-8")
IN_ENGINE = ["synthetic", "linear", "rate"]
WITH_OWN_LOSS = ["own", "mine", "swept"]


def code(language):
    return "\n".join(re.findall(rf"(?s)```{language}\n(.*?)```", GUIDE))


@pytest.fixture(scope="module")
def python():
    scope = {}
    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(ROOT)
        exec(code("python"), scope)
    return scope


@pytest.fixture(scope="module")
def typescript(python):
    data = json.dumps([python["X"].tolist(), python["y"].tolist()])
    names = ", ".join(IN_ENGINE + WITH_OWN_LOSS)
    program = f"const [X, y] = {data};\n{code('js')}\nconsole.log(JSON.stringify({{ {names} }}));"
    return json.loads(subprocess.check_output(["node", "--input-type=module"], input=program.encode(), cwd=ROOT))


@pytest.mark.parametrize("name", IN_ENGINE)
def test_both_languages_give_the_same_table_and_figure(python, typescript, name):
    assert {**python[name].raw, "figure": python[name].figure} == typescript[name]


@pytest.mark.parametrize("name", WITH_OWN_LOSS)
def test_a_loss_in_each_language_gives_the_same_rows_up_to_rounding(python, typescript, name):
    assert python[name].rows == [pytest.approx(row, rel=1e-9) for row in typescript[name]["rows"]]


def test_the_examples_have_their_bounds(python):
    names = set(IN_ENGINE + WITH_OWN_LOSS) - {"rate"}
    assert {curve.status for name in names for curve in python[name].curves} == {"within bound"}
    assert python["rate"].curves[0].status == "same rate"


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
        bl.run(bl.theorem("sgd/nonconvex-fixed-step").at(eta=0.1), on, 20).plot(ax)
    plt.close()
    low, high = ax.get_ylim()
    assert all(low < line.get_ydata()[-1] < high for line in ax.lines)
    assert len({(line.get_color(), line.get_linestyle()) for line in ax.lines}) == len(ax.get_legend().texts) == 6
    assert re.findall(r"variance ([\d.]+)", ax.get_title("left")) == ["100", "1", "0.01"]


def test_an_unknown_option_is_named_next_to_the_python_options():
    with pytest.raises(bl.DefinitionError, match='"prox".*lower_bound'):
        bl.Problem.from_function(lambda w: (w @ w, 2 * w), [1], prox=lambda w, step: w)
    with pytest.raises(bl.DefinitionError, match='"l1".*huber_threshold'):
        bl.Problem.from_data([[1], [2]], [0, 1], loss="squared", l1=1)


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
    assert bl.theorem("sgd/nonconvex-fixed-step").with_method(ascent).check(quick=True).verdict == "violated"


@pytest.mark.parametrize("loss", [lambda w: w @ w, lambda w: (w, w), lambda w: (1, w[:1]), lambda w: (1, [w])])
def test_loss_with_a_wrong_shape_is_an_error(loss):
    with pytest.raises(bl.InstanceError, match="expected"):
        bl.Problem.from_function(loss, [1, 2])
