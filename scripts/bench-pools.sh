#!/bin/sh
# Compares the pool throughput of the working tree with that of the first release. It
# alternates BenchmarkWorkers of both and prints the medians. PostgreSQL runs with fsync.
#
#   scripts/bench-pools.sh [ROUNDS]
set -eu
export AETHER_TEST_STRICT=1
cd "$(dirname "$0")/.."
scripts/deps.sh
release=3a30d863f73b7a0d89fbf1764e8cb13aa6f04b3d
rounds=${1:-5}
here=$PWD

temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT
trap 'exit 1' HUP INT TERM
mkdir "$temp/release"
git archive "$release" go.mod go.sum client gen internal migrations | tar -x -C "$temp/release"
(cd "$temp/release" && "$here/scripts/go.sh" test -c -vet=off -ldflags=-w -o "$temp/before" ./internal/router)
scripts/go.sh test -c -vet=off -ldflags=-w -o "$temp/after" ./internal/router

for _ in $(seq "$rounds"); do
	for build in before after; do
		AETHER_TEST_FSYNC=1 "$temp/$build" -test.run '^$' -test.bench '^BenchmarkWorkers$' -test.benchtime 100000x >"$temp/output" || {
			cat "$temp/output" >&2
			exit 1
		}
		awk -v build="$build" '/^BenchmarkWorkers\// { sub(/^[^\/]*\//, "", $1); sub(/-[0-9]+$/, "", $1); print build, $1, $5 }' "$temp/output" >>"$temp/rates"
	done
done

median() {
	awk -v build="$1" -v name="$2" '$1 == build && $2 == name { print $3 }' "$temp/rates" | sort -n |
		awk '{ rate[NR] = $1 } END { print rate[int((NR + 1) / 2)] }'
}
printf '%-8s %16s %16s %7s\n' case 'before (jobs/s)' 'after (jobs/s)' ratio
for name in alone redis two; do
	awk -v name="$name" -v before="$(median before "$name")" -v after="$(median after "$name")" \
		'BEGIN { printf "%-8s %16d %16d %7.2f\n", name, before, after, after / before }'
done
