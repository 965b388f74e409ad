package usage

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// slots is the number of time slots in the retention period. It sets the precision with which
	// the counts follow retention.
	slots = 64
	// unlimitedRetention is the time that the slots span if retention has no age limit. Older
	// entries count in the oldest slot.
	unlimitedRetention = 64 * 24 * time.Hour
	minSlotWidth       = time.Second

	// maxWorkspaces bounds the workspaces that have their own total. All further ones share the
	// overflow total, and thus one quota.
	maxWorkspaces = 1 << 14
	// maxCells bounds the cells of a partition. Further cells count in the overflow total.
	maxCells = 1 << 17

	// saveInterval is how often one of the gateways saves the counts. trimInterval is how often a
	// gateway checks which entries retention has removed.
	saveInterval = 10 * time.Second
	trimInterval = time.Minute
	callTimeout  = 5 * time.Second
)

// overflow is the stored name of the total for workspaces beyond the bounds. A workspace name
// cannot contain a space.
const overflow = "all others"

// Options configure a [Usage]. Partitions and First are required.
type Options struct {
	Partitions int
	// Keep is the log's retention by age; 0 is no limit.
	Keep time.Duration
	// First returns the offset of the first entry that a partition still has.
	First func(ctx context.Context, partition int) (offset uint64, err error)
	// Store persists the counts. If it is nil, the counts start at zero.
	Store store.Stored
	// Now is the clock; default [time.Now].
	Now func() time.Time
}

// Usage holds the counts of all partitions. All methods are safe for concurrent use.
type Usage struct {
	o     Options
	width time.Duration
	parts []*Partition

	mu     sync.RWMutex
	totals map[string]*total // at most maxWorkspaces, plus overflow
}

// total is a workspace's bytes in all partitions.
type total struct {
	name  string // the workspace, or overflow
	bytes atomic.Int64
	// arrived counts all bytes that the tails have read, and inFlight those that they have yet to read.
	arrived, inFlight atomic.Int64
	cells             int // references; the total is dropped at 0; guarded by Usage.mu
}

// New returns empty counts. [Usage.Load] reads the saved ones.
func New(o Options) *Usage {
	if o.Now == nil {
		o.Now = time.Now
	}
	keep := o.Keep
	if keep <= 0 {
		keep = unlimitedRetention
	}
	u := &Usage{o: o, width: max(keep/slots, minSlotWidth).Truncate(time.Millisecond), totals: map[string]*total{}}
	for i := range o.Partitions {
		u.parts = append(u.parts, &Partition{u: u, id: i, upTo: none, loaded: none})
	}
	return u
}

// Partition returns the counts of one partition.
func (u *Usage) Partition(i int) *Partition { return u.parts[i] }

// Of returns how many bytes a workspace has in the log, or in flight from this gateway.
func (u *Usage) Of(workspace string) int64 {
	t := u.totalOf(workspace)
	if t == nil {
		return 0
	}
	return t.inFlight.Load() + t.bytes.Load()
}

// totalOf returns the total in which a workspace counts, or nil.
func (u *Usage) totalOf(workspace string) *total {
	u.mu.RLock()
	defer u.mu.RUnlock()
	t := u.totals[workspace]
	if t == nil && len(u.totals) >= maxWorkspaces {
		return u.totals[overflow]
	}
	return t
}

// All returns the bytes of each workspace.
func (u *Usage) All() map[string]int64 {
	u.mu.RLock()
	defer u.mu.RUnlock()
	all := make(map[string]int64, len(u.totals))
	for workspace, t := range u.totals {
		all[workspace] = t.inFlight.Load() + t.bytes.Load()
	}
	return all
}

// acquire returns the total in which a workspace counts, and adds a reference to it.
func (u *Usage) acquire(workspace string, forceOverflow bool) *total {
	u.mu.Lock()
	defer u.mu.Unlock()
	t := u.totals[workspace]
	if forceOverflow || t == nil && len(u.totals) >= maxWorkspaces {
		workspace = overflow
		t = u.totals[overflow]
	}
	if t == nil {
		t = &total{name: workspace}
		u.totals[workspace] = t
	}
	t.cells++
	return t
}

// release removes a reference from a total.
func (u *Usage) release(t *total) {
	u.mu.Lock()
	defer u.mu.Unlock()
	t.cells--
	if t.cells == 0 {
		delete(u.totals, t.name)
	}
}

// Load reads the saved counts. It must precede the first Add. After an error, the partitions that
// were not loaded start at zero.
func (u *Usage) Load(ctx context.Context) error {
	if u.o.Store == nil {
		return nil
	}
	for _, p := range u.parts {
		bounded, cancel := context.WithTimeout(ctx, callTimeout)
		saved, ok, err := u.o.Store.LoadStored(bounded, p.id)
		cancel()
		if err != nil {
			return err
		}
		if ok {
			p.load(saved)
		}
	}
	return nil
}

// Jobs returns the jobs that save the counts and follow retention.
func (u *Usage) Jobs() []maintenance.Job {
	return []maintenance.Job{
		{Name: "save the bytes of messages", Every: saveInterval, Run: func(ctx context.Context) error {
			for _, p := range u.parts {
				p.expireSends()
			}
			return u.Save(ctx)
		}},
		{Name: "trim the bytes of messages", Every: trimInterval, Run: func(ctx context.Context) error {
			u.Trim(ctx)
			return nil
		}},
	}
}

// Trim subtracts the entries that retention has removed.
func (u *Usage) Trim(ctx context.Context) {
	for _, p := range u.parts {
		bounded, cancel := context.WithTimeout(ctx, callTimeout)
		first, err := u.o.First(bounded, p.id)
		cancel()
		if err != nil {
			continue // the next Trim retries
		}
		p.trim(first)
	}
}

// Save writes the changed counts, unless another gateway has just saved them.
func (u *Usage) Save(ctx context.Context) error {
	if u.o.Store == nil {
		return nil
	}
	for _, p := range u.parts {
		if err := p.save(ctx); err != nil {
			return err
		}
	}
	return nil
}

// oldest returns the number of the oldest slot that is kept.
func (u *Usage) oldest() int64 { return u.slot(u.o.Now().UnixMilli()) - slots }

func (u *Usage) slot(stampMS int64) int64 { return stampMS / u.width.Milliseconds() }
