#!/usr/bin/env bash
# Runs the build, three rows of the survey and `npm test` with Node.js for Windows, in a path with a space and letters
# outside ASCII. It tests the last commit. Arguments, such as test/cli, go to `npm test`.
# It needs micromamba, and Debian's wine, wine64 and binutils-mingw-w64-x86-64.
set -euo pipefail
repository=$(cd "$(dirname "$0")/../.." && pwd)

for program in wine micromamba x86_64-w64-mingw32-ld; do
  command -v $program >/dev/null || { echo "error: $program is not installed; see the top of $0" >&2; exit 2; }
done

scratch=$(mktemp -d)
export WINEPREFIX=$scratch/wine WINEDEBUG=-all WINEPATH='C:\node' WINEDLLOVERRIDES='mscoree,mshtml=' LC_ALL=C.UTF-8
trap 'wineserver -k || true; rm -rf "$scratch"' EXIT
drive=$WINEPREFIX/drive_c
cd "$scratch"

wine winecfg -v win10
micromamba create -y -c conda-forge --platform win-64 -p "$drive/node" nodejs=26

# esbuild needs one function that Wine 8 lacks.
printf 'LIBRARY bcryptprimitives.dll\nEXPORTS\nProcessPrng = advapi32.SystemFunction036\n' >exports.def
x86_64-w64-mingw32-as -o empty.o </dev/null
x86_64-w64-mingw32-ld --shared -e 0 empty.o exports.def -o "$drive/windows/system32/bcryptprimitives.dll"

git clone -q -c core.autocrlf=true -c advice.detachedHead=false "$repository" "$drive/größe (1)/boundlab"
cd "$drive/größe (1)/boundlab"
# The variables of a calling npm describe Linux and the original repository.
unset NODE INIT_CWD npm_execpath npm_node_execpath npm_config_local_prefix
npm ci --os=win32 --cpu=x64 --ignore-scripts --no-bin-links --no-audit --no-fund
unset "${!npm_@}"

# Under Wine, Node.js can write to a file, but not to a Unix pipe.
windows_node() {
  local status=0
  wine node "$@" >"$scratch/log" 2>&1 </dev/null || status=$?
  cat "$scratch/log"
  return $status
}

npm='C:\node\node_modules\npm\bin\npm-cli.js'
windows_node "$npm" run prepare
windows_node "$npm" run survey -- gd sgd momentum
# This is `npm test`. Wine's cmd.exe leaves npm's batch files, such as vitest.cmd, before they start their program.
windows_node node_modules/vitest/vitest.mjs run --project 'short*' "$@"
