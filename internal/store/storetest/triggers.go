package storetest

import "testing"

var triggerTests = []test{{"TriggerRecordIsReplacedOnlyIfUnchanged", triggerRecordIsReplacedOnlyIfUnchanged}}

func triggerRecordIsReplacedOnlyIfUnchanged(t *testing.T, b *fixture) {
	for _, step := range []struct{ id, from, to, want string }{
		{"a", "", "1", "1"}, {"a", "", "2", "1"}, {"b", "", "2", "2"}, {"a", "1", "3", "3"}, {"a", "1", "3", "3"}, {"a", "1", "4", "3"},
	} {
		replaced, err := b.s.ReplaceTriggerRecord(t.Context(), step.id, step.from, step.to)
		if err != nil || replaced != (step.to == step.want) {
			t.Errorf("%v: replaced is %v, %v", step, replaced, err)
		}
		if got, err := b.s.TriggerRecord(t.Context(), step.id); err != nil || got != step.want {
			t.Errorf("%v: the record is %q, %v", step, got, err)
		}
	}
}
