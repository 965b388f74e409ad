package forward

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// register stores the trigger's position and definition. It returns once the gateway that runs the trigger follows them.
func (t *Trigger) register(ctx context.Context) error {
	if err := t.o.awaitDirectory(ctx); err != nil {
		return err
	}
	if err := t.begin(ctx); err != nil {
		return err
	}
	var returned, changed, leavesState bool
	r, err := t.update(ctx, func(r *Record) {
		t.member, returned, changed = true, r.Removed, r.find(&t.Trigger) == nil
		leavesState = changed && len(r.Definitions) > 0 && t.LeavesStateOf(&r.Definitions[0].Trigger)
		if !t.beganAt.IsZero() {
			r.BeganAt = t.beganAt
		}
	})
	if err != nil {
		return err
	}
	continues := t.beganAt.IsZero()
	if continues && returned {
		t.o.Logger.Warn("a removed trigger is configured again; it continues where it stopped, and makes calls of the events since then")
	}
	if continues && changed && t.Since > 0 {
		t.o.Logger.Warn("since has no effect, because the trigger has started before; `gateway triggers replay` makes the calls of earlier events")
	}
	if leavesState {
		t.o.Logger.Warn("the trigger's call or principal has changed, so each key starts with an empty state, and does not wait for its earlier calls")
	}
	if !continues && t.RenamedFrom != "" {
		t.o.Logger.Warn("renamed_from names no stored trigger, so this one starts as a new trigger; it must be the trigger's first name", "renamed_from", t.RenamedFrom)
	}
	own := r.find(&t.Trigger)
	if slices.ContainsFunc(r.Definitions, func(d *Definition) bool { return d != own && len(d.Members) > 0 }) {
		delay.Sleep(ctx, snapshotLife)
	}
	return ctx.Err()
}

// unregister lets the definition lapse at once, if this is its last gateway. After a failure, it lapses as after a crash.
func (t *Trigger) unregister() {
	_, _ = t.update(context.Background(), func(r *Record) {
		t.member = false
		r.leave(t.o.Gateways.Self().Name)
	})
}

// awaitDirectory waits until this gateway has joined the others.
func (o *Options) awaitDirectory(ctx context.Context) error {
	for {
		if _, certain := o.Gateways.Instances(); certain || !delay.Sleep(ctx, backoff.First) {
			return ctx.Err()
		}
	}
}

// begin stores the position at which a new trigger begins to read: the end of the log, or an earlier position
// if Since is set. It leaves a stored position as it is. It takes no lease, so that no gateway waits for another
// one before it is ready.
//
// Gateways that start together may therefore each store a position, and the store keeps the highest. That skips no
// event that was sent after one of them was ready. Each gateway finds the end of the log first, and only then sees
// that there is no position, so no gateway was ready when it found that end.
func (t *Trigger) begin(ctx context.Context) error {
	partition := t.o.Placement.Of(t.From.String())
	key := backlog.RouteKey(partition, t.ID())
	// The store ignores a commit if the log has changed meanwhile, so the loop ends only when it reads a position back.
	for {
		log, err := t.o.Router.Log(ctx, partition)
		if err != nil {
			return err
		}
		position, err := t.o.Router.Barrier(ctx, partition)
		if err != nil {
			return err
		}
		_, known, err := t.o.Positions.Position(ctx, t.identity, key)
		if err != nil || known {
			return err
		}
		if err := t.checkNotRenamed(ctx); err != nil {
			return err
		}
		t.beganAt = time.Now().UTC().Add(-t.Since)
		if t.Since > 0 {
			position, err = t.positionBefore(ctx, partition, t.beganAt, position)
			if err != nil {
				return err
			}
		}
		err = t.o.Positions.Commit(ctx, []store.Commit{{Identity: t.identity, Address: key, Position: uint64(max(position, 0)), Log: log}})
		if err != nil {
			return err
		}
	}
}

// positionBefore searches the log for the first envelope that is not older than since, and returns the position
// before it. If there is none up to end, it returns end.
func (t *Trigger) positionBefore(ctx context.Context, partition int, since time.Time, end int64) (int64, error) {
	// The log seeks by its own clock, which may be behind the gateway's, so the search begins early. Otherwise it
	// could miss envelopes, or even the barrier at end, and then wait for an entry that never comes.
	const clockSkew = time.Minute
	position := end
	reading := streams.Reading{Driver: t.o.Driver, Partition: partition, From: streams.Since(since.Add(-clockSkew)), Idle: storeTimeout}
	err := reading.Each(ctx, func(e streams.Entry) bool {
		var v envelope.View
		for it := streams.Open(e.Data); it.Next(); {
			if v.Parse(it.Bytes()) == nil && v.TimestampMS >= since.UnixMilli() {
				position = min(int64(streams.At(e.Offset, it.Index()))-1, end)
				return false
			}
		}
		return e.Offset < streams.Position(end).Offset()
	})
	return position, err
}
