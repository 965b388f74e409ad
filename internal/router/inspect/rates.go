package inspect

import (
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	rateWindow = 10 * time.Second
	// maxRateBytes bounds the recent entries of a partition that Rates reads.
	maxRateBytes = 4 << 20
)

// Rates returns the recent messages per second of every address.
func (x *Inspector) Rates() map[string]float64 {
	now := x.o.Now()
	rates := map[string]float64{}
	for _, p := range x.o.Partitions {
		addRates(rates, p.Log.Recent(maxRateBytes), now)
	}
	return rates
}

// addRates adds the rates in a partition's entries. If maxRateBytes cut those short, it divides by
// the time that they cover.
func addRates(rates map[string]float64, entries []streams.Entry, now time.Time) {
	counts, size := map[string]int{}, 0
	begin := now.Add(-rateWindow).UnixMilli()
	for _, e := range entries {
		size += len(e.Data)
	}
	for _, e := range slices.Backward(entries) {
		newest := int64(0)
		history.ScanEntry(e, 0, func(v *envelope.View, _ int64) bool {
			if newest = max(newest, v.TimestampMS); v.TimestampMS >= begin {
				counts[string(v.Topic)]++
			}
			return true
		})
		if newest != 0 && newest < begin-clockSkew.Milliseconds() {
			break
		}
	}
	span := rateWindow
	if size >= maxRateBytes {
		if first := history.OldestTimestamp(entries[0]); first > begin {
			span = max(now.Sub(time.UnixMilli(first)), time.Second)
		}
	}
	for topic, n := range counts {
		rates[topic] += float64(n) / span.Seconds()
	}
}
