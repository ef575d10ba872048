"""Tests `diagnose` on functions. test_torch.py tests it on PyTorch models."""

import os

import boundlab as bl
import matplotlib.pyplot as plt
import numpy as np
import pytest


def bowl(x):
    return x @ ([4, 1] * x) / 2, [4, 1] * x


def in_format(p, dtype):
    """The function of a problem, with its argument and its results rounded."""
    return lambda x: (dtype(p.value(x.astype(dtype))), p.gradient(x.astype(dtype)).astype(dtype))


@pytest.mark.parametrize("assumption", ["convex", "smooth(L)", "pl(mu)"])
def test_refutes_nothing_that_a_scenario_certifies(assumption):
    anything = bl.theorem(assumes=[assumption, "minimizer"], method="x+ = x", claim="gap <= Delta")
    scenarios = anything.raw["scenarios"][0]["names"]
    problems = anything.problems(count=len(scenarios))
    assert {p.raw["scenario"] for p in problems} >= set(scenarios)
    # As with `everyNth` in test/support/nightly.ts, only the nightly run takes every scenario.
    for p in [p for p in problems if p.raw["origin"] == "random"][:: 1 if os.environ.get("BOUNDLAB_NIGHTLY") else 5]:
        constants = {symbol: p.constants[symbol] for symbol in ("L", "mu") if symbol in p.constants}
        for dtype in (np.float32, np.float64):
            step_size = 1 / constants.get("L", 20)
            report = bl.diagnose(
                in_format(p, dtype), p.start, step_size=step_size, steps=12, checkpoints=3, constants=constants
            )
            assert report[assumption.partition("(")[0]].status != "refuted", (p, dtype, report)


def test_bounds_the_constants_of_a_quadratic_from_the_safe_side():
    report = bl.diagnose(bowl, [1, 1], step_size=0.2, steps=300)
    assert 3.999 < report["smooth"].value <= 4 and 1 <= report["pl"].value < 1.01
    assert report.conditional_bound.values[-1] == pytest.approx(2 * 2.5 / (0.2 * (2 - 0.8) * 301), rel=1e-3)
    assert "If L were 3.99" in report.text and "No guarantee" in report.text
    assert all(panel.has_data() for panel in report.plot())
    plt.close()


def test_refutes_declared_constants():
    report = bl.diagnose(bowl, [1, 1], step_size=0.2, steps=50, constants={"L": 3.9, "mu": 1.1})
    assert report.to_pandas()["status"].tolist() == ["not refuted", "refuted", "refuted", "not refuted"]
    x, y = report.witnesses["smooth"]
    assert np.linalg.norm(bowl(x)[1] - bowl(y)[1]) > 3.9 * np.linalg.norm(x - y)


def test_finds_negative_curvature_that_the_run_never_meets():
    report = bl.diagnose(lambda x: (x @ ([1, -0.01] * x) / 2, [1, -0.01] * x), [1, 0], step_size=0.5, steps=10)
    assert report["convex"].status == "refuted"


def test_diverging_run_ends_and_the_theorem_does_not_apply():
    report = bl.diagnose(bowl, [1, 1], step_size=1e3, steps=1000)
    assert len(report.loss) < 1000 and "does not apply to this run" in report.text
    assert report["convex"].status == "not refuted"


def test_kink_is_reported_as_a_jump():
    assert bl.diagnose(lambda x: (abs(x).sum(), np.sign(x)), [0.1], step_size=0.3, steps=5).jump_step is not None


@pytest.mark.parametrize("options", [{}, {"step_size": 1, "steps": 0}, {"step_size": 1, "constants": {"K": 1}}])
def test_rejects_invalid_options(options):
    with pytest.raises(bl.InstanceError):
        bl.diagnose(bowl, [1, 1], **options)
