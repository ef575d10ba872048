"""Draws results with Matplotlib, in the user's style."""

from __future__ import annotations

import html
import math
import re
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from matplotlib.axes import Axes

_DASHES = {"dash": "--", "dot": ":"}
_GROUP = "boundlab-result-"


def axes(ax: Axes | None) -> Axes:
    """Return `ax`, or the axes of a new figure."""
    if ax is not None:
        return ax
    import matplotlib.pyplot as plt

    return plt.subplots()[1]


def draw_figure(ax: Axes | None, figure: dict[str, Any], has_title: bool) -> Axes:
    """Draw the lines and bands of a figure in Plotly's JSON. Further figures on the same axes are numbered."""
    import matplotlib.pyplot as plt

    ax = ax or plt.subplots(figsize=(7, 5), layout="constrained")[1]
    earlier = {line.get_gid() for line in ax.lines if str(line.get_gid()).startswith(_GROUP)}
    number = len(earlier) + 1
    prefix = f"({number}) " if earlier else ""
    if number == 2:
        for drawn in ax.lines:
            if drawn.get_gid() in earlier:
                drawn.set_label(f"(1) {drawn.get_label()}")
    colors = _unused_colors(ax, figure["data"]) if earlier else {}
    layout = figure["layout"]
    for name in "xy":
        _set_axis(ax, name, layout[f"{name}axis"], prefix)
    below: list[float] = []
    for trace in figure["data"]:
        x, y, line = trace["x"], [math.nan if value is None else value for value in trace["y"]], trace["line"]
        color = colors.get(trace.get("legendgroup"), line["color"])
        if "fill" in trace:
            ax.fill_between(x, below, y, color=color, alpha=0.2, linewidth=0)
        elif line["width"] > 0:
            style = {"linestyle": _DASHES.get(line.get("dash"), "-"), "linewidth": 0.75 * line["width"]}
            if "marker" in trace:
                style |= {"marker": "D", "fillstyle": "none"} if "symbol" in trace["marker"] else {"marker": "."}
            ax.plot(x, y, color=color, label=prefix + _label(trace["name"]), gid=f"{_GROUP}{number}", **style)
        below = y
    if has_title:
        shown = ax.get_title("left").splitlines() if earlier else []
        added = [prefix + text for text in _label(layout["title"]["text"]).splitlines() if text not in shown]
        ax.set_title("\n".join(shown + added), loc="left", fontsize="medium")
    legend(ax)
    return ax


def _unused_colors(ax: Axes, traces: list[dict[str, Any]]) -> dict[str, str]:
    """Give each curve and its bound the next color of Matplotlib's cycle."""
    used = len({str(line.get_color()) for line in ax.lines})
    groups = dict.fromkeys(trace["legendgroup"] for trace in traces if "legendgroup" in trace)
    return {group: f"C{used + index}" for index, group in enumerate(groups)}


def _set_axis(ax: Axes, name: str, axis: dict[str, Any], prefix: str) -> None:
    """Set the label, the scale and the limits. A figure with a `prefix` keeps the earlier figures in view."""
    label, scale = _label(axis["title"]["text"]), axis.get("type", "linear")
    ends = [10**end if scale == "log" else end for end in axis.get("range", [])]
    if prefix:
        old_label, old_scale, old_ends = (getattr(ax, f"get_{name}{part}")() for part in ("label", "scale", "lim"))
        label = old_label if label == old_label else f"{old_label}\n{prefix}{label}"
        scale = scale if scale == old_scale else "linear"
        ends += old_ends
    ax.set(**{f"{name}label": label, f"{name}scale": scale})
    if ends:
        ax.set(**{f"{name}lim": (min(ends), max(ends))})


def _label(markup: str) -> str:
    """Convert line breaks and subscripts from Plotly's HTML."""
    text = markup.replace("$", r"\$").replace("<br>", "\n")
    return html.unescape(re.sub(r"<sub>(.*?)</sub>", r"$_{\1}$", text))


def legend(ax: Axes) -> None:
    """Draw a legend with one entry for each distinct label."""
    handles, labels = ax.get_legend_handles_labels()
    entries = dict(zip(labels, handles))
    ax.legend(entries.values(), entries.keys(), fontsize="small")
