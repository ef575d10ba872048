"""Shows a progress bar for long work, in a Jupyter notebook or on a terminal."""

from __future__ import annotations

import os
import shutil
import sys
import time
from typing import Any

_DELAY = 1.0
_INTERVAL = 0.2
_WIDTH = 20


class ProgressBar:
    """Appears after a second, and disappears when it is closed. BOUNDLAB_PROGRESS=0 turns it off."""

    def __init__(self) -> None:
        self.started = time.monotonic()
        self.due = self.started + _DELAY
        self.message = "computing"
        self.fraction: float | None = None
        self.handle: Any = None
        self.on_terminal = False

    def update(self, message: str, fraction: float | None = None) -> None:
        self.message, self.fraction = message, fraction
        self.draw()

    def draw(self) -> None:
        now = time.monotonic()
        if now < self.due or os.environ.get("BOUNDLAB_PROGRESS") == "0":
            return
        self.due = now + _INTERVAL
        seconds = now - self.started
        text = f"{self.message} ({seconds:.0f} s)"
        if _in_notebook():
            import html

            value = "" if self.fraction is None else f' value="{self.fraction:.3f}"'
            self._display({"text/html": f"<progress{value}></progress> {html.escape(text)}", "text/plain": text})
        elif sys.stderr and sys.stderr.isatty():
            # Without a fraction, a short block moves along the bar.
            filled = (
                " " * int(5 * seconds % (_WIDTH - 2)) + "###"
                if self.fraction is None
                else "#" * round(_WIDTH * self.fraction)
            )
            line = f"[{filled:{_WIDTH}}] {text}"[: shutil.get_terminal_size().columns - 1]
            print(f"\r\033[K{line}", end="", file=sys.stderr, flush=True)
            self.on_terminal = True

    def close(self) -> None:
        if self.handle:
            self._display({"text/plain": ""})
        if self.on_terminal:
            print("\r\033[K", end="", file=sys.stderr, flush=True)

    def _display(self, bundle: dict[str, str]) -> None:
        if self.handle:
            self.handle.update(bundle, raw=True)
        else:
            from IPython.display import display

            self.handle = display(bundle, raw=True, display_id=True)


def _in_notebook() -> bool:
    ipython = sys.modules.get("IPython")
    return ipython is not None and hasattr(ipython.get_ipython(), "kernel")
