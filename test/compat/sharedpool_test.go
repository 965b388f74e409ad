//go:build release

package compat

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// Gateways of the newest release and of the working tree compete for the rows of the same pools. There are
// many pools, because a pool stops swapping its row for a while after a conflict.
func TestTwoReleasesShareThePools(t *testing.T) {
	testservices.Need(t, "tar")
	t.Parallel()
	s := newServers(t)
	gateways := [2]*gateway{s.serve(t, try(newest().gateway()).or(t)), s.serve(t, testservices.Gateway(t))}
	const pools, burst = 10, 5
	var (
		mu      sync.Mutex
		got     = map[string]int{}
		want    = map[string]int{}
		shares  [2]int
		senders [2]*peer
		workers [2][]*peer
	)
	for i, g := range gateways {
		senders[i] = g.agent(t, fmt.Sprint("sender", i))
		handle := func(_ context.Context, job *client.Message) error {
			mu.Lock()
			defer mu.Unlock()
			got[string(job.Payload)]++
			shares[i]++
			return nil
		}
		for n := range pools {
			pool := fmt.Sprint("pool", n)
			o := client.Options{Identity: client.Task(workspace, pool), Token: g.token(t, workerClaims(pool)), Handler: handle}
			workers[i] = append(workers[i], try(g.connect(t, o)).or(t))
		}
	}
	// work sends jobs to each pool. One gateway tries first for a single job, and both try at once for several.
	work := func(from *peer, jobs int) {
		var sends []*client.Pending
		for n := range pools * jobs {
			text := fmt.Sprint(len(want))
			want[text] = 1
			sends = append(sends, try(from.SendAsync(from.ctx(), fmt.Sprintf("tb::%s::pool%d", workspace, n/jobs), []byte(text))).or(t))
		}
		for _, send := range sends {
			try(send.Wait(from.ctx())).or(t)
		}
		testwait.Eventually(t, "each job arrives", func() bool {
			mu.Lock()
			defer mu.Unlock()
			return len(got) == len(want)
		})
	}
	db := try(pgx.Connect(t.Context(), s.postgres)).or(t)
	defer db.Close(t.Context())
	leave := func(workers []*peer) {
		testwait.Eventually(t, "no claim or retry is left", func() (done bool) {
			const query = `select not exists (select from pools where members ~ '"in_flight":[1-9]') and not exists (select from retries)`
			check(t, db.QueryRow(t.Context(), query).Scan(&done))
			return done
		})
		for _, w := range workers {
			check(t, w.Close(w.ctx()))
		}
	}

	for round := range testtier.Size(15, 100) {
		work(senders[round%2], 1)
		time.Sleep(time.Duration(round%4) * 30 * time.Millisecond) // some acks get a round of their own
		work(senders[round%2], burst)
	}
	// Each gateway continues with half of the pools.
	leave(workers[0][:pools/2])
	leave(workers[1][pools/2:])
	work(senders[0], burst)
	leave(workers[0][pools/2:])
	leave(workers[1][:pools/2])

	mu.Lock()
	defer mu.Unlock()
	equal(t, "deliveries of each job", got, want)
	if min(shares[0], shares[1]) <= burst*pools/2 {
		t.Errorf("the gateways did %v jobs, so they did not compete", shares)
	}
}
