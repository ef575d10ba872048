"""Writes the constants of the public data sets that the tests of `analyze` use, as computed by NumPy.

Run `python reference.py` with NumPy, pandas and SciPy installed. THIRD_PARTY_NOTICES.md gives the sources of the data.
"""

import json
from pathlib import Path

import numpy as np
import pandas as pd
import scipy
from scipy.optimize import minimize
from scipy.special import expit

HERE = Path(__file__).parent

CASES = [
    ("../../../docs/data/breast-cancer.csv", {"loss": "logistic", "ridge": 0.01, "standardize": True}),
    ("penguins.csv", {"loss": "squared"}),
    ("penguins.csv", {"loss": "squared", "ridge": 0.1, "standardize": True, "intercept": False}),
    ("penguins.csv", {"loss": "squared", "standardize": True, "weights": "bill depth"}),
    ("penguins.csv", {"loss": "huber", "standardize": True, "huberThreshold": 300}),
    ("wine.csv", {"loss": "logistic", "ridge": 0.001}),
    ("wine.csv", {"loss": "logistic", "ridge": 0.1, "standardize": True}),
    ("categories.csv", {"loss": "squared"}),
    ("categories.csv", {"loss": "logistic", "ridge": 0.1, "standardize": True}),
]

# The table categories.csv is synthetic.
IDENTIFIERS = {"categories.csv": ["Unnamed: 0", "name"]}


def constants(path, loss, ridge=0.0, standardize=False, intercept=True, huberThreshold=1.0, weights=None):
    table = pd.read_csv(HERE / path, float_precision="round_trip").drop(columns=IDENTIFIERS.get(path, []))
    features = pd.get_dummies(table.iloc[:, :-1], drop_first=True)
    A, y = np.ascontiguousarray(features, float), table.iloc[:, -1].to_numpy(float)
    n = len(y)
    w = np.ones(n)
    if weights:
        column = features.columns.get_loc(weights)
        w, A = A[:, column] / A[:, column].mean(), np.delete(A, column, axis=1)
    if standardize:
        A = (A - A.mean(0)) / A.std(0)
    if intercept:
        A = np.c_[A, np.ones(n)]
    h, sign = huberThreshold, 2 * y - 1
    value, slope, curvature, max_curvature, max_slope = {
        "squared": (lambda t: (t - y) ** 2 / 2, lambda t: t - y, np.ones_like, 1, None),
        "huber": (lambda t: scipy.special.huber(h, t - y), lambda t: np.clip(t - y, -h, h), lambda t: abs(t - y) < h, 1, h),
        "logistic": (lambda t: np.logaddexp(0, -sign * t), lambda t: -sign * expit(-sign * t), lambda t: expit(t) * expit(-t), 1 / 4, 1),
    }[loss]
    f = lambda x: (w * value(A @ x)).mean() + ridge / 2 * x @ x
    rows = lambda x: (w * slope(A @ x))[:, None] * A + ridge * x
    gradient = lambda x: rows(x).mean(0)
    hessian = lambda x: (A.T * (w * curvature(A @ x))) @ A / n + ridge * np.eye(A.shape[1])
    start = np.zeros(A.shape[1])
    x = minimize(f, start, jac=gradient, hess=hessian, method="trust-exact").x
    for _ in range(10):
        x = x - np.linalg.solve(hessian(x), gradient(x))
    spectrum = np.linalg.svd(np.sqrt(w / n)[:, None] * A, compute_uv=False) ** 2
    squares = (A * A).sum(1)
    result = {
        "L": max_curvature * spectrum[0] + ridge,
        "mu": ridge + (spectrum[-1] if loss == "squared" else 0),
        "rowL": max_curvature * (w * squares).max() + ridge,
        **({"variance": max_slope**2 * (w * w * squares).mean()} if max_slope else {}),
        "varianceAtMinimizer": (rows(x) ** 2).sum(1).mean(),
        "D": np.linalg.norm(x),
        "Delta": f(start) - f(x),
    }
    return {"constants": result, "minimum": f(x)}


origin = f"reference.py with NumPy {np.__version__} and SciPy {scipy.__version__}"
cases = [{"file": path, "options": options, **constants(path, **options)} for path, options in CASES]
(HERE / "reference.json").write_text(json.dumps({"origin": origin, "cases": cases}, indent=2) + "\n")
