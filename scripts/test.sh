#!/bin/sh
# Runs one tier of the tests; docs/internals/testing.md describes the tiers.
#
#   scripts/test.sh quick|essentials|all|setups|long|bounds|model [STAGES]
#   scripts/test.sh infra [TESTS]
#
# STAGES and TESTS are regular expressions that select by name. Other arguments go to `go test -race`:
#
#   scripts/test.sh -run Resume ./internal/router
#
# The quick tier needs only Go, so this script uses no other program on the way to it.
set -eu
case "$0" in
*/*) cd "${0%/*}/.." ;;
*) cd .. ;;
esac

# Without cached bytecode, each Python process of a test would compile its imports again.
unset PYTHONDONTWRITEBYTECODE

case "${1:-}" in
quick | short) ;;
*)
	scripts/deps.sh "${1:-}"
	scripts/npm.sh
	scripts/python.sh install >/dev/null
	;;
esac

scripts/go.sh build -ldflags=-w -o .cache/tests/runner ./test/tools/runner
exec .cache/tests/runner "$@"
