package journalid

import "testing"

func TestToolStepsKeepTheirStoredNames(t *testing.T) {
	t.Parallel()
	for step, first := range map[ToolStep]string{ToolCheck: "check", ToolMark: "mark", ToolResult: "tool pay"} {
		for round, stored := range map[int]string{1: first, 12: "12 " + first} {
			if name, kind := step.Name(round, "pay"), ToolStepOf(stored); name != stored || kind != step {
				t.Errorf("%q is written as %q, and read as %q", stored, name, kind)
			}
		}
	}
	for _, name := range []string{"", "market", "checks", "tool", "a mark"} {
		if kind := ToolStepOf(name); kind != "" {
			t.Errorf("%q is read as %q", name, kind)
		}
	}
}
