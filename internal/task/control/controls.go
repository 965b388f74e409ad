// Package control holds the operators' pauses and limits of agents, and decides which queued calls they let run.
// It assigns no call: package dispatch asks it. A control can also cover the other tasks, so most functions take
// the parameter calls, which selects the calls of a queue or its other tasks.
//
// Each gateway keeps all controls in memory, so a call without one costs no statement. For any other call the
// store counts the running calls in the transaction of the assignment, which makes a limit exact across gateways.
//
// A control of [store.AllWorkspaces] covers an implementation in every workspace, and its limits count them together.
//
// A parent that waits for a child must not keep that child from running. So a call's own ancestors do not count
// against it (room.go), and neither do the calls that wait for it in a cycle (deadlock.go).
package control

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/cache"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// kindReload is the RPC that makes a gateway read the controls.
const kindReload = "task.controls"

// Peers makes RPCs to all gateways.
type Peers interface {
	Handle(kind string, f rpc.Handler)
	CallAll(ctx context.Context, kind string, request []byte) (responses []rpc.Response, certain bool)
}

// Options configure [Controls]. All but Feed are required.
type Options struct {
	Store store.Tasks
	// Feed signals changes. Without it, a gateway learns only those that are made while it runs.
	Feed   store.Feed
	Peers  Peers
	Logger *slog.Logger
	Now    func() time.Time
}

// Controls is one gateway's copy of the controls. It is safe for concurrent use.
type Controls struct {
	o        Options
	cache    *cache.Cache // nil without a feed
	onChange func(store.Pool)
	loading  chan struct{} // a lock that orders the reads, so that an older one does not replace a newer one
	byPool   atomic.Pointer[map[store.Pool][]store.AgentControl]
}

// New returns controls that are empty until [Controls.Open].
func New(o Options) *Controls {
	c := &Controls{o: o, loading: make(chan struct{}, 1)}
	c.byPool.Store(&map[store.Pool][]store.AgentControl{})
	return c
}

// Open begins to follow the store. onChange gets each pool whose earlier controls have changed, and must not block.
func (c *Controls) Open(onChange func(store.Pool)) {
	c.onChange = onChange
	c.o.Peers.Handle(kindReload, func(ctx context.Context, _ []byte) []byte {
		_ = c.reload(ctx) // the feed repeats it
		return nil
	})
	if c.o.Feed != nil {
		c.cache = cache.Start(cache.Options{
			Name: "agent controls", Feed: c.o.Feed, Subjects: []store.Subject{store.SubjectControls}, Refresh: c.reload, Logger: c.o.Logger,
		})
	}
}

// Known is closed when the controls have been read. It needs [Options.Feed].
func (c *Controls) Known() <-chan struct{} { return c.cache.Known() }

func (c *Controls) unknown() bool {
	if c.cache == nil {
		return false
	}
	select {
	case <-c.Known():
		return false
	default:
		return true
	}
}

// Close stops following the store.
func (c *Controls) Close() {
	if c.cache != nil {
		c.cache.Close()
	}
}

func (c *Controls) reload(ctx context.Context) error {
	select {
	case c.loading <- struct{}{}:
		defer func() { <-c.loading }()
	case <-ctx.Done():
		return ctx.Err()
	}
	all, err := c.o.Store.AgentControls(ctx)
	if err != nil {
		return err
	}
	byPool := map[store.Pool][]store.AgentControl{}
	for _, control := range all {
		byPool[control.Pool] = append(byPool[control.Pool], control)
	}
	for pool, before := range *c.byPool.Swap(&byPool) {
		if !slices.Equal(before, byPool[pool]) {
			c.onChange(pool)
		}
	}
	return nil
}

// Change is [store.AgentControls.ChangeAgentControl]. When it returns, each gateway that responds obeys the result.
func (c *Controls) Change(ctx context.Context, pool store.Pool, target string, change func(*store.AgentControl)) (store.AgentControl, error) {
	control, err := c.o.Store.ChangeAgentControl(ctx, pool, target, change)
	if err == nil {
		c.o.Peers.CallAll(ctx, kindReload, nil) // also this gateway
	}
	return control, err
}

// of returns the controls that pause a queue or limit its running calls.
func (c *Controls) of(q store.CallQueue, calls bool) []store.AgentControl {
	controls := c.matching(q, func(control store.AgentControl) bool { return control.For(calls).HoldsBack() })
	for i := range controls {
		controls[i] = controls[i].For(calls)
	}
	return controls
}

// matching returns the wanted controls of a queue, with the widest first.
func (c *Controls) matching(q store.CallQueue, wanted func(store.AgentControl) bool) (controls []store.AgentControl) {
	if len(*c.byPool.Load()) == 0 {
		return nil
	}
	for _, control := range c.ofPool(PoolOf(q)) {
		if control.Covers(q.Target) && wanted(control) {
			controls = append(controls, control)
		}
	}
	return controls
}

// PoolOf returns the pool of a queue's workers. It is zero for an invalid target.
func PoolOf(q store.CallQueue) store.Pool {
	if q.Target == "" {
		return q.Pool
	}
	to, _ := address.Parse(q.Target)
	return store.Pool{Workspace: to.Workspace(), Implementation: to.Implementation()}
}

// ofPool returns the controls of a pool and of its agents, after that of all workspaces. The caller must not change them.
func (c *Controls) ofPool(pool store.Pool) []store.AgentControl {
	byPool := *c.byPool.Load()
	shared := byPool[pool.Everywhere()]
	if len(shared) == 0 || pool.Workspace == store.AllWorkspaces {
		return byPool[pool]
	}
	return slices.Concat(shared, byPool[pool])
}

// Widest returns the pool of all workspaces if that has a control, and otherwise the pool itself.
func (c *Controls) Widest(pool store.Pool) store.Pool {
	if len(c.ofPool(pool.Everywhere())) > 0 {
		return pool.Everywhere()
	}
	return pool
}

// Restricts reports whether a queue is paused or limited, or may be.
func (c *Controls) Restricts(q store.CallQueue, calls bool) bool {
	return len(c.of(q, calls)) > 0 || c.unknown()
}

// RestrictsTask is [Controls.Restricts] for the queue of a call or task. It is false for a task that has none.
func (c *Controls) RestrictsTask(t *store.Task) bool {
	return (t.Mode == store.TaskPool || t.Mode == store.TaskTargeted) && c.Restricts(t.Queue(), t.IsCall())
}

// LimitsTasks reports whether a pool or one of its agents has a limit that counts tasks.
func (c *Controls) LimitsTasks(pool store.Pool) bool {
	return slices.ContainsFunc(c.ofPool(pool), func(control store.AgentControl) bool { return control.LimitsTasks })
}

// Paused reports whether a queue is paused.
func (c *Controls) Paused(q store.CallQueue, calls bool) bool {
	return slices.ContainsFunc(c.of(q, calls), isPaused)
}

func isPaused(c store.AgentControl) bool { return c.Paused }

// SharesLimit reports whether a queue competes with those of other workspaces for the room under a limit.
func (c *Controls) SharesLimit(q store.CallQueue, calls bool) bool {
	return slices.ContainsFunc(c.of(q, calls), isSharedLimit)
}

func isSharedLimit(c store.AgentControl) bool {
	return c.Workspace == store.AllWorkspaces && c.Running > 0
}

// PausedPools returns the pools that are paused with all their agents.
func (c *Controls) PausedPools() (pools []store.Pool) {
	for pool := range *c.byPool.Load() {
		if c.Paused(store.CallQueue{Pool: pool}, true) {
			pools = append(pools, pool)
		}
	}
	return pools
}

// Reason returns the queue reason of a call or task that its controls hold back, or "" if it has none.
func (c *Controls) Reason(t *store.Task) string {
	work, each := "calls", "caller"
	if !t.IsCall() {
		work, each = "tasks", "customer"
	}
	var limits []string
	for _, control := range c.of(t.Queue(), t.IsCall()) {
		switch {
		case control.Paused && control.PauseReason != "":
			return machine.QueueAddress(t) + " is paused: " + control.PauseReason
		case control.Paused:
			return machine.QueueAddress(t) + " is paused"
		}
		if isSharedLimit(control) {
			limits = append(limits, fmt.Sprintf("%d in all workspaces together", control.Running))
		} else if control.Running > 0 {
			limits = append(limits, fmt.Sprintf("%d in all", control.Running))
		}
		if control.PerCaller > 0 {
			limits = append(limits, fmt.Sprintf("%d per %s", control.PerCaller, each))
		}
	}
	if len(limits) == 0 {
		return ""
	}
	return fmt.Sprintf("%s is at its limit of running %s (%s)", machine.QueueAddress(t), work, strings.Join(limits, ", "))
}
