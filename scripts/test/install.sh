#!/usr/bin/env bash
# Runs the README's `npm install` and `pip install` on a clone of the last commit, in which nothing has been run.
# BOUNDLAB_TEST_PYTHON (default: Debian's Python) must have pip and NumPy.
set -euo pipefail
repository=$(cd "$(dirname "$0")/../.." && pwd)

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
clone="$scratch/größe (1)/boundlab"
git clone -q "$repository" "$clone"
mkdir "$scratch/project"
cd "$scratch/project"
echo '{ "private": true }' >package.json
unset PYTHONPATH
"${BOUNDLAB_TEST_PYTHON:-/usr/bin/python3}" -m venv --without-pip --system-site-packages env
pip() { env/bin/python -m pip "$@"; }

for installer in npm pip; do
  command=$(grep -o "$installer install [^\`]*" "$clone/README.md")
  eval "${command/\/PATH\/boundlab/$clone}"
done

# Neither installation may depend on the clone.
rm -rf "$clone"
ls node_modules/boundlab/dist/types/src/index.d.ts
npx --offline boundlab worst-case gd/pl-linear --steps 1
env/bin/python -c 'import boundlab; print(boundlab.load_theorem("gd/pl-linear").worst_case(steps=1).value)'
