//go:build release

package compat

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/tools/eventload"
)

// changeRun sends the events of [eventload.Changes], and notes the numbers of those that must or may get a call.
type changeRun struct {
	eventRun
	definitions    [2]string // by gateway
	owed, optional []string
}

// Rolling restarts widen a filter, rename the trigger, and roll both back. From the last rollback on, the handler's
// database is down. The long form has 10,000 events for 100 keys.
func TestTriggerThroughChangesAndAnOutage(t *testing.T) {
	slow(t)
	s := newServers(t)
	d := testgateway.New(t, s.env()...).With("AETHER_STREAMS_PARTITIONS=2", "AETHER_TRIGGERS="+eventload.Original)
	r := &changeRun{eventRun: eventRun{t: t, gateways: d.NewCluster(t), keys: testtier.Size(3, 100), perPhase: testtier.Size(2, 6)}}
	r.db = try(pgx.Connect(t.Context(), s.postgres)).or(t)
	defer r.db.Close(context.Background())
	testgateway.StartAll(t, r.gateways...)
	r.sender = r.connect(client.Agent("w", "shop", "1"), auth.Claims{Kind: auth.KindAgent, Impl: "shop", Spec: "1"})
	var down atomic.Bool
	worker := r.connect(client.Task("w", eventload.Changes), auth.Claims{Kind: auth.KindTask, Impl: eventload.Changes})
	go eventload.ServeChanges(t.Context(), worker, 1, func(int, int) error {
		if down.Load() {
			return errors.New("the database is down")
		}
		return nil
	})

	for i, definition := range eventload.Rollouts {
		r.await("ended_at > 0", r.count("true"))
		down.Store(i == len(eventload.Rollouts)-1)
		for g := range r.gateways {
			r.sendDuring(r.perPhase, func() {})
			r.sendDuring(r.perPhase, func() { r.restart(g, definition) })
			if i <= 1 { // the list also makes the gateway notice a lapsed definition at once
				r.expectDifference(g == 0)
			}
		}
	}
	r.sendDuring(4, func() {})
	calls := r.count("true")
	r.await("ended_at > 0", calls)
	failed := r.count("state = 'failed'")
	t.Logf("%d events have made %d calls, of which %d have failed", r.keys*r.sent, calls, failed)
	equal(t, "the failed calls", failed, r.keys*(4*r.perPhase+4)/2)

	down.Store(false)
	r.gateways[0].Operator(t).Run(t, "calls", "retry", "--to", "tb::w::changes", "--yes", "--timeout", timeout.String())
	r.await("state = 'completed'", calls)
	reader := r.connect(client.Service("trigger", eventload.Changes), auth.Claims{Kind: auth.KindService, Impl: "trigger", Spec: eventload.Changes})
	handled := 0
	for key := range r.keys {
		seen := try(eventload.Seen(t.Context(), reader, eventload.Changes, key)).or(t)
		handled += len(slices.Compact(slices.Sorted(slices.Values(seen))))
		equal(t, fmt.Sprint("the events of key ", key), slices.DeleteFunc(seen, func(n string) bool { return slices.Contains(r.optional, n) }), r.owed)
	}
	equal(t, "the calls", r.count("true"), handled)
}

func (r *changeRun) restart(gateway int, definition string) {
	g := r.gateways[gateway]
	g.Env = append(g.Env, "AETHER_TRIGGERS="+definition)
	check(r.t, g.Restart(syscall.SIGTERM))
	r.definitions[gateway] = definition
}

// sendDuring sends an even number of events for each key during an action, and waits until the trigger has read them.
func (r *changeRun) sendDuring(count int, action func()) {
	ctx, cancel := context.WithTimeout(r.t.Context(), 5*timeout)
	var sending sync.WaitGroup
	defer sending.Wait()
	defer cancel()
	wideBefore := slices.Contains(r.definitions[:], eventload.Widened)
	done := make(chan struct{})
	for key := range r.keys {
		sending.Go(func() {
			for n := range count {
				select { // spread the events over a restart
				case <-done:
				case <-time.After(rand.N(3 * time.Second / time.Duration(count))):
				}
				if err := eventload.Send(ctx, r.sender, eventload.Changes, key, r.sent+n); err != nil {
					r.t.Error(err)
					return
				}
			}
		})
	}
	action()
	close(done)
	sending.Wait()
	wideAfter := slices.Contains(r.definitions[:], eventload.Widened)
	for n := r.sent; n < r.sent+count; n++ {
		switch {
		case !eventload.IsExtra(n) || wideBefore && wideAfter:
			r.owed = append(r.owed, fmt.Sprint(n))
		case wideBefore || wideAfter || n < r.perPhase: // the first events may be read again after a hand-over
			r.optional = append(r.optional, fmt.Sprint(n))
		}
	}
	r.sent += count
	r.await("spec not like '%.extra%'", r.keys*r.sent/2)
}

func (r *changeRun) expectDifference(want bool) {
	doctor, _, _, err := r.gateways[0].Try("doctor")
	check(r.t, err)
	for _, output := range []string{r.listTriggers(), doctor} {
		if got := strings.Contains(output, `filter: "changes.#"`) && strings.Contains(output, `filter: "changes.*"`); got != want {
			r.t.Errorf("the output shows both definitions: %t\n%s", got, output)
		}
	}
}
