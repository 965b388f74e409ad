package inspect

import (
	"context"
	"fmt"
	"hash/crc32"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// State is how far a message has come.
type State uint8

// The states, as in aether.v1.MessageStatus.
const (
	StateUnknown   = State(aetherv1.MessageStatus_STATE_UNKNOWN)
	StateStored    = State(aetherv1.MessageStatus_STATE_STORED)
	StateDelivered = State(aetherv1.MessageStatus_STATE_DELIVERED)
	StateAcked     = State(aetherv1.MessageStatus_STATE_ACKED)
	StateExpired   = State(aetherv1.MessageStatus_STATE_EXPIRED)
	StateRefused   = State(aetherv1.MessageStatus_STATE_REFUSED)
)

// Progress returns the state of a stored message in this gateway's sessions, and its number of
// deliveries while it is open. worker is the identity that has an open job.
// held is false if no session here reads its address.
func (x *Inspector) Progress(topic string, position uint64) (s State, deliveries uint32, worker string, held bool) {
	return x.o.Progress(topic, position)
}

// Retry returns the stored retry of the message at a position, or nil.
func (x *Inspector) Retry(ctx context.Context, a address.Address, position uint64) (*store.Retry, error) {
	rows, err := x.Retries(ctx, a.String())
	if i := slices.IndexFunc(rows, func(row store.Retry) bool { return row.Position == position }); i >= 0 {
		return &rows[i], err
	}
	return nil, err
}

// Queued reports whether the job at a position awaits its first delivery, and the number of its pool's workers.
func (x *Inspector) Queued(ctx context.Context, topic string, position uint64) (queued bool, workers int, err error) {
	state, found, err := x.o.Store.Pool(ctx, topic)
	return !found || int64(position) > state.Floor, pool.Workers(&state), err
}

// ProgressOf returns a number that changes when the consumers of an address make progress. ok is
// false if they have made none. A failed attempt is progress too, because a message has a limited
// number of them. Without such attempts, the number is the committed position or the pool's floor.
func (x *Inspector) ProgressOf(ctx context.Context, topic string) (progress uint64, ok bool, err error) {
	if address.IsPool(topic) {
		var state store.PoolState
		state, ok, err = x.o.Store.Pool(ctx, topic)
		progress = uint64(max(state.Floor, 0))
	} else {
		progress, ok, err = x.o.Store.Position(ctx, topic, topic)
	}
	if err != nil {
		return 0, false, err
	}
	rows, err := x.o.Store.Retries(ctx, topic)
	for _, row := range rows {
		if row.Nacks+row.Crashes > 0 || row.Suspicion+row.Loss > 0 {
			attempts := fmt.Append(nil, row.Position, row.Nacks, row.Crashes, row.Suspicion, row.Loss)
			progress, ok = progress+uint64(crc32.ChecksumIEEE(attempts)), true
		}
	}
	return progress, ok, err
}

// Known reports whether an exclusive address has a position or may have a backlog.
func (x *Inspector) Known(ctx context.Context, a address.Address) (bool, error) {
	if _, known, err := x.CommittedUpTo(ctx, a); known || err != nil {
		return known, err
	}
	found, err := x.BacklogsUpTo(ctx, []address.Address{a}, 1)
	return found[a.String()].Count > 0 || !found[a.String()].Exact, err
}
