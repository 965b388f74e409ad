#!/bin/sh
# Prints the path of the Restate server, a peer in the benchmark. It installs the npm package of Restate's
# makers in .cache/restate, without running its scripts.
set -eu
cd "$(dirname "$0")/.."
version=1.8.1
dir=$PWD/.cache/restate/$version
if [ ! -e "$dir/package-lock.json" ]; then
	npm install --prefix "$dir" --ignore-scripts --no-audit --no-fund "@restatedev/restate-server@$version" >&2
fi
ls "$dir"/node_modules/@restatedev/restate-server-*/bin/restate-server
