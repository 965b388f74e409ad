#!/bin/sh
# Compiles and tests the packages for browsers: in this process, and against the gateway's own
# program, which it builds unless AETHER_TEST_GATEWAY names one. `make lint-ts` checks the types.
#
#   scripts/web.sh        all tests
#   scripts/web.sh NAME   only web/sdk/test/NAME.test.ts
set -eu
cd "$(dirname "$0")/.."

scripts/npm.sh
node_modules/.bin/tsc -p web/sdk --noCheck --noResolve --declaration false
status=0
[ $# != 0 ] || node web/console/test/run.mjs || status=$?
GATEWAY=${AETHER_TEST_GATEWAY:-$PWD/web/sdk/dist/gateway}
[ -n "${AETHER_TEST_GATEWAY:-}" ] || scripts/go.sh build -ldflags=-w -o "$GATEWAY" ./cmd/gateway
export GATEWAY
# A test that fails may leave a session that goes on trying.
# shellcheck disable=SC2086 # a pattern
node --test-force-exit --test-reporter=spec --test web/sdk/dist/test/${1:-*}.test.js
exit "$status"
