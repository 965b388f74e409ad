package router

import (
	"sync"

	"github.com/aether-gateway/gateway/internal/router/delivery"
)

// maxRedeliveries bounds the remembered addresses. Beyond it a random one is evicted, and its
// redeliveries lack their flag.
const maxRedeliveries = 1 << 16

// redeliveries remembers how far ended sessions had received unfinished messages, so that their
// redeliveries are flagged. It is kept in memory only.
type redeliveries struct {
	mu sync.Mutex
	at map[string]deliveredUpTo // by address
}

// deliveredUpTo is the last delivered position, and the last sequence number of a live delivery
// that had no position yet.
type deliveredUpTo struct {
	position int64
	seq      uint64
}

func (r *redeliveries) set(address string, h deliveredUpTo) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if h == (deliveredUpTo{position: delivery.NoPosition}) {
		delete(r.at, address)
		return
	}
	if r.at == nil {
		r.at = map[string]deliveredUpTo{}
	}
	if len(r.at) >= maxRedeliveries {
		for other := range r.at {
			delete(r.at, other)
			break
		}
	}
	r.at[address] = h
}

// lower lowers the positions of the addresses for which owns reports true.
func (r *redeliveries) lower(owns func(address string) bool, to int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for address, h := range r.at {
		if h.position > to && owns(address) {
			r.at[address] = deliveredUpTo{to, h.seq}
		}
	}
}

func (r *redeliveries) get(address string) deliveredUpTo {
	r.mu.Lock()
	defer r.mu.Unlock()
	if h, ok := r.at[address]; ok {
		return h
	}
	return deliveredUpTo{position: delivery.NoPosition}
}
