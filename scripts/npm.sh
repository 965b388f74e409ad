#!/bin/sh
# Installs the packages of package-lock.json into node_modules, unless they are up to date.
#
#   scripts/npm.sh installed   installs nothing, and fails unless they are up to date
set -eu
cd "$(dirname "$0")/.."

if ! command -v node >/dev/null 2>&1 || ! command -v npm >/dev/null 2>&1; then
	echo "scripts/npm.sh: needs node and npm (Node 20 or newer), which are not on the PATH" >&2
	exit 1
fi

# Of the directories of the workspace too: node_modules links to them.
state=$(cat package.json package-lock.json web/*/package.json | { sha256sum 2>/dev/null || shasum -a 256; } | cut -d ' ' -f 1)
if [ "$(cat node_modules/.state 2>/dev/null || true)" = "$state" ]; then
	exit 0
fi
if [ "${1:-}" = installed ]; then
	echo "scripts/npm.sh: node_modules is missing or out of date" >&2
	exit 1
fi
# The binaries are packages of their own: no install script has to run.
npm ci --ignore-scripts --silent >&2
printf '%s\n' "$state" >node_modules/.state
