"""The two kinds of run that `diagnose` can follow: gradient descent on a function, and the training of a PyTorch model."""

from __future__ import annotations

import inspect
import random
from collections.abc import Callable, Iterator
from typing import Any

import numpy as np

from ._codec import to_array
from ._errors import InstanceError
from ._probes import Vector

# The rounding error of a training step, in machine epsilons of its weights.
_ROUNDING = 16
_ADVICE = "The loss must depend only on the model's weights and the batch. Remove noise, changing state and autocast."


class Descent:
    """Gradient descent on a function that returns its value and its gradient."""

    row_gradients = None
    notes = ()

    def __init__(self, function: Callable[[Vector], Any], start: Any, step_size: float | None) -> None:
        if step_size is None or not step_size > 0 or start is None or to_array(start).ndim != 1:
            raise InstanceError("diagnose: a function needs an initial vector and a positive step_size.")
        self.function, self.start, self.step_size = function, to_array(start).copy(), step_size
        results = [np.asarray(one.detach() if hasattr(one, "detach") else one) for one in function(self.start.copy())]
        if results[1].shape != self.start.shape:
            raise InstanceError(f"diagnose: expected a gradient of shape {self.start.shape}, got {results[1].shape}.")
        self.epsilon = max(
            float(np.finfo(one.dtype.name if one.dtype.kind == "f" else "float64").eps) for one in results
        )

    def evaluate(self, x: Vector) -> tuple[float, Vector]:
        value, gradient = self.function(x.copy())
        return float(value), to_array(gradient).copy()

    def advance(self, x: Vector, gradient: Vector) -> Vector:
        return x - self.step_size * gradient


class Training:
    """Trains a model with its optimizer, and evaluates its loss on all rows in float64."""

    epsilon = float(np.finfo(float).eps)

    def __init__(self, model: Any, loss: Any, data: Any, optimizer: Any) -> None:
        import torch

        from ._live_model import LiveModel, flatten, restoring_random_state

        if not callable(loss) or data is None or optimizer is None:
            raise InstanceError("diagnose: a model needs a loss function, the data and an optimizer.")
        is_one_batch = isinstance(data, (tuple, list)) and len(data) == 2 and all(map(torch.is_tensor, data))
        self.model, self.loss, self.optimizer = model, loss, optimizer
        self.loader = [data] if is_one_batch else data
        with restoring_random_state(self.loader):
            batches = [] if iter(self.loader) is self.loader else list(self.loader)
        if not batches or not all(isinstance(batch, (tuple, list)) and len(batch) == 2 for batch in batches):
            raise InstanceError("diagnose: data must be (inputs, targets), or a list or DataLoader of such batches.")
        self.inputs, self.targets = (torch.cat(column).cpu() for column in zip(*batches))
        self.batches = self._cycle()
        self.live = LiveModel(model, loss)
        self.live.switch_off_randomness(self.inputs, self.targets)
        self.start = flatten(self.live.weights)
        self.training_epsilon = max(torch.finfo(weight.dtype).eps for weight in self.live.weights)
        self.initial = self.evaluate(self.start)
        self._expect_deterministic()
        self.row_gradients = None if self.live.batch_norms else self._row_gradients
        self.notes = []
        if self.live.batch_norms:
            self.notes.append(
                "Batch normalization uses the statistics of all rows, so a row has no gradient of its own."
            )
        if self.live.is_random:
            self.notes.append(
                "Dropout and other random layers are off, so this loss differs from that of the training step."
            )
        is_plain = type(optimizer) is torch.optim.SGD and len(batches) == 1
        rates = {float(group["lr"]) for group in optimizer.param_groups} if is_plain else set()
        self.step_size = rates.pop() if len(rates) == 1 else None

    def _cycle(self) -> Iterator[Any]:
        while True:
            yield from self.loader

    def evaluate(self, x: Vector) -> tuple[float, Vector]:
        return self.live.evaluate(x, self.inputs, self.targets)

    def _row_gradients(self, x: Vector) -> Iterator[Vector]:
        # Two copies of a row have the same mean loss as one, and squeeze() keeps their batch dimension.
        for row in range(len(self.inputs)):
            yield self.live.evaluate(x, self.inputs[[row, row]], self.targets[[row, row]])[1]

    def _expect_deterministic(self) -> None:
        import torch

        from ._live_model import restoring_random_state

        with restoring_random_state():
            for draw in (random.random, np.random.random, lambda: torch.rand(1)):
                draw()
            value, _ = self.evaluate(self.start)
        if abs(value - self.initial[0]) > self.epsilon**0.5 * abs(value):
            raise InstanceError(f"diagnose: two evaluations at the same weights give different losses. {_ADVICE}")

    def _expect_same_function(self, value: float, batch: Any) -> None:
        """Compare the value and the gradient that the training step has just computed with the measured function."""
        from ._live_model import flatten

        weights = self.live.weights
        x = flatten(weights)
        gradient = flatten(weight.new_zeros(weight.shape) if weight.grad is None else weight.grad for weight in weights)
        measured = self.live.evaluate(x, *batch)
        unit = _ROUNDING * self.training_epsilon
        for i, (name, trained) in enumerate((("loss", value), ("gradient", gradient))):
            difference = np.linalg.norm(trained - measured[i])
            scale = max(np.linalg.norm(measured[i]), np.linalg.norm(self.initial[i]))
            allowance = self.training_epsilon**0.5 * scale + unit
            if not allowance < difference < np.inf:
                continue
            # Near a kink or a minimizer, rounding has a larger effect. Perturbing the weights estimates it.
            # The radius covers errors that accumulate over rows and layers, and can flip the sign at a ReLU.
            radius = self.training_epsilon ** (2 / 3)
            shifts = radius * x * np.random.default_rng(0).standard_normal((4, len(x)))
            nearby = (self.live.evaluate(x + shift, *batch)[i] for shift in (*shifts, *-shifts))
            if difference > allowance + 2 * max(np.linalg.norm(result - measured[i]) for result in nearby):
                raise InstanceError(
                    f"diagnose: the measured {name} differs from that of the training step by {difference:.3g}. {_ADVICE}"
                )

    def advance(self, x: Vector, gradient: Vector) -> Vector:
        import torch

        from ._live_model import flatten

        inputs, targets = next(self.batches)

        calls = 0

        def closure() -> Any:
            nonlocal calls
            calls += 1
            batch = (inputs.clone(), targets.clone())
            # The optimizer may own only some of the weights.
            self.model.zero_grad()
            self.optimizer.zero_grad()
            value = self.loss(self.model(inputs), targets)
            value.backward()
            if not self.live.is_random:
                self._expect_same_function(value.item(), batch)
            return value

        with torch.enable_grad():
            # A scheduler wraps the step of the instance, so only the class has the true signature.
            if len(inspect.signature(type(self.optimizer).step).parameters) > 1:
                self.optimizer.step(closure)
            else:
                closure()
                self.optimizer.step()
        if calls == 0:
            raise InstanceError("diagnose: the optimizer's step must call its closure, or take no argument.")
        following = flatten(self.live.weights)
        # Momentum, weight decay, dropout or frozen layers make it another method than gradient descent on this function.
        if self.step_size is not None:
            step = self.step_size * gradient
            if np.linalg.norm(x - step - following) > 1e-3 * np.linalg.norm(step) + 1e-6 * np.linalg.norm(x):
                self.step_size = None
        return following
