#!/bin/sh
# Runs the simulated power failures of test/faults/power. It needs Linux, root, loop devices and the packages
# of `make deps`. The first run installs RabbitMQ into the user's cache. Arguments go to `go test`:
#   test/faults/power/run.sh -run OneServer -cuts 2
set -eu
cd "$(dirname "$0")/../../.."

fail() {
	echo "test/faults/power/run.sh: $*" >&2
	exit 1
}

[ "$(id -u)" = 0 ] || fail "needs root, to mount a disk image"

rabbitmq=$(test/tools/install/rabbitmq.sh)

# The tests have no network, so they could not download the gateway's modules.
if [ -z "${AETHER_TEST_GATEWAY:-}" ]; then
	make --no-print-directory build
	export AETHER_TEST_GATEWAY="$PWD/bin/gateway"
fi
exec scripts/go.sh test -tags integration,release -vet=off -ldflags=-w -count=1 -timeout 1h -v ./test/faults/power \
	-rabbitmq "$rabbitmq" -next-rabbitmq "${NEXT_RABBITMQ_PREFIX:-}" "$@"
