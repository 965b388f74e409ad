package scripts

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// runChecks runs .ci/run with fake commands. cases are the branches of a shell's case statement on the target of make.
// It returns the whole output and its last 60 lines.
func runChecks(t *testing.T, argument, cases string) (whole, end string, err error) {
	t.Helper()
	testservices.Need(t, "bash", "awk")
	dir := sandbox(t, map[string]string{
		"bin/go": "", "bin/node": "", "bin/npm": "", "scripts/deps.sh": "", "scripts/npm.sh": "", "scripts/python.sh": "",
		"bin/nice": `shift 2; exec "$@"`,
		"bin/make": `failed() { echo '==> failed, each with the command that repeats it'; printf '%s\n    repeat it\n' "$@"; echo 'make: *** Error 1' >&2; exit 2; }
			echo "made $1."; seq 70; case $1 in ` + cases + ` esac`,
	}, ".ci/run")
	whole, err = runIn(dir, ".ci/run "+argument)
	lines := slices.Collect(strings.Lines(whole))
	return whole, strings.Join(lines[max(0, len(lines)-60):], ""), err
}

func TestFailedTestHidesNoOtherVerdict(t *testing.T) {
	t.Parallel()
	for _, list := range []string{"", "quick"} {
		_, end, err := runChecks(t, list, `test) failed './a TestA: got 1';;
			test-all | test-essentials) failed 'tests/test_b.py::test_b: assert 2' 'c.test.ts: sends: got 3';;
			lint-go) echo 'd.go:4:1: unused' >&2; seq 70; exit 2;;`)
		for _, want := range []string{"TestA: got 1", "test_b: assert 2", "sends: got 3", "Go lint: d.go:4:1: unused", "passed: .*TypeScript lint, Python lint"} {
			if err == nil || !regexp.MustCompile(want).MatchString(end) {
				t.Errorf(".ci/run %s ended with %v; want a failure with %q:\n%s", list, err, want, end)
			}
		}
	}
}

func TestLastLinesNameEveryFailedTest(t *testing.T) {
	t.Parallel()
	_, end, _ := runChecks(t, "", `test-setups) failed $(seq 151 | sed 's/.*/Test&:wrong/');;`)
	for i := 1; i <= 151; i++ {
		if !strings.Contains(end, fmt.Sprintf("Test%d:wrong", i)) {
			t.Fatalf("the last lines lack test %d:\n%s", i, end)
		}
	}
}

func TestListsOfChecks(t *testing.T) {
	t.Parallel()
	const common = "format-check build tidy-check generate-check test console-check lint-ts python-check darwin-check linter lint-go "
	for list, targets := range map[string]string{"": common + "compose-check test-all test-setups", "quick": common + "test-essentials"} {
		whole, end, err := runChecks(t, list, "")
		var made []string
		for _, match := range regexp.MustCompile(`made (\S+)\.`).FindAllStringSubmatch(whole, -1) {
			made = append(made, match[1])
		}
		slices.Sort(made)
		if err != nil || !slices.Equal(made, slices.Sorted(strings.FieldsSeq(targets))) {
			t.Errorf(".ci/run %s made %q and ended with %v, want %s:\n%s", list, made, err, targets, end)
		}
	}
}

func TestFailedBuildEndsTheChecks(t *testing.T) {
	t.Parallel()
	whole, end, err := runChecks(t, "", `build) echo 'a.go:1:2: undefined: x'; exit 2;;`)
	if err == nil || strings.Contains(whole, "made test") || !strings.Contains(end, "build: a.go:1:2: undefined: x") {
		t.Errorf(".ci/run ended with %v:\n%s", err, end)
	}
}
