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
	plan.target = "test-all"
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
	out, err := runTier(t, tier{leftOut: "Left out: much.", phases: []phase{inOrder(goTest{}.stage("sample", "./broken", "./good", "./red"))}}, ".")
	if !errors.Is(err, errTestsFailed) {
		t.Fatalf("the run ended with %v:\n%s", err, out)
	}
	before, last, _ := strings.Cut(out, "==> failed, each with the command that repeats it\n")
	complaints := []string{"missingFunction", "first complaint", "second complaint"}
	for _, want := range append([]string{"Left out: much."}, complaints...) {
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
		phases:       []phase{inOrder(shell("Python", "echo chatter"), shell("Python lowest", "echo the reason; exit 3"), shell("Go", "true"))},
	}
	for only, want := range map[string][]string{
		"Python":    {"build: passed", "Python: passed"},
		"^Py":       {"build: passed", "Python: passed", "Python lowest: FAILED", "the reason", "make test-all 'ONLY=Python lowest'"},
		"lowest|Go": {"build: passed", "Python lowest: FAILED", "Go: passed", "the reason", "make test-all 'ONLY=Python lowest'"},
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
	out, err := runTier(t, tier{preparations: []stage{shell("build", "exit 1")}, phases: []phase{inOrder(shell("suite", "true"))}}, ".")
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
	must(t, r.run(tier{phases: []phase{inOrder(silent.with("OUT=" + out.Name()))}}, "."))
}

// CI leaves out the stage "packages" of the quick tier, and relies on this.
func TestTheFullTierRunsEveryGoTest(t *testing.T) {
	t.Parallel()
	root, err := filepath.Abs("../../..")
	must(t, err)
	c, err := readCheckout(root)
	must(t, err)
	var whole, withUnitTag []string
	for _, s := range slices.Concat(slices.Concat(fullTier(c).phases...)...) {
		switch {
		case s.packages == 0 || slices.Contains(s.command, "-run"):
		case slices.Contains(s.command, "unit"):
			withUnitTag = append(withUnitTag, s.command...)
		default:
			whole = append(whole, s.command...)
		}
	}
	if len(c.goTests) < 100 {
		t.Errorf("found only %d packages with tests", len(c.goTests))
	}
	for dir := range c.goTests {
		hasGatewayTests := len(c.mentioning(packages{dir}, withoutUnitTag)) > 0
		if !slices.Contains(whole, dir) && (hasGatewayTests || !slices.Contains(withUnitTag, dir)) {
			t.Errorf("no stage runs all tests of %s", dir)
		}
	}
}

func TestTestsAreSelectedByTheirSource(t *testing.T) {
	t.Parallel()
	c := &checkout{goTests: map[string][]string{
		"./a": {"func TestShort(t *testing.T) { t.Log() }\n\nfunc TestSetup(t *testing.T) {\n\tif true {\n\t}\n\tmark()\n}\n\nfunc TestOther(t *testing.T) {\n}\n"},
		"./b": {"func TestElsewhere(t *testing.T) {\n}\n"},
	}}
	dirs, pattern := c.selectTests("mark", "mark")
	if !slices.Equal(dirs, packages{"./a"}) || pattern != "^(TestSetup)$" {
		t.Errorf("selected %s in %q", pattern, dirs)
	}
}
