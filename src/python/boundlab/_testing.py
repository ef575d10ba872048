"""Assertions for pytest."""

from __future__ import annotations

import contextlib
import functools
import inspect
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from ._progress import ProgressBar
from ._theorem import Level, Theorem, as_theorem

if TYPE_CHECKING:
    from ._generated import TheoremId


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
    if not verdict:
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

    The test's first argument receives the problem, and an argument named `theorem` receives the theorem. Other arguments
    are left to pytest. If the test fails, its exception gets a note with the problem and one line that replays it.

    Parameters
    ----------
    theorem : Theorem or str
    count, seed, steps, **parameters
        The options of `Theorem.problems`.

    Examples
    --------
    >>> @bl.for_all("gd/convex-last-iterate-exact", h=1, count=10)
    ... def test_descent(p, theorem):
    ...     x = p.start
    ...     for _ in range(5):
    ...         x = x - p.gradient(x) / p.L
    ...     theorem.assert_bound(p, x, k=5)
    >>> test_descent()
    """
    options: dict[str, Any] = {
        "count": count,
        "seed": seed,
        **({} if steps is None else {"steps": steps}),
        **parameters,
    }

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
            problems = subject.problems(**options)
            with contextlib.closing(ProgressBar()) as progress:
                for index, problem in enumerate(problems):
                    progress.update(f"problem {index + 1} of {len(problems)}", index / len(problems))
                    try:
                        test(**arguments, **{argument: problem})
                    except (KeyboardInterrupt, SystemExit):
                        raise
                    except BaseException as error:
                        # `pytest.fail` raises an exception that is not an Exception.
                        listed = ", ".join(f"{name}={value!r}" for name, value in options.items())
                        others = "".join(f", {name}={name}" for name in remaining.parameters if name != "self")
                        error.add_note(f"\nFailed on {problem!r} ({problem.raw['origin']})")
                        error.add_note(
                            f"Replay: {test.__name__}({argument}={subject._source()}.problems({listed})[{index}]{others})"
                        )
                        raise

        run.__signature__ = remaining  # type: ignore[attr-defined]
        return run

    return decorate
