"""Makes three standard figures on 10,000 x 100 data, with boundlab and with plain NumPy.

Both sides compute the smoothness constant and the optimum, and record the gap at up to 200 points of each curve.
Prints, for each figure, the wall seconds of both and their last gaps, as JSON.
"""

import json
import time

import boundlab as bl
import numpy as np

n, d, ridge, l1, workers = 10_000, 100, 0.01, 0.01, 10
rng = np.random.default_rng(1)
X = rng.normal(size=(n, d)) / np.arange(1, d + 1)
targets = X @ rng.normal(size=d) + rng.normal(size=n)
y = np.sign(targets)


def loss(w):
    return np.logaddexp(0, -y * (X @ w)).mean() + ridge / 2 * w @ w


def gradient(w, A=X, b=y):
    return -(b / (1 + np.exp(b * (A @ w)))) @ A / len(b) + ridge * w


def row_gradient(w, i):
    return -y[i] / (1 + np.exp(y[i] * (X[i] @ w))) * X[i] + ridge * w


def minimum():
    w = np.zeros(d)
    for _ in range(8):
        s = 1 / (1 + np.exp(X @ w))
        w -= np.linalg.solve((X.T * s * (1 - s)) @ X / n + ridge * np.eye(d), gradient(w))
    return loss(w)


def svrg_numpy():
    best, eta, w = minimum(), 0.02, np.zeros(d)
    for _ in range(5):
        snapshot, full = w.copy(), gradient(w)
        for i in rng.integers(n, size=rng.integers(2 * n)):
            w -= eta * (row_gradient(w, i) - row_gradient(snapshot, i) + full)
        loss(w)
    w = np.zeros(d)
    for k, i in enumerate(rng.integers(n, size=15 * n), 1):
        w -= eta * row_gradient(w, i)
        if k % 750 == 0:
            gap = loss(w) - best
    return gap


def svrg_boundlab():
    on = bl.Problem.from_data(X, y, loss="logistic", ridge=ridge, intercept=False, noise={"batch": 1})
    curves = [bl.load_method(name).at(eta=0.02) for name in ("svrg", "stochasticGradientDescent")]
    return bl.run(curves, on, passes=15, runs=1).curves[-1].last


def lasso_numpy():
    L = np.linalg.eigvalsh(X.T @ X / n)[-1]

    def step(w):
        v = w - (X @ w - targets) @ X / (n * L)
        return np.sign(v) * np.maximum(0, np.abs(v) - l1 / L)

    def value(w):
        return ((X @ w - targets) ** 2).mean() / 2 + l1 * np.abs(w).sum()

    def solve(steps, momentum):
        w = v = np.zeros(d)
        t = 1
        for _ in range(steps):
            previous, w, s, t = w, step(v), t, (1 + np.sqrt(1 + 4 * t * t)) / 2
            v = w + momentum * (s - 1) / t * (w - previous)
            yield w

    best = value(list(solve(1000, True))[-1])
    return [[value(w) - best for w in solve(200, momentum)] for momentum in (True, False)][-1][-1]


def lasso_boundlab():
    on = bl.Problem.from_data(X, targets, loss="squared", intercept=False, l1=l1)
    return bl.run(["composite/fista", "composite/proximal-gradient-convex"], on, steps=200).curves[-1].last


def fedavg_numpy():
    best, w = minimum(), np.zeros(d)
    shares = [(X[rows], y[rows]) for rows in np.split(np.argsort(y, kind="stable"), workers)]
    for _ in range(100):
        copies = np.tile(w, (workers, 1))
        for copy, share in zip(copies, shares):
            for _ in range(10):
                copy -= 0.5 * gradient(copy, *share)
        w = copies.mean(axis=0)
        gap = loss(w) - best
    return gap


def fedavg_boundlab():
    on = bl.Problem.from_data(X, y, loss="logistic", ridge=ridge, intercept=False, workers=workers, split="label")
    return bl.run(bl.load_method("fedAvg").at(eta=0.5, H=10), on, rounds=100).curves[-1].last


def timed(figure):
    started = time.perf_counter()
    gap = figure()
    return [time.perf_counter() - started, gap]


bl.builtins("methods")  # starts the engine
pairs = {
    "SVRG and SGD, 15 passes": (svrg_boundlab, svrg_numpy),
    "FISTA and ISTA, 200 steps": (lasso_boundlab, lasso_numpy),
    "FedAvg, 100 rounds of 10 steps": (fedavg_boundlab, fedavg_numpy),
}
print(json.dumps({name: [timed(figure) for figure in pair] for name, pair in pairs.items()}))
