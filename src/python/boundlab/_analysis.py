"""Certified constants and step sizes for a linear model on the user's data."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from . import _generated, _plot
from ._codec import to_array
from ._table import Row, Tabular

if TYPE_CHECKING:
    from matplotlib.axes import Axes


@dataclass(frozen=True, eq=False, repr=False)
class Analysis(_generated.AnalysisResult, Tabular):
    """The result of `Problem.analyze`. `to_pandas()` has one row for each method.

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
        """Plot each run, and its guarantee as a dashed line, against passes over the data. Return the axes."""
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
