package rabbitmq

import (
	"sync"
	"sync/atomic"
)

// partition is one stream. It is safe for concurrent use.
//
// It caches how far the log is known to reach. The cache is valid only while a consumer is open
// that would notice a lost broker, because the log may be shorter or recreated afterwards. A lost
// connection, or the close of the last consumer, starts a new generation. Reads from an older
// generation are ignored.
type partition struct {
	name string
	// declaredOtherwise reports that Open has found the stream with another retention or segment size.
	declaredOtherwise atomic.Bool

	mu         sync.Mutex
	consumers  int
	generation uint64
	end        uint64 // the offset after the highest one that was read
}

// addConsumer counts a new consumer, and returns the generation.
func (p *partition) addConsumer() uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.consumers++
	return p.generation
}

// removeConsumer reverses addConsumer.
func (p *partition) removeConsumer() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.consumers--
	if p.consumers == 0 {
		p.forget()
	}
}

// lost starts a new generation, because a connection was lost.
func (p *partition) lost() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.forget()
}

func (p *partition) forget() {
	p.generation++
	p.end = 0
}

// observe records that a consumer of the given generation has read an offset.
func (p *partition) observe(generation, offset uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if generation == p.generation && offset >= p.end {
		p.end = offset + 1
	}
}

// reaches reports whether the log is known to extend to the entry before offset.
func (p *partition) reaches(offset uint64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.end >= offset
}
