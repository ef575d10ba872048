"""Times a worked example of PEPit, as it was published, in processor time: python pepit.py FAMILY/NAME ...; prints JSON."""
import ast
import importlib
import json
import sys
import time
import warnings

warnings.simplefilter("ignore")
from PEPit import PEP  # noqa: E402

solve = PEP.solve


def value_only(problem, **_):
    """One program, by an interior-point method, without a search for a solution of low rank."""
    return solve(problem, wrapper="cvxpy", solver="CLARABEL", verbose=0)


PEP.solve = value_only


class Called(Exception):
    """Carries the arguments with which an example calls its worst case."""


def published(name):
    module = importlib.import_module("PEPit.examples." + name.replace("/", "."))
    [(called, worst_case)] = [one for one in vars(module).items() if one[0].startswith("wc_")]
    with open(module.__file__, encoding="utf8") as source:
        main = ast.Module(ast.parse(source.read()).body[-1].body, [])

    def intercept(**arguments):
        raise Called(arguments)

    try:
        exec(compile(main, name, "exec"), {**vars(module), called: intercept})
    except Called as call:
        return lambda arguments=call.args[0]: worst_case(**{**arguments, "verbose": -1})[0]


def measured(name):
    run = published(name)
    started = time.process_time()
    try:
        value = run()
    except Exception:
        value = None
    return {"value": value, "milliseconds": 1000 * (time.process_time() - started)}


# What the first program of a process has to load does not count.
published("tutorials/gradient_descent_contraction")()
print(json.dumps([measured(name) for name in sys.argv[1:]]))
