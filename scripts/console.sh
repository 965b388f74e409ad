#!/bin/sh
# Builds the console's page into internal/api/console/assets, which is committed, so that the gateway
# builds without Node. With "check": fails if the committed assets differ from a new build.
set -eu
cd "$(dirname "$0")/.."
scripts/npm.sh

case "${1:-build}" in
build)
	node web/console/build.mjs
	;;
check)
	temp=$(mktemp -d)
	trap 'rm -rf "$temp"' EXIT
	trap 'exit 1' HUP INT TERM
	node_modules/.bin/tsc --noEmit -p web/console
	node web/console/build.mjs "$temp/assets"
	diff -r internal/api/console/assets "$temp/assets" || {
		echo "scripts/console.sh: internal/api/console/assets does not match web/console: run make console" >&2
		exit 1
	}
	;;
*)
	echo "usage: scripts/console.sh [build|check]" >&2
	exit 2
	;;
esac
