package session

import (
	"testing"
	"time"
)

type slowDownlink struct {
	Downlink
	written int64
}

func (d *slowDownlink) Written() int64 { return d.written }

func TestBrowserThatReadsSlowlyHasNotStalled(t *testing.T) {
	t.Parallel()
	link, began := &slowDownlink{}, time.Unix(1, 0)
	s := &Session{downlink: link}
	s.writingSince.Store(began.UnixMilli())
	for i, step := range []struct {
		written int64
		want    time.Duration
	}{{0, 0}, {0, time.Minute}, {100, 0}, {200, 0}, {200, time.Minute}} {
		link.written = step.written
		got := s.stalledFor(began.Add(time.Duration(i) * time.Minute))
		if got != step.want {
			t.Errorf("minute %d: stalled for %v, want %v", i, got, step.want)
		}
	}
}
