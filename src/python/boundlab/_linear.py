"""Certified constants and step sizes for a linear model on the user's data."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Literal

from . import _generated, _plot
from ._codec import Vector, to_array
from ._engine import call
from ._errors import InstanceError
from ._table import Row, Tabular

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from numpy.typing import ArrayLike


@dataclass(frozen=True, eq=False, repr=False)
class Analysis(_generated.AnalysisResult, Tabular):
    """The result of `LinearModel.analyze`. `to_pandas()` has one row for each method.

    Attributes
    ----------
    constants : dict
        The `value` and `status` of "L", "mu", "D" and others.
    methods : list
        For each method: its theorem, its step size, and the guaranteed and observed number of iterations.
    """

    text: str

    def __repr__(self) -> str:
        return self.text

    def _repr_markdown_(self) -> str:
        return f"```text\n{self.text}\n```"

    def _rows(self) -> list[Row]:
        columns = ("method", "step_size", "guaranteed", "observed", "passes", "theorem")
        return [{column: getattr(method, column) for column in columns} for method in self.methods]

    def plot(self, ax: Axes | None = None) -> Axes:
        """Plot each run as a solid line and its guarantee as a dashed line, against passes over the data. Return the axes."""
        ax = _plot.axes(ax)
        for method in self.raw["methods"]:
            per_pass = self.rows if method["stochastic"] else 1
            run, bound = ((to_array(method[key]["k"]) / per_pass, method[key]["values"]) for key in ("run", "bound"))
            (line,) = ax.plot(*run, label=method["method"])
            ax.plot(*bound, linestyle="--", color=line.get_color())
        ax.plot([], [], linestyle="--", color="gray", label="guarantee")
        ax.axhline(self.target, color="gray", linewidth=1, label="target")
        ax.set_xscale("log", nonpositive="mask")
        ax.set_yscale("log", nonpositive="mask")
        ax.set_ylim(bottom=self.target / 3)
        ax.set_xlabel("passes over the data")
        ax.set_ylabel(r"$f(x) - f^\star$" if self.quantity == "gap" else r"$\Vert\nabla f(x)\Vert^2$")
        _plot.legend(ax)
        return ax


class LinearModel:
    """The function f(x) = mean_i loss(<a_i, x>, y_i) + ridge/2 |x|^2 of your data, with the initial point 0.

    Parameters
    ----------
    features : array_like or SciPy sparse matrix of shape (n, d)
    labels : array_like of shape (n,)
        For the logistic loss, any two distinct values.
    loss : {"logistic", "squared", "huber"}
    ridge : float, default 0
    standardize : bool, default False
        Give each feature mean 0 and variance 1. This changes all constants.
    intercept : bool, default True
        Append a column of ones.
    weights : array_like of shape (n,), optional
    huber_threshold : float, optional
    """

    def __init__(
        self,
        features: Any,
        labels: ArrayLike,
        *,
        loss: Literal["logistic", "squared", "huber"],
        ridge: float = 0,
        standardize: bool = False,
        intercept: bool = True,
        weights: ArrayLike | None = None,
        huber_threshold: float | None = None,
    ) -> None:
        import numpy

        self._input = {"features": _matrix(features), "labels": numpy.asarray(labels).tolist()}
        if weights is not None:
            self._input["weights"] = Vector(weights)
        self._options: dict[str, Any] = {
            "loss": loss,
            "ridge": ridge,
            "standardize": standardize,
            "intercept": intercept,
        }
        self._options["huberThreshold"] = huber_threshold

    def analyze(self, *, target: float | None = None, seed: int = 1) -> Analysis:
        """Certify L, mu and the noise of sampling rows, and run a few methods with the step sizes that theory prescribes.

        Parameters
        ----------
        target : float, optional
            The optimality gap to reach. By default about a thousandth of the initial gap.
        seed : int, default 1
            The seed for sampling rows.

        Raises
        ------
        InstanceError
            If the data is malformed or too large.
        """
        response = call("analyze", input=self._input, target=target, seed=seed, **self._options)
        return Analysis._decode(response["data"], text=response["text"])


def _matrix(features: Any) -> Any:
    if hasattr(features, "tocsr"):
        rows = features.tocsr(copy=True)
        rows.sum_duplicates()
        return {
            "columns": rows.shape[1],
            **{name: Vector(getattr(rows, name)) for name in ("indptr", "indices", "data")},
        }
    array = to_array(features)
    if array.ndim != 2:
        raise InstanceError(f"features: expected a matrix, got an array of shape {array.shape}.")
    return [Vector(row) for row in array.copy()]
