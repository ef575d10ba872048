#!/usr/bin/env bash
# `npm run test:external -- pytorch`: runs the tests and notebooks that need PyTorch or Optax. Their latest releases come
# from conda-forge, unless BOUNDLAB_PYTHON names a Python that has both. Each gets an environment of its own, since the
# solver of conda chooses an old PyTorch for a shared one.
set -euo pipefail
cd "$(dirname "$0")/../.."
export PYTHONPATH="$PWD/src/python"

# Prints the path of a Python that has the given package.
python_with() {
  local folder=${BOUNDLAB_PYTHON_FOLDER:-${XDG_CACHE_HOME:-$HOME/.cache}/boundlab-python}/$1
  [ -x "$folder/bin/python" ] ||
    micromamba create -y -p "$folder" -c conda-forge python=3.13 "$1" pytest matplotlib-base ipykernel pandas >&2 || return
  echo "$folder/bin/python"
}
pytest_in() { "$1" -m pytest -q -rfEs -p no:cacheprovider "${@:2}"; }

with_torch=${BOUNDLAB_PYTHON:-$(python_with pytorch-cpu)}
with_optax=${BOUNDLAB_PYTHON:-$(python_with optax)}
of_both=(test/python/test_{iterates,references,kinds}.py)

BOUNDLAB_PYTHON=$with_torch npx vitest run --config test/engines/external/real.config.ts -t PyTorch
BOUNDLAB_PYTHON=$with_optax npx vitest run --config test/engines/external/real.config.ts -t Optax
pytest_in "$with_torch" test/python/test_torch.py "${of_both[@]}"
[ "$with_optax" = "$with_torch" ] || pytest_in "$with_optax" "${of_both[@]}" -k 'optax or jax or amsgrad'
node scripts/test/notebooks.ts --folder notebooks/python/pytorch --python "$with_torch"
