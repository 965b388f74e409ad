#!/bin/sh
# Builds a commit for the benchmark in .cache/release, and prints its directory. There, bin/gateway is the
# commit's gateway. With "workloads", bin/bench has the working tree's workloads on the commit's SDKs.
#
#   bench/release.sh COMMIT [workloads]
set -eu
cd "$(dirname "$0")/.."
root=$PWD
tree=$root/.cache/release/$(git rev-parse --verify "$1^{commit}")
if [ ! -e "$tree/bin/gateway" ]; then
	mkdir -p "$tree/.cache"
	git archive "$1" | tar -x -C "$tree"
	scripts/go.sh build -C "$tree" -buildvcs=false -o bin/gateway ./cmd/gateway
fi
echo "$tree"
[ "${2:-}" = workloads ] || exit 0

# Both versions use the same Python packages.
cp tools/python-bench.txt "$tree/tools"
scripts/python.sh install-bench >/dev/null
ln -sfn "$root/.cache/python-bench" "$tree/.cache/python-bench"

rm -rf "$tree"/bench/*.go "$tree/bench/python" "$tree/bench/customer" "$tree/bench/host"
cp -R bench/*.go bench/python bench/customer bench/host "$tree/bench"
# These files use features that the release lacks.
rm -f "$tree"/bench/new_*.go
# The workloads call the gateway as a browser does, with a library that the release has elsewhere.
mkdir -p "$tree/test/protocols"
cp -R test/protocols/grpcweb "$tree/test/protocols"
# The workloads may import a module that the release's benchmark does not list.
scripts/go.sh build -C "$tree/bench" -mod=mod -buildvcs=false -o ../bin/bench .
