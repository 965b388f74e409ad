//go:build integration

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const door = `package door

var Visits int

func Opens(age int, banned bool) bool {
	Visits++
	return age >= 18 && !banned
}

func Unfinished() int {
	panic("without this statement, the function does not compile")
}
`

// houseTest checks the door in another process with its own environment, as the tests of the built gateway do.
const houseTest = `package house
import ("os"; "os/exec"; "testing"; "sample/door")
func TestDoor(t *testing.T) {
	if os.Getenv("CHILD") != "" {
		if !door.Opens(18, false) { t.Fail() }
		return
	}
	child := exec.Command(os.Args[0])
	child.Env = []string{"CHILD=1"}
	if child.Run() != nil { t.Fail() }
}
`

// testOfDoor returns a test file that fails under a condition.
func testOfDoor(failure string) string {
	return fmt.Sprintf(`package door_test
import ("testing"; "sample/door")
func TestDoor(t *testing.T) { if %s { t.Fail() } }
`, failure)
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func write(t *testing.T, root, name, text string) {
	t.Helper()
	check(t, os.MkdirAll(filepath.Join(root, filepath.Dir(name)), 0o700))
	check(t, os.WriteFile(filepath.Join(root, name), []byte(text), 0o600))
}

// sampleModule returns the root of a repository whose one commit has package door.
func sampleModule(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	write(t, root, "go.mod", "module sample\ngo 1.24\n")
	write(t, root, "door/door.go", door)
	commit := exec.Command("sh", "-c", "git init -q && git add . && git -c user.name=test -c user.email=test@example.com commit -qm door")
	commit.Dir, commit.Env = root, []string{"PATH=" + os.Getenv("PATH")}
	check(t, commit.Run())
	return root
}

func TestListsExactlyTheFaultsThatNoTestCatches(t *testing.T) {
	t.Parallel()
	root := sampleModule(t)
	write(t, root, "door/door_test.go", testOfDoor("door.Opens(17, false) || !door.Opens(30, false)"))
	write(t, root, "house/house_test.go", houseTest)
	var out strings.Builder
	check(t, run(t.Context(), root, options{paths: []string{"door"}, count: 25, then: "./house"}, &out))
	for _, want := range []string{
		"planting 7 of 7 possible faults",
		"caught    door/door.go:7: `age >= 18` is always true (door TestDoor)\n",
		"caught    door/door.go:7: `age >= 18` uses > (house TestDoor)\n",
		"\n\nSURVIVED  door/door.go:6: `Visits++` is skipped\n" +
			"SURVIVED  door/door.go:7: `!banned` is always true (no test reaches this case)\n" +
			"6 planted, 4 caught, 2 survived, 0 uncertain\n",
	} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the output lacks %q:\n%s", want, &out)
		}
	}
}

func TestGuardedCodeMustBeCaughtByItsUnitTests(t *testing.T) {
	t.Parallel()
	root := sampleModule(t)
	write(t, root, "door/door_test.go", testOfDoor("door.Opens(17, false)"))
	wholeGateway := strings.Replace(testOfDoor("!door.Opens(18, false)"), "TestDoor", "TestWhole", 1)
	write(t, root, "door/gateway_test.go", "//go:build integration\n\n"+wholeGateway)
	for guarded, want := range map[bool]string{
		false: "caught    door/door.go:7: `age >= 18` uses > (door TestWhole)\n",
		true:  "SURVIVED  door/door.go:7: `age >= 18` uses > (no test reaches this case)\n",
	} {
		var out strings.Builder
		check(t, run(t.Context(), root, options{paths: []string{"door/door.go:7"}, count: 25, guarded: guarded}, &out))
		if !strings.Contains(out.String(), want) || !strings.Contains(out.String(), "is always true (door TestDoor)\n") {
			t.Errorf("guarded is %t, and the output lacks %q or the unit test's catch:\n%s", guarded, want, &out)
		}
	}
}

func TestTheConformanceSuiteRunsAgainstAFaultInTheTables(t *testing.T) {
	t.Parallel()
	root := sampleModule(t)
	write(t, root, "internal/store/tables/tables.go", "package tables\nfunc Stored(rows int) bool { return rows == 1 }\n")
	write(t, root, "internal/store/tables/tables_test.go", "package tables\n")
	write(t, root, "internal/store/sqlite/store_test.go", `package sqlite
import ("testing"; "sample/internal/store/tables")
func TestConformance(t *testing.T) { if tables.Stored(0) { t.Fail() } }
`)
	var out strings.Builder
	check(t, run(t.Context(), root, options{paths: []string{"internal/store/tables"}, count: 25}, &out))
	if want := "`rows == 1` is always true (internal/store/sqlite TestConformance)"; !strings.Contains(out.String(), want) {
		t.Errorf("the output lacks %q:\n%s", want, &out)
	}
}

func TestErrorsNameTheirCause(t *testing.T) {
	t.Parallel()
	root := sampleModule(t)
	write(t, root, "door/door_test.go", testOfDoor("door.Opens(30, false)"))
	write(t, root, "broken/broken.go", "package broken\nfunc f() { missing() }\n")
	for want, o := range map[string]options{
		"fail without a fault":      {count: 1, paths: []string{"door/door.go:6"}},
		"undefined: missing":        {count: 1, paths: []string{"broken"}},
		"no condition or statement": {count: 1, paths: []string{"door/door.go:1"}},
		"not a line number":         {count: 1, paths: []string{"door/door.go:x"}},
		"doo has no Go code":        {count: 1, paths: []string{"doo"}},
		"no-such-commit":            {count: 1, since: "no-such-commit"},
		"select the code":           {count: 1},
		"at least 1":                {since: "HEAD"},
	} {
		var out strings.Builder
		err := run(t.Context(), root, o, &out)
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(out.String(), "caught") {
			t.Errorf("%+v: %v, want %q and no verdict:\n%s", o, err, want, &out)
		}
	}
}

func TestSampleComesFromTheSelectedLines(t *testing.T) {
	t.Parallel()
	m := &module{root: sampleModule(t), scratch: t.TempDir()}
	check(t, m.writeOverlay(nil))
	const oneFault = "package door\nfunc init() { println() }\n"
	write(t, m.root, "door/door.go", strings.Replace(door, "Visits++", "Visits--", 1))
	write(t, m.root, "door/new.go", oneFault)
	write(t, m.root, "door/new_test.go", oneFault)
	write(t, m.root, "door/doortest/support.go", oneFault)
	write(t, m.root, "door/generated.go", "// Code generated by a tool. DO NOT EDIT.\n\n"+oneFault)
	sample := func(o options) (places []string) {
		faults, err := m.candidates(t.Context(), o)
		check(t, err)
		for _, f := range faults {
			places = append(places, fmt.Sprint(f.file.path, ":", f.line))
		}
		return places
	}
	for want, o := range map[string]options{
		"door/door.go:6 door/new.go:2": {since: "HEAD"},
		"door/door.go:6":               {since: "HEAD", paths: []string{"./door/door.go"}},
		"door/door.go:11":              {paths: []string{"door/door.go:11"}},
	} {
		got := sample(o)
		slices.Sort(got)
		if strings.Join(got, " ") != want {
			t.Errorf("%+v selects %v, want %s", o, got, want)
		}
	}
	first, again, other := sample(options{seed: 1}), sample(options{seed: 1}), sample(options{seed: 2})
	if !slices.Equal(first, again) || slices.Equal(first, other) {
		t.Errorf("seed 1 gives %v and %v, and seed 2 gives %v", first, again, other)
	}
}
