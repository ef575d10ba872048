"""Solvers that are written in Python: functions of the gradient, the initial point and the number of steps."""

from __future__ import annotations

import inspect
import itertools
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from ._codec import Callback, Rows, to_array, to_symbol
from ._engine import EngineFunction
from ._errors import DefinitionError, InstanceError
from ._optimizer import OptaxOptimizer, Optimizer, with_optax
from ._problem import Shape, entries

if TYPE_CHECKING:
    from numpy.random import Generator
    from numpy.typing import ArrayLike


@dataclass(frozen=True, repr=False)
class Solver:
    """A solver as the method of a theorem or of a curve. Its attribute `stops_at`, if any, is its tolerance."""

    solve: Callable[..., Any]

    def _to_json(self) -> dict[str, Any]:
        name = getattr(self.solve, "__name__", "")
        stops_at = {"stopsAt": self.solve.stops_at} if hasattr(self.solve, "stops_at") else {}
        return {"name": name if name.isidentifier() else "", "solver": solver_callback(self.solve), **stops_at}

    def __repr__(self) -> str:
        return f"<Solver {getattr(self.solve, '__name__', '')}>"


def as_method(method: Any) -> Any:
    """Wrap a solver or an optimizer of Optax, and return any other method as it is."""
    method = with_optax(method)
    if not callable(method):
        return method
    if isinstance(method, type) or not any(_accepts(method, count) for count in (3, 4)):
        raise DefinitionError(
            "method: expected a solver, which is a function of (gradient, start, steps). "
            "Wrap other code with bl.optimizer(...) or bl.torch_optimizer(...)."
        )
    return Solver(method)


def _accepts(function: Callable[..., Any], count: int) -> bool:
    try:
        inspect.signature(function).bind(*range(count))
    except (TypeError, ValueError):
        return False
    return True


def to_rows(x: ArrayLike) -> Rows:
    array = to_array(x)
    if array.ndim not in (1, 2):
        raise InstanceError(f"x: expected a vector or a list of vectors, got an array of shape {array.shape}.")
    return Rows(array if array.ndim == 2 else array[None])


class _SolverProblem:
    """The fourth argument of a solver. It asks the engine for a symbol when that is first read."""

    def __init__(self, functions: Sequence[EngineFunction], takes_parameters: bool, shape: Shape | None) -> None:
        self._takes_parameters = takes_parameters
        self._symbol, value, prox, hessian_product, schedule, component, sample, self._seed = functions
        flat = partial(entries, shape=shape)
        self.value = lambda x: float(value.at_vector(flat(x, "x").values)[0])
        self.prox = lambda x, step=1: prox.at_vector(flat(x, "x").values, step).reshape(shape or -1)
        self.hessian_product = lambda x, v: to_array(hessian_product(flat(x, "x"), flat(v, "v"))).reshape(shape or -1)
        self.schedule = schedule
        self.component_gradient = lambda i, x: component.at_vector(flat(x, "x").values, i).reshape(shape or -1)
        self.component_sample = lambda i, x: sample.at_vector(flat(x, "x").values, i).reshape(shape or -1)

    @cached_property
    def random(self) -> Generator:
        """NumPy's generator, with a seed from the engine."""
        from numpy.random import default_rng

        return default_rng(int(self._seed()))

    def __getattr__(self, name: str) -> Any:
        value = self._symbol(to_symbol(name))
        if isinstance(value, list) and isinstance(value[0], str):
            declaration = f'. For a parameter, write parameters={{"{to_symbol(name)}": "(0, 1]"}}.'
            hint = declaration if self._takes_parameters else ""
            raise AttributeError(f"the problem has no attribute {name!r}; it has {', '.join(value)}{hint}")
        setattr(self, name, value)
        return value


def solver_callback(
    solver: Callable[..., Any] | Optimizer | OptaxOptimizer, takes_parameters: bool = False
) -> Callback:
    solver = with_optax(solver)
    solve = _as_solver(solver) if isinstance(solver, Optimizer) else solver
    if not callable(solve) or isinstance(solve, type):
        raise DefinitionError(
            "solver: expected a function of (gradient, start, steps), "
            "or an optimizer such as bl.torch_optimizer(torch.optim.Adam, lr=0.01)."
        )
    # A fourth argument with a default value is a setting of the solver, such as lr=0.1.
    fourth = list(inspect.signature(solve).parameters.values())[3:4]
    takes_problem = any(p.default is p.empty and p.kind <= p.POSITIONAL_OR_KEYWORD for p in fourth)

    def run(gradient: EngineFunction, start: list[float], steps: int, shape: Shape | None, *functions: Any) -> Any:
        def at(x: Any) -> Any:
            return gradient.at_vector(entries(x, "x", shape).values).reshape(shape) if shape else gradient.at_vector(x)

        arguments = [at, to_array(start).reshape(shape or -1), steps]
        problem = _SolverProblem(functions, takes_parameters, shape)
        returned = solve(*arguments, problem) if takes_problem else solve(*arguments)
        if inspect.isgenerator(returned):
            # A generator need not end, and may go on to change the array that it has yielded.
            taken = [to_array(x).copy() for x in itertools.islice(returned, steps + 1)]
            returned = taken if taken and list(taken[0].ravel()) == list(start) else taken[:steps]
        if isinstance(returned, list) and not returned:
            return []
        iterates = to_rows(_flattened(returned, shape) if shape else returned)
        # A solver that works in place and lists its array in every iteration has kept only the last iterate.
        # Its first entry may be a copy of x_0, but a list of x_0 and x_1 is complete.
        is_one_array = isinstance(returned, list) and all(x is returned[-1] for x in returned[-max(steps, 2) :])
        return Rows(iterates.values[-1:]) if is_one_array else iterates

    return Callback(run)


def _flattened(returned: Any, shape: Shape) -> Any:
    """Return the entries of one matrix, or of each in a list."""
    if to_array(returned).ndim == 3:
        return [entries(x, "iterate", shape).values for x in returned]
    return entries(returned, "iterate", shape).values


def _as_solver(optimizer: Optimizer) -> Callable[..., Any]:
    settings = {name: value for name, value in optimizer.settings.items() if not isinstance(value, str)}
    if len(settings) < len(optimizer.settings):
        raise DefinitionError(f"{optimizer.name}: give each setting as a number, and not as a formula.")

    def solve(gradient: Callable[..., Any], x: Any, steps: int) -> list[Any]:
        step = optimizer._start(x.copy(), settings)
        iterates = [x]
        for _ in range(steps):
            iterates.append(to_array(step(gradient(iterates[-1]), settings)).copy())
        return iterates

    return solve
