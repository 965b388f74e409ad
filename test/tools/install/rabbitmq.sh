#!/bin/sh
# Prints the directory of RabbitMQ 4.2, which is the newest release in conda-forge, or of RABBITMQ_TAG. The first
# run installs conda-forge's build into the user's cache with micromamba. For a release that conda-forge lacks,
# set RABBITMQ_PREFIX to a directory with Erlang in bin, and RabbitMQ in lib/rabbitmq.
set -eu
cd "$(dirname "$0")/../../.."

if [ -n "${RABBITMQ_PREFIX:-}" ]; then
	echo "$RABBITMQ_PREFIX"
	exit
fi

version=${RABBITMQ_TAG:-4.2}
rabbitmq=${XDG_CACHE_HOME:-$HOME/.cache}/aether-gateway/rabbitmq-$version
if ! [ -e "$rabbitmq/.installed" ]; then
	command -v micromamba >/dev/null || {
		echo "test/tools/install/rabbitmq.sh: needs micromamba, which fetches RabbitMQ from conda-forge" >&2
		exit 1
	}
	echo "test/tools/install/rabbitmq.sh: installing RabbitMQ into $rabbitmq" >&2
	rm -rf "$rabbitmq"
	micromamba create --quiet --yes --prefix "$rabbitmq" --override-channels --channel conda-forge "rabbitmq-server=$version" >&2
	touch "$rabbitmq/.installed"
fi
echo "$rabbitmq"
