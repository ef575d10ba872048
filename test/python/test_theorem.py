"""Tests the methods of a theorem, and their results."""

import csv
import dataclasses
import json
import math
import pickle
import subprocess
from pathlib import Path

import boundlab as bl
import matplotlib.pyplot as plt
import numpy as np
import pytest
from boundlab._node import find_node

MAIN = Path(__file__).parents[2] / "dist/cli/main.js"
SMOOTH = ["convex", "smooth(L)", "minimizer"]
FALSE_CLAIM = "gap <= L*D^2/(5*k + 2)"


def test_bound_broadcasts(gd):
    k, h = np.arange(4), np.array([[0.5], [1]])
    assert gd.bound(L=2, D=3, h=h, k=k) == pytest.approx(18 / (4 * k * h + 2))
    assert gd.bound(L=1, D=1, h=1, k=np.int64(1)) == 1 / 6
    assert math.isnan(gd.bound(L=1, D=1, h=1, k=0, claim=1))


def test_worst_case_needs_no_bound(mine):
    cases = mine.worst_case(range(1, 4), L=3, D=2)
    assert cases.to_pandas()["worst_case"].tolist() == pytest.approx([12 / (4 * k + 2) for k in (1, 2, 3)])
    assert math.isnan(cases[0].bound)


def test_worst_case_function_attains_the_value(gd):
    worst = gd.worst_case(steps=5, h=1)
    p = worst.problem
    x = p.start
    for _ in range(5):
        x -= p.gradient(x) / p.L
    assert p.value(x) - p.minimum == pytest.approx(worst.value, rel=1e-5) == pytest.approx(1 / 22, rel=1e-5)


def test_latex_means_the_same_as_plain_text(mine):
    latex = bl.theorem(
        assumes=SMOOTH,
        method=r"x_{k+1} = x_k - \frac{1}{L} \nabla f(x_k)",
        claim=r"f(x_k) - f^\star \le \frac{L \|x_0 - x^\star\|^2}{4k + 2}",
    )
    worst = latex.worst_case(3)
    assert (worst.value, worst.bound) == pytest.approx((mine.worst_case(3).value, 1 / 14))


def test_further_fields_and_builtin_methods():
    theorem = bl.theorem(
        assumes=SMOOTH,
        method="gradientDescent",
        parameters={"eta": "1/L"},
        where={"R": "L*D^2"},
        test_ranges={"T": "1..5"},
        claim="gap <= R/(4*k + 2)",
    )
    assert theorem.bound(L=1, D=2, k=1) == pytest.approx(2 / 3)
    assert theorem.raw["horizon"] == [1, 5]


def test_inference_adds_only_what_is_missing():
    inexact = bl.theorem(
        assumes=["strongly-convex(mu)", "smooth(L)"],
        method=["any d: |d - grad f(x)| <= eps*|grad f(x)|", "x+ = x - 2/((1 + eps)*L + (1 - eps)*mu)*d"],
        claim="gap <= ? * Delta",
    )
    assert inexact.raw["inferred"] == ["minimizer"]
    # De Klerk, Glineur and Taylor (2020): the rate of gradient descent with L and mu widened by eps.
    assert inexact.worst_case(1, L=1, mu=0.1, eps=0.1).value == pytest.approx((1.01 / 1.19) ** 2, rel=1e-5)
    resolvent = bl.theorem(assumes=["monotone@A", "zero"], method="x+ = prox(A, x)", claim="|x - x*|^2 <= D^2")
    assert resolvent.raw["inferred"] == []


@pytest.mark.parametrize(
    "definition, arguments",
    [
        ("gd/pl-linear", ["gd/pl-linear"]),
        (
            {"assumes": ["convex"], "method": "x+ = x - eta*grad f(x)", "claim": "gap <= D^2/(5*k*eta + 2/L)"},
            ["x+ = x - eta*grad f(x)", "--assume", "convex", "--claim", "gap <= D^2/(5*k*eta + 2/L)"],
        ),
    ],
)
def test_check_agrees_with_the_command_line(definition, arguments):
    theorem = bl.load_theorem(definition) if isinstance(definition, str) else bl.theorem(**definition)
    ours = theorem.check(seed=7).raw
    command = [find_node(), MAIN, "check", *arguments, "--seed", "7", "--json", "--workers", "1"]
    theirs = json.loads(subprocess.run(command, capture_output=True).stdout)
    for field in ("verdict", "stages", "claims", "tightness", "scenarios"):
        assert ours[field] == theirs[field]
    assert ours.get("counterexample", {}).get("instance") == theirs.get("counterexample", {}).get("instance")


def test_undecided_comparisons_pass_only_next_to_decided_ones():
    def check(bound):
        return bl.theorem(where=["z ~ uniform", "0 <= a <= 1"], claim=f"P[z > 2] <= {bound}").check(quick=True)

    verdict = check("(10^-9 if a < 1/2 else 0.5)")
    assert verdict
    assert "discarded as undecided" in str(verdict)
    assert not check("10^-9")


@pytest.fixture(scope="module")
def results(gd, mine):
    violated = mine.with_claim(FALSE_CLAIM).check()
    problem = bl.Problem.from_scenario("data/logistic-regression")
    return {
        "violated": violated,
        "holds": bl.load_theorem("gd/pl-linear").check(),
        "replay": violated.theorem.replay(violated.counterexample),
        "worst case": gd.worst_case(2),
        "worst cases": gd.worst_case([1, 2]),
        "answer": mine.ask(proof=False),
        "proof": gd.prove(),
        "rate": bl.reproduce(gd),
        "runs": bl.run({"GD": gd, "Nesterov": "momentum/nesterov-convex"}, on=problem, steps=20),
        "sweep": bl.run(gd.at(h=np.array([0.5, 1])), on=problem, steps=20),
    }


@pytest.mark.parametrize(
    "name", ["violated", "holds", "replay", "worst case", "worst cases", "answer", "proof", "rate", "runs", "sweep"]
)
def test_result_can_be_shown_tabulated_plotted_and_saved(results, name, monkeypatch):
    result = results[name]
    if isinstance(result, bl.Results):
        shown = []
        monkeypatch.setattr("IPython.display.display", lambda bundle, raw: shown.append(bundle))
        result._ipython_display_()
        assert r"f^\star" in shown[0]["text/markdown"] and result.curves[0].status in shown[0]["text/markdown"]
        assert list(shown[1]) == ["application/vnd.plotly.v1+json", "image/svg+xml", "text/plain"]
        assert shown[1]["application/vnd.plotly.v1+json"]["config"]["modeBarButtons"]
    elif hasattr(result, "_repr_html_"):
        assert "<table>" in result._repr_html_()
    else:
        assert r"f^\star" in result._repr_markdown_()
    result.to_csv("table.csv")
    with open("table.csv", encoding="utf-8") as file:
        header, *rows = csv.reader(file)
    assert header == list(result.to_pandas().columns) and len(rows) == len(result.to_pandas()) > 0
    figure, ax = plt.subplots()
    assert result.plot(ax) is ax and ax.has_data()
    figure.savefig("figure.svg")
    plt.close(figure)
    assert repr(pickle.loads(pickle.dumps(result))) == repr(result)


def test_results_are_frozen_and_typed(results):
    verdict = results["violated"]
    assert (verdict.verdict, bool(verdict), verdict.counterexample.at) == ("violated", False, {"k": 1})
    assert (
        verdict.counterexample.description.initial_point == verdict.raw["counterexample"]["description"]["initialPoint"]
    )
    with pytest.raises(dataclasses.FrozenInstanceError):
        verdict.verdict = "holds"


def test_frames_of_runs(results):
    frame = results["runs"].to_pandas()
    assert frame.query("x == 1")["curve"].tolist() == ["GD", "Nesterov"]
    assert frame.query("x == 1")["value"].nunique() == 1
    assert results["sweep"].to_pandas()["h"].unique().tolist() == [0.5, 1]


def test_run_on_a_python_function(gd):
    curvatures = np.array([1, 0.5])
    bowl = bl.Problem.from_function(
        lambda x: (x @ (curvatures * x) / 2, curvatures * x),
        [1, 1],
        assumes=["convex", "smooth(L)"],
        constants={"L": 1},
        minimizer=[0, 0],
    )
    assert bl.run(gd.at(h=1), bowl, 3).to_pandas()["value"].tolist() == [0.75, 1 / 16, 1 / 64, 1 / 256]


@pytest.mark.parametrize(
    "attempt, kind, message",
    [
        (lambda gd: bl.load_theorem("gd/pl-liner"), bl.DefinitionError, "gd/pl-linear"),
        (lambda gd: bl.theorem(method="x+ = x - (", claim="gap <= 1"), bl.DefinitionError, r"x\+ = x - \("),
        (lambda gd: bl.theorem(method="x+ = x - (", claim="gap <= ("), bl.DefinitionError, r"method: .*\n.*claim: "),
        (lambda gd: bl.theorem(asumes=["convex"], claim="1 <= 2"), bl.DefinitionError, "assumes"),
        (lambda gd: bl.theorem(method=lambda x, g: x - g, claim="gap <= 1"), bl.DefinitionError, "bl.optimizer"),
        (lambda gd: gd.check(seed=math.nan), bl.DefinitionError, "seed"),
        (lambda gd: gd.bound(L=1, D=1, k=1), bl.InstanceError, "needs a value for h"),
        (lambda gd: gd.worst_case(3, h=5), bl.InstanceError, "h"),
        (lambda gd: bl.run(gd, "convex/huber", 5), bl.InstanceError, "expected a Problem"),
        (lambda gd: bl.Problem.from_scenario("convex/huber").gradient([1, 2]), bl.InstanceError, "length 1"),
        (lambda gd: bl.load_theorem("adam/update-size").worst_case(2), bl.UnsupportedError, "method|computation"),
    ],
)
def test_invalid_input_raises_a_typed_exception(gd, attempt, kind, message):
    with pytest.raises(kind, match=message):
        attempt(gd)


def test_search_and_builtins():
    assert "momentum/nesterov-convex" in bl.search("nesterov convex").to_pandas()["id"].tolist()
    assert any(row["name"] == "smooth(L)" for row in bl.builtins("assumptions"))


def test_analyze_certifies_the_constants_that_numpy_computes():
    random = np.random.default_rng(0)
    features = random.standard_normal((40, 3))
    labels = np.where(features[:, 0] + random.standard_normal(40) > 0, "yes", "no")
    analysis = bl.Problem.from_data(features, labels, loss="logistic", ridge=0.1, intercept=False).analyze(target=0.05)
    L = np.linalg.eigvalsh(features.T @ features / 40)[-1] / 4 + 0.1
    assert L <= analysis.constants["L"]["value"] <= 1.001 * L
    table = analysis.to_pandas().set_index("method")
    assert table.loc["gradient descent", "observed"] <= table.loc["gradient descent", "guaranteed"]
    assert analysis.plot().has_data()
    plt.close()
    features[3, 1] = np.nan
    with pytest.raises(bl.InstanceError, match="row 3"):
        bl.Problem.from_data(features, labels, loss="logistic").analyze()


def test_checks_another_claim_for_a_theorem_of_the_handbook():
    weaker = bl.load_theorem("gd/pl-linear").with_claim("gap <= Delta")
    assert weaker.check(quick=True).verdict == "holds"
    assert weaker.with_claim("gap <= Delta/2^k").check(quick=True).verdict == "violated"
