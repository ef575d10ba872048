"""Draws results with Matplotlib, in the user's style."""

from __future__ import annotations

import html
import math
import re
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from matplotlib.axes import Axes

_DASHES = {"dash": "--", "dot": ":"}


def axes(ax: Axes | None) -> Axes:
    """Return `ax`, or the axes of a new figure."""
    if ax is not None:
        return ax
    import matplotlib.pyplot as plt

    return plt.subplots()[1]


def panels(ax: Sequence[Axes] | None, count: int) -> list[Axes]:
    """Return `count` of the given axes, or of a new figure with up to three columns."""
    import matplotlib.pyplot as plt
    import numpy

    if ax is None:
        columns = 2 if count == 4 else min(3, max(1, count))
        rows = max(1, math.ceil(count / columns))
        figure = plt.figure(figsize=(4.4 * columns, 3.4 * rows), layout="constrained")
        return [figure.add_subplot(rows, columns, index + 1) for index in range(count)]
    given = list(numpy.ravel(ax))
    if len(given) < count:
        raise ValueError(f"plot: expected {count} axes, got {len(given)}")
    return given[:count]


def draw_figure(ax: Axes | None, figure: dict[str, Any], has_title: bool) -> Axes:
    """Draw the lines and bands of a figure in Plotly's JSON."""
    import matplotlib.pyplot as plt

    ax = ax or plt.subplots(figsize=(7, 5), layout="constrained")[1]
    below: list[float] = []
    for trace in figure["data"]:
        x, y, line = trace["x"], [math.nan if value is None else value for value in trace["y"]], trace["line"]
        if "fill" in trace:
            ax.fill_between(x, below, y, color=line["color"], alpha=0.2, linewidth=0)
        elif line["width"] > 0:
            style = {"linestyle": _DASHES.get(line.get("dash"), "-"), "linewidth": 0.75 * line["width"]}
            if "marker" in trace:
                style |= {"marker": "D", "fillstyle": "none"} if "symbol" in trace["marker"] else {"marker": "."}
            ax.plot(x, y, color=line["color"], label=_label(trace["name"]), **style)
        below = y
    layout = figure["layout"]
    for name in "xy":
        axis = layout[f"{name}axis"]
        scale = axis.get("type", "linear")
        ax.set(**{f"{name}label": _label(axis["title"]["text"]), f"{name}scale": scale})
        if "range" in axis:
            ax.set(**{f"{name}lim": [10**end if scale == "log" else end for end in axis["range"]]})
    if has_title:
        heading = [layout["title"]["text"], layout["title"].get("subtitle", {}).get("text", "")]
        ax.set_title(_label("<br>".join(heading)), loc="left", fontsize="x-small")
    legend(ax)
    return ax


def _label(markup: str) -> str:
    """Convert line breaks and subscripts from Plotly's HTML."""
    text = markup.replace("$", r"\$").replace("<br>", "\n")
    return html.unescape(re.sub(r"<sub>(.*?)</sub>", r"$_{\1}$", text))


def legend(ax: Axes) -> None:
    """Draw a legend with one entry for each distinct label."""
    handles, labels = ax.get_legend_handles_labels()
    entries = dict(zip(labels, handles))
    ax.legend(entries.values(), entries.keys(), fontsize="small")
