package client

import (
	"context"
	"sync"
)

// maxReconnects bounds the users of one process that reconnect to one address at a time. With
// thousands at once, the process would finish no handshake within its time limit.
const maxReconnects = 512

// reconnects counts those users, by address.
var reconnects = struct {
	sync.Mutex
	to map[string]int
}{to: map[string]int{}}

// countReconnects changes the count of an address, and returns it.
func countReconnects(addr string, change int) int {
	reconnects.Lock()
	defer reconnects.Unlock()
	reconnects.to[addr] += change
	n := reconnects.to[addr]
	if n == 0 {
		delete(reconnects.to, addr)
	}
	return n
}

// reopen is [Client.open] after a break. Beyond maxReconnects, a user's attempt fails without a
// connection. Other clients always try, because they may hold work.
func (c *Client) reopen(ctx context.Context, resume string) (*link, error) {
	if c.opts.Identity.kind == kindUser {
		addr := c.addr()
		defer countReconnects(addr, -1)
		if countReconnects(addr, 1) > maxReconnects {
			return nil, broken("too many users of this process are reconnecting to %s", addr)
		}
	}
	return c.open(ctx, resume)
}
