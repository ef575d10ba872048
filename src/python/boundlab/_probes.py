"""Measures a loss function along a run and at probes near it. The engine draws all conclusions from these scalars."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import numpy as np
from numpy.linalg import norm
from numpy.typing import NDArray

Vector = NDArray[np.float64]

_LANCZOS_STEPS = 20
# Distances of the probes, relative to the scale of the point. A long chord has a clearer excess, a short one is more local.
_RADII = (1e-1, 1e-2, 1e-3)
_HALVINGS = 30


class Probes:
    """Collects the `TrainingMeasurements` of src/api/diagnose.ts. Only checkpoints are kept as vectors."""

    def __init__(self, evaluate: Callable[[Vector], tuple[float, Vector]], epsilon: float) -> None:
        self.evaluate = evaluate
        self.epsilon = epsilon
        self.points: list[dict[str, float]] = []
        self.pairs: list[dict[str, Any]] = []
        self.chords: list[list[int]] = []
        self.bisection: list[dict[str, Any]] = []
        self.rows: list[dict[str, float]] = []
        self.vectors: dict[int, Vector] = {}
        self.gradients: dict[int, Vector] = {}

    def add(self, x: Vector, step: float) -> int:
        """Evaluate f at a point, and return the point's index."""
        value, gradient = self.evaluate(x)
        index = len(self.points)
        self.points.append(
            {"step": step, "value": value, "gradientNorm": float(norm(gradient)), "norm": float(norm(x))}
        )
        self.vectors[index], self.gradients[index] = x, gradient
        return index

    def forget(self, index: int) -> None:
        """Drop the vectors of a point. It can then no longer be a witness."""
        del self.vectors[index], self.gradients[index]

    def is_finite(self, index: int) -> bool:
        return bool(np.isfinite(list(self.points[index].values())).all())

    def pair(self, a: int, b: int) -> dict[str, Any]:
        distances = (float(norm(vectors[a] - vectors[b])) for vectors in (self.vectors, self.gradients))
        return {"points": [a, b], **dict(zip(("distance", "gradientDistance"), distances))}

    def midpoint(self, a: int, b: int) -> int:
        return self.add((self.vectors[a] + self.vectors[b]) / 2, self.points[a]["step"])

    def probe_hessian(self, center: int) -> None:
        """Add chords along the direction of lowest curvature, and a pair along that of the largest magnitude."""
        x, step = self.vectors[center], self.points[center]["step"]
        scale = float(norm(x)) or 1.0
        lowest, largest = self._extreme_directions(center, scale)
        for radius in _RADII:
            a, b = (self.add(x + sign * radius * scale * lowest, step) for sign in (-1, 1))
            self.chords.append([a, center, b])
            del self.gradients[a], self.gradients[b]
        near = self.add(x + self.epsilon**0.25 * scale * largest, step)
        self.pairs.append(self.pair(center, near))
        del self.gradients[near]

    def _extreme_directions(self, center: int, scale: float) -> tuple[Vector, Vector]:
        """Run Lanczos' method on differences of gradients. An inaccurate direction weakens a finding, but cannot falsify it."""
        x, gradient = self.vectors[center], self.gradients[center]
        length = self.epsilon**0.5 * scale
        basis: list[Vector] = []
        products: list[Vector] = []
        candidate = np.random.default_rng(center).standard_normal(len(x))
        for _ in range(min(_LANCZOS_STEPS, len(x))):
            for direction in basis * 2:
                candidate = candidate - (candidate @ direction) * direction
            if not 0 < norm(candidate) < np.inf:
                break
            basis.append(candidate / norm(candidate))
            candidate = np.nan_to_num(
                (self.evaluate(x + length * basis[-1])[1] - gradient) / length, posinf=0, neginf=0
            )
            products.append(candidate)
        projected = np.nan_to_num(np.array([[u @ product for product in products] for u in basis]), posinf=0, neginf=0)
        values, vectors = np.linalg.eigh(projected / 2 + projected.T / 2)
        lowest, largest = vectors[:, [0, int(np.abs(values).argmax())]].T @ np.array(basis)
        return lowest, largest

    def bisect(self, a: int, b: int) -> None:
        """Halve a step repeatedly, towards the larger change of the gradient."""
        self.bisection.append(self.pair(a, b))
        for _ in range(_HALVINGS):
            middle = self.midpoint(a, b)
            self.bisection.append(
                max(self.pair(a, middle), self.pair(middle, b), key=lambda pair: pair["gradientDistance"])
            )
            a, b = self.bisection[-1]["points"]

    def measure_rows(self, index: int, row_gradients: Callable[[Vector], Any]) -> None:
        count, total, squares = 0, np.zeros_like(self.vectors[index]), 0.0
        for gradient in row_gradients(self.vectors[index]):
            count, total, squares = count + 1, total + gradient, squares + float(gradient @ gradient)
        mean = total / count
        mismatch = float(norm(mean - self.gradients[index]))
        self.rows.append(
            {"point": index, "meanSquare": squares / count, "squaredMean": float(mean @ mean), "mismatch": mismatch}
        )

    def to_json(self) -> dict[str, Any]:
        lists = {name: getattr(self, name) for name in ("points", "pairs", "chords", "bisection", "rows")}
        return {"epsilon": self.epsilon, "saved": list(self.vectors), **lists}
