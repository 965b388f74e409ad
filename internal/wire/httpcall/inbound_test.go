package httpcall

import (
	"io"
	"testing"
)

func TestWindowsShareOneBudget(t *testing.T) {
	t.Parallel()
	var b budget
	var bodies []*inbound
	inFlight := 0
	for range 20 {
		credit := initialWindow
		in := newInbound(&b, func(n int) { credit += n })
		buf := make([]byte, maxWindow)
		for range 10 {
			in.put(make([]byte, credit), nil)
			credit = 0
			in.Read(buf)
		}
		if credit < initialWindow || credit > maxWindow || len(bodies) == 0 && credit != maxWindow || len(bodies) < 5 && credit < commonWindow {
			t.Errorf("body %d has a window of %d", len(bodies), credit)
		}
		bodies, inFlight = append(bodies, in), inFlight+credit
	}
	if inFlight > maxGrowth+len(bodies)*initialWindow {
		t.Errorf("the windows add up to %d", inFlight)
	}
	for _, in := range bodies {
		in.put([]byte("unread"), nil)
		in.end(io.EOF)
	}
	if b.growth.Load() != 0 || b.buffered.Load() != 0 {
		t.Errorf("ended bodies hold %d bytes of growth and %d buffered bytes", b.growth.Load(), b.buffered.Load())
	}
}

func TestOnlyASenderThatIgnoresItsWindowOverflows(t *testing.T) {
	t.Parallel()
	var b budget
	flood, polite := newInbound(&b, nil), newInbound(&b, nil)
	chunk, accepted := make([]byte, 1<<20), 0
	for accepted <= maxBuffered && flood.put(chunk, nil) {
		accepted += len(chunk)
	}
	if accepted != maxBuffered || !polite.put(chunk[:initialWindow], nil) {
		t.Errorf("the flood stopped after %d bytes, or it stopped another body", accepted)
	}
}
