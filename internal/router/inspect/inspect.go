// Package inspect serves operators and status lookups: it finds messages, counts and lists
// backlogs, moves the position of an offline address, and observes traffic.
//
// It reads the log, the backlog index and the store. The message path only records dispositions
// and rejections here, and passes messages to observers.
//
// A rejected send is "refused" if it has an id and is among the last 4,096, and so is a dead letter
// that was replayed or purged. A job is "delivered" only while a worker has it, and a broadcast is
// always "stored". A client's own request sees only the last streams.recent_bytes of the log, and
// reports a dropped message only in its reason.
package inspect

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// Store is the part of the store that an [Inspector] uses.
type Store interface {
	store.Positions
	store.Backlogs
	store.Sessions
	store.Pools
	store.Retries
}

// Partition is an inspector's view of one partition. The router sets its exported fields.
type Partition struct {
	Log      *history.Log
	Index    *backlog.Index
	Verdicts *dedup.Verdicts
	// Keeper is nil if the router makes no copies.
	Keeper *keeper.Partition
	// AwaitOwn waits briefly until the tail has read this gateway's sends so far.
	AwaitOwn func(context.Context)
	// Lock is the partition's lock. It guards observers.
	Lock sync.Locker

	observers map[string][]*Observer // by address

	mu           sync.Mutex // a leaf
	dispositions fifo.Map[messageKey, disposal]
	sendTimes    fifo.Map[logPlace, int64] // of retried messages, in Unix milliseconds
}

// Options configure an [Inspector]. All are required.
type Options struct {
	Partitions []*Partition
	Placement  streams.Placement
	Store      Store
	Pools      *pool.Manager
	Workspaces *workspace.Registry
	// Deleted returns a test for the indexed messages of an address whose workspace was deleted.
	Deleted func(key string) func(backlog.Message) bool
	// Progress implements [Inspector.Progress] from the router's sessions.
	Progress func(topic string, position uint64) (s State, deliveries uint32, worker string, held bool)
	// RetriedInPlace and Open implement the methods of the same names from them.
	RetriedInPlace func() []string
	Open           func(ctx context.Context, topic string) []Open
	MaxPayload     int
	Now            func() time.Time
	// LogReplacement is empty unless an operator has replaced the log.
	LogReplacement store.LogReplacement
}

// Inspector answers queries about one gateway's log. It is safe for concurrent use.
type Inspector struct {
	o         Options
	observers atomic.Int32
	finding   sync.Mutex // admits one FindRecent

	byEngineKey map[string]*Partition // see [Inspector.IsEngineKey]

	mu         sync.Mutex // a leaf
	rejections fifo.Map[uint64, Rejection]
	rejected   uint64 // the key of the last rejection
}

// New returns an inspector. The partitions' tails must not have started.
func New(o Options) *Inspector {
	byEngineKey := map[string]*Partition{}
	for i, p := range o.Partitions {
		byEngineKey[backlog.AllEventsKey(i)] = p
		p.dispositions = fifo.New[messageKey, disposal](maxDispositions)
		p.sendTimes = fifo.New[logPlace, int64](maxSendTimes)
	}
	return &Inspector{o: o, byEngineKey: byEngineKey, rejections: fifo.New[uint64, Rejection](maxRejections)}
}

func (x *Inspector) partitionOf(topic string) *Partition {
	return x.o.Partitions[x.o.Placement.Of(topic)]
}

func (p *Partition) duplicate(position int64) bool { return p.Verdicts.At(position).Duplicate }

// existing returns a test whether retention has kept a message, in the log or as a copy.
func (p *Partition) existing() func(backlog.Message) bool {
	if p.Keeper != nil {
		return p.Keeper.Existing()
	}
	first := p.Log.First()
	return func(m backlog.Message) bool { return m.Position >= first }
}
