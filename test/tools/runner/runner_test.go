package main

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func shell(name, script string) stage {
	return stage{name: name, command: []string{"sh", "-c", script}}
}

func runTier(t *testing.T, plan tier, only string) (string, error) {
	t.Helper()
	var out bytes.Buffer
	plan.command, plan.lanes = []string{"make", "check"}, max(plan.lanes, 1)
	err := (&runner{out: &out, logDir: t.TempDir(), progressEvery: time.Hour}).run(plan, only)
	return out.String(), err
}

// enterSampleModule makes a module with some packages the working directory.
func enterSampleModule(t *testing.T, tests map[string]string) {
	t.Helper()
	scripts, err := filepath.Abs("../../../scripts")
	must(t, err)
	t.Chdir(t.TempDir())
	must(t, os.Symlink(scripts, "scripts"))
	must(t, os.WriteFile("go.mod", []byte("module "+module+"\ngo 1.24\n"), 0o600))
	for dir, source := range tests {
		must(t, os.Mkdir(dir, 0o700))
		must(t, os.WriteFile(dir+"/a_test.go", []byte("package p\nimport \"testing\"\n"+source), 0o600))
	}
}

func TestFailedGoTestsComeLastWithCommandsThatRepeatThem(t *testing.T) {
	enterSampleModule(t, map[string]string{
		"broken": `func TestTypo(t *testing.T) { missingFunction() }`,
		"good":   `func TestGood(t *testing.T) { println("noise of a passed test") }`,
		"red": `func TestTable(t *testing.T) {
			t.Run("outer", func(t *testing.T) {
				t.Run("it's (a) $row", func(t *testing.T) { t.Error("first complaint") })
				t.Run("fine", func(t *testing.T) {})
			})
		}
		func TestTableToo(t *testing.T) { t.Error("second complaint") }`,
	})
	out, err := runTier(t, tier{stages: []stage{goTest{}.stage("sample", "./broken", "./good", "./red")}}, ".")
	if !errors.Is(err, errTestsFailed) {
		t.Fatalf("the run ended with %v:\n%s", err, out)
	}
	before, last, _ := strings.Cut(out, "==> failed, each with the command that repeats it\n")
	complaints := []string{"missingFunction", "first complaint", "second complaint"}
	for _, want := range complaints {
		if !strings.Contains(before, want) {
			t.Errorf("the output lacks %q:\n%s", want, out)
		}
	}
	if strings.Contains(out, "/good") || strings.Contains(out, "noise") {
		t.Errorf("the output shows a package that has passed:\n%s", out)
	}
	lines := strings.Split(strings.TrimSpace(last), "\n")
	if len(lines) != 2*len(complaints) {
		t.Fatalf("want three failures with a command each:\n%s", last)
	}
	for i, own := range complaints {
		command := lines[2*i+1]
		repeated, _ := exec.Command("sh", "-c", command).CombinedOutput()
		for _, complaint := range complaints {
			if bytes.Contains(repeated, []byte(complaint)) != (complaint == own) {
				t.Errorf("%s\nshould show only %q, but printed:\n%s", command, own, repeated)
			}
		}
	}
}

func TestFailedTestsOfTheOtherLanguagesAreFound(t *testing.T) {
	t.Parallel()
	const python = `=========================== short test summary info ============================
FAILED tests/test_a.py::test_b[x - y] - AssertionError: assert [1] == [2]
FAILED tests/stories/test_c.py::TestD::test_e
ERROR tests/test_f.py - ImportError: no module
1 error in 0.1s
`
	const node = `✔ passes (1ms)
✖ sends twice (2ms)

✖ failing tests:

test at web/sdk/dist/test/send.test.js:3:1
✖ sends (twice) (2ms)
  AssertionError
`
	var got []string
	for _, f := range slices.Concat(readPytest(python, "test").failures, readNodeTest(node).failures) {
		got = append(got, shellLine(f.repeat))
	}
	want := []string{
		"scripts/python.sh test 'tests/test_a.py::test_b[x - y]'",
		"scripts/python.sh test tests/stories/test_c.py::TestD::test_e",
		"scripts/python.sh test tests/test_f.py",
		"scripts/web.sh send",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if shown := readNodeTest(node).output; strings.Contains(shown, "passes") {
		t.Errorf("the output shows a test that has passed:\n%s", shown)
	}
}

func TestOnlySelectsStages(t *testing.T) {
	t.Parallel()
	plan := tier{
		preparations: []stage{shell("build", "echo chatter")},
		stages:       []stage{shell("Python", "echo chatter"), shell("Python lowest", "echo the reason; exit 3"), shell("Go", "true")},
	}
	for only, want := range map[string][]string{
		"Python":    {"build: passed", "Python: passed"},
		"^Py":       {"build: passed", "Python: passed", "Python lowest: FAILED", "the reason", "make check 'ONLY=Python lowest'"},
		"lowest|Go": {"build: passed", "Python lowest: FAILED", "Go: passed", "the reason", "make check 'ONLY=Python lowest'"},
	} {
		out, err := runTier(t, plan, only)
		for _, text := range append([]string{"chatter", "Python: passed", "Python lowest: FAILED", "Go: passed"}, want...) {
			if strings.Contains(out, text) != slices.Contains(want, text) {
				t.Errorf("ONLY=%s is wrong about %q:\n%s", only, text, out)
			}
		}
		if errors.Is(err, errTestsFailed) != slices.Contains(want, "the reason") {
			t.Errorf("ONLY=%s ended with %v", only, err)
		}
	}
	_, err := runTier(t, plan, "Rust")
	if err == nil || !strings.Contains(err.Error(), `"Python lowest"`) {
		t.Errorf("an unknown stage gave %v, want the list of stages", err)
	}
}

func TestNoStageRunsAfterAFailedPreparation(t *testing.T) {
	t.Parallel()
	out, err := runTier(t, tier{preparations: []stage{shell("build", "exit 1")}, stages: []stage{shell("suite", "true")}}, ".")
	if !errors.Is(err, errTestsFailed) || strings.Contains(out, "suite") {
		t.Errorf("the run ended with %v:\n%s", err, out)
	}
}

// The stage ends only when its progress has been reported, and fails if that takes a minute.
func TestSilentStageIsReported(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	out, err := os.Create(filepath.Join(dir, "out"))
	must(t, err)
	defer out.Close()
	silent := shell("silent", `for try in $(seq 600); do grep -q 'running: silent' "$OUT" && exit; sleep 0.1; done; exit 1`)
	r := &runner{out: out, logDir: dir, progressEvery: 10 * time.Millisecond}
	must(t, r.run(tier{command: []string{"make", "check"}, lanes: 1, stages: []stage{silent.with("OUT=" + out.Name())}}, "."))
}

// Each stage holds a directory while it runs, and fails if it finds more of them than there are lanes.
// The first two wait for each other, so they also fail if the runner uses fewer lanes.
func TestAsManyStagesRunAsThereAreLanes(t *testing.T) {
	t.Parallel()
	const script = `cd "$DIR"; touch "began-$NAME"; mkdir "runs-$NAME"
		for try in $(seq 600); do [ -e began-a ] && [ -e began-b ] && break; sleep 0.1; done
		[ -e began-a ] && [ -e began-b ] && sleep 0.1 && [ "$(ls | grep -c runs)" -le 2 ] && rmdir "runs-$NAME"`
	plan := tier{lanes: 2, env: []string{"DIR=" + t.TempDir()}}
	for _, name := range []string{"a", "b", "c", "d"} {
		plan.stages = append(plan.stages, shell(name, script).with("NAME="+name))
	}
	out, err := runTier(t, plan, ".")
	if err != nil || !strings.Contains(out, "d: passed") {
		t.Errorf("the run ended with %v:\n%s", err, out)
	}
}

func TestFailureHidesNoOtherVerdict(t *testing.T) {
	t.Parallel()
	plan := tier{
		stages:  []stage{shell("first suite", "echo got 1; exit 1"), shell("second suite", "true")},
		linters: []stage{shell("first linter", "echo d.go:4:1: unused; exit 1"), shell("second linter", "true")},
	}
	out, err := runTier(t, plan, ".")
	_, summary, _ := strings.Cut(out, "==> stages\n")
	for _, want := range []string{"second suite: passed", "second linter: passed", "got 1", "d.go:4:1: unused", "make check 'ONLY=first linter'"} {
		if !errors.Is(err, errTestsFailed) || !strings.Contains(summary, want) {
			t.Errorf("the run ended with %v, want a failure with %q:\n%s", err, want, summary)
		}
	}
}
