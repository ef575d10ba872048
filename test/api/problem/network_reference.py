"""Computes the tanh network on the breast cancer data with NumPy. The gradient is a complex-step derivative.

Run from the root of the repository. It keeps the initial point in networkReference.json, and rewrites the other fields.
"""

import json
from pathlib import Path

import numpy as np

WIDTH, SCALE, STEPS = 2, 4, 20
path = Path(__file__).with_name("networkReference.json")
table = np.loadtxt("docs/data/breast-cancer.csv", delimiter=",", skiprows=1)
features, labels = table[:, :-1], 2 * table[:, -1] - 1
inputs = np.c_[(features - features.mean(0)) / features.std(0), np.ones(len(table))]
inputs /= np.linalg.norm(inputs, axis=1, keepdims=True)


def loss(x):
    outputs = SCALE / np.sqrt(WIDTH) * np.tanh(inputs @ x[WIDTH:].reshape(WIDTH, -1).T) @ np.tanh(x[:WIDTH])
    return np.log(1 + np.exp(-labels * outputs)).mean()


def gradient(x):
    return np.array([loss(x + 1e-30j * unit).imag / 1e-30 for unit in np.eye(len(x))])


start = json.loads(path.read_text())["start"]
iterates = [np.array(start)]
for _ in range(STEPS):
    iterates.append(iterates[-1] - gradient(iterates[-1]) / (SCALE**2 / 4 + SCALE / np.sqrt(WIDTH)))
result = {"start": start, "gradient": gradient(iterates[0]).tolist(), "losses": [loss(x) for x in iterates]}
path.write_text(json.dumps(result) + "\n")
