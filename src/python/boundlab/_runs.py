"""Runs methods on one problem, and measures rates."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Literal, TypeAlias

from ._engine import call
from ._problem import Problem, reference
from ._results import Results
from ._theorem import Theorem, TheoremAt, as_theorem

Subject: TypeAlias = Theorem | TheoremAt | str
Theorems: TypeAlias = Subject | Sequence[Subject] | Mapping[str, Subject]


def run(
    theorems: Theorems, on: Problem, steps: int = 1000, *, runs: int = 10, seed: int = 1, measure: str | None = None
) -> Results:
    """Run the methods of one or more theorems with the same problem, noise and measure, each next to its bound.

    Parameters that `Theorem.at` does not set minimize the bound at the last iteration, with a penalty on untypical
    values. Outside the hypotheses a curve has no bound, and its `note` says why.

    Parameters
    ----------
    theorems : Theorem, str, list or dict
        Theorems or handbook ids. The keys of a dict name the curves.
    on : Problem
    steps : int, default 1000
        The number of iterations T. A run of more than 200 steps is recorded at up to 200 iterations.
    runs : int, default 10
        The number of independent runs of a random method.
    seed : int, default 1
        Selects the sample paths, which are the same for all methods.
    measure : str, optional
        A built-in measure such as "gap", or a formula such as "|grad f(x)|^2". By default that of the first theorem.

    Raises
    ------
    InstanceError
        If a stochastic method gets a problem without noise, or a parameter cannot be chosen.

    Examples
    --------
    >>> p = bl.Problem.from_scenario("large/spectral-dented", noise={"variance": 0.1})
    >>> sgd = bl.theorem("sgd/nonconvex-fixed-step")
    >>> [curve.status for curve in bl.run(sgd.at(eta=["1/L", "3/L"]), on=p, steps=100).curves]
    ['within bound', 'no bound']
    """
    options = {"steps": steps, "runs": runs, "seed": seed, "measure": measure}
    return Results(call("run", theorems=_to_json(theorems), on=reference(on), **options))


def reproduce(
    theorems: Theorems,
    on: Problem | None = None,
    *,
    sweep: Mapping[str, Sequence[float]] | None = None,
    steps: int | None = None,
    runs: int | None = None,
    seed: int = 1,
    measure: str | None = None,
    demo: int | None = None,
    data: Literal["fashion-mnist"] | None = None,
    model: Literal["logistic", "mlp"] | None = None,
) -> Results:
    """Measure the rate of a theorem, and compare its slope on log-log axes with the slope of the bound.

    Parameters
    ----------
    theorems : Theorem, str, list or dict
        As in `run`. Several curves need `on`.
    on : Problem, optional
        By default the assumptions select the problem, the bound selects the sweep, and controls are run too.
    sweep : dict, default {"T": [10, 10000]}
        With `on`: the horizon T or one parameter, with its first and last value.
    steps : int, default 1000
        In a sweep over a parameter: the number of iterations after which the value is measured.
    runs : int, optional
        The number of runs at each point, usually 4.
    seed, measure
        As in `run`. A measure needs `on`.
    demo : int, default 0
        Without `on`: the index of the demonstration, if the theorem has several.
    data, model : str, optional
        Without `on`: train this model on a built-in data set. The slope is then reported, but not tested.

    Raises
    ------
    DefinitionError
        If the theorem states no rate.

    Examples
    --------
    >>> rate = bl.reproduce("gd/convex-last-iterate-exact").curves[0]
    >>> rate.status, round(rate.fitted, 1)
    ('same rate', -1.0)
    """
    own = {"on": None if on is None else reference(on), "sweep": sweep, "steps": steps, "measure": measure}
    chosen = {"demoIndex": demo, "data": data, "model": model}
    return Results(call("reproduce", theorems=_to_json(theorems), runs=runs, seed=seed, **own, **chosen))


def _to_json(theorems: Theorems) -> Any:
    def convert(subject: Any) -> dict[str, Any]:
        if isinstance(subject, TheoremAt):
            return {"theorem": subject.theorem._to_json(), "at": subject.values}
        return {"theorem": as_theorem(subject)._to_json()}

    if isinstance(theorems, Mapping):
        return {name: convert(subject) for name, subject in theorems.items()}
    return [convert(subject) for subject in (theorems if isinstance(theorems, (list, tuple)) else [theorems])]
