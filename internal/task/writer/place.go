package writer

import (
	"context"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
)

// MaxSequence bounds the creations of one session that are in flight at once.
const MaxSequence = 64

// Place is the position of a new task among those that one session creates at once. Each creation begins when
// the one before it has joined a shared commit or has ended, so their tasks are stored in the order of the requests.
type Place struct {
	Sequence *store.Sequence
	// Earlier is closed when all earlier creations have ended. It is nil for the first.
	Earlier <-chan struct{}
	// Joined lets the next creation begin. It may be called more than once.
	Joined func()
}

type placeKey struct{}

// WithPlace returns the context of a creation. If p is nil, the creation has no place, and the session's next
// creation waits until this one has ended.
func WithPlace(ctx context.Context, p *Place) context.Context {
	return context.WithValue(ctx, placeKey{}, p)
}

// PlaceOf returns the place of a creation, or nil.
func PlaceOf(ctx context.Context) *Place {
	p, _ := ctx.Value(placeKey{}).(*Place)
	return p
}

// AwaitEarlier waits until the session's earlier creations or ctx have ended. A nil place has none.
func (p *Place) AwaitEarlier(ctx context.Context) {
	if p == nil || p.Earlier == nil {
		return
	}
	defer permit.Yield(ctx)()
	select {
	case <-p.Earlier:
	case <-ctx.Done():
	}
}
