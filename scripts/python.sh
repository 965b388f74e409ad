#!/bin/sh
# Checks and tests the Python code, in a virtual environment that it creates in .cache/python.
#
#   scripts/python.sh             lint, then test
#   scripts/python.sh lint        the generated modules, ruff and mypy
#   scripts/python.sh test [ARG]  pytest, against the gateway that AETHER_TEST_GATEWAY names or a new build
#   scripts/python.sh test-lowest [ARG]  the same, on the lowest supported versions of the frameworks
#   scripts/python.sh test-lowest-openai  the tests of the OpenAI Agents SDK, on its lowest version
#   scripts/python.sh test-fastmcp [ARG]  pytest, with the MCP clients of LangChain and Pydantic AI
#   scripts/python.sh install     only create the environment, and print the path of its interpreter
#   scripts/python.sh install-bench  the same for the benchmark's environment
#   scripts/python.sh install-build  the same for an environment that can only build wheels
#   scripts/python.sh install-model  the same for the environment that converts the tests' model
#   scripts/python.sh installed   print the path of the interpreter, or fail if the environment is not up to date
#   scripts/python.sh fmt         format the code
#   scripts/python.sh generate    compile proto/ into sdk/python/src/aether/proto
#
# PYTHON names the interpreter of the environment, such as python3.14.
set -eu
cd "$(dirname "$0")/.."
root=$PWD
venv=$root/.cache/python
modules=sdk/python/src/aether/proto
requirements=tools/python.txt
# Without cached bytecode, each test process would compile its imports again.
unset PYTHONDONTWRITEBYTECODE

temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT
trap 'exit 1' HUP INT TERM

fail() {
	echo "scripts/python.sh: $*" >&2
	exit 1
}

# Installs the pinned packages, unless the environment has them.
environment() {
	state=$({ sha256sum 2>/dev/null || shasum -a 256; } <"$requirements")${PYTHON:-}
	if [ "$(cat "$venv/.state" 2>/dev/null || true)" = "$state" ] && [ -x "$venv/bin/python" ]; then
		return
	fi
	[ "$command" != installed ] || fail "$venv is missing or out of date"
	# venv would empty the target of a link, and then fail.
	[ ! -L "$venv" ] || fail "$venv is a link to an environment that does not match $requirements"
	# The system's interpreter is an optimised build, and one from pyenv usually is not.
	for python in "${PYTHON:-/usr/bin/python3}" "${PYTHON:-python3}" ""; do
		[ -n "$python" ] || fail "needs Python 3.11 or newer with venv; scripts/deps.sh installs it"
		"$python" -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null && break
	done
	echo "scripts/python.sh: installing $requirements into $venv" >&2
	"$python" -m venv --clear "$venv"
	# The file lists every package. Python compiles the few modules that the tests import.
	"$venv/bin/python" -m pip install --quiet --disable-pip-version-check --no-deps --no-compile -r "$requirements" >&2
	printf '%s\n' "$state" >"$venv/.state"
}

# Writes the modules to $temp/aether/v1. Those of protoc 3.21 load on every protobuf from 4.21 on,
# and those of a newer protoc do not load on Debian 12.
compile() {
	case "$(protoc --version 2>/dev/null || true)" in
	"libprotoc 3.21."*) ;;
	*) fail "needs protoc 3.21, which is Debian's protobuf-compiler; scripts/deps.sh installs it" ;;
	esac
	# shellcheck disable=SC2046 # a list
	protoc -I proto --python_out="$temp" --pyi_out="$temp" $(ls proto/aether/v1/*.proto | grep -v /browser.proto)
	# The protocol's package is also called aether, so the modules move below the SDK's.
	sed -i "s/^from aether\.v1 import/from aether.proto import/; s/'aether\.v1\.\([a-z_]*_pb2\)'/'aether.proto.\1'/" "$temp"/aether/v1/*
}

lint() {
	compile
	diff -r -x __init__.py -x __pycache__ "$modules" "$temp/aether/v1" >/dev/null ||
		fail "$modules does not match proto/: run scripts/python.sh generate"
	environment
	"$venv/bin/ruff" format --check --quiet . || fail "not formatted: run scripts/python.sh fmt"
	"$venv/bin/ruff" check --quiet .
	(cd sdk/python && "$venv/bin/mypy")
}

run_tests() {
	environment
	if [ -z "${AETHER_TEST_GATEWAY:-}" ]; then
		export AETHER_TEST_GATEWAY="$temp/gateway"
		scripts/go.sh build -ldflags=-w -o "$AETHER_TEST_GATEWAY" ./cmd/gateway
	fi
	(cd sdk/python && "$venv/bin/python" -m pytest -q "$@")
}

# Puts the packages of tools/$1.txt before those of the environment.
prefer_packages() {
	environment
	preferred=$root/.cache/$1
	if ! cmp -s "tools/$1.txt" "$preferred/.state"; then
		rm -rf "$preferred"
		"$venv/bin/python" -m pip install --quiet --disable-pip-version-check --no-deps --no-compile --target "$preferred" -r "tools/$1.txt" >&2
		# As a namespace package, it would also have the modules of the newest version.
		[ ! -d "$preferred/langgraph" ] || touch "$preferred/langgraph/__init__.py"
		cp "tools/$1.txt" "$preferred/.state"
	fi
	export PYTHONPATH="$preferred"
}

command=${1:-all}
[ $# = 0 ] || shift
case "$command" in
all)
	lint
	run_tests
	;;
lint) lint ;;
test) run_tests "$@" ;;
test-lowest)
	prefer_packages python-lowest
	run_tests "$@"
	;;
test-lowest-openai)
	prefer_packages python-lowest-openai
	run_tests tests/test_openai_agents.py "$@"
	;;
test-fastmcp)
	prefer_packages python-fastmcp
	run_tests "$@"
	;;
install | installed)
	environment
	echo "$venv/bin/python"
	;;
install-build)
	grep -E '^(hatchling|packaging|pathspec|pluggy|tomlkit|trove-classifiers)==' "$requirements" >"$temp/hatchling.txt"
	venv=$root/.cache/python-build requirements=$temp/hatchling.txt
	environment
	echo "$venv/bin/python"
	;;
install-bench | install-model)
	venv=$root/.cache/python-${command#install-} requirements=tools/python-${command#install-}.txt
	environment
	echo "$venv/bin/python"
	;;
fmt)
	environment
	"$venv/bin/ruff" check --quiet --fix-only .
	"$venv/bin/ruff" format --quiet .
	;;
generate)
	compile
	rm -f "$modules"/*_pb2.py "$modules"/*_pb2.pyi
	cp "$temp"/aether/v1/* "$modules"
	;;
*) fail "unknown command $command; use lint, test, test-lowest, test-lowest-openai, test-fastmcp, install, installed, install-bench, install-build, install-model, fmt or generate" ;;
esac
