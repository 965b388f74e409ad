#!/bin/sh
# Runs the go command in one of the project's two build configurations: that of the released
# program, or with -race that of the race detector. Any other configuration would compile all
# dependencies again. A go command that a test starts inherits the configuration.
#
#   scripts/go.sh test -race ./internal/router
set -eu

# With -trimpath, all clones share the build cache.
GOFLAGS="$(go env GOFLAGS) -trimpath"
CGO_ENABLED=0
for argument; do
	[ "$argument" = -race ] || continue
	CGO_ENABLED=1
	# SQLite runs three times as long under the detector, and its races would show in its callers.
	# No other package may be left out: the linker shares generic code of the standard library
	# between packages, and the detector would miss synchronisation in it. SQLite uses none.
	GOFLAGS="$GOFLAGS -gcflags=modernc.org/sqlite/lib=-race=false"
done
export GOFLAGS CGO_ENABLED
exec go "$@"
