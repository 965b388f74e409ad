package streams_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

// paced returns a connected writer with the default pace.
func paced(t *testing.T) *fixture {
	t.Helper()
	return setup(t, func(o *streams.WriterOptions[send]) { o.PaceEnvelopes = 0 }).connected()
}

// wantSends checks the number of entries once the writer has nothing more to do.
func (f *fixture) wantSends(n int) {
	f.t.Helper()
	synctest.Wait()
	if got := len(f.recorder.all()); got != n {
		f.t.Fatalf("%d entries were sent, want %d", got, n)
	}
}

func TestSenderThatAwaitsEachReceiptIsNotPaced(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := paced(t)
		for i := range 5 {
			f.append("a")
			f.wantSends(i + 1)
			f.checkOutcomes("a stored")
		}
	})
}

func TestEntryGathersUntilTheLastIsConfirmedOrThePaceEnds(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := paced(t)
		f.m.HoldConfirms(true)
		f.append("a1")
		f.wantSends(1)
		f.append("reply") // it follows a single envelope at once
		f.wantSends(2)
		f.append("a2")
		f.wantSends(2)
		f.clock.Advance(2 * time.Millisecond)
		f.wantSends(3)
		f.append("a3", "b3")
		f.wantSends(3)
		f.m.HoldConfirms(false)
		f.wantSends(4)
		f.checkLog("0:a1", "0:reply", "0:a2", "0:a3 1:b3")
	})
}

func TestPaceGrowsWithTheSizeOfTheLastEntry(t *testing.T) {
	t.Parallel()
	for envelopes, wait := range map[int]time.Duration{2: 100 * time.Microsecond, 11: time.Millisecond, 20: 2 * time.Millisecond, 500: 2 * time.Millisecond} {
		synctest.Test(t, func(t *testing.T) {
			f := paced(t)
			f.m.HoldConfirms(true)
			f.append("a")
			f.wantSends(1)
			f.append("reply") // two unconfirmed entries make the next one gather
			f.wantSends(2)
			f.append(slices.Repeat([]string{"b"}, envelopes)...)
			f.m.HoldConfirms(false)
			f.wantSends(3)
			f.append("c")
			f.clock.Advance(wait - 1)
			f.wantSends(3)
			f.clock.Advance(1)
			f.wantSends(4)
		})
	}
}

func TestSendersThatAwaitTheirReceiptsAreNotPacedOnceAllHaveSent(t *testing.T) {
	t.Parallel()
	for _, senders := range []int{2, 4, 32, 128} {
		synctest.Test(t, func(t *testing.T) {
			f := paced(t)
			f.m.HoldConfirms(true)
			f.append("a")
			f.wantSends(1)
			f.append("reply")
			f.wantSends(2)
			f.append(slices.Repeat([]string{"b"}, senders)...)
			f.m.HoldConfirms(false)
			for entries := 3; entries < 6; entries++ { // the clock stands still
				f.wantSends(entries)
				f.append(slices.Repeat([]string{"b"}, senders-1)...)
				f.wantSends(entries)
				f.append("last")
			}
			f.wantSends(6)
		})
	}
}

func TestEntryAsLargeAsTheLastWaitsForItsConfirm(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := paced(t)
		f.m.HoldConfirms(true)
		f.append("a")
		f.wantSends(1)
		f.append("reply")
		f.wantSends(2)
		f.append("a", "b")
		f.clock.Advance(2 * time.Millisecond)
		f.wantSends(3)
		f.append("a", "b", "c")
		f.wantSends(3)
		f.m.HoldConfirms(false)
		f.wantSends(4)
	})
}
