package client

import (
	"context"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// postDuringOutage posts the numbers below 1,500 while the log fails for a time. It returns how many posts
// did not block. The first 1,024 have the context first.
func (p *peer) postDuringOutage(first context.Context, c *Client, outage time.Duration) int {
	_, _ = c.Post(first, "a", []byte("0"))
	p.failLog(p.expectSend("0"), CodeUnavailable, outage)
	pass(time.Millisecond)
	for i := 1; i < 1500; i++ {
		parent := first
		if i >= 1024 {
			parent = p.t.Context()
		}
		ctx, cancel := context.WithCancel(parent)
		time.AfterFunc(time.Millisecond, cancel)
		_, err := c.Post(ctx, "a", []byte(strconv.Itoa(i)))
		if err != nil {
			return i
		}
	}
	return 1500
}

func TestPostsOverflowDuringAnOutage(t *testing.T) {
	for name, test := range map[string]struct{ maxPending, bytes, want int }{
		"by default":   {0, 0, 1500},
		"MaxPending":   {1024, 0, 1024},
		"PendingBytes": {0, 4750, 1034},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				o := g.options()
				o.MaxPending, o.PendingBytes = test.maxPending, test.bytes
				c, p := g.connect(o, g.welcomePatiently)
				accepted := p.postDuringOutage(t.Context(), c, time.Second)
				if accepted != test.want {
					t.Errorf("%d posts returned, want %d", accepted, test.want)
				}
				closed := p.signalClient(c)
				var inFlight []*aetherv1.SendMessage
				for i := range 1024 {
					inFlight = append(inFlight, p.expectSend(strconv.Itoa(i)))
				}
				p.quiet()
				for _, s := range inFlight {
					p.receipt(s)
				}
				for i := 1024; i < accepted; i++ {
					p.receipt(p.expectSend(strconv.Itoa(i)))
				}
				<-closed
			})
		})
	}
}

func TestBufferedPostsFailAfterTwoMinutes(t *testing.T) {
	for deadlineOfFirst, want := range map[time.Duration]int32{time.Minute: 1500, time.Hour: 1500 - 1024} {
		t.Run(deadlineOfFirst.String(), func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				var failed atomic.Int32
				o := g.options()
				o.OnNotice = func(n Notice) {
					if r, ok := n.(Refused); ok && r.Err.Code == CodeUnavailable && NotStored(r.Err) {
						failed.Add(1)
					}
				}
				c, p := g.connect(o, g.welcomePatiently)
				ctx, cancel := context.WithTimeout(t.Context(), deadlineOfFirst)
				p.postDuringOutage(ctx, c, time.Hour)
				pass(119 * time.Second)
				early := failed.Load()
				pass(3 * time.Second)
				if early != 0 || failed.Load() != want {
					t.Errorf("%d posts failed early and %d in all, want 0 and %d", early, failed.Load(), want)
				}
				cancel()
				_ = c.Close(ctx)
			})
		})
	}
}

func TestEachExpiredPostIsReportedToASlowProgram(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		var failed atomic.Int32
		o := g.options()
		o.OnNotice = func(n Notice) {
			if _, ok := n.(Refused); ok {
				time.Sleep(10 * time.Microsecond)
				failed.Add(1)
			}
		}
		c, p := g.connect(o, g.welcomePatiently)
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		posts := p.postDuringOutage(ctx, c, time.Hour) - 1024 // the first ones wait for an hour
		for range 2 * maxNotices {
			if _, err := c.Post(t.Context(), "a", nil); err != nil {
				t.Fatal(err)
			}
			posts++
		}
		pass(130 * time.Second)
		if int(failed.Load()) != posts {
			t.Errorf("%d of %d posts were reported", failed.Load(), posts)
		}
		cancel()
		_ = c.Close(ctx)
		pass(time.Second) // OnNotice gets the failures of the first posts
	})
}

func TestAnOutageReleasesAPostThatWasAlreadyBlocked(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		ctx, cancel := context.WithCancel(t.Context())
		var returned atomic.Int32
		go func() {
			for i := range 1025 {
				_, _ = c.Post(ctx, "a", []byte(strconv.Itoa(i)))
				returned.Add(1)
			}
		}()
		first := p.expectSend("0")
		pass(time.Second)
		before := returned.Load()
		p.failLog(first, CodeUnavailable, time.Hour)
		pass(time.Second)
		if before != 1024 || returned.Load() != 1025 {
			t.Errorf("%d posts returned before the outage and %d in all, want 1024 and 1025", before, returned.Load())
		}
		cancel()
		_ = c.Close(ctx)
	})
}
