package orchestrator

import (
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The priorities of hosted launches. They order both the checks and the launches that wait for a host, so that neither
// one sender's burst nor thousands of timers delay another customer. Suspects come last; see [suspectPriority].
const (
	priorityLive int32 = -iota
	// priorityBurst is for a sender that has woken more than maxLiveLaunches agents through this gateway, in the
	// current and the previous budgetWindow.
	priorityBurst
	// priorityDelayed is for tasks with a start time.
	priorityDelayed
)

const (
	maxLiveLaunches = 32
	// maxSenders bounds the senders of one window. Further ones get priorityLive.
	maxSenders = 1 << 16
)

// requestHosted queues the check of a hosted agent.
func (s *Service) requestHosted(k check) {
	k.due = s.dueTime(k.priority)
	s.checks.addHosted(k)
}

// dueTime returns a time that puts a check before those with a lower priority, unless they have waited for a minute.
func (s *Service) dueTime(priority int32) time.Time {
	return s.o.Now().Add(-time.Duration(priority-priorityDelayed) * time.Minute)
}

// priorityOf returns the priority of a sender's new work for an agent, which may be online at another gateway.
func (s *Service) priorityOf(identity, sender string) int32 {
	if online, _ := s.o.Presence.Held(identity); online {
		return priorityLive
	}
	return s.senders.count(waiterOf(identity, sender), s.o.Now())
}

// outranks reports whether a check should replace the queued launch of its agent, because its work would otherwise
// wait behind the timers or behind the burst of another sender.
func (k *check) outranks(launch *store.Task) bool {
	if k.sender == "" || k.priority <= launch.Priority {
		return false
	}
	ofAnotherSender := launch.CorrelationID != waiterOf(k.identity, k.sender).correlationID()
	return launch.Priority == priorityDelayed || launch.Priority == priorityBurst && ofAnotherSender
}

// senderCounts counts the agents that each sender wakes. The zero value is empty, and it is safe for concurrent use.
type senderCounts struct {
	mu                sync.Mutex
	current, previous map[uint64]senderCount
	since             time.Time // the start of the current window
}

type senderCount struct {
	agents int
	last   string // several messages to one agent count once
}

// count adds a waiter to its sender's count, and returns the priority of its launch.
func (c *senderCounts) count(w waiter, now time.Time) int32 {
	c.mu.Lock()
	defer c.mu.Unlock()
	if age := now.Sub(c.since); age >= budgetWindow {
		c.current, c.previous, c.since = map[uint64]senderCount{}, c.current, now
		if age >= 2*budgetWindow {
			c.previous = nil
		}
	}
	n, known := c.current[w.Sender]
	if n.last != w.Identity && (known || len(c.current) < maxSenders) {
		n = senderCount{agents: n.agents + 1, last: w.Identity}
		c.current[w.Sender] = n
	}
	if n.agents+c.previous[w.Sender].agents > maxLiveLaunches {
		return priorityBurst
	}
	return priorityLive
}
