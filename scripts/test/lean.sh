#!/usr/bin/env bash
# Checks proofs of the handbook with Lean: a random sample, or with --all every proof and the false variants.
# If Lean is missing, it installs it from conda-forge (600 MB). The gate does not need Lean.
set -euo pipefail
cd "$(dirname "$0")/../.."

if ! command -v "${BOUNDLAB_LEAN:-lean}" >/dev/null; then
  folder=${BOUNDLAB_LEAN_FOLDER:-${XDG_CACHE_HOME:-$HOME/.cache}/boundlab-lean}
  [ -x "$folder/bin/lean" ] || micromamba create -y -p "$folder" -c conda-forge lean4=4.33
  export PATH="$folder/bin:$PATH"
fi
[ -d node_modules ] || npm ci --no-audit --no-fund
npm run -s test:external -- lean "$@"
if [[ " $* " == *" --all "* ]]; then npx vitest run test/engines/proofs/lean; fi
