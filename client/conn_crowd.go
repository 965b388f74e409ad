package client

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

const (
	// maxReconnects bounds the users of one process that reconnect to one address at a time. With
	// thousands at once, the process would finish no handshake within its time limit.
	maxReconnects = 512
	// Another user asks again after up to pausePerUser for each user who waits or reconnects. So the
	// cost of asking does not grow with the crowd.
	pausePerUser = 500 * time.Microsecond
)

// reconnects and postponed count those users.
var reconnects, postponed usersByAddress

type usersByAddress struct {
	mu     sync.Mutex
	counts map[string]int
}

// add changes the count of an address, and returns it.
func (u *usersByAddress) add(addr string, change int) int {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.counts == nil {
		u.counts = map[string]int{}
	}
	u.counts[addr] += change
	n := u.counts[addr]
	if n == 0 {
		delete(u.counts, addr)
	}
	return n
}

// reopen makes a new connection after a break. Beyond maxReconnects, a user waits for a place, but only as long as
// an attempt may take, because the address may hang. Other clients never wait, because work may be assigned to
// them.
func (c *Client) reopen(ctx context.Context, resume string) (*link, error) {
	if c.opts.Identity.kind != kindUser {
		return c.open(ctx, resume)
	}
	addr := c.addr()
	limited, cancel := context.WithTimeout(ctx, c.opts.ConnectTimeout)
	defer cancel()
	for reconnects.add(addr, 1) > maxReconnects {
		crowd := reconnects.add(addr, -1) + postponed.add(addr, 1)
		inTime := delay.Sleep(limited, rand.N(time.Duration(crowd)*pausePerUser))
		postponed.add(addr, -1)
		if !inTime {
			return nil, broken("too many users of this process are reconnecting to %s", addr)
		}
	}
	defer reconnects.add(addr, -1)
	return c.open(ctx, resume)
}
