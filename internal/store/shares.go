package store

import "cmp"

// DefaultConnections is the default size of an engine's connection pool.
const DefaultConnections = 8

// Shares divides an engine's connections among the kinds of work. No kind gets all of them, so a burst of
// one leaves a connection for the others and for the message path.
type Shares struct {
	// Connections is the size of the pool; 0 means [DefaultConnections].
	Connections int
}

// Requests returns how many requests of clients may use the store at once.
func (s Shares) Requests() int { return s.eighths(5) }

// Session returns how many of those may come from one session.
func (s Shares) Session() int { return s.eighths(4) }

// Chores returns how many background jobs of the task service may run at once.
func (s Shares) Chores() int { return s.eighths(3) }

// eighths returns a part of the pool. It is at least two, so that one slow job does not stop its kind.
func (s Shares) eighths(n int) int { return max(cmp.Or(s.Connections, DefaultConnections)*n/8, 2) }
