package main

import (
	"regexp"
	"slices"
	"testing"
)

func TestEachFailedGoTestHasItsFirstError(t *testing.T) {
	enterSampleModule(t, map[string]string{
		"broken": `func TestTypo(t *testing.T) { missingFunction() }`,
		"red": `func TestLogs(t *testing.T) {
			t.Log("noise")
			t.Error("got:\nfirst")
			t.Error("second")
		}
		func TestRows(t *testing.T) { for i := range 5 { t.Run("row", func(t *testing.T) { t.Error("row", i) }) } }
		func TestCrash(t *testing.T) { panic("boom") }`,
	})
	for _, flags := range []string{"", "-v"} {
		out, _ := runTier(t, tier{stages: []stage{goTest{flags: flags}.stage("sample", "./broken", "./red")}}, ".")
		for _, want := range []string{
			`broken: \S+ undefined: missingFunction$`, `red TestLogs: a_test.go:5: got: first$`, `red TestRows: \S+ row 0$`, `red TestCrash: panic: boom`,
		} {
			if !regexp.MustCompile(`(?m)^\./` + want).MatchString(out) {
				t.Errorf("with the flags %q, no line matches %s:\n%s", flags, want, out)
			}
		}
	}
}

func TestFirstErrorsOfTimeoutsAndOtherLanguages(t *testing.T) {
	t.Parallel()
	const timeout = "panic: test timed out after 20m0s\n\trunning tests:\n\t\tTestHangs (19m58s)\n\nFAIL\t" + module + "/a\t1200.1s\n"
	const python = `____ ERROR collecting tests/test_f.py ____
E   ModuleNotFoundError: No module named 'x'
FAILED tests/test_a.py::test_b[x - y] - assert 1 == 2
ERROR tests/test_f.py
`
	const node = `✖ failing tests:

test at ../../tmp/console-test-1/list.test.mjs:3:1
✖ sorts (by name) (2.5ms)
  AssertionError: Expected values to be strictly equal:

  1 !== 2
      at TestContext.<anonymous> (list.test.mjs:3:9)

test at web/sdk/dist/test/send.test.js:3:1
✖ sends
  'test timed out after 5ms'
`
	var got []string
	for _, f := range slices.Concat(readGoTest(timeout, nil).failures, readPytest(python, "test").failures, readNodeTest(node).failures) {
		got = append(got, f.name+": "+oneLine(f.firstError))
	}
	want := []string{
		"./a TestHangs: panic: test timed out after 20m0s",
		"tests/test_a.py::test_b[x - y]: assert 1 == 2",
		"tests/test_f.py: ModuleNotFoundError: No module named 'x'",
		"list.test.mjs: sorts (by name): AssertionError: Expected values to be strictly equal: 1 !== 2",
		"send.test.ts: sends: 'test timed out after 5ms'",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
