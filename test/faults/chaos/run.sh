#!/bin/sh
# Injects faults into a deployment under load and checks the clients' history; see docs/internals/simulation.md.
# It reads MINUTES, SEED, GATEWAYS, NODES and FAULTS from the environment. Arguments go
# to the test, such as -chaos.keep.
set -eu
cd "$(dirname "$0")/../../.."
scripts/deps.sh

# A developer's gateway settings must not reach the tests.
for name in $(env | sed -n 's/^\(AETHER_[A-Za-z0-9_]*\)=.*/\1/p'); do
	unset "$name"
done

# The gateway has the race detector; its clients need none. RACE=0 leaves it out.
temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT
trap 'exit 1' HUP INT TERM
export AETHER_TEST_GATEWAY="$temp/gateway"
race=-race
[ "${RACE:-1}" != 0 ] || race=-race=false
scripts/go.sh build "$race" -ldflags=-w -o "$AETHER_TEST_GATEWAY" ./cmd/gateway

# The embedded mode has no database to fail over, and FAULTS may select other faults.
tests='TestRound|TestDefects'
if [ "${NODES:-1}" != 0 ] && echo 'rollback postgres' | grep -qE -- "${FAULTS:-}"; then
	tests="$tests|TestDatabaseLosesItsLastSeconds"
fi

minutes=${MINUTES:-1.25}
seconds=$(awk "BEGIN { print int($minutes * 60) }")
scripts/go.sh test -tags integration,release -vet=off -ldflags=-w -v -count=1 -timeout "$((3 * seconds + 1200))s" ./test/faults/chaos \
	-run "^($tests)\$" \
	-chaos.length "${seconds}s" -chaos.seed "${SEED:-1}" -chaos.gateways "${GATEWAYS:-2}" \
	-chaos.nodes "${NODES:-1}" -chaos.only "${FAULTS:-}" "$@"
