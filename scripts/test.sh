#!/bin/sh
# Runs one tier of the tests on real servers; docs/testing.md describes the tiers.
#
#   scripts/test.sh [short|long|bounds|infra]
#
# Other arguments go to `go test -race`:
#
#   scripts/test.sh -run Resume ./internal/router
set -eu
cd "$(dirname "$0")/.."
if [ "${1:-}" = infra ]; then scripts/deps.sh infra; else scripts/deps.sh; fi
scripts/npm.sh

# A developer's gateway settings must not reach the tests.
for name in $(env | sed -n 's/^\(AETHER_[A-Za-z0-9_]*\)=.*/\1/p'); do
	case "$name" in AETHER_TEST_LONG | AETHER_TEST_BOUNDS | AETHER_TEST_INFRA | AETHER_TEST_FSYNC | AETHER_VECTORS) ;; *) unset "$name" ;; esac
done

# The slow suites, longest first. Only the long tier runs them with the race detector.
slow="./test/e2e ./test/packages ./test/browser ./test/conformance ./internal/streams/rabbitmq ./test/work ./internal/cli ./internal/testutil/testservices
	./test/... ./internal/gateway ./scripts ./internal/store/postgres ./internal/store/sqlite
	./internal/store/migrate ./internal/store/tables ./internal/store/feed ./internal/cluster/presence/redis
	./internal/streams/embedded ./internal/limits ./internal/socket ./docs"

# Prints all other packages.
quick() {
	# shellcheck disable=SC2086 # a list
	scripts/go.sh list ./... | grep -vxF "$(scripts/go.sh list $slow)"
}

# scripts/chaos.sh runs these tests.
skipped='TestRound|TestDatabaseLosesItsLastSeconds|TestDefects'

# Linking takes half as long without debug information. The linter vets.
go_test() {
	scripts/go.sh test -vet=off -ldflags=-w -timeout 20m -skip "^($skipped)\$" "$@"
}

# The benchmark is a module of its own, which ./... leaves out.
bench_test() {
	scripts/go.sh test -C bench -vet=off -ldflags=-w -timeout 20m "$@" ./...
}

# Builds the gateway once for all suites that start it. Arguments go to `go build`.
build_gateway() {
	temp=$(mktemp -d)
	trap 'rm -rf "$temp"' EXIT
	trap 'exit 1' HUP INT TERM
	export AETHER_TEST_GATEWAY="$temp/gateway"
	scripts/go.sh build -ldflags=-w -o "$AETHER_TEST_GATEWAY" "$@" ./cmd/gateway
}

# The slow suites run with -count=1, because the cache of results does not know which programs
# and pages they depend on.
failed=0
# shellcheck disable=SC2046,SC2086 # lists
case "${1:-all}" in
short)
	go_test -short -p 4 $slow ./... || failed=1
	bench_test -short || failed=1
	;;
all)
	scripts/python.sh install >/dev/null
	build_gateway
	# Compile first, so that the servers of the tests do not compete with the compiler.
	scripts/go.sh list -test -export -deps $slow >/dev/null
	scripts/go.sh list -race -test -export -deps $(quick) >/dev/null
	# The slow suites fill two processors, so the other tests run after them.
	go_test -count=1 -p 3 $slow || failed=1
	go_test -count=1 -run 'HoldOnlyTheirCallersShare$' ./internal/a2a || failed=1
	{ scripts/web.sh && bench_test -count=1; } >"$temp/output" 2>&1 &
	beside=$!
	scripts/python.sh test >"$temp/python" 2>&1 &
	python=$!
	go_test -race -p 3 $(quick) || failed=1
	wait "$beside" || failed=1
	wait "$python" || failed=1
	cat "$temp/output" "$temp/python"
	;;
long)
	export AETHER_TEST_LONG=1
	skipped=${skipped%|TestDefects} # it has a long form
	build_gateway -race
	scripts/web.sh || failed=1
	scripts/python.sh test || failed=1
	go_test -race -count=1 -p 1 -parallel 4 -timeout 2h $(scripts/go.sh list ./... | grep -v /test/e2e) || failed=1
	bench_test -race -count=1 || failed=1
	go_test -count=1 -run 'HoldOnlyTheirCallersShare$' ./internal/a2a || failed=1
	# The gateway has the race detector; the clients of these tests need none.
	go_test -count=1 -parallel 4 -timeout 2h ./test/e2e || failed=1
	;;
bounds)
	export AETHER_TEST_BOUNDS=1
	build_gateway
	go_test -count=1 -p 1 -parallel 2 -timeout 1h \
		$(git grep -lE 'testtier\.(Bounds|Limit|Within)\(' -- '*_test.go' | sed 's|^|./|; s|/[^/]*$||' | sort -u) || failed=1
	;;
infra)
	export AETHER_TEST_INFRA=1
	shift
	build_gateway
	go_test -count=1 -p 1 -parallel 2 -timeout 1h "$@" \
		$(for suite in test/infra test/protocols; do [ ! -d $suite ] || echo "./$suite/..."; done) || failed=1
	;;
*)
	scripts/go.sh test -race -p 2 -timeout 20m "$@" || failed=1
	;;
esac
exit "$failed"
