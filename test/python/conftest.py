"""Fixtures for the tests of the Python package. `scripts/test/python.sh` runs them on the installed wheel."""

import os
import signal

import boundlab as bl
import pytest

os.environ["MPLBACKEND"] = "agg"
# A shell ignores SIGINT in its background jobs, and the tests of Ctrl-C would then wait forever.
signal.signal(signal.SIGINT, signal.default_int_handler)


def pytest_configure(config):
    config.addinivalue_line("markers", "release: a slow test that the gate leaves to the release suite")


def pytest_collection_modifyitems(items):
    if not os.environ.get("BOUNDLAB_RELEASE"):
        items[:] = [item for item in items if not item.get_closest_marker("release")]


@pytest.fixture(scope="session")
def gd():
    return bl.load_theorem("gd/convex-last-iterate-exact")


@pytest.fixture(scope="session")
def mine():
    return bl.theorem(assumes=["convex", "smooth(L)", "minimizer"], method="x+ = x - grad f(x)/L", claim="gap <= ?")


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
