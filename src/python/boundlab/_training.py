"""The two kinds of run that `diagnose` can follow: gradient descent on a function, and the training of a PyTorch model."""

from __future__ import annotations

import copy
import inspect
from collections.abc import Callable, Iterator
from typing import Any

import numpy as np

from ._codec import to_array
from ._errors import InstanceError
from ._probes import Vector


class Descent:
    """Gradient descent on a function that returns its value and its gradient."""

    row_gradients = None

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
    """Trains a model with its optimizer, and evaluates a float64 copy on all rows, with dropout off and statistics frozen."""

    epsilon = float(np.finfo(float).eps)

    def __init__(self, model: Any, loss: Any, data: Any, optimizer: Any) -> None:
        import torch

        if not callable(loss) or data is None or optimizer is None:
            raise InstanceError("diagnose: a model needs a loss function, the data and an optimizer.")
        is_one_batch = isinstance(data, (tuple, list)) and len(data) == 2 and all(map(torch.is_tensor, data))
        self.model, self.loss, self.optimizer = model, loss, optimizer
        self.loader = [data] if is_one_batch else data
        batches = [] if iter(self.loader) is self.loader else list(self.loader)
        if not batches or not all(isinstance(batch, (tuple, list)) and len(batch) == 2 for batch in batches):
            raise InstanceError("diagnose: data must be (inputs, targets), or a list or DataLoader of such batches.")
        columns = (torch.cat(column).cpu() for column in zip(*batches))
        self.inputs, self.targets = (column.double() if column.is_floating_point() else column for column in columns)
        self.batches = self._cycle()
        self.copy = copy.deepcopy(model).cpu().double().eval()
        self.copied_loss = copy.deepcopy(loss).cpu().double() if isinstance(loss, torch.nn.Module) else loss
        self.weights = [weight for weight in self.copy.parameters() if weight.requires_grad]
        self.start = self._current()
        is_plain = type(optimizer) is torch.optim.SGD and len(batches) == 1
        rates = {float(group["lr"]) for group in optimizer.param_groups} if is_plain else set()
        self.step_size = rates.pop() if len(rates) == 1 else None

    def _cycle(self) -> Iterator[Any]:
        while True:
            yield from self.loader

    def _current(self) -> Vector:
        return np.concatenate([to_array(w.double()).ravel() for w in self.model.parameters() if w.requires_grad])

    def evaluate(self, x: Vector, rows: slice = slice(None)) -> tuple[float, Vector]:
        import torch

        torch.nn.utils.vector_to_parameters(torch.tensor(x), self.weights)
        value = self.copied_loss(self.copy(self.inputs[rows]), self.targets[rows])
        gradients = torch.autograd.grad(value, self.weights, allow_unused=True, materialize_grads=True)
        return value.item(), np.concatenate([to_array(gradient).ravel() for gradient in gradients])

    def row_gradients(self, x: Vector) -> Iterator[Vector]:
        return (self.evaluate(x, slice(row, row + 1))[1] for row in range(len(self.inputs)))

    def advance(self, x: Vector, gradient: Vector) -> Vector:
        import torch

        inputs, targets = next(self.batches)

        def closure() -> Any:
            self.optimizer.zero_grad()
            value = self.loss(self.model(inputs), targets)
            value.backward()
            return value

        with torch.enable_grad():
            # A scheduler wraps the step of the instance, so only the class has the true signature.
            if len(inspect.signature(type(self.optimizer).step).parameters) > 1:
                self.optimizer.step(closure)
            else:
                closure()
                self.optimizer.step()
        following = self._current()
        # Momentum, weight decay, dropout or frozen layers make it another method than gradient descent on this function.
        if self.step_size is not None:
            step = self.step_size * gradient
            if np.linalg.norm(x - step - following) > 1e-3 * np.linalg.norm(step) + 1e-6 * np.linalg.norm(x):
                self.step_size = None
        return following
