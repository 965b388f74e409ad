#!/bin/sh
# Fails if the protocol files are not formatted, break a rule or an existing client, or if
# generated code or the baseline differs from the output of scripts/generate.sh. Changes nothing.
set -eu
cd "$(dirname "$0")/.."
baseline=proto/baseline.binpb

temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT
trap 'exit 1' HUP INT TERM

failed=0
fail() {
	echo "scripts/generate-check.sh: $*" >&2
	failed=1
}

# Also installs buf, so that a missing tool ends the script here and is not taken for a finding.
scripts/buf.sh --version >/dev/null

scripts/buf.sh format --diff --exit-code || fail "proto/ is not formatted: run scripts/generate.sh"
scripts/buf.sh lint || fail "proto/ breaks a lint rule"
scripts/buf.sh breaking --against "$baseline" || fail "proto/ breaks existing clients"

scripts/buf.sh build --exclude-source-info -o "$temp/baseline.binpb"
cmp "$baseline" "$temp/baseline.binpb" || fail "$baseline does not match proto/: run scripts/generate.sh"

scripts/buf.sh generate -o "$temp"
for dir in gen web/sdk/src/gen; do
	diff -r "$dir" "$temp/$dir" || fail "$dir does not match proto/: run scripts/generate.sh"
done

exit "$failed"
