#!/bin/sh
# Runs the go command in one of the project's two build configurations: that of the released
# program, or with -race that of the race detector. Any other configuration would compile all
# dependencies again. A go command that a test starts inherits the configuration. `go tool`
# ignores it, so start a pinned tool with `run -modfile=tools/NAME.mod`.
#
#   scripts/go.sh test -race ./internal/router
set -eu

# With -trimpath, all clones share the build cache. The linker drops the debugger's information, so the
# compiler need not spend time on it. Stack traces and profiles do not use it.
GOFLAGS="$(go env GOFLAGS) -trimpath -gcflags=all=-dwarf=false"
CGO_ENABLED=0
for argument; do
	[ "$argument" = -race ] || continue
	CGO_ENABLED=1
	# SQLite and its C library run many times as long under the detector, and their races would show
	# in the driver. Check any other package before you leave it out: the linker shares generic code
	# between packages, and the detector would miss synchronisation in it. These share only a
	# pointer that reading a directory uses.
	for package in sqlite/lib libc memory; do
		GOFLAGS="$GOFLAGS '-gcflags=modernc.org/$package=-race=false -dwarf=false'"
	done
done
export GOFLAGS CGO_ENABLED
exec go "$@"
