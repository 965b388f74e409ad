package router

import (
	"testing"
	"testing/synctest"
)

func TestFirstSendersOfOldBacklogsShareAConnection(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w, log, texts := sparseBacklog(t)
		for range 3 {
			if sender, err := w.r.inspector.FirstSender(t.Context(), parsed(t, absent)); sender != "ag::w::i::a" || err != nil {
				t.Errorf("the sender is %q, %v", sender, err)
			}
		}
		log.wants(t, 0, 1, 3)
		if list, _, whole, err := w.r.inspector.Peek(t.Context(), parsed(t, absent), -1, 10); len(list) != len(texts) || !whole || err != nil {
			t.Errorf("a scan beyond the picked entry finds %d messages: %t, %v", len(list), whole, err)
		}
	})
}
