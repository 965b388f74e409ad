package outcome

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
)

func FuzzOutcome(f *testing.F) {
	f.Add([]byte{})
	f.Add(appendOutcome(true, tracker.Outcome{State: tracker.Nacked, Reason: "full", Acked: 1, Eligible: 3}))
	f.Add(appendOutcome(false, tracker.Outcome{}))
	f.Fuzz(func(t *testing.T, b []byte) {
		known, o, ok := readOutcome(b)
		if !ok {
			return
		}
		if k, again, ok := readOutcome(appendOutcome(known, o)); !ok || k != known || again != o {
			t.Errorf("%v: %v %+v, then %v %+v, %v", b, known, o, k, again, ok)
		}
	})
}

func FuzzReports(f *testing.F) {
	table := New(Options{Now: time.Now})
	q := appendText(nil, "gateway")
	q = appendReport(q, Key{1, 2}, report{eligible: 3, acked: 1, state: stateNacked, reason: "no"})
	f.Add(q)
	f.Add([]byte{})
	f.Fuzz(func(_ *testing.T, b []byte) { table.serveReports(context.Background(), b) })
}

// Gateways of different versions exchange these payloads.
func TestPayloadsKeepTheirFormat(t *testing.T) {
	t.Parallel()
	for want, got := range map[string][]byte{
		"\x01\xac\x02\x02\x03\x01\x02no": appendReport(nil, Key{1, 300}, report{eligible: 3, acked: 1, state: stateNacked, reason: "no"}),
		"\x01\x02\x01\x03\x04full":       appendOutcome(true, tracker.Outcome{State: tracker.Nacked, Reason: "full", Acked: 1, Eligible: 3}),
	} {
		if string(got) != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
