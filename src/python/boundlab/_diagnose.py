"""Tests the assumptions of convergence theorems along a training run."""

from __future__ import annotations

import contextlib
import itertools
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from . import _generated, _plot
from ._engine import call
from ._errors import InstanceError
from ._progress import ProgressBar
from ._table import Row, Tabular

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from ._probes import Probes, Vector
    from ._training import Descent, Training


@dataclass(frozen=True, eq=False, repr=False)
class Diagnosis(_generated.Diagnosis, Tabular):
    """The result of `diagnose`. ``report["smooth"]`` is one finding, and `to_pandas()` has a row for each.

    Attributes
    ----------
    findings : list
        For "convex", "smooth", "pl" and "bounded-variance": the `status`, and a one-sided bound (`side`, `value`).
    witnesses : dict
        For each assumption, the points behind its finding, as flat float64 vectors of the trainable parameters. For
        convexity they are the ends and the middle of a chord, in the order end, middle, end.
    """

    text: str
    witnesses: dict[str, list[Vector]]

    def __getitem__(self, assumption: str) -> _generated.Finding:
        return {str(finding.assumption): finding for finding in self.findings}[assumption]

    def __repr__(self) -> str:
        return self.text

    def _repr_markdown_(self) -> str:
        return f"```text\n{self.text}\n```"

    def _rows(self) -> list[Row]:
        columns = ("assumption", "status", "symbol", "side", "value", "declared", "step")
        return [{column: getattr(finding, column) for column in columns} for finding in self.findings]

    def plot(self, ax: Sequence[Axes] | None = None) -> Sequence[Axes]:
        """Plot the loss, the smallest squared gradient and the curvature in three panels. Return their axes."""
        loss, gradient, curvature = ax = _plot.panels(ax, 3)
        loss.plot(self.loss, label="loss")
        if steps := [int(step) for step in self.nonconvex_steps]:
            loss.plot(steps, [self.loss[step] for step in steps], "x", color="red", label="convexity refuted")
        (line,) = gradient.plot(self.least_grad_squared, label=r"smallest $\Vert\nabla f\Vert^2$ so far")
        if (bound := self.conditional_bound) and bound.applies:
            gradient.plot(bound.values, linestyle=":", color=line.get_color(), label=f"bound if L = {bound.L:.3g}")
        curvature.plot(
            *([one[key] for one in self.curvature] for key in ("step", "value")), marker="o", label="L is at least"
        )
        if self.step_size:
            curvature.axhline(2 / self.step_size, color="gray", linestyle="-.", label="2/step size")
        for panel in ax:
            if all(min(line.get_ydata(), default=0) > 0 for line in panel.lines):
                panel.set_yscale("log")
            panel.set_xlabel("iteration")
            _plot.legend(panel)
        return ax


def diagnose(
    model: Any,
    loss: Any = None,
    data: Any = None,
    optimizer: Any = None,
    *,
    steps: int = 400,
    step_size: float | None = None,
    checkpoints: int = 11,
    constants: Mapping[str, float] | None = None,
    variance: bool = True,
) -> Diagnosis:
    """Test convexity, smoothness, the PL inequality and the noise bound along a run. Nothing is ever certified.

    Call it as ``diagnose(model, loss, data, optimizer)``, which trains a PyTorch model in place, or as
    ``diagnose(value_and_gradient, x0, step_size=...)``, which runs gradient descent on a function.

    Parameters
    ----------
    model : torch.nn.Module or callable
    loss : callable or array_like
        ``loss(model(inputs), targets)`` is the mean over the rows. For a function, this argument is the initial point.
    data : (inputs, targets), or a list or DataLoader of such batches
        The function under test is the loss on all rows, without the optimizer's weight decay. It is evaluated in float64
        after every step, so pass a subset of a large data set.
    optimizer : torch.optim.Optimizer
    steps : int, default 400
    step_size : float
        For a function only.
    checkpoints : int, default 11
        The number of iterates at which the Hessian is probed. Each keeps about a dozen copies of the parameters.
    constants : dict, optional
        Values of "L", "mu" or "sigma2" that you believe in. They are reported as declared or refuted.
    variance : bool, default True
        Measure the variance of one row's gradient at three checkpoints, which takes a backward pass for each row.

    Raises
    ------
    InstanceError
        If the measured loss or gradient differs from that of a training step.

    Examples
    --------
    >>> import numpy as np
    >>> report = bl.diagnose(lambda x: (np.cos(x).sum() + 2, -np.sin(x)), [0.5, 1], step_size=0.5, steps=20)
    >>> report["convex"].status, round(report["smooth"].value, 2)
    ('refuted', 1.0)
    """
    import numpy

    from ._probes import Probes
    from ._training import Descent, Training

    if not (isinstance(steps, int) and isinstance(checkpoints, int) and steps >= 1 and checkpoints >= 2):
        raise InstanceError("diagnose: expected integers steps >= 1 and checkpoints >= 2.")
    run: Descent | Training
    run = Training(model, loss, data, optimizer) if hasattr(model, "parameters") else Descent(model, loss, step_size)
    probes = Probes(run.evaluate, run.epsilon)
    planned = {round(i * (steps - 1) / (checkpoints - 1)) for i in range(checkpoints)}
    with contextlib.closing(ProgressBar()) as progress, numpy.errstate(all="ignore"):
        last = _follow(run, probes, steps, planned, progress)
        _probe(run, probes, sorted(k for k in planned if k < last and probes.is_finite(k + 1)), variance, progress)
    measurements: dict[str, Any] = {
        **probes.to_json(),
        "steps": last,
        **({"stepSize": run.step_size} if run.step_size else {}),
    }
    response = call("diagnose", measurements=measurements, constants=constants)
    witnesses = {
        one["assumption"]: [probes.vectors[i] for i in one.get("witness", [])] for one in response["data"]["findings"]
    }
    text = "\n".join([response["text"], *run.notes])
    return Diagnosis._decode(response["data"], text=text, witnesses=witnesses)


def _follow(run: Descent | Training, probes: Probes, steps: int, planned: set[int], progress: ProgressBar) -> int:
    """Record the run until it ends or diverges, and return its last iteration. The index of x_k is k."""
    k = probes.add(run.start, 0)
    while k < steps and probes.is_finite(k):
        progress.update(f"iteration {k + 1} of {steps}", k / steps)
        k = probes.add(run.advance(probes.vectors[k], probes.gradients[k]), k + 1)
        if not planned & {k - 1, k - 2}:
            probes.forget(k - 1)
    return k


def _probe(
    run: Descent | Training, probes: Probes, checkpoints: list[int], variance: bool, progress: ProgressBar
) -> None:
    if not checkpoints:
        return
    steps = [probes.pair(k, k + 1) for k in checkpoints]
    probes.pairs += steps
    probes.chords += ([a, probes.midpoint(a, b), b] for a, b in itertools.pairwise(checkpoints))
    probes.bisect(*max(steps, key=lambda pair: pair["gradientDistance"])["points"])
    for done, k in enumerate(checkpoints):
        progress.update(f"probing at iteration {k}", done / len(checkpoints))
        probes.probe_hessian(k)
        if variance and run.row_gradients and done in (0, len(checkpoints) // 2, len(checkpoints) - 1):
            probes.measure_rows(k, run.row_gradients)
