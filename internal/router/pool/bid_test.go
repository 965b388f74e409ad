package pool_test

import (
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

// roundTime is how long a round takes in a spread pool, so that gateways can compete for a job.
const roundTime = 2 * time.Millisecond

// spread is a pool with one worker on each of its gateways.
type spread struct {
	*world
	rounds atomic.Int64
}

func (w *world) spread(gateways int, options ...option) *spread {
	for range gateways {
		g := w.start()
		g.join(g.id, options...)
	}
	w.pass(moment)
	s := &spread{world: w}
	w.store.SetFault(storetest.Only("ChangePool", func(_ string, run func() error) error {
		s.rounds.Add(1)
		time.Sleep(roundTime)
		return run()
	}))
	return s
}

// deliver sends a job, and returns the one worker that gets it, with the delay in whole milliseconds.
func (s *spread) deliver(text string) (got *worker, delay time.Duration) {
	s.t.Helper()
	s.log.append("ag::w::i::"+text, text)
	for ; got == nil && delay < time.Second; delay += time.Millisecond {
		s.pass(time.Millisecond)
		for _, k := range s.workers {
			if texts := k.arrived(); len(texts) > 0 {
				if got != nil || !slices.Equal(texts, []string{text}) {
					s.t.Fatalf("%s got %q after job %s was sent", k.name, texts, text)
				}
				got = k
			}
		}
	}
	if got == nil {
		s.t.Fatal("no worker got job", text)
	}
	return got, delay
}

// work sends jobs one after another, which the workers acknowledge. It returns how many of them took longer than
// a round, and the number of jobs of each worker.
func (s *spread) work(jobs int) (late int, shares map[*worker]int) {
	s.t.Helper()
	shares = map[*worker]int{}
	for _, text := range numbered(jobs) {
		k, delay := s.deliver(text)
		if shares[k]++; delay > roundTime+time.Millisecond { // a busy worker's gateway yields for less than that
			late++
		}
		k.ack(text)
		s.pass(moment)
	}
	return late, shares
}

// A round with a transaction is five statements, or three if it changes nothing.
func TestJobCostsTwoRoundsOnAnyNumberOfGateways(t *testing.T) {
	for _, gateways := range []int{1, 2, 8} {
		t.Run(fmt.Sprint(gateways), func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				const jobs = 40 // they end before the first poll
				s := w.spread(gateways)
				w.bids.Store(0)
				late, shares := s.work(jobs)
				if rounds := s.rounds.Load(); rounds != 2*jobs || late > 0 || len(shares) != gateways {
					t.Errorf("%d jobs took %d rounds; %d were late, and %d workers got some", jobs, rounds, late, len(shares))
				}
				if bids := w.bids.Swap(0); bids > 2*jobs || gateways == 1 && bids > 0 {
					t.Errorf("%d jobs took %d bids", jobs, bids)
				}
				if w.pass(time.Minute); w.bids.Load() > 0 {
					t.Errorf("an idle pool sent %d bids", w.bids.Load())
				}
			})
		})
	}
}

func TestJobDoesNotWaitForAFullGateway(t *testing.T) {
	for name, fill := range map[string]func(*spread){
		"its worker holds a job": func(s *spread) {
			for i := range 7 {
				s.deliver(fmt.Sprint("long-", i))
			}
		},
		"its worker takes no more": func(s *spread) {
			for _, k := range s.workers[1:] {
				k.SetPrefetch(pool.Prefetch{})
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				s := w.spread(8, prefetch(pool.Prefetch{Jobs: 1}))
				fill(s)
				if late, shares := s.work(20); late > 0 || len(shares) != 1 {
					t.Errorf("%d jobs were late, and %d workers got some", late, len(shares))
				}
			})
		})
	}
}

func TestJobDoesNotWaitForAWorkerThatHoldsOneOfItsSender(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		s := w.spread(8, prefetch(pool.Prefetch{Jobs: 4, OnePerSender: true}))
		for _, text := range numbered(8) {
			s.deliver(text)
		}
		for range 7 { // all these have the sender of job 0
			if _, delay := s.deliver("0"); delay > roundTime+time.Millisecond {
				t.Error("a job took", delay)
			}
		}
	})
}

func TestDeadGatewayDelaysOneJob(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		s := w.spread(2)
		w.gateways[0].kill()
		if late, _ := s.work(15); late != 1 {
			t.Errorf("%d jobs were late", late)
		}
	})
}

func TestJobsArriveWithoutBids(t *testing.T) {
	t.Run("some gateways have none", func(t *testing.T) {
		inVirtualTime(t, func(t *testing.T, w *world) {
			w.withoutBids = true
			w.start().join("unheard", prefetch(pool.Prefetch{Jobs: 1}))
			w.withoutBids = false
			s := w.spread(3)
			if late, _ := s.work(20); late > 0 {
				t.Errorf("%d jobs were late", late)
			}
			w.wantOpen(0, 0)
		})
	})
	t.Run("all are lost", func(t *testing.T) {
		inVirtualTime(t, func(t *testing.T, w *world) {
			s := w.spread(8)
			w.noticesLost.Store(true)
			s.work(8)
			if late, _ := s.work(20); late > 0 {
				t.Errorf("%d jobs were late", late)
			}
			w.noticesLost.Store(false)
			s.work(8)
			w.pass(5*time.Second - time.Duration(time.Now().UnixNano())%(5*time.Second) + time.Second) // past the next poll
			s.rounds.Store(0)
			if s.work(10); s.rounds.Load() != 20 {
				t.Errorf("after the outage, 10 jobs took %d rounds", s.rounds.Load())
			}
		})
	})
}

// A bid may arrive after the store or the log has lost its floor.
func TestFloorOfAnOutdatedBidLosesNoJob(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		k := g.join("one")
		g.OnBid("other", pool.Bid{Address: address, Load: -1, Floor: 2})
		w.pass(moment)
		w.send("a", "b", "c")
		k.gets(moment, "a", "b", "c")
	})
}
