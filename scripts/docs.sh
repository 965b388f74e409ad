#!/bin/sh
# Builds the manual's site in .cache/docs/site, with the tools that tools/docs pins.
set -eu
cd "$(dirname "$0")/.."
tools=$PWD/.cache/docs-tools

state=$(cat tools/docs/requirements.txt tools/docs/package-lock.json | cksum)
if [ "$(cat "$tools/.state" 2>/dev/null || true)" != "$state" ]; then
	echo "scripts/docs.sh: installing tools/docs into $tools" >&2
	python3 -m venv --clear "$tools"
	"$tools/bin/pip" install --quiet --disable-pip-version-check --no-deps --no-compile -r tools/docs/requirements.txt
	cp tools/docs/package*.json "$tools"
	(cd "$tools" && npm ci --ignore-scripts --silent)
	printf '%s\n' "$state" >"$tools/.state"
fi

PATH=$tools/bin:$tools/node_modules/.bin:$PATH python scripts/docs.py
echo "To read the site: python3 -m http.server --bind 127.0.0.1 --directory .cache/docs/site"
