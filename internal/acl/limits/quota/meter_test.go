package quota

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const limit = 5_000_000

// slowStore has the workspace "w". Its reads and writes take effect at a random time during the call.
type slowStore struct {
	store.Usage
	bytes, reads atomic.Int64
	down         atomic.Bool
}

var errDown = errors.New("the store is down")

func latency() { time.Sleep(rand.N(20 * time.Millisecond)) }

func (s *slowStore) count() (store.WorkspaceUsage, error) {
	latency()
	defer latency()
	if s.down.Load() {
		return nil, errDown
	}
	return store.WorkspaceUsage{store.UsageTasks: s.bytes.Load()}, nil
}

func (s *slowStore) UsageOf(context.Context, string) (store.WorkspaceUsage, error) {
	s.reads.Add(1)
	return s.count()
}

func (s *slowStore) AllUsage(context.Context) (map[string]store.WorkspaceUsage, error) {
	usage, err := s.count()
	return map[string]store.WorkspaceUsage{"w": usage}, err
}

func (s *slowStore) write(ctx context.Context, m *Meter, bytes int64) error {
	done, err := m.reserve(ctx, write{"w", bytes, newWork})
	if err != nil {
		return err
	}
	defer done()
	latency()
	s.bytes.Add(bytes)
	latency()
	return nil
}

// fixedLog has the bytes of the workspace "w" in the log.
type fixedLog struct{ messages atomic.Int64 }

func (*fixedLog) ForwardedBytes(string) int64           { return 0 }
func (*fixedLog) QuotaFallback() string                 { return "" }
func (*fixedLog) RecountMessages(context.Context)       {}
func (l *fixedLog) MessageBytes(workspace string) int64 { return l.AllMessageBytes()[workspace] }
func (l *fixedLog) AllMessageBytes() map[string]int64 {
	return map[string]int64{"w": l.messages.Load()}
}

func startMeter(t *testing.T, s store.Usage, log *fixedLog, gateways int) *Meter {
	m := New(Options{Limit: limit, Store: s, Gateways: func() int { return gateways }})
	jobs := maintenance.New(nil, nil)
	jobs.Add(m.Start(log)...)
	t.Cleanup(jobs.Close)
	return m
}

func isFull(err error) bool { return err != nil && wireerr.From(err).Code == wireerr.QuotaExceeded }

// A burst fills the quota, and exceeds it by at most a twentieth and one write per further gateway.
func TestBurstOvershootIsBounded(t *testing.T) {
	t.Parallel()
	for _, gateways := range []int64{1, 2, 5} {
		for _, size := range []int64{20_000, 200_000, 1_000_000} {
			synctest.Test(t, func(t *testing.T) {
				s := &slowStore{}
				var writes sync.WaitGroup
				for range gateways {
					m := startMeter(t, s, &fixedLog{}, int(gateways))
					for range 2 * limit / size {
						writes.Go(func() {
							time.Sleep(rand.N(time.Second))
							if err := s.write(t.Context(), m, size); err != nil && !isFull(err) {
								t.Error(err)
							}
						})
					}
				}
				writes.Wait()
				most := limit + (gateways-1)*max(size, limit/20/gateways)
				if got := s.bytes.Load(); got < limit || got > most {
					t.Errorf("%d gateways stored %d bytes in writes of %d, want %d to %d", gateways, got, size, limit, most)
				}
			})
		}
	}
}

func TestUsualWritesCostNoRead(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &slowStore{}
		m := startMeter(t, s, &fixedLog{}, 2)
		for range 2000 {
			if err := s.write(t.Context(), m, 500); err != nil {
				t.Fatal(err)
			}
		}
		if n := s.reads.Load(); n > 0 {
			t.Errorf("the writes cost %d reads", n)
		}
	})
}

func TestFreedSpaceIsAvailableAtOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &slowStore{}
		s.bytes.Store(limit)
		m := startMeter(t, s, &fixedLog{}, 1)
		err := s.write(t.Context(), m, 1)
		if e := wireerr.From(err); !isFull(err) || e.Retryable || e.Details["limit"] != "5000000" {
			t.Fatalf("a write to a full workspace: %+v", e)
		}
		s.bytes.Add(-1)
		if err := s.write(t.Context(), m, 1); err != nil {
			t.Error(err)
		}
	})
}

func TestLogAndStoreShareTheQuota(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s, log := &slowStore{}, &fixedLog{}
		m := startMeter(t, s, log, 2)
		s.bytes.Store(2_500_000) // by another gateway
		log.messages.Store(2_000_000)
		time.Sleep(30 * storeInterval)
		if got := m.BesideMessages("w"); got != 2_500_000 {
			t.Errorf("messages see %d other bytes", got)
		}
		if err := s.write(t.Context(), m, 500_001); !isFull(err) {
			t.Errorf("a write beyond the quota: %v", err)
		}
		if err := s.write(t.Context(), m, 500_000); err != nil {
			t.Error(err)
		}
		all, err := m.Report(t.Context())
		if u := all["w"]; err != nil || u.Total() != limit || u[Messages] != 2_000_000 {
			t.Errorf("the report is %v: %v", all, err)
		}
	})
}

func TestUnknownUsageAdmitsNothing(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &slowStore{}
		s.down.Store(true)
		m := startMeter(t, s, &fixedLog{}, 1)
		if err := s.write(t.Context(), m, 1); !errors.Is(err, errDown) {
			t.Errorf("a write without a count: %v", err)
		}
		s.down.Store(false)
		if err := s.write(t.Context(), m, 1); err != nil {
			t.Error(err)
		}
	})
}
