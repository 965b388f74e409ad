package forward

import (
	"cmp"
	"context"
	"maps"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// The backlog index does not know what a route or a trigger waits for. So a reader that lags lists its matches
// for package keeper, which counts and copies them.

// listInterval is how often a reader checks for a lag. A route lags if its stored position is two checks behind.
const listInterval = time.Second

// Configured returns the forwarders of a configuration.
func Configured(routes []topology.Route, triggers []topology.Trigger, placement streams.Placement) (all []store.Forwarder) {
	o := Options{Routes: routes, Placement: placement}
	for i := range routes {
		for partition := range placement.Count() {
			if o.reads(i, partition) {
				all = append(all, forwarderOf(identity, routes[i].Name, partition))
			}
		}
	}
	for _, t := range triggers {
		all = append(all, forwarderOf(store.TriggerPrefix+t.ID(), t.ID(), placement.Of(t.From.String())))
	}
	return all
}

// forwarderOf gives a trigger another key than a route of the same name.
func forwarderOf(owner, name string, partition int) store.Forwarder {
	key := backlog.RouteKey(partition, name)
	f := store.Forwarder{Key: key, Partition: partition, Identity: owner, PositionKey: key}
	if owner != identity {
		f.Key += " (trigger)"
	}
	return f
}

// lister is the state of a reader's listings, by route. Its lock is held over I/O.
type lister struct {
	mu          store.Lock
	definitions map[int]string
}

// define returns a route's forwarder and filter, after it has prepared the route's listings for them.
func (r *reader) define(ctx context.Context, kept *keeper.Partition, route int) (f store.Forwarder, matches func(*envelope.View) bool, err error) {
	f = forwarderOf(r.f.identity, r.f.o.Routes[route].Name, r.partition)
	f.Definition, matches = r.f.selector.filter(route)
	err = r.lister.mu.Acquire(ctx)
	if err != nil {
		return f, nil, err
	}
	defer r.lister.mu.Release()
	if r.lister.definitions[route] != f.Definition {
		err = kept.Define(ctx, f)
	}
	if err == nil {
		r.lister.definitions[route] = f.Definition
	}
	return f, matches, err
}

// listBacklogs lists the matches of the routes that lag, until ctx ends.
func (r *reader) listBacklogs(ctx context.Context) {
	k := r.f.o.Router.Keeper()
	if k == nil || !k.Copying() {
		return
	}
	kept, listed := k.Partition(r.partition), map[store.Forwarder]int64{}
	older, old, failing := history.None, history.None, false // the tail at the last two checks
	for delay.Sleep(ctx, listInterval) {
		tail := kept.Log.Tail()
		var failure error
		_, committed := r.progress()
		for _, route := range r.routes {
			f, matches, err := r.define(ctx, kept, route)
			maps.DeleteFunc(listed, func(other store.Forwarder, _ int64) bool { return other.Key == f.Key && other != f })
			if position := max(committed.of(route), r.after[route]); err == nil && position < older {
				unlisted := store.Range{First: max(position, listed[f]) + 1, Last: tail}
				err = kept.List(ctx, f.Key, unlisted, func(v *envelope.View) bool { return v.Kind == envelope.Message && matches(v) })
				joined := err == nil
				if joined && listed[f] > max(position, 0) { // a store that loses its newest commits reports no error
					joined, err = kept.HasListed(ctx, f.Key, listed[f])
				}
				delete(listed, f)
				if joined {
					listed[f] = tail
				}
			}
			failure = cmp.Or(failure, err)
		}
		if failure != nil {
			clear(listed) // the store may return without its newest listings
			if !failing && ctx.Err() == nil {
				r.f.o.Logger.Warn("listing the backlog of a route or trigger failed; retrying", "partition", r.partition, "error", failure)
			}
		}
		older, old, failing = old, tail, failure != nil
	}
}

// bridge handles a jump of the reader's tail from a position to the entry at an offset. If retention has caused it,
// bridge queues the copies in between, and has the other matches reported. It retries until ctx ends.
func (r *reader) bridge(ctx context.Context, after int64, offset uint64) {
	below, overtaken := int64(streams.At(offset, 0)), false
	r.insist(ctx, func() (err error) {
		overtaken, err = r.f.o.Router.Overtaken(ctx, r.partition, streams.Position(after+1).Offset())
		return err
	})
	if !overtaken {
		return
	}
	if r.f.o.Router.Keeper() == nil {
		r.f.o.Logger.Error("retention has removed messages before they were forwarded", "partition", r.partition, "from", streams.Position(after+1).Offset(), "to", offset)
		return
	}
	kept := r.f.o.Router.Keeper().Partition(r.partition)
	for _, route := range r.routes {
		r.insist(ctx, func() error {
			f, _, err := r.define(ctx, kept, route)
			if err != nil {
				return err
			}
			return kept.Skipped(ctx, f.Key, store.Range{First: max(after, r.after[route]) + 1, Last: below - 1})
		})
	}
	for more := true; more && ctx.Err() == nil; {
		var copies []store.Copy
		r.insist(ctx, func() (err error) {
			copies, err = kept.Forwarded(ctx, after, below)
			return err
		})
		for _, c := range copies {
			after = c.Position
			r.push(ctx, r.appendMatches(nil, c.Envelope, c.Position), c.Position, 0)
		}
		more = len(copies) > 0
	}
}

// insist repeats a step of bridge until it succeeds or ctx ends.
func (r *reader) insist(ctx context.Context, step func() error) {
	for n := 0; ctx.Err() == nil; n++ {
		err := step()
		if err == nil {
			return
		}
		if n == 0 && ctx.Err() == nil {
			r.f.o.Logger.Warn("looking for the messages that retention has removed failed; retrying", "partition", r.partition, "error", err)
		}
		delay.Sleep(ctx, backoff.Delay(n))
	}
}
