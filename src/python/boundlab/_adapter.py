"""Gives one gradient at a time to an optimizer of PyTorch or Optax, for this package and for `program`.

A step knows the gradient at the current weights, and nothing else. SAM also needs the gradient at another point, and
Polyak's step size needs the loss. Any made-up answer would test another method, so such a step is refused.

`program` runs this file without the package, so it imports only the standard library at the top.
"""

import inspect
import re
from collections.abc import Callable
from numbers import Real
from typing import Any, NoReturn

Settings = dict[str, float]


class UnsupportedStep(Exception):
    """The optimizer cannot be run with one gradient in each step."""


def _refuse(*_arguments: Any, **_keywords: Any) -> NoReturn:
    raise UnsupportedStep(
        "its step needs the value of the loss or a second gradient, but an optimizer gets only the gradient at its "
        "weights. Write it as a solver: a function of (gradient, start, steps, p), which may also call p.value(x)"
    )


class _UnknownLoss:
    """A loss of which only the gradient is known. It can be passed on, scaled and differentiated once, but not read.

    `linear` is the tensor <gradient, x>, which has the right gradient and a meaningless value. The loss that the
    closure of an optimizer returns has none, since the closure has already stored the gradient.
    """

    def __init__(self, linear: Any = None):
        self._linear = linear

    def backward(self, *arguments: Any, **keywords: Any) -> None:
        if keywords.get("create_graph"):
            _refuse()
        _unwrap(self).backward(*arguments, **keywords)

    def __mul__(self, factor: Any) -> "_UnknownLoss":
        return _UnknownLoss(_unwrap(self) * factor) if isinstance(factor, Real) else _refuse()

    def __truediv__(self, divisor: Any) -> "_UnknownLoss":
        return self * (1 / divisor)

    def __add__(self, penalty: Any) -> "_UnknownLoss":
        return _UnknownLoss(_unwrap(self) + _unwrap(penalty))

    @classmethod
    def __torch_function__(cls, function: Any, _types: Any, arguments: Any = (), keywords: Any = None) -> Any:
        """PyTorch calls this in place of any function that gets such a loss."""
        keywords = keywords or {}
        if function.__name__ == "add" and not keywords:
            return cls(sum(_unwrap(arguments)))
        if function.__name__ not in ("grad", "backward") or keywords.get("create_graph"):
            _refuse()
        return function(*_unwrap(arguments), **keywords)

    __rmul__ = __mul__
    __radd__ = __add__
    __getattr__ = __float__ = __bool__ = __format__ = __abs__ = __neg__ = __pow__ = _refuse
    __sub__ = __rsub__ = __rtruediv__ = __eq__ = __ne__ = __lt__ = __le__ = __gt__ = __ge__ = _refuse


def _unwrap(value: Any) -> Any:
    if isinstance(value, (tuple, list)):
        return tuple(map(_unwrap, value))
    if isinstance(value, _UnknownLoss):
        return _refuse() if value._linear is None else value._linear
    return value


class TorchRun:
    """One run in float64. `build(params, settings)` returns an optimizer, or a training step that receives `loss`."""

    def __init__(self, build: Callable[[list[Any], Settings], Any], start: Any, settings: Settings):
        import torch

        self._weights = torch.nn.Parameter(torch.tensor(start, dtype=torch.float64))
        self._code = build([self._weights], settings)
        self._is_optimizer = hasattr(self._code, "step")
        self._argument = _argument_of(self._code.step) if self._is_optimizer else None
        self._build = build
        self._settings = dict(settings)
        self._groups: list[dict[str, Any]] | None = None

    def step(self, gradient: Any) -> Any:
        """Return the next weights, as a tensor that later steps overwrite."""
        weights = self._weights
        start = weights.detach().numpy().tobytes()

        def expect_unmoved() -> None:
            if weights.detach().numpy().tobytes() != start:
                _refuse()

        def closure() -> _UnknownLoss:
            expect_unmoved()
            weights.grad = weights.new_tensor(gradient)
            return _UnknownLoss()

        def loss() -> _UnknownLoss:
            expect_unmoved()
            return _UnknownLoss((weights * weights.new_tensor(gradient)).sum())

        if self._is_optimizer:
            weights.grad = weights.new_tensor(gradient)
            arguments = {"closure": [closure], "loss": [_UnknownLoss()], None: []}
            self._code.step(*arguments[self._argument])
        else:
            self._code(loss)
        return weights.detach()

    def update(self, changes: Settings) -> None:
        """Change settings during the run, and keep the state of the optimizer.

        The constructor may scale or rename a setting. With ``lambda params, lr: SGD(params, lr=lr/4)``, the setting
        lr = 2 means ``group["lr"] = 0.5``. So a spare optimizer is built with the new settings, and the entries of its
        parameter groups that have changed are copied.
        """
        settings = self._settings | changes
        if settings == self._settings:
            return
        if not self._is_optimizer:
            raise UnsupportedStep("the settings of a training step cannot depend on k")
        before = self._groups or self._spare_groups(self._settings)
        after = self._spare_groups(settings)
        changed = [
            {name: value for name, value in new.items() if _numbers(value) != _numbers(old.get(name))}
            for old, new in zip(before, after, strict=True)
        ]
        if not any(changed):
            raise UnsupportedStep("a schedule needs an optimizer that keeps its step size in param_groups")
        for group, entries in zip(self._code.param_groups, changed, strict=True):
            group.update(entries)
        self._settings = settings
        self._groups = after

    def _spare_groups(self, settings: Settings) -> list[dict[str, Any]]:
        copy = type(self._weights)(self._weights.detach().clone())
        return self._build([copy], settings).param_groups


def _argument_of(step: Callable[..., Any]) -> str | None:
    """Return what the `step` of an optimizer takes first. Without its optional closure, SAM might skip its ascent."""
    first = next(iter(inspect.signature(step).parameters.values()), None)
    if first is None or first.kind in (first.KEYWORD_ONLY, first.VAR_KEYWORD):
        return None
    if first.name == "loss":
        return "loss"
    return "closure" if "closure" in first.name or first.default is first.empty else None


def _numbers(value: Any) -> Any:
    """Return a number, a tuple or a tensor in a form that can be compared, and None for anything else."""
    if hasattr(value, "tolist"):
        return value.tolist()
    return value if isinstance(value, (Real, tuple)) else None


# How the optimizers of Optax ask for an extra argument of `update`, such as value, value_fn or grad_fn.
_EXTRA_ARGUMENT = re.compile(r"required keyword-only argument|\bloss\b|_fn\b")


class OptaxRun:
    """One run in float64, which leaves the precision of other code in JAX alone. `build(settings)` is an optimizer."""

    def __init__(self, build: Callable[[Settings], Any], start: Any, settings: Settings):
        import jax.experimental
        import numpy

        self._in_float64 = jax.enable_x64 if hasattr(jax, "enable_x64") else jax.experimental.enable_x64
        self._build = build
        self._settings = dict(settings)
        self._x = numpy.array(start, float)
        with self._in_float64():
            self._optimizer = build(settings)
            self._state = self._optimizer.init(self._x)

    def step(self, gradient: Any) -> Any:
        """Return the next weights."""
        import numpy

        try:
            with self._in_float64():
                change, self._state = self._optimizer.update(numpy.array(gradient, float), self._state, self._x)
        except (TypeError, ValueError) as error:
            if _EXTRA_ARGUMENT.search(str(error)):
                _refuse()
            raise
        self._x = self._x + numpy.asarray(change)
        return self._x

    def update(self, changes: Settings) -> None:
        """Change settings during the run, and keep the state of the optimizer."""
        settings = self._settings | changes
        if settings != self._settings:
            self._settings = settings
            with self._in_float64():
                self._optimizer = self._build(settings)
