#!/bin/sh
# Runs the stages of `make test`, `make check` or `make release-check`; docs/internals/testing.md describes them.
#
#   scripts/test.sh test|check|release-check ONLY PART
#
# `make test` needs only Go, so this script uses no other program on the way to it.
set -eu
case "$0" in
*/*) cd "${0%/*}/.." ;;
*) cd .. ;;
esac

# Without cached bytecode, each Python process of a test would compile its imports again.
# A make command that a stage starts must not get the variables of this one.
unset PYTHONDONTWRITEBYTECODE MAKEFLAGS MAKELEVEL ONLY PART

if [ "${1:-}" != test ]; then
	scripts/deps.sh
	scripts/npm.sh
	scripts/python.sh install >/dev/null
fi

scripts/go.sh build -ldflags=-w -o .cache/tests/runner ./test/tools/runner
exec .cache/tests/runner "$@"
