#!/bin/sh
# Runs the tests of the RabbitMQ driver, and the expiry of rows on a quiet cluster, against RabbitMQ 4, which
# Debian 12 does not have. It needs micromamba and the packages of `make deps`. Arguments go to `go test`
# for the driver, and leave out the expiry:
#   test/tools/rabbitmq4.sh -run Conformance -v
set -eu
cd "$(dirname "$0")/../.."

rabbitmq=$(test/tools/install/rabbitmq.sh)
export PATH="$rabbitmq/bin:$PATH" # for its Erlang
export AETHER_TEST_RABBITMQ="$rabbitmq/lib/rabbitmq/sbin/rabbitmq-server"
echo "test/tools/rabbitmq4.sh: testing with $rabbitmq"

scripts/go.sh test -tags integration,release -vet=off -ldflags=-w -count=1 ./internal/streams/rabbitmq "$@"
if [ $# = 0 ]; then
	AETHER_TEST_LONG=1 scripts/go.sh test -tags integration,release -vet=off -ldflags=-w -count=1 -v ./test/compat -run '^TestRowsExpireOnAQuietCluster$'
fi
