#!/bin/sh
# Runs the pinned buf; installs it from the lock file if it is missing.
#
#   scripts/buf.sh ARGUMENTS...
set -eu
cd "$(dirname "$0")/.."

scripts/npm.sh
exec node_modules/.bin/buf "$@"
