#!/bin/sh
# Runs one tier of the tests on real servers; docs/internals/testing.md describes the tiers.
#
#   scripts/test.sh [short|setups|infra]
#   scripts/test.sh long|bounds [STAGES]
#
# STAGES is a regular expression that selects stages by name. Each stage prints its time.
# Other arguments go to `go test -race`:
#
#   scripts/test.sh -run Resume ./internal/router
set -eu
cd "$(dirname "$0")/.."

temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT
trap 'exit 1' HUP INT TERM
mkdir "$temp/running"
linked=$PWD/.cache/tests

# doing NAME COMMAND... runs a command, and lists its name in $temp/running meanwhile.
doing() {
	marker=$temp/running/$1 status=0
	shift
	: >"$marker"
	"$@" || status=$?
	rm -f "$marker"
	return "$status"
}

# Names the running commands twice a minute, because a cold compile is silent for many minutes.
# It ends within a second of the script, even if that is killed.
report_progress() {
	since=$(date +%s) ticks=0
	while sleep 1 && [ -d "$temp" ] && kill -0 $$; do
		ticks=$((ticks + 1))
		[ $((ticks % 30)) = 0 ] || continue
		running=$(ls -m -w 0 "$temp/running")
		echo "==> after $(($(date +%s) - since)) s, running: ${running:-go}"
	done
}
report_progress >&2 2>/dev/null &

if [ "${1:-}" != short ]; then
	doing "installation of the servers" scripts/deps.sh "${1:-}"
	doing "installation of the npm packages" scripts/npm.sh
fi

# A developer's gateway settings must not reach the tests.
for name in $(env | sed -n 's/^\(AETHER_[A-Za-z0-9_]*\)=.*/\1/p'); do
	case "$name" in AETHER_TEST_LONG | AETHER_TEST_BOUNDS | AETHER_TEST_INFRA | AETHER_TEST_SETUPS | AETHER_TEST_FSYNC | AETHER_VECTORS) ;; *) unset "$name" ;; esac
done

# These slow suites need no server, and are quick without the race detector.
serverless="./internal/store/sqlite ./internal/store/feed ./internal/streams/embedded ./internal/acl/limits
	./internal/base/socket ./internal/config"

# The slow suites, longest first. Only the long tier runs them with the race detector.
slow="./test/browser ./test/e2e ./internal/streams/rabbitmq ./test/compat ./test/conformance ./internal/gateway ./internal/cli
	./test/work ./internal/store/postgres ./internal/testutil/testservices ./test/... ./scripts
	./internal/store/migrate ./internal/store/tables ./internal/cluster/presence/redis $serverless ./docs"

# Matches the slow suites that run a browser, other languages or earlier releases. They run each time,
# because Go's cache of results does not know those inputs. The others declare theirs with
# testservices.DependOn.
foreign='/(test/(browser|compat|conformance|infra|packages|protocols)(/|$)|scripts$|docs$)'

# These packages also have tests that start whole gateways, which run with the slow suites. The tag
# unit leaves those tests out.
mixed=$(grep -rlx --include='*_test.go' '//go:build !unit' internal | sed 's|^|./|; s|/[^/]*$||' | sort -u)

# Prints the slow and mixed packages that match a regular expression; with -v, those that do not.
slow() {
	# shellcheck disable=SC2086 # lists
	scripts/go.sh list $slow $mixed | grep -E "$@"
}

# Prints all packages except the slow suites.
quick() {
	# shellcheck disable=SC2086 # a list
	scripts/go.sh list ./... | grep -vxF "$(scripts/go.sh list $slow)"
}

# Linking takes half as long without debug information. The linter vets.
go_test() {
	scripts/go.sh test -vet=off -ldflags=-w -timeout 20m "$@"
}

# rerun_tests GROUP ARGUMENTS... ignores the cache of results. It keeps the test programs, so that Go
# links one again only if it has changed. The packages of a group must have different base names.
rerun_tests() {
	group=$1
	shift
	go_test -count=1 -o "$linked/$group/" "$@"
}

# Runs a command whose compilers, linkers and tests trade memory for processor time.
roomy() {
	(export GOGC=400 && "$@")
}

# Moves temporary files into memory, if the machine has 8 GB for them and lets programs run there.
# The databases of the tests then need a sixth less processor time, and wait for no disk.
prefer_memory() {
	[ -z "${TMPDIR:-}" ] && findmnt -n -b -o AVAIL,OPTIONS /dev/shm 2>/dev/null |
		awk '$1 >= 8e9 && $2 !~ /noexec/ { fits = 1 } END { exit !fits }' || return 0
	export TMPDIR=/dev/shm
}

# The benchmark is a module of its own, which ./... leaves out.
bench_test() {
	scripts/go.sh test -C bench -vet=off -ldflags=-w -timeout 20m "$@" ./...
}

# stage NAME COMMAND... runs a command and prints its time. After a failure, later stages still run.
stage() {
	name=$1 began=$(date +%s) result=passed
	shift
	echo "$name" | grep -qE -- "$stages" || return 0
	doing "$name" "$@" || result=FAILED
	printf '%5d s  %s: %s\n' $(($(date +%s) - began)) "$name" "$result" | tee -a "$temp/stages"
}

# Builds the gateway once for all suites that start it. The argument is -race, or none.
build_gateway() {
	export AETHER_TEST_GATEWAY="$linked/gateway${1:-}/gateway"
	doing "build of the gateway" roomy scripts/go.sh build -ldflags=-w -o "$AETHER_TEST_GATEWAY.built" "$@" ./cmd/gateway
	# Go touches its output even if that is up to date, which would void the cached results of its users.
	cmp -s "$AETHER_TEST_GATEWAY.built" "$AETHER_TEST_GATEWAY" || cp -f "$AETHER_TEST_GATEWAY.built" "$AETHER_TEST_GATEWAY"
}

# Compiles first, so that the servers of the tests do not compete with the compiler.
# shellcheck disable=SC2046,SC2086 # lists
compile() {
	scripts/python.sh install >/dev/null &&
		scripts/go.sh list -test -export -deps $slow $mixed >/dev/null &&
		scripts/go.sh list -race -tags unit -test -export -deps $(quick) >/dev/null
}

# Runs the tests of the files that the race detector's build leaves out.
# shellcheck disable=SC2046,SC2086 # lists
without_detector() {
	files=$(git grep -l '^//go:build !race' -- '*_test.go')
	rerun_tests memory -run "^($(sed -n 's/^func \(Test[A-Za-z0-9_]*\)(.*/\1/p' $files | paste -sd '|' -))\$" $(dirname $files | sort -u | sed 's|^|./|')
}

# Prints the quick packages that have tests with a long form.
sized() {
	quick | grep -E "/($(git grep -lE 'testtier\.(Size|Long|OnlyLong)\(|AETHER_TEST_LONG' -- '*_test.go' | sed 's|/[^/]*$||' | sort -u | paste -sd '|' -))\$"
}

# beside A B runs two functions at once, and prints the output of B last. Unlike a background job,
# a pipeline ends at Ctrl-C.
beside() {
	"$2" >"$temp/output" 2>&1 | "$1"
	cat "$temp/output"
}

# shellcheck disable=SC2046 # a list
slow_suites() {
	stage "Go on real servers" roomy go_test -p 3 $(slow -v -e /test/sim -e "$foreign")
	stage "browser, clients and releases" roomy rerun_tests slow -p 3 $(slow "$foreign")
}

# Only these Python tests import the frameworks, which takes many seconds in each process.
adapters="tests/stories tests/test_langgraph.py tests/test_pydantic_ai.py tests/test_openai_agents.py"

# python_third N runs every third file of the other Python tests.
# shellcheck disable=SC2046,SC2086 # lists
python_third() {
	others=$(cd sdk/python && printf '%s\n' tests/test_*.py | awk -v n="$1" 'NR % 3 != n % 3')
	scripts/python.sh test $(printf -- '--ignore=%s ' $adapters $others)
}

# The tests of the SDKs mostly wait, so they run beside each other and the tests that only compute.
# shellcheck disable=SC2086 # a list
sdk_suites() {
	stage TypeScript scripts/web.sh &
	stage "Python adapters" scripts/python.sh test $adapters &
	stage "Python 1 of 3" python_third 1 &
	stage "Python 2 of 3" python_third 2 &
	stage "Python 3 of 3" python_third 3
	stage benchmark bench_test -count=1 -o "$linked/bench/"
	stage memory without_detector
	wait
}

# shellcheck disable=SC2046 # a list
computing_suites() {
	stage "virtual time" roomy go_test -p 1 ./test/sim/...
	# By default each of these test programs sleeps for a second before it exits.
	export GORACE=atexit_sleep_ms=10
	stage "race detector" roomy go_test -race -tags unit -p 4 $(quick)
}

# Leaves out the other slow suites, which take long to link and would skip most of their tests,
# and the packages whose tests link a whole gateway even with the tag unit.
# The build configuration is that of `make build`, so Go compiles little more than the test files.
# shellcheck disable=SC2086 # lists
short_tests() {
	packages=$(quick | grep -vE '/internal/(api/a2a|api/openai|api/rest|cli/load|connector/a2ajoin)$') || return
	# Go would also compile the packages that have no tests.
	packages=$(scripts/go.sh list -tags unit -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' $serverless $packages) || return
	roomy go_test -short -tags unit -p 4 $packages
}

# Runs the Go tests that call testtier.Setup.
# shellcheck disable=SC2046,SC2086 # lists
production_setups() {
	files=$(git grep --untracked -lF 'testtier.Setup(' -- '*_test.go')
	tests=$(awk -F '[ (]' '/^func / { name = $2 } /testtier\.Setup\(/ { print name }' $files | paste -sd '|' -)
	stage "production setups" go_test -count=1 -p 2 -parallel 3 -run "^($tests)\$" $(dirname $files | sort -u | sed 's|^|./|')
}

installed_packages() {
	export AETHER_TEST_INFRA=1
	stage "TypeScript package" scripts/web.sh package
	stage "Python package" scripts/python.sh test tests/test_install.py
	stage "Python frameworks" scripts/python.sh test tests/frameworks
	stage "Python lowest versions" scripts/python.sh test-lowest tests/test_langgraph.py tests/test_pydantic_ai.py tests/stories/test_tool_replies.py tests/stories/test_mcp.py
	stage "Python lowest OpenAI agents" scripts/python.sh test-lowest-openai
}

# measure NAME PACKAGE TESTS is a stage of the bounds tier. It prints each measurement.
measure() {
	stage "$1" go_test -count=1 -v -parallel 2 -run "$3" "$2"
}

start=$(date +%s) stages=.

# shellcheck disable=SC2046,SC2086 # lists
case "${1:-all}" in
short)
	prefer_memory
	stage packages short_tests
	;;
all)
	prefer_memory
	build_gateway
	stage compile roomy compile
	# Nothing runs beside the slow suites: on a slow machine, their brokers would miss timeouts.
	slow_suites
	beside computing_suites sdk_suites
	;;
long)
	export AETHER_TEST_LONG=1
	stages=${2:-.}
	build_gateway -race
	stage packages go_test -race -count=1 -p 2 -parallel 4 -timeout 1h $(slow -v '/(test/|scripts$|docs$)') $(sized)
	# The gateway has the race detector; the clients of these tests need none.
	stage e2e go_test -count=1 -parallel 4 -timeout 1h ./test/e2e
	stage suites go_test -race -count=1 -p 2 -parallel 4 -timeout 1h -skip '^TestMoveSurvivesKills$' $(slow /test/ | grep -vE '/test/(e2e|packages|sim)')
	stage TypeScript scripts/web.sh
	stage Python scripts/python.sh test
	stage "Python lowest versions" scripts/python.sh test-lowest $adapters
	stage "Python lowest OpenAI agents" scripts/python.sh test-lowest-openai
	stage benchmark bench_test -race -count=1
	stage release go_test -count=1 -p 1 -timeout 1h ./test/packages ./scripts
	build_gateway # the race detector would multiply its memory
	stage move go_test -count=1 -v -timeout 1h -run '^TestMoveSurvivesKills$' ./test/compat
	;;
bounds)
	export AETHER_TEST_BOUNDS=1
	stages=${2:-.}
	build_gateway
	measure broker ./test/e2e '^(TestBrokerOutages|TestLeaderKilled)$'
	measure upgrade ./test/compat '^TestTwoReleasesSideBySide$'
	measure "live delivery" ./test/e2e '^TestServeFaults$/^held_confirms$'
	measure "slow reader" ./test/e2e '^TestOneSlowReader$'
	measure driver ./internal/streams/rabbitmq '^(TestBlackHole|TestCutConnections|TestFullConnection)$'
	measure revocation ./internal/gateway '^TestRevocationThroughPostgres$'
	measure "token renewal" ./test/conformance '^TestConformance$/^cluster$/^tokenRenewal$'
	measure "stopped tree" ./test/conformance '^TestConformance$/^cluster$/^stopCancelsTheTree$'
	measure tracker ./internal/router/delivery/tracker '^TestLeaveIsIndexed$'
	;;
setups)
	export AETHER_TEST_SETUPS=1
	build_gateway
	# Both halves use the Python environment, and must not create it at the same time.
	scripts/python.sh install >/dev/null
	beside production_setups installed_packages
	;;
infra)
	export AETHER_TEST_INFRA=1
	shift
	build_gateway
	stage infra go_test -count=1 -p 1 -parallel 2 -timeout 1h "$@" ./test/infra/... ./test/protocols/...
	;;
*)
	scripts/go.sh test -race -p 2 -timeout 20m "$@"
	exit
	;;
esac

[ -s "$temp/stages" ] || { echo "no stage matches $stages" >&2; exit 1; }
echo "==> stages"
cat "$temp/stages"
printf '%5d s  in all\n' $(($(date +%s) - start))
! grep -q FAILED "$temp/stages"
