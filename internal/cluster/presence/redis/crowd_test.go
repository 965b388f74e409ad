//go:build integration

package redis

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	goredis "github.com/redis/go-redis/v9"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// eachCommand is a hook that calls a function before each command.
type eachCommand func()

func (eachCommand) DialHook(next goredis.DialHook) goredis.DialHook { return next }

func (eachCommand) ProcessPipelineHook(next goredis.ProcessPipelineHook) goredis.ProcessPipelineHook {
	return next
}

func (f eachCommand) ProcessHook(next goredis.ProcessHook) goredis.ProcessHook {
	return func(ctx context.Context, cmd goredis.Cmder) error {
		f()
		return next(ctx, cmd)
	}
}

// leaseCrowd returns n leases. Each has its name as a watermark that Redis lacks.
func leaseCrowd(t *testing.T, p *Presence, n int) []presence.Lease {
	t.Helper()
	leases := make([]presence.Lease, n)
	for i := range leases {
		name := fmt.Sprint("us::", i)
		lease, err := p.Acquire(t.Context(), fmt.Sprint("s", i), name)
		if err == nil {
			err = p.SaveWatermark(lease, []byte(name))
		}
		if err != nil {
			t.Fatal(err)
		}
		leases[i] = lease
	}
	return leases
}

func TestConcurrentReleasesShareTheirCalls(t *testing.T) {
	t.Parallel()
	_, m := settled(t, 2)
	leases := leaseCrowd(t, m[0].p, 2*chunk)
	var calls atomic.Int32
	m[0].p.client.AddHook(eachCommand(func() {
		calls.Add(1)
		for _, lease := range leases { // a slow Redis: all releases begin during its first call
			for !lease.Lost() {
				time.Sleep(time.Millisecond)
			}
		}
	}))
	var all sync.WaitGroup
	for _, lease := range leases {
		all.Go(func() {
			if err := m[0].Release(t.Context(), lease); err != nil {
				t.Error(err)
			}
			next, err := m[1].Claim(t.Context(), presence.Claim{SessionID: "next" + lease.SessionID, Names: lease.Names, Resume: lease.SessionID})
			if err != nil || string(next.Watermark) != lease.Names[0] {
				t.Errorf("the successor of %s has the watermark %q: %v", lease.Names[0], next.Watermark, err)
			}
		})
	}
	all.Wait()
	if n := int(calls.Load()); n > len(leases)/4 {
		t.Errorf("%d releases took %d calls", len(leases), n)
	}
}

// The time limit of a call begins before the hook, so each claim that reaches it is using up its time.
func TestABurstOfClaimsWaitsOutsideTheCallsTimeLimit(t *testing.T) {
	t.Parallel()
	const claims = 128
	for name, redisFails := range map[string]bool{"Redis is slow": false, "Redis fails": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, m := settled(t, 1)
			p := m[0].p
			var calls, granted atomic.Int32
			answer := make(chan struct{})
			p.client.AddHook(eachCommand(func() {
				calls.Add(1)
				<-answer
			}))
			var all sync.WaitGroup
			for i := range claims {
				all.Go(func() {
					if _, err := p.Acquire(t.Context(), fmt.Sprint("s", i), fmt.Sprint("us::", i)); err == nil {
						granted.Add(1)
					}
				})
			}
			testwait.Eventually(t, "all claims have begun", func() bool {
				p.mu.RLock()
				defer p.mu.RUnlock()
				return len(p.pending) == claims && calls.Load() >= defaultPool
			})
			const most = 2 * defaultPool // the directory has calls of its own
			if n := calls.Load(); n > most {
				t.Errorf("%d calls compete for %d connections", n, defaultPool)
			}
			if redisFails {
				p.mu.Lock()
				p.markDown(errReply)
				p.mu.Unlock()
			}
			close(answer)
			all.Wait()
			if n := granted.Load(); redisFails && n > defaultPool || !redisFails && n != claims {
				t.Errorf("%d of %d claims have reached Redis", n, claims)
			}
			if n := len(p.claims); n > 0 {
				t.Errorf("%d claims have kept their places", n)
			}
		})
	}
}

func TestAClaimWaitsForItsTurnForThreeTimeLimits(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := &Presence{server: &server{timeout: time.Second}, claims: make(chan struct{}, 1)}
		p.claims <- struct{}{}
		began := time.Now()
		_, err := p.claim(t.Context(), &attempt{})
		if waited := time.Since(began); !errors.Is(err, errTooManyClaims) || waited != 3*time.Second {
			t.Errorf("the claim returned %v after %v", err, waited)
		}
		if len(p.claims) != 1 {
			t.Error("the claim has freed the place of another")
		}
	})
}

func TestALongFlushKeepsRenewingTheLeases(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 1)
	leases := leaseCrowd(t, m[0].p, 5*chunk)
	m[0].p.beatClient.AddHook(eachCommand(func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.now = w.now.Add(800 * time.Millisecond)
	}))
	if err := m[0].p.beat(t.Context()); err != nil || leases[0].Lost() {
		t.Errorf("the gateway has lost its leases while it wrote their watermarks: %v", err)
	}
}
