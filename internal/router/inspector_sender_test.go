package router

import "testing"

func TestFirstSenderOfAnOldBacklogCostsOnePick(t *testing.T) {
	t.Parallel()
	w, log, texts := sparseBacklog(t)
	if sender, err := w.r.inspector.FirstSender(t.Context(), parsed(t, absent)); sender != "ag::w::i::a" || err != nil {
		t.Errorf("the sender is %q, %v", sender, err)
	}
	if consumers, picked := log.consumers.Load(), log.picked.Load(); consumers != 0 || picked != 1 {
		t.Errorf("%d consumers and %d picked entries", consumers, picked)
	}
	if list, _, whole, err := w.r.inspector.Peek(t.Context(), parsed(t, absent), -1, 10); len(list) != len(texts) || !whole || err != nil {
		t.Errorf("a scan beyond the picked entry finds %d messages: %t, %v", len(list), whole, err)
	}
}
