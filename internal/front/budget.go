package front

import (
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/wireerr"
)

const (
	// maxArriving bounds the bytes of all bodies that are still arriving.
	maxArriving = 64 << 20
	// maxUnsent bounds the stored bytes of all calls in responses that are not written yet. A share of
	// it holds the largest call.
	maxUnsent = 128 << 20
	// shares is how many credentials it takes to exhaust a budget.
	shares = 4
)

// budget bounds the bytes that requests hold, in all and for each credential.
type budget struct {
	limit   int64
	refusal string

	mu    sync.Mutex
	total int64
	held  map[string]int64 // by the credential's source
}

func newBudget(limit int64, refusal string) *budget {
	return &budget{limit: limit, refusal: refusal, held: map[string]int64{}}
}

// claim is one request's part of a budget. It is safe for concurrent use, and must be released.
type claim struct {
	of     *budget
	source string
	bytes  int64 // guarded by the budget's lock
}

// add changes the claim by n bytes. It is ERR_RATE_LIMITED if further bytes do not fit.
func (c *claim) add(n int64) error {
	b := c.of
	b.mu.Lock()
	defer b.mu.Unlock()
	if n > 0 && (b.total+n > b.limit || b.held[c.source]+n > b.limit/shares) {
		return wireerr.New(wireerr.RateLimited, "%s; retry", b.refusal).After(time.Second)
	}
	n = max(n, -c.bytes)
	c.bytes += n
	b.total += n
	if b.held[c.source] += n; b.held[c.source] == 0 {
		delete(b.held, c.source)
	}
	return nil
}

// release returns all bytes of the claim.
func (c *claim) release() { _ = c.add(-c.of.limit) } // only growth can fail
