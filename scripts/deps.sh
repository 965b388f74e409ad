#!/bin/sh
# Installs the test dependencies other than Go: a C compiler for the race detector, and the servers
# that the tests start. Without the rights to install Debian packages, it lists them.
# Starts no service, and does nothing if all are installed.
#
#   scripts/deps.sh [release]
#
# With "release", it also installs the programs that only `make release-check` needs.
set -eu
tier=${1:-}

# Sets packages to those that are missing. What counts is the program, not what the package
# manager believes: that is also what the tests look for.
look() {
	packages=
	if ! command -v gcc >/dev/null || ! [ -e /usr/include/stdlib.h ]; then
		packages="$packages gcc libc6-dev"
	fi
	if ! [ -x /usr/lib/rabbitmq/bin/rabbitmq-server ] || ! command -v epmd >/dev/null; then
		packages="$packages rabbitmq-server"
	fi
	found=no
	for initdb in /usr/lib/postgresql/*/bin/initdb; do
		[ -x "$initdb" ] && found=yes
	done
	[ "$found" = yes ] || packages="$packages postgresql"
	command -v redis-server >/dev/null || packages="$packages redis-server"
	command -v haproxy >/dev/null || packages="$packages haproxy"
	# For the Python SDK, and for docs/reference/protocol.md, which a test runs.
	/usr/bin/python3 -c "import google.protobuf" 2>/dev/null || packages="$packages python3-protobuf"
	/usr/bin/python3 -c "import ensurepip" 2>/dev/null || packages="$packages python3-venv"
	/usr/bin/python3 -c "import webencodings" 2>/dev/null || packages="$packages python3-webencodings"
	command -v openssl >/dev/null || packages="$packages openssl"
	command -v curl >/dev/null || packages="$packages curl"
	command -v protoc >/dev/null || packages="$packages protobuf-compiler"
	[ -x /usr/bin/grpc_python_plugin ] || packages="$packages protobuf-compiler-grpc"
	/usr/bin/python3 -c "import grpc" 2>/dev/null || packages="$packages python3-grpcio"
	# Chromium without its user interface, which takes most of the time of a new browser context.
	command -v chromium-headless-shell >/dev/null || packages="$packages chromium-headless-shell"
	[ "$tier" = release ] || return 0
	[ -x /usr/sbin/pgbouncer ] || packages="$packages pgbouncer"
	[ -x /usr/sbin/nginx ] || packages="$packages nginx"
	{ command -v prometheus && command -v promtool; } >/dev/null || packages="$packages prometheus"
	command -v systemd-analyze >/dev/null || packages="$packages systemd"
}

refuse() {
	echo "scripts/deps.sh: the tests need packages that are missing:$packages" >&2
	echo "scripts/deps.sh: $1" >&2
	echo "  apt-get update && apt-get install --no-install-recommends$packages" >&2
	exit 1
}

look
if [ -z "$packages" ]; then
	exit 0
fi
if ! command -v apt-get >/dev/null; then
	refuse "this machine has no apt-get; install what corresponds to:"
fi
if [ "$(id -u)" = 0 ]; then
	as_root=
elif command -v sudo >/dev/null && sudo -n true 2>/dev/null; then
	as_root="sudo -n"
else
	refuse "this needs root, or sudo without a password; as root:"
fi

# Debian starts a service when it installs it. A policy that denies it is put there for the
# time being, if the machine has none of its own.
policy=/usr/sbin/policy-rc.d
placed=no
clean_up() {
	if [ "$placed" = yes ]; then
		$as_root rm -f "$policy"
	fi
}
trap clean_up EXIT
trap 'exit 1' HUP INT TERM
if ! [ -e "$policy" ]; then
	placed=yes
	printf '#!/bin/sh\nexit 101\n' | $as_root tee "$policy" >/dev/null
	$as_root chmod 755 "$policy"
fi

# Mirrors and networks fail now and then.
apt() {
	for pause in 2 5 15 0; do
		if $as_root env DEBIAN_FRONTEND=noninteractive apt-get -q -y \
			-o Acquire::Retries=3 -o DPkg::Lock::Timeout=300 "$@"; then
			return 0
		fi
		[ "$pause" = 0 ] || sleep "$pause"
	done
	return 1
}

echo "scripts/deps.sh: installing$packages" >&2
apt update >&2 || echo "scripts/deps.sh: the package lists could not be updated; trying the old ones" >&2
# shellcheck disable=SC2086 # a list
apt install --no-install-recommends $packages >&2 || refuse "they could not be installed:"

look
if [ -n "$packages" ]; then
	refuse "they are installed, but their programs are not where they belong; see:"
fi
