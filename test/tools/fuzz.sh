#!/bin/sh
# Runs each fuzz test for the given time (default 10 s), and lists those that failed:
#   test/tools/fuzz.sh 2m
set -eu
cd "$(dirname "$0")/../.."
time=${1:-10s}

found=$(git grep --untracked -l '^func Fuzz' -- '*_test.go' | sort)
[ -n "$found" ] || { echo "test/tools/fuzz.sh: no fuzz tests" >&2; exit 1; }
failed=
for file in $found; do
	for name in $(sed -n 's/^func \(Fuzz[A-Za-z0-9_]*\)(.*/\1/p' "$file"); do
		echo "== $name ($(dirname "$file"))"
		go test -tags integration -run '^$' -fuzz "^$name\$" -fuzztime "$time" "./$(dirname "$file")" || failed="$failed $name"
	done
done
[ -z "$failed" ] || { echo "test/tools/fuzz.sh: failed:$failed" >&2; exit 1; }
