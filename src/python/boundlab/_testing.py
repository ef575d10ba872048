"""Assertions for pytest."""

from __future__ import annotations

import contextlib
import functools
import inspect
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from ._codec import by_symbol
from ._problem import Problem
from ._progress import ProgressBar
from ._theorem import Level, Theorem, as_theorem

if TYPE_CHECKING:
    from ._generated import TheoremId

# The number of simpler problems on which a failed test is repeated.
_SHRINK_ATTEMPTS = 300


def assert_holds(
    theorem: Theorem | TheoremId | str,
    *,
    seed: int = 1,
    level: Level = "default",
    quick: bool = False,
    budget: float | None = None,
    strict: bool = False,
) -> None:
    """Assert that a theorem was tested and not refuted, like exit status 0 of `boundlab check`.

    Parameters
    ----------
    theorem : Theorem or str
    seed, level, quick, budget
        The options of `Theorem.check`.
    strict : bool, default False
        Also require that the theorem declares a mutant: a false variant, whose refutation shows that the test can fail.

    Raises
    ------
    AssertionError
        With the report, and for a counterexample one line of Python that replays it.

    Examples
    --------
    >>> bl.assert_holds("gd/pl-linear")
    """
    __tracebackhide__ = True
    subject = as_theorem(theorem)
    verdict = subject.check(seed=seed, level=level, quick=quick, budget=budget)
    if not verdict.passed or verdict.verdict != "holds":
        replay = f"\n\nReplay: {subject._replay_source(verdict.counterexample)}" if verdict.counterexample else ""
        raise AssertionError(verdict.text + replay)
    if strict and not verdict.mutants:
        raise AssertionError(
            f"{verdict.text}\n\nThe theorem declares no mutant. Add mutants={{'a false bound': 'reason'}}."
        )


def for_all(
    theorem: Theorem | TheoremId | str, *, count: int = 50, seed: int = 1, steps: int | None = None, **parameters: float
) -> Callable[[Callable[..., None]], Callable[..., None]]:
    """Run a test on the problems of `Theorem.problems`, which include worst-case functions of the class.

    Experimental: any version may change it.

    The test's first argument receives the problem, and an argument named `theorem` receives the theorem. Other
    arguments are left to pytest. A failing problem is shrunk to few coordinates and round numbers. The exception gets a
    note with that problem and one line that replays it.

    Parameters
    ----------
    theorem : Theorem or str
    count, seed, steps, **parameters
        The options of `Theorem.problems`.

    Examples
    --------
    >>> @bl.for_all("gd/convex-last-iterate-exact", count=10)
    ... def test_descent(p, theorem):
    ...     x = p.start
    ...     for _ in range(5):
    ...         x = x - p.eta * p.gradient(x)
    ...     theorem.assert_bound(p, x, k=5)
    >>> test_descent()
    """

    def decorate(test: Callable[..., None]) -> Callable[..., None]:
        signature = inspect.signature(test)
        argument = next((name for name in signature.parameters if name not in ("self", "theorem")), "")
        if not argument:
            raise TypeError(f"for_all: {test.__name__} needs an argument for the problem")
        supplied = [name for name in (argument, "theorem") if name in signature.parameters]
        remaining = signature.replace(parameters=[p for p in signature.parameters.values() if p.name not in supplied])

        @functools.wraps(test)
        def run(*args: Any, **kwargs: Any) -> None:
            __tracebackhide__ = True
            subject = as_theorem(theorem)
            arguments = {
                **({"theorem": subject} if "theorem" in supplied else {}),
                **remaining.bind_partial(*args).arguments,
                **kwargs,
            }
            if argument in arguments:
                return test(**arguments)

            def failure_on(problem: Problem) -> BaseException | None:
                __tracebackhide__ = True
                try:
                    test(**arguments, **{argument: problem})
                except (KeyboardInterrupt, SystemExit):
                    raise
                except BaseException as error:
                    # `pytest.fail` raises an exception that is not an Exception.
                    return error
                return None

            def simplify(problem: Problem, limit: int) -> list[Problem]:
                fixed = {"steps": steps, "set": by_symbol(parameters)}
                response = subject._call("testProblems", simplerThan=problem.raw, count=limit, **fixed)
                return [Problem(raw) for raw in response["data"]]

            problems = subject.problems(count=count, seed=seed, steps=steps, **parameters)
            with contextlib.closing(ProgressBar()) as progress:
                for index, problem in enumerate(problems):
                    progress.update(f"problem {index + 1} of {len(problems)}", index / len(problems))
                    if (error := failure_on(problem)) is None:
                        continue
                    progress.update("shrinking the counterexample", None)
                    smallest, error = _shrink(problem, error, simplify, failure_on)
                    origin = problem.raw["origin"] + ("" if smallest is problem else ", shrunk")
                    others = "".join(f", {name}={name}" for name in remaining.parameters if name != "self")
                    error.add_note(f"\nFailed on {smallest!r} ({origin})")
                    error.add_note(f"Replay: {test.__name__}({argument}={smallest._source()}{others})")
                    raise error

        run.__signature__ = remaining  # type: ignore[attr-defined]
        return run

    return decorate


def _shrink(
    problem: Problem,
    error: BaseException,
    simplify: Callable[[Problem, int], list[Problem]],
    failure_on: Callable[[Problem], BaseException | None],
) -> tuple[Problem, BaseException]:
    """Move to the first simpler problem that fails with the same type of exception, until there is none."""
    attempts = _SHRINK_ATTEMPTS
    candidates = simplify(problem, attempts)
    while candidates:
        candidate = candidates.pop(0)
        attempts -= 1
        failure = failure_on(candidate)
        if failure is not None and type(failure) is type(error):
            problem, error = candidate, failure
            candidates = simplify(problem, attempts)
    return problem, error
