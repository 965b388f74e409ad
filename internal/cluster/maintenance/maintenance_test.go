package maintenance

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// directory is the view of the gateway "b".
type directory struct {
	mu      sync.Mutex
	ids     []string
	certain bool
}

func (d *directory) set(certain bool, ids ...string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.certain, d.ids = certain, ids
}

func (*directory) Self() presence.Instance { return presence.Instance{ID: "b"} }

func (d *directory) Instances() (list []presence.Instance, certain bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, id := range d.ids {
		list = append(list, presence.Instance{ID: id})
	}
	return list, d.certain
}

// record adds a job, and returns the start times of its runs. They are valid after Close.
func record(r *Runner, job Job) *[]time.Duration {
	began, run, starts := time.Now(), job.Run, new([]time.Duration)
	job.Run = func(ctx context.Context) error {
		*starts = append(*starts, time.Since(began))
		if run == nil {
			return nil
		}
		return run(ctx)
	}
	r.Add(job)
	return starts
}

func wantStarts(t *testing.T, name string, got *[]time.Duration, seconds ...time.Duration) {
	t.Helper()
	if !slices.EqualFunc(*got, seconds, func(d, s time.Duration) bool { return d == s*time.Second }) {
		t.Errorf("%s: runs at %v, want at the seconds %d", name, *got, seconds)
	}
}

func stall(ctx context.Context) error {
	<-ctx.Done()
	return ctx.Err()
}

func TestJobsKeepTheirSchedules(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, wake := New(nil, nil), make(chan struct{})
		const every = 10 * time.Second
		plain := record(r, Job{Every: every, Elected: true})
		atStart := record(r, Job{Every: every, AtStart: true})
		woken := record(r, Job{Every: every, Wake: wake})
		slow := record(r, Job{Every: every, Timeout: 4 * time.Second, Run: stall})
		overrun := record(r, Job{Every: every, Timeout: 12 * time.Second, Run: stall})
		stalled := record(r, Job{Every: every, Run: stall})
		time.Sleep(13 * time.Second)
		wake <- struct{}{}
		time.Sleep(22 * time.Second)
		r.Close()
		wantStarts(t, "plain", plain, 10, 20, 30)
		wantStarts(t, "at start", atStart, 0, 10, 20, 30)
		wantStarts(t, "woken", woken, 10, 13, 23, 33)
		wantStarts(t, "slow", slow, 10, 20, 30)
		wantStarts(t, "overrun", overrun, 10, 22, 34)
		wantStarts(t, "stalled", stalled, 10)
	})
}

func TestJitterVariesIntervalsInBothDirections(t *testing.T) {
	job := Job{Every: 30 * time.Second, Jitter: 10 * time.Second}
	least, most := job.Every, job.Every
	for range 1000 {
		d := job.interval()
		least, most = min(least, d), max(most, d)
	}
	if least < 20*time.Second || least > 22*time.Second || most < 38*time.Second || most > 40*time.Second {
		t.Errorf("intervals from %v to %v, want from 20s to 40s", least, most)
	}
}

func TestOnlyTheLowestIDOfACertainDirectoryIsElected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := &directory{}
		r := New(d, nil)
		elected, everywhere := record(r, Job{Every: 2 * time.Second, Elected: true}), record(r, Job{Every: 2 * time.Second})
		time.Sleep(time.Second)
		for _, view := range []*directory{
			{certain: true, ids: []string{"c", "b"}},
			{certain: true, ids: []string{"c", "b", "a"}},
			{certain: false, ids: []string{"b"}},
			{certain: true, ids: []string{"b"}},
		} {
			d.set(view.certain, view.ids...)
			time.Sleep(2 * time.Second)
		}
		r.Close()
		wantStarts(t, "elected", elected, 2, 8)
		wantStarts(t, "everywhere", everywhere, 2, 4, 6, 8)
	})
}

func TestALastingFailureIsLoggedOnceAMinute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		r, began := New(nil, slog.New(slog.NewTextHandler(&out, nil))), time.Now()
		r.Add(Job{Name: "sweep", Every: time.Second, Run: func(context.Context) error {
			if time.Since(began) < 90*time.Second {
				return errors.New("offline")
			}
			return nil
		}}, Job{Name: "cancelled", Every: time.Second, Run: stall})
		time.Sleep(5 * time.Minute)
		r.Close()
		log := out.String()
		if strings.Count(log, "job=sweep every=1s error=offline") != 2 || strings.Count(log, "recovered") != 1 || strings.Contains(log, "cancelled") {
			t.Errorf("want two warnings and one recovery, got:\n%s", log)
		}
	})
}

func TestCloseWaitsForRunsAndEndsTheRunner(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, began := New(nil, nil), time.Now()
		r.Add(Job{Every: time.Second, AtStart: true, Run: Func(func() { time.Sleep(time.Minute) })})
		synctest.Wait()
		r.Close()
		if took := time.Since(began); took != time.Minute {
			t.Errorf("Close returned after %v, want after the run of 1m", took)
		}
		late := record(r, Job{Every: time.Second, AtStart: true})
		time.Sleep(time.Minute)
		wantStarts(t, "added after Close", late)
	})
}
