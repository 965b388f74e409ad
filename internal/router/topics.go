package router

import (
	"time"

	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// rateWindow is over which rates are taken, maxRateBytes how much of each
	// partition's recent past is read for them at most.
	rateWindow   = 10 * time.Second
	maxRateBytes = 4 << 20
)

// Rates returns how many messages a second were stored lately, by address, in
// all addresses.
func (r *Router) Rates() map[string]float64 {
	now := r.now()
	rates := map[string]float64{}
	for _, p := range r.parts {
		p.mu.Lock()
		entries := p.recent.Entries()
		from, size := len(entries), 0
		for from > 0 && size < maxRateBytes {
			from--
			size += len(entries[from].Data)
		}
		recent := append([]streams.Entry(nil), entries[from:]...)
		p.mu.Unlock()
		p.countRates(recent, now, rates)
	}
	return rates
}

// countRates adds the rates of a partition. If what was read covers less than
// the window, the rates are those of what it covers.
func (p *partition) countRates(recent []streams.Entry, now time.Time, rates map[string]float64) {
	counts, span := map[string]int{}, rateWindow
	begin := now.Add(-rateWindow).UnixMilli()
	if len(recent) > 0 {
		if first := history.OldestTimestamp(recent[0]); first > begin && len(recent[0].Data) > 0 && cut(recent) {
			span = max(now.Sub(time.UnixMilli(first)), time.Second)
		}
	}
	for _, e := range recent {
		history.ScanEntry(e, 0, func(v *envelope.View, _ int64) bool {
			if v.TimestampMS >= begin {
				counts[string(v.Topic)]++
			}
			return true
		})
	}
	for topic, n := range counts {
		rates[topic] += float64(n) / span.Seconds()
	}
}

// cut reports whether more was there than was read.
func cut(recent []streams.Entry) bool {
	size := 0
	for _, e := range recent {
		size += len(e.Data)
	}
	return size >= maxRateBytes
}
