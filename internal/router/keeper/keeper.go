package keeper

import (
	"log/slog"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/limits/usage"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Store is the part of the store that a [Keeper] uses.
type Store interface {
	store.Backlogs
	store.Unfinished
	store.Listings
	store.Copies
	store.Losses
}

// Workspaces knows which messages are no longer delivered. Its methods do not block.
type Workspaces interface {
	Deleted(name []byte, generation uint32) bool
	Erased(v *envelope.View) bool
	ErasedSince(user string, t time.Time) bool
	Removed(user, workspace string) bool
}

// Settings are the options that come from outside the router.
type Settings struct {
	// Store may be nil in the router's options. The router then has no keeper.
	Store Store
	// SegmentBytes is how much the broker removes at once; 0 for a log that removes single entries.
	SegmentBytes int64
	// SmallDisk reports that the disk of the embedded log cannot hold full streams.
	SmallDisk bool
	// Forwarders are those of this gateway's configuration.
	Forwarders []store.Forwarder
}

// Options configure a [Keeper]. The functions are required, and do not block.
type Options struct {
	Settings
	// MaxAge and MaxBytes are the retention of each stream, and Quota is that of each workspace. 0 means no limit.
	MaxAge          time.Duration
	MaxBytes, Quota int64
	Usage           *usage.Usage
	Workspaces      Workspaces
	// Beside returns the bytes other than messages that count against a workspace's quota.
	Beside func(workspace string) int64
	// Online reports whether a session on any gateway reads an address.
	Online  func(address string) bool
	Elected func() bool
	Now     func() time.Time
	Logger  *slog.Logger
}

// Keeper looks after the unfinished messages of all partitions. It is safe for concurrent use.
type Keeper struct {
	o              Options
	parts          []*Partition
	counter        counter
	sweeper        sweeper
	warnings       loglimit.Limiter
	startedAt      time.Time
	loggedFallback atomic.Value // the [Fallback] that the gateway's log has named last
}

// New returns a keeper. The caller adds the partitions in order, and then runs [Keeper.Jobs].
func New(o Options) *Keeper {
	k := &Keeper{o: o, startedAt: time.Now()}
	k.loggedFallback.Store(Fallback(""))
	k.counter.wake, k.counter.measured = make(chan struct{}, 1), map[place]backlog.Sized{}
	return k
}

// Jobs returns the keeper's periodic work. Only the sweep and the announcement use the store of an idle gateway.
func (k *Keeper) Jobs() []maintenance.Job {
	jobs := []maintenance.Job{
		{Name: "count unfinished messages", Every: time.Second, Wake: k.counter.wake, Run: k.countIfDue},
		{Name: "delete finished copies", Every: sweepInterval, Elected: true, Run: k.sweep},
	}
	if len(k.o.Forwarders) > 0 {
		jobs = append(jobs, maintenance.Job{Name: "announce routes and triggers", Every: announceInterval, AtStart: true, Run: k.announce})
	}
	for _, p := range k.parts {
		partition := "partition " + strconv.Itoa(p.id)
		jobs = append(jobs,
			maintenance.Job{Name: "copy the unfinished messages of " + partition, Every: time.Second, Wake: p.wake, Run: p.step},
			maintenance.Job{Name: "list the replayed messages of " + partition, Every: checkInterval, Wake: p.wakeLister, Run: p.listReplays})
	}
	return jobs
}

// Copying reports whether unfinished messages are listed and copied. Only a size limit makes that necessary.
func (k *Keeper) Copying() bool { return k.o.MaxBytes > 0 }

// Partition returns the keeper of one partition.
func (k *Keeper) Partition(id int) *Partition { return k.parts[id] }

func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
