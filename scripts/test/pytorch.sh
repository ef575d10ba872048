#!/usr/bin/env bash
# `npm run test:external -- pytorch`: runs the tests and notebooks that need PyTorch or Optax. Their latest releases come from conda-forge,
# unless BOUNDLAB_PYTHON names a Python that has them.
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ -z "${BOUNDLAB_PYTHON:-}" ]; then
  folder=${BOUNDLAB_PYTHON_FOLDER:-${XDG_CACHE_HOME:-$HOME/.cache}/boundlab-pytorch}
  [ -x "$folder/bin/python" ] ||
    micromamba create -y -p "$folder" -c conda-forge python=3.13 pytorch-cpu optax pytest matplotlib-base ipykernel pandas
  export BOUNDLAB_PYTHON="$folder/bin/python"
fi
export PYTHONPATH="$PWD/src/python"
npx vitest run --config test/engines/external/real.config.ts
"$BOUNDLAB_PYTHON" -m pytest -q -rfEs -p no:cacheprovider test/python/test_torch.py test/python/test_iterates.py test/python/test_references.py
node scripts/test/notebooks.ts --folder notebooks/python/pytorch --python "$BOUNDLAB_PYTHON"
