#!/bin/sh
# Runs the simulated power failures of test/power. It needs Linux, root, loop devices and the packages
# of `make deps`. The first run installs RabbitMQ into the user's cache. Arguments go to `go test`:
#   scripts/power.sh -run OneServer -cuts 2
set -eu
cd "$(dirname "$0")/.."

fail() {
	echo "scripts/power.sh: $*" >&2
	exit 1
}

[ "$(id -u)" = 0 ] || fail "needs root, to mount a disk image"

version=$(sed -n 's/^ *image: rabbitmq:.*:-\(.*\)}$/\1/p' docker-compose.yml)
version=${RABBITMQ_TAG:-$version}
rabbitmq=${XDG_CACHE_HOME:-$HOME/.cache}/aether-gateway/rabbitmq-$version
if ! [ -e "$rabbitmq/.installed" ]; then
	command -v micromamba >/dev/null || fail "needs micromamba, which fetches RabbitMQ from conda-forge"
	echo "scripts/power.sh: installing RabbitMQ into $rabbitmq" >&2
	rm -rf "$rabbitmq"
	micromamba create --quiet --yes --prefix "$rabbitmq" --override-channels --channel conda-forge "rabbitmq-server=$version" >&2
	touch "$rabbitmq/.installed"
fi

# The tests have no network, so they could not download the gateway's modules.
if [ -z "${AETHER_TEST_GATEWAY:-}" ]; then
	make --no-print-directory build
	export AETHER_TEST_GATEWAY="$PWD/bin/gateway"
fi
export AETHER_TEST_STRICT=1
exec scripts/go.sh test -tags power -vet=off -ldflags=-w -count=1 -timeout 1h -v ./test/power -rabbitmq "$rabbitmq" "$@"
