package pool

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// swapCooldown is how long a pool uses transactions after a swap has found another state. Gateways that
// compete for a busy pool would otherwise waste a statement in most rounds.
const swapCooldown = time.Second

var errNeedsRetries = errors.New("pool: the round needs the stored retries")

// swap runs a round on the state that the last one left, and stores the result if the store still has that
// state. It returns nil if the round needs a transaction.
//
// The claims in that state are the known ones, so a round that is discarded has marked no job as evicted.
func (p *Pool) swap(ctx context.Context, last *store.PoolState) (*round, error) {
	if last == nil || last.Floor != p.known.floor || p.changes.compare || time.Now().Before(p.swapAt) {
		return nil, nil
	}
	state, rows := *last, new(withoutRetries)
	state.Members = slices.Clone(last.Members)
	r := p.newRound(&state, rows)
	err := r.run()
	if errors.Is(err, errNeedsRetries) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	swapped, err := p.m.o.Store.SwapPool(ctx, last, &state, rows.log)
	if err != nil || !swapped {
		p.swapAt = time.Now().Add(swapCooldown)
		return nil, err
	}
	return r, nil
}

// withoutRetries is the [store.PoolRetries] of a round outside a transaction.
type withoutRetries struct{ log store.LogRef }

func (*withoutRetries) Due(int64, int) ([]store.Retry, error) { return nil, errNeedsRetries }
func (*withoutRetries) Held() ([]store.Retry, error)          { return nil, errNeedsRetries }

func (*withoutRetries) Summary(int64) (store.RetrySummary, error) {
	return store.RetrySummary{}, errNeedsRetries
}

func (*withoutRetries) Change(put []store.Retry, remove []uint64) error {
	if len(put)+len(remove) > 0 {
		return errNeedsRetries
	}
	return nil
}

func (w *withoutRetries) Vouch(log store.LogRef) error {
	w.log = log
	return nil
}
