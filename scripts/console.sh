#!/bin/sh
# Builds the console's page into internal/api/console/assets, and the browser SDK that `gateway new`
# writes. Both are committed, so that the gateway builds without Node.
# With "check": fails if the committed files differ from a new build.
set -eu
cd "$(dirname "$0")/.."
scripts/npm.sh

sdk=examples/app/web/aether.js

case "${1:-build}" in
build)
	node web/console/build.mjs
	node web/sdk/bundle.mjs "$sdk"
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
	node web/sdk/bundle.mjs "$temp/aether.js"
	cmp "$sdk" "$temp/aether.js" || {
		echo "scripts/console.sh: $sdk does not match web/sdk: run make console" >&2
		exit 1
	}
	;;
*)
	echo "usage: scripts/console.sh [build|check]" >&2
	exit 2
	;;
esac
