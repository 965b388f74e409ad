package journal

import (
	"container/list"
	"sync"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	cacheBytes = 32 << 20
	// cachedStepBytes bounds the results that the cache keeps of one call. A replay reads the others.
	cachedStepBytes = 4 << 20
	// overhead is about the memory of a message beside its content.
	overhead = 512
)

// confirmed is the part of a journal that the gateway has stored, with some results of steps.
type confirmed struct {
	call      string
	seq       uint64
	digest    []byte
	records   []byte // all of them, which together decode as one
	steps     map[string]*aetherv1.CallStep
	stepBytes int
}

func newConfirmed(call string) *confirmed {
	return &confirmed{call: call, steps: map[string]*aetherv1.CallStep{}}
}

func (c *confirmed) size() int { return overhead + len(c.records) + c.stepBytes }

func (c *confirmed) keep(step *aetherv1.CallStep) {
	if !step.GetFailed() && c.stepBytes+len(step.GetData()) <= cachedStepBytes {
		c.steps[step.GetName()] = step
		c.stepBytes += overhead + len(step.GetData())
	}
}

// Cache has the journals of the calls that a client has released, and drops the oldest. The zero value
// is ready, and it is safe for concurrent use.
type Cache struct {
	mu     sync.Mutex
	byCall map[string]*list.Element
	byAge  list.List
	bytes  int
}

func (c *Cache) take(call string) *confirmed {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byCall[call] == nil {
		return newConfirmed(call)
	}
	return c.remove(c.byCall[call])
}

func (c *Cache) put(journal *confirmed) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byCall == nil {
		c.byCall = map[string]*list.Element{}
	}
	if old := c.byCall[journal.call]; old != nil {
		c.remove(old)
	}
	c.byCall[journal.call] = c.byAge.PushBack(journal)
	c.bytes += journal.size()
	for c.bytes > cacheBytes {
		c.remove(c.byAge.Front())
	}
}

func (c *Cache) remove(element *list.Element) *confirmed {
	journal := c.byAge.Remove(element).(*confirmed)
	delete(c.byCall, journal.call)
	c.bytes -= journal.size()
	return journal
}
