package session

import "sync"

// maxFollowerBytes bounds a request that waits for a claim. No valid read of the state is larger.
const maxFollowerBytes = 2 << 10

// claims holds a session's claims that are in flight, so that a worker can send its first read of a call's
// state without waiting for the response. The zero value is empty. It is safe for concurrent use.
type claims struct {
	mu        sync.Mutex
	followers map[string]func() // by task id; nil while no request waits
}

// begin records a claim. The caller must call end after it.
func (c *claims) begin(taskID string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.followers == nil {
		c.followers = map[string]func(){}
	}
	if _, inFlight := c.followers[taskID]; !inFlight {
		c.followers[taskID] = nil
	}
}

// end starts the request that waits for a claim, whether that has succeeded or not.
func (c *claims) end(taskID string) {
	c.mu.Lock()
	start := c.followers[taskID]
	delete(c.followers, taskID)
	c.mu.Unlock()
	if start != nil {
		start()
	}
}

// after calls start when the task's claim has ended. One small request can wait for each claim;
// any other starts at once.
func (c *claims) after(taskID string, size int, start func()) {
	c.mu.Lock()
	follower, inFlight := c.followers[taskID]
	waits := inFlight && follower == nil && size <= maxFollowerBytes
	if waits {
		c.followers[taskID] = start
	}
	c.mu.Unlock()
	if !waits {
		start()
	}
}
