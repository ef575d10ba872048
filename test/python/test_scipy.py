"""Tests the optimizers of SciPy as they are installed. The release suite runs this file."""

import os

import boundlab as bl
import numpy as np
import pytest

pytestmark = pytest.mark.release
optimize = pytest.importorskip("scipy.optimize")
sparse = pytest.importorskip("scipy.sparse.linalg")
SEEDS = [1, 2, 3, 4, 5] if os.environ.get("BOUNDLAB_ROBUSTNESS") == "1" else [1]


def bfgs(gradient, start, steps, p):
    """It stops at a gradient of 1e-5, and lists no iterate if it starts there."""
    iterates = []
    settings = {"method": "BFGS", "jac": gradient, "options": {"maxiter": steps}}
    optimize.minimize(p.value, start, callback=lambda x: iterates.append(x.copy()), **settings)
    return iterates


@pytest.mark.parametrize("seed", SEEDS)
def test_bfgs_meets_its_bound_with_its_own_wolfe_constants(seed):
    bl.assert_meets_bound(bfgs, "second-order/bfgs-wolfe", seed=seed, c1=1e-4, c2=0.9)


def test_bfgs_fails_if_it_may_not_stop():
    with pytest.raises(AssertionError, match="stands still"):
        bl.assert_meets_bound(bfgs, "second-order/bfgs-wolfe", stops_at=0, c1=1e-4, c2=0.9)


def test_cg_has_the_iterates_of_conjugate_gradients():
    def cg(gradient, start, steps, p):
        hessian = sparse.LinearOperator((len(start),) * 2, lambda v: p.hessian_product(start, np.ravel(v)), dtype=float)
        shifts = []
        sparse.cg(hessian, -gradient(start), maxiter=steps, atol=0, callback=lambda u: shifts.append(u.copy()))
        return [start + shift for shift in shifts]

    bl.assert_same_iterates(cg, "conjugateGradient")
