"""Rewrites the flags of the command line in the engine's errors as the arguments of this package."""

from __future__ import annotations

import re

_SWITCHES = {
    "drop-missing": "drop_missing=True",
    "keep-totals": "keep_totals=True",
    "standardize": "standardize=True",
    "header": "header=True",
    "no-header": "header=False",
}
_LISTS = ["numbers", "categories", "identifiers", "skip-lines"]
_VALUES = ["label", "weights", "loss", "ridge", "huber-threshold", "delimiter", "decimal", "encoding", "model", "target", "steps"]

_VALUE = r"""(?!(?:or|and|with)\s)("[^"]*"|'[^']*'|\w(?:[\w,.-]*\w)?)"""
_FLAG = re.compile(rf"(?<![\w-])--(?:({'|'.join(_SWITCHES)})\b|({'|'.join(_LISTS + _VALUES)})\b(?: {_VALUE})?)")


def with_arguments(text: str) -> str:
    """Turn `--categories color` into `categories=['color']`, and `--label` without a value into `label`."""
    return _FLAG.sub(_argument, text)


def _argument(match: re.Match[str]) -> str:
    switch, flag, value = match.groups()
    if switch:
        return _SWITCHES[switch]
    name = flag.replace("-", "_")
    if value is None:
        return name
    literal = value if flag == "skip-lines" or value[0] in "'\"" else repr(value)
    return f"{name}=[{literal}]" if flag in _LISTS else f"{name}={literal}"
