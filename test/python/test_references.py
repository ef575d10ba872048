"""Runs the guide's table of references against PyTorch and Optax. `scripts/test/pytorch.sh` has both libraries."""

import functools
import inspect
import re
from pathlib import Path

import boundlab as bl
import pytest

GUIDE = (Path(__file__).parents[2] / "docs/how-to/python.md").read_text("utf-8")
ROWS = re.findall(r"(?m)^\| `((?:torch|optax)\..+?)` +\| `(.+?)` +\| `(.+?)` +\|$", GUIDE)
TABLE = {optimizer: (reference, arguments) for optimizer, reference, arguments in ROWS}

TORCH_ADAM = TABLE["torch.optim.Adam"][1]
OPTAX_ADAM = TABLE["optax.adam"][1]

# For each optimizer, the wrong reference that is hardest to tell from the right one.
NEIGHBORS = {
    "torch.optim.SGD": ("sgdWithWeightDecay", "eta=lr, lambda_=1e-4"),
    "torch.optim.SGD(momentum=0.9)": ("nesterovSgd", "eta=lr, beta=momentum"),
    "torch.optim.SGD(momentum=0.9, nesterov=True)": ("stochasticHeavyBall", "eta=lr, beta=momentum"),
    "torch.optim.SGD(momentum=0.9, weight_decay=1e-4)": ("stochasticHeavyBall", "eta=lr, beta=momentum"),
    "torch.optim.Adagrad(eps=0)": ("dampedAdaGrad", "alpha=lr, eps=1e-10"),
    "torch.optim.Adadelta": ("simplifiedRmsProp", "alpha=lr*(eps/(1 - rho))**0.5, beta2=rho, c=eps/(1 - rho)"),
    "torch.optim.RMSprop": ("centeredRmsProp", "alpha=lr, beta=alpha, eps=eps"),
    "torch.optim.RMSprop(centered=True)": TABLE["torch.optim.RMSprop"],
    "torch.optim.Adam": ("amsGrad", TORCH_ADAM),
    "torch.optim.Adam(amsgrad=True)": ("adam", TORCH_ADAM),
    "torch.optim.AdamW": ("adam", TORCH_ADAM),
    "torch.optim.Adamax": ("adam", TORCH_ADAM),
    "torch.optim.NAdam": ("nAdam", f"{TORCH_ADAM}, c=0"),
    "torch.optim.RAdam": ("rAdam", TORCH_ADAM.replace("=eps", '=f"{eps}*sqrt(1 - beta2^(k + 1))"')),
    "optax.sgd": ("x+ = x - eta*min(1, tau/|g(x)|)*g(x)", "eta=learning_rate, tau=5"),
    "optax.sgd(momentum=0.9)": ("nesterovSgd", "eta=learning_rate, beta=momentum"),
    "optax.sgd(momentum=0.9, nesterov=True)": ("stochasticHeavyBall", "eta=learning_rate, beta=momentum"),
    "optax.sign_sgd": ("lion", "eta=learning_rate, beta1=0.9, beta2=0.99"),
    "optax.lion": ("lion", "eta=learning_rate, beta1=b1, beta2=b2"),
    "optax.adagrad": ("adaGrad", "eta=learning_rate"),
    "optax.adadelta": ("simplifiedRmsProp", "alpha=learning_rate*(eps/(1 - rho))**0.5, beta2=rho, c=eps/(1 - rho)"),
    "optax.rmsprop": TABLE["optax.rmsprop(eps_in_sqrt=False)"],
    "optax.rmsprop(eps_in_sqrt=False)": TABLE["optax.rmsprop"],
    "optax.rmsprop(eps_in_sqrt=False, centered=True)": TABLE["optax.rmsprop(eps_in_sqrt=False)"],
    "optax.adam": ("adamW", f"{OPTAX_ADAM}, lambda_=1e-4"),
    "optax.adamw": ("adam", OPTAX_ADAM),
    "optax.adamax": ("adam", OPTAX_ADAM),
    "optax.nadam": ("nAdam", OPTAX_ADAM),
    "optax.radam": ("rAdam", OPTAX_ADAM),
    "optax.contrib.muon": ("nesterovMuon", "eta=learning_rate, beta=beta, shapes=[(6, 6)]"),
    **{
        optimizer: (TABLE[optimizer][0].replace("y)/(k + 1)", "y)/(k + 2)"), TABLE[optimizer][1])
        for optimizer in ("optax.contrib.schedule_free_sgd", "optax.contrib.schedule_free_adamw")
    },
}


def compare(optimizer, reference, arguments):
    """Compare an optimizer at its default values. Optax has no default step size, and gets that of PyTorch's Adam."""
    path, options = re.fullmatch(r"([\w.]+)(\(.*\))?", optimizer).groups("()")
    library, *names = path.split(".")
    make = functools.reduce(getattr, names, pytest.importorskip(library))
    given = eval(f"dict{options}") | ({"learning_rate": 1e-3} if library == "optax" else {})
    defaults = {name: parameter.default for name, parameter in inspect.signature(make).parameters.items()}
    solver = make(**given) if library == "optax" else bl.torch_optimizer(functools.partial(make, **given))
    bl.assert_same_iterates(solver, reference, **eval(f"dict({arguments})", defaults | given))


def test_every_row_has_a_neighbor():
    assert list(TABLE) == list(NEIGHBORS)


@pytest.mark.filterwarnings("error:.* is not tested")
@pytest.mark.parametrize("optimizer", TABLE)
def test_matches_its_reference(optimizer):
    compare(optimizer, *TABLE[optimizer])


@pytest.mark.parametrize("optimizer", TABLE)
def test_differs_from_its_nearest_neighbor(optimizer):
    with pytest.raises(AssertionError, match="First difference"):
        compare(optimizer, *NEIGHBORS[optimizer])


@pytest.mark.parametrize(("optimizer", "reference"), [("adam", "amsGrad"), ("amsgrad", "amsGrad"), ("amsgrad", "adam")])
def test_tells_apart_adam_and_the_two_forms_of_amsgrad(optimizer, reference):
    with pytest.raises(AssertionError, match="First difference"):
        compare(f"optax.{optimizer}", reference, OPTAX_ADAM)


def test_leaves_jax_in_float32():
    compare("optax.adam", *TABLE["optax.adam"])
    assert pytest.importorskip("jax.numpy").ones(1).dtype == "float32"
