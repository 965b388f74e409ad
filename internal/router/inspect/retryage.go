package inspect

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// maxSendTimes bounds the send times that a partition remembers. The oldest one is forgotten first.
	maxSendTimes = 16384
	// datingTimeout bounds the time for which one survey reads send times. The next survey reads the rest.
	datingTimeout = time.Second
)

// logPlace identifies a message even if the log is recreated.
type logPlace struct{ generation, position int64 }

// dateRetries sets the time of each address's retries to when the first of them was sent, which only the log
// knows. If the survey cannot read that message, the stored time of a failure remains.
func (s *survey) dateRetries(ctx context.Context, retries []store.RetryCount) {
	ctx, cancel := context.WithTimeout(ctx, datingTimeout)
	defer cancel()
	for i, r := range retries {
		if !s.counts(r.Address) {
			continue
		}
		p := s.x.partitionOf(r.Address)
		sentMS := p.sendTime(ctx, logPlace{s.generations[p], r.First})
		if sentMS > 0 {
			retries[i].OldestMS = sentMS
		}
	}
}

// sendTime returns when a message was sent, in Unix milliseconds, or 0 if that is unknown. It remembers what it
// reads from the broker.
func (p *Partition) sendTime(ctx context.Context, at logPlace) int64 {
	if at.position > p.Log.Tail() { // another gateway is ahead, and a fetch would wait for the broker
		return 0
	}
	if p.Log.Cached(at.position - 1) {
		v, _ := p.Log.Fetch(uint64(at.position))
		return v.TimestampMS
	}
	p.mu.Lock()
	sentMS, known := p.sendTimes.Get(at)
	p.mu.Unlock()
	if known || ctx.Err() != nil {
		return sentMS
	}
	complete, err := p.Log.ScanShort(ctx, at.position, func(v *envelope.View, position int64) bool {
		if position == at.position { // otherwise retention has removed it
			sentMS = v.TimestampMS
		}
		return false
	})
	if complete && err == nil {
		p.mu.Lock()
		p.sendTimes.Put(at, sentMS)
		p.mu.Unlock()
	}
	return sentMS
}
