#!/bin/sh
# Runs Go tests with random delays in their goroutines and in those of the gateway, so that a test
# that depends on the order of concurrent events fails sooner. Arguments go to `go test`:
#
#   JITTER=4 test/tools/jitter/jitter.sh -count=5 ./internal/gateway
#
# JITTER, from 0 to 9, scales the number of delays in the test's own process; default 2.
set -eu
cd "$(dirname "$0")/../../.."
scripts/deps.sh
scripts/npm.sh
scripts/python.sh install >/dev/null

temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT
trap 'exit 1' HUP INT TERM
source=$(go env GOROOT)/src
sed '/^\/\/go:build ignore$/d' test/tools/jitter/jitter.go >"$temp/jitter.go"
files="\"$source/runtime/jitter.go\": \"$temp/jitter.go\""

# hook FILE CALLS SCRIPT replaces a file of the standard library, in this build only, by a copy to
# which the sed script has added that many calls.
hook() {
	copy=$temp/$(basename "$1")
	sed "$3" "$source/$1" >"$copy"
	[ "$(grep -c 'Jitter()' "$copy")" = "$2" ] || { echo "$0 does not fit $1 of $(go env GOVERSION)" >&2; exit 1; }
	files="$files, \"$source/$1\": \"$copy\""
}
hook sync/mutex.go 2 's/m.mu.Lock()$/runtime.Jitter(); &/; s/m.mu.Unlock()$/&; runtime.Jitter()/; s/^import ($/& "runtime";/'
hook runtime/chan.go 3 's/chanrecv(c, elem, true)$/&; Jitter()/; s/chansend(c, elem, true, sys.GetCallerPC())$/&; Jitter()/'
hook runtime/select.go 1 's/return casi, recvOK$/Jitter(); &/'
hook runtime/netpoll.go 1 '/^func poll_runtime_pollWait(/,/^}/s/return pollNoError$/Jitter(); &/'
echo "{\"Replace\": {$files}}" >"$temp/overlay.json"

export AETHER_TEST_GATEWAY="$temp/gateway"
scripts/go.sh build -overlay "$temp/overlay.json" -ldflags=-w -o "$AETHER_TEST_GATEWAY" ./cmd/gateway
scripts/go.sh test -tags integration -overlay "$temp/overlay.json" -vet=off -ldflags=-w -timeout 1h "$@"
