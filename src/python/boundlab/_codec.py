"""Converts between Python values and the JSON of the engine's protocol."""

from __future__ import annotations

import base64
import json
import math
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from numpy import float64
    from numpy.typing import NDArray


class Vector:
    """Marks an array that is sent as bytes."""

    def __init__(self, values: Any) -> None:
        self.values = values


class Callback:
    """Marks a function that the engine may call during one request."""

    def __init__(self, function: Callable[..., Any]) -> None:
        self.function = function


def to_array(values: Any) -> NDArray[float64]:
    """Convert a number, a sequence, an array or a PyTorch tensor to a float64 array."""
    import numpy

    return numpy.asarray(values.detach().cpu() if hasattr(values, "detach") else values, dtype=numpy.float64)


def encode(message: dict[str, Any], callbacks: list[Callable[..., Any]]) -> bytes:
    """Serialize a message as one line, and append its callbacks to `callbacks`."""

    def convert(value: Any) -> Any:
        if isinstance(value, Vector):
            return {"$vector": base64.b64encode(to_array(value.values).astype("<f8").tobytes()).decode()}
        if isinstance(value, Callback):
            callbacks.append(value.function)
            return {"$callback": len(callbacks) - 1}
        if hasattr(value, "tolist"):
            return _tag_floats(value.tolist())
        if isinstance(value, range):
            return list(value)
        if isinstance(value, Mapping):
            return _tag_floats(dict(value))
        if hasattr(value, "__float__"):
            return _tag_floats(float(value))
        raise TypeError(f"expected a number, a string, a list or a dict, got {value!r}")

    try:
        text = json.dumps(message, default=convert, allow_nan=False)
    except ValueError:
        text = json.dumps(_tag_floats(message), default=convert, allow_nan=False)
    return text.encode() + b"\n"


def _tag_floats(value: Any) -> Any:
    if isinstance(value, float) and not math.isfinite(value):
        return {"$float": json.dumps(value)}
    if isinstance(value, dict):
        return {key: _tag_floats(entry) for key, entry in value.items()}
    return [_tag_floats(entry) for entry in value] if isinstance(value, (list, tuple)) else value


def decode(line: bytes) -> dict[str, Any]:
    return json.loads(line, object_hook=_untag)


def _untag(value: dict[str, Any]) -> Any:
    if "$float" in value:
        return float(value["$float"])
    if "$vector" in value:
        import numpy

        return numpy.frombuffer(base64.b64decode(value["$vector"]), dtype="<f8").astype(numpy.float64)
    return value
