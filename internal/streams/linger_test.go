package streams

import (
	"testing"
	"time"
)

// Only an entry with an item that Lingers selects waits after a pause.
func TestLingers(t *testing.T) {
	t.Parallel()
	odd := func(i *int) bool { return *i%2 == 1 }
	for _, c := range []struct {
		name    string
		linger  time.Duration
		lingers func(*int) bool
		items   [][]int
		want    bool
	}{
		{"none", 0, nil, [][]int{{1}}, false},
		{"selected items without Linger", 0, odd, [][]int{{1}}, false},
		{"all", time.Microsecond, nil, [][]int{{2}}, true},
		{"nothing pending", time.Microsecond, odd, nil, false},
		{"no selected item", time.Microsecond, odd, [][]int{{2, 4}, {6}}, false},
		{"one selected item", time.Microsecond, odd, [][]int{{2, 4}, {6, 7}}, true},
	} {
		w := &Writer[int]{o: WriterOptions[int]{Linger: c.linger, Lingers: c.lingers}}
		for _, items := range c.items {
			w.pending = append(w.pending, &batch[int]{items: items})
		}
		if got := w.lingers(); got != c.want {
			t.Errorf("%s: %v", c.name, got)
		}
	}
}

func TestOnlyAnEntryAfterAPauseLingers(t *testing.T) {
	t.Parallel()
	pace, began := pacer{maxDelay: 2 * time.Millisecond}, time.Now()
	if !pace.paused(began) {
		t.Error("the first entry does not follow a pause")
	}
	pace.sent(began, 1)
	if pace.paused(began.Add(3*time.Millisecond)) || !pace.paused(began.Add(4*time.Millisecond)) {
		t.Error("a pause does not begin after two paces")
	}
}
