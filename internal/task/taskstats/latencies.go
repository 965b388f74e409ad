package taskstats

import (
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// latencyBounds are the upper bounds of a histogram's buckets, in seconds.
var latencyBounds = [...]float64{0.01, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300}

// Latencies is a histogram that also keeps its latest samples. It is safe for concurrent use.
type Latencies struct {
	mu      sync.Mutex
	count   uint64
	sum     float64
	buckets [len(latencyBounds)]uint64
	latest  [256]struct{ atMS, tookMS int64 }
}

func (l *Latencies) observe(began, ended time.Time) {
	took := max(ended.Sub(began), 0)
	l.mu.Lock()
	defer l.mu.Unlock()
	sample := &l.latest[l.count%uint64(len(l.latest))]
	sample.atMS, sample.tookMS = ended.UnixMilli(), took.Milliseconds()
	l.count, l.sum = l.count+1, l.sum+took.Seconds()
	for i, bound := range latencyBounds {
		if took.Seconds() <= bound {
			l.buckets[i]++
		}
	}
}

// Histogram returns the number and the sum of all samples, and the cumulative counts by bound, in seconds.
func (l *Latencies) Histogram() (count uint64, sum float64, buckets map[float64]uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	buckets = map[float64]uint64{}
	for i, bound := range latencyBounds {
		buckets[bound] = l.buckets[i]
	}
	return l.count, l.sum, buckets
}

// Since returns those of the latest samples that ended after a time, in milliseconds.
func (l *Latencies) Since(since time.Time) (ms []int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, sample := range &l.latest {
		if sample.atMS > since.UnixMilli() {
			ms = append(ms, sample.tookMS)
		}
	}
	return ms
}

// NoteFirstOutput measures the time from a call's creation to its first output. It ignores later turns, which may
// follow a wait for a person. t may be nil.
func (c *Stats) NoteFirstOutput(t *store.Task, now time.Time) {
	if t == nil || !t.IsCall() || t.Turn != 1 {
		return
	}
	c.Agents.of(t).firstToken.observe(t.CreatedAt, now)
	if t.Link == "" {
		c.FirstToken.observe(t.CreatedAt, now)
	}
}
