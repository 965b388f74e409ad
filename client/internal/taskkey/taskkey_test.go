package taskkey_test

import (
	"testing"

	"github.com/aether-gateway/gateway/client/internal/taskkey"
)

func nameOf(r *taskkey.Run, content string) string {
	name, _ := r.Number(content)
	return name
}

func TestEqualTasksAreNumberedAndAFailedOneKeepsItsNumber(t *testing.T) {
	run := taskkey.BeginAutomatic(t.Context(), taskkey.Name("m"), 5)
	_, undoFirst := run.Number("a")
	_, undoSecond := run.Number("a")
	undoSecond()
	undoFirst()
	got := [...]string{nameOf(run, "a"), nameOf(run, "b"), nameOf(run, "a"), nameOf(run, "a"), nameOf(taskkey.BeginAgain(run, taskkey.Name("m")), "a")}
	if got != [...]string{"m 5 a 1", "m 5 b 1", "m 5 a 2", "m 5 a 3", "m 5 a 1"} {
		t.Errorf("the names are %q", got)
	}
}

func TestOnlyARunningHandlerOfAMessageNumbersItsTasks(t *testing.T) {
	ended, plain := taskkey.BeginAutomatic(t.Context(), taskkey.Name("m"), 5), taskkey.Begin(t.Context(), taskkey.Name("m"))
	ended.End()
	for what, run := range map[string]*taskkey.Run{
		"no run": taskkey.Of(t.Context()), "an ended run": ended, "a broadcast": plain, "its repeat": taskkey.BeginAgain(plain, taskkey.Name("m")),
	} {
		if name := nameOf(run, "a"); name != "" {
			t.Errorf("%s gives the name %q", what, name)
		}
	}
}

func TestOnlyAFurtherTryOfAStepMayReuseTheKeyOfItsCall(t *testing.T) {
	call := taskkey.Begin(t.Context(), taskkey.Name("call"))
	binds := func(step, content string) bool {
		run := taskkey.BeginStep(call, taskkey.Name(step))
		_, ok := run.Bind("bill call", content)
		return ok && run.IsIn("bill call")
	}
	if first, retry, other := binds("one", "a"), binds("one", "b"), binds("two", "c"); !first || !retry || other {
		t.Errorf("accepted: the first try %v, the second try %v, another step %v", first, retry, other)
	}
}
