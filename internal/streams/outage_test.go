package streams_test

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// An entry times out as a whole and stays for a resend. Items that follow its items fail too, and
// others do not. A late confirm is reported. Delivery rule P4.
func TestEntryTimesOutAsAWhole(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		for _, withKey := range []bool{true, false} {
			f := setupUnavailable(t, func(o *streams.WriterOptions[send]) {
				o.MaxUnconfirmed = 2
				if !withKey {
					o.FollowsKey = nil
				}
			})
			f.m.HoldConfirms(true)
			f.appendWhole("a1", "b1", "a2")
			f.clock.Advance(timeout / 2)
			f.appendWhole("c1", "b2", "d1")
			f.append("d2", "a3", "c2", "b3", "e1")
			f.m.Refuse(false)
			f.awaitConnection()
			f.clock.AdvanceUntil(t, 2*time.Millisecond, "two entries", func() bool { return len(f.recorder.all()) == 2 })
			if got := f.outcomes(); len(got) > 0 {
				t.Fatalf("%q was reported after half the timeout", got)
			}
			f.clock.Advance(timeout / 2)
			f.checkOutcomes("a1 b1 a2 b2 unknown, a3 b3 not stored")

			f.reconnect()
			f.m.HoldConfirms(false)
			f.flush()
			f.checkOutcomes("a1 b1 a2 c1 b2 d1 d2 c2 e1 stored")
			f.checkLog("0:a1 1:b1 2:a2", "0:c1 1:b2 2:d1", "0:d2 1:c2 2:e1")
		}
	})
}

// Without Follows, no other item fails. Delivery rule P4.
func TestOnlyFollowersFailWithAnEntry(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setup(t, func(o *streams.WriterOptions[send]) {
			o.MaxUnconfirmed, o.Follows, o.FollowsKey = 1, nil, nil
		}).connected()
		f.m.HoldConfirms(true)
		f.entry(1, "a1")
		f.clock.Advance(timeout / 2)
		f.append("a2")
		f.clock.Advance(timeout / 2)
		f.checkOutcomes("a1 unknown")
		f.m.HoldConfirms(false)
		f.awaitReconnect()
		f.flush()
		f.checkOutcomes("a1 a2 stored")
	})
}

// An item that is appended after a failure was reported is a retry, and does not fail with it.
func TestWriterLateSendsAfterTimeout(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setup(t, nil).connected()
		f.m.HoldConfirms(true)
		f.entry(1, "a1")
		f.m.Refuse(true)
		f.clock.Advance(timeout)
		f.checkOutcomes("a1 unknown")
		testwait.Eventually(t, "the loss of the connection", func() bool { return !f.Connected() })
		f.append("a2")
		f.clock.Advance(timeout / 2)
		f.m.Refuse(false)
		f.m.HoldConfirms(false)
		f.awaitConnection()
		f.flush()
		f.checkOutcomes("a1 a2 stored")
		f.checkLog("0:a1", "0:a2")
	})
}

// Pending items time out. After a longer outage, Append fails at once.
func TestWriterUnreachable(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupUnavailable(t, nil)
		f.appendWhole("a1", "b1", "e1")
		f.clock.Advance(timeout / 2)
		f.append("b2", "c1")
		f.clock.Advance(timeout/2 - time.Second)
		if got := f.outcomes(); len(got) > 0 {
			t.Fatalf("%q was reported too early", got)
		}
		f.clock.AdvanceUntil(t, time.Second, "the outcomes", func() bool { return len(f.outcomes()) > 0 })
		f.checkOutcomes("a1 b1 e1 b2 not stored")
		f.clock.Advance(time.Second)
		checkError(t, "appending", f.Append([]byte("x"), "x"), streams.ErrUnavailable)
		if f.Err() != nil {
			t.Errorf("an outage ended the writer: %v", f.Err())
		}
		f.m.Refuse(false)
		f.awaitConnection()
		f.flush()
		f.append("d1")
		f.flush()
		f.checkOutcomes("c1 d1 stored")
	})
}

// The broker accepts an entry and never confirms it.
func TestWriterFindsDeadConnection(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setup(t, nil).connected()
		f.m.Stall(true)
		f.entry(1, "a1")
		f.clock.Advance(timeout - time.Second)
		if !f.Connected() {
			t.Error("the connection was dropped too early")
		}
		f.clock.AwaitTimer(t, time.Second)
		f.clock.Advance(time.Second)
		f.checkOutcomes("a1 unknown")
		testwait.Eventually(t, "the end of the connection", func() bool { return !f.Connected() })
		f.m.Stall(false)
		f.awaitConnection()
		f.flush()
		f.checkOutcomes("a1 stored")
		f.checkLog("0:a1")
	})
}

// Close, Send and OpenProducer all block. The writer continues on a new connection.
func TestWriterAbandonsHungDriver(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setup(t, nil).connected()
		f.entry(1, "a1")
		f.flush()
		f.appendWhole("a2", "b2", "c2")
		f.clock.AwaitTimer(t, 2*time.Millisecond)
		f.m.Hang(true)
		f.clock.Advance(2 * time.Millisecond)
		f.awaitSends(2) // does not return
		f.clock.Advance(timeout)
		f.checkOutcomes("a1 stored, a2 b2 c2 unknown")
		testwait.Eventually(t, "the end of the connection", func() bool { return !f.Connected() })
		f.Remove(func(s *send) bool { return *s == "b2" })
		begin := f.clock.Now()
		f.clock.AdvanceUntil(t, timeout, "attempts to open that hang", func() bool { return f.clock.Now().Sub(begin) > 2*timeout })
		f.m.Hang(false)
		f.clock.AdvanceUntil(t, timeout, "the connection", f.Connected)
		f.checkOutcomes("a2 c2 stored")
		f.checkLog("0:a1", "0:a2 2:c2")
	})
}

func TestWriterClosesOnHungDriver(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setup(t, nil).connected()
		f.m.Hang(true)
		defer f.m.Hang(false)
		f.entry(1, "a1")
		f.append("a2")
		over, cancel := context.WithCancel(context.Background())
		cancel()
		closed := make(chan error, 1)
		go func() { closed <- f.Close(over) }()
		testwait.Eventually(t, "the end of the connection", func() bool { return !f.Connected() })
		f.clock.AdvanceUntil(t, time.Second, "Close", func() bool { return len(closed) > 0 })
		checkError(t, "closing", <-closed, context.Canceled)
		f.checkOutcomes("a1 unknown, a2 not stored")
	})
}

// One sweep fails thousands of items with few comparisons for each.
func TestWriterFailsFast(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		compared := 0
		f := setup(t, func(o *streams.WriterOptions[send]) {
			o.MaxUnconfirmed = 1
			o.Follows = func(failed, later *send) bool {
				compared++
				return *failed == *later
			}
			o.FollowsKey = func(s *send) uint64 { return uint64((*s)[1])<<8 | uint64((*s)[2]) }
		}).connected()
		f.m.HoldConfirms(true)
		f.entry(1, "xxx")
		var texts []string
		for i := range 900 {
			texts = append(texts, fmt.Sprintf("a%c%c", 'A'+i/30, 'A'+i%30))
		}
		f.append(texts...)
		f.m.HoldConfirms(false)
		f.flush()
		f.m.HoldConfirms(true)
		f.clock.Advance(time.Second)
		f.append("yyy")
		f.awaitSends(3)
		for range 5 {
			f.append(texts...)
		}
		f.clock.Advance(timeout)
		testwait.Eventually(t, "all outcomes", func() bool { return len(f.outcomes()) == 902+4500 })
		if compared > 20_000 {
			t.Errorf("%d comparisons", compared)
		}
	})
}

// During an outage, each item times out on its own schedule, not with the first one.
func TestPendingItemsTimeOutSeparately(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupUnavailable(t, nil)
		begin := f.clock.Now()
		passed := func(d time.Duration) func() bool {
			return func() bool { return f.clock.Now().Sub(begin) >= d }
		}
		f.append("a1")
		f.clock.AdvanceUntil(t, timeout, "some time", passed(timeout/2))
		f.append("b1")
		f.clock.AdvanceUntil(t, timeout, "the first to time out", func() bool { return len(f.outcomes()) > 0 })
		if took := f.clock.Now().Sub(begin); took < timeout || took > timeout+time.Second {
			t.Errorf("the first was reported after %v, want %v", took, timeout)
		}
		f.checkOutcomes("a1 not stored")
		f.clock.AdvanceUntil(t, timeout, "the second to time out", func() bool { return len(f.outcomes()) > 0 })
		if took := f.clock.Now().Sub(begin); took < timeout*3/2 {
			t.Errorf("the second was reported after %v, want %v", took, timeout*3/2)
		}
		f.checkOutcomes("b1 not stored")
	})
}

// An item that arrives between a failure and its report must not overtake the retry. Delivery rule P4.
func TestOrderedItemCannotPassAFailureBeforeItsReport(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var f *fixture
		f = setup(t, func(o *streams.WriterOptions[send]) {
			record := o.Settled
			o.MaxUnconfirmed, o.Ordered = 1, func(*send) bool { return true }
			o.Settled = func(items []send, outcome streams.Outcome) {
				if outcome == streams.NotStored && items[0] == "a2" {
					follower, other := f.Append([]byte("a3"), "a3"), f.Append([]byte("b1"), "b1")
					if follower == nil || other != nil {
						t.Errorf("the follower: %v; another sender's item: %v", follower, other)
					}
				}
				record(items, outcome)
			}
		}).connected()
		f.m.HoldConfirms(true)
		f.entry(1, "a1")
		f.append("a2")
		f.clock.Advance(timeout)
		f.checkOutcomes("a1 unknown, a2 not stored")
		synctest.Wait()
		f.append("a2 again")
		f.m.HoldConfirms(false)
	})
}
