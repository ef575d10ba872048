"""The rates and floors of stochastic cells on a real file, against loops in NumPy that share nothing with boundlab."""

from pathlib import Path

import boundlab as bl
import numpy as np
import pytest

FILE = Path(__file__).parents[2] / "docs/data/breast-cancer.csv"
RIDGE = 0.2
BATCH = 8
RUNS = 100

table = np.loadtxt(FILE, delimiter=",", skiprows=1, dtype=str)
features = table[:, :-1].astype(float)
signs = np.where(table[:, -1] == table[0, -1], 1, -1)
A = signs[:, None] * np.c_[(features - features.mean(0)) / features.std(0), np.ones(len(table))]


def loss(x):
    return np.logaddexp(0, -x @ A.T).mean(-1) + RIDGE / 2 * (x**2).sum(-1)


def gradient(x, rows, weight=1):
    slopes = 1 / (1 + np.exp(np.einsum("...bd,...d->...b", rows, x)))
    return RIDGE * x - weight * np.einsum("...b,...bd->...d", slopes, rows) / rows.shape[-2]


def minimum():
    x = np.zeros(A.shape[1])
    for _ in range(2000):
        x -= 0.25 * gradient(x, A)
    return loss(x)


# Each method yields its iterates. The axes of x are the run, the worker and the coordinate.
def momentum(x, g, random, alpha, beta):
    m = 0
    while True:
        m = beta * m + (1 - beta) * g(x)
        x = x - alpha * m
        yield x


def smoothout(x, g, random, eta, a):
    while True:
        x = x - eta * g(x + random.uniform(-a, a, x.shape))
        yield x


def easgd(x, g, random, eta, alpha, beta):
    center = x[:, :1]
    while True:
        x, center = x - eta * g(x) - alpha * (x - center), (1 - beta) * center + beta * x.mean(1, keepdims=True)
        yield center


def local_sgd(x, g, random, eta, H):
    while True:
        for _ in range(H):
            x = x - eta * g(x)
            yield x
        x[:] = x.mean(1, keepdims=True)


def ring_sgd(x, g, random, eta):
    while True:
        x = (x + np.roll(x, 1, 1) + np.roll(x, -1, 1)) / 3 - eta * g(x)
        yield x


def mean_gaps(method, values, steps, workers=1, split=None):
    random = np.random.default_rng(1)
    order = random.permutation(len(A))
    shards = np.array_split(order[np.argsort(signs[order], kind="stable")], workers) if split else [order] * workers
    weights = np.array([[len(shard) * workers / len(A) if split else 1] for shard in shards])

    def g(x):
        return gradient(x, A[np.stack([random.choice(shard, (RUNS, BATCH)) for shard in shards], 1)], weights)

    iterates = method(np.zeros((RUNS, workers, A.shape[1])), g, random, **values)
    return np.array([loss(next(iterates).mean(1)).mean() for _ in range(steps)]) - minimum()


def in_release(*values):
    return pytest.param(*values, marks=pytest.mark.release)


@pytest.mark.parametrize(
    ("cell", "method", "values", "layout"),
    [
        ("heavy-ball:pl", momentum, {"alpha": 0.02, "beta": 0.5}, {}),
        in_release("smoothout:pl", smoothout, {"eta": 0.03, "a": 0.01}, {}),
        in_release("easgd:pl", easgd, {"eta": 0.03, "alpha": 0.1, "beta": 0.4}, {"workers": 4}),
        in_release("local-sgd:pl", local_sgd, {"eta": 0.1, "H": 16}, {"workers": 5}),
        ("local-sgd:pl", local_sgd, {"eta": 0.1, "H": 16}, {"workers": 5, "split": "label"}),
        in_release("d-psgd:pl", ring_sgd, {"eta": 0.05}, {"workers": 5, "split": "label"}),
    ],
)
def test_rate_and_floor_agree_with_numpy(cell, method, values, layout):
    problem = bl.Problem.from_data(FILE, loss="logistic", ridge=RIDGE, standardize=True)
    curve = bl.reproduce(cell, on=problem, set={**values, **layout, "batch": BATCH}, runs=16).curves[0]

    gaps = mean_gaps(method, values, 800, **layout)
    floor = gaps[600:].mean()
    # The rate at which the excess falls from 20 to 4 times the floor.
    first, last = (np.argmax(gaps - floor < level * floor) for level in (20, 4))
    slope = np.log((gaps[last] - floor) / (gaps[first] - floor)) / (last - first)
    assert curve.floor == pytest.approx(floor, rel=0.2)
    assert curve.fitted == pytest.approx(slope, rel=0.2)


def test_a_variant_keeps_its_cell():
    variant, original = bl.reproduce(bl.load_theorem("gd:scaling").with_method("x+ = x - eta*grad f(x)")).curves
    assert (variant.variable, variant.fitted) == ("kappa", original.fitted)
