package router

import (
	"maps"

	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// settled is told the outcome of appended envelopes. An outcome that was
// unknown may become known later; the sender has its answer by then.
func (p *partition) settled(items []pending, result streams.Outcome) {
	var repeats []waitingRetry
	p.mu.Lock()
	for i := range items {
		it := &items[i]
		switch result {
		case streams.Stored:
			p.stored = max(p.stored, it.seq)
		case streams.Unknown:
			if it.sender != nil {
				p.unknown[it.seq] = struct{}{}
			}
		}
		if it.byClient {
			if result != streams.Stored {
				p.rememberUnstored(it)
			}
			repeats = append(repeats, p.ids.Settle(it.id, it.seq, result)...)
		}
	}
	if result != streams.Stored {
		p.refuseFollowers(items)
	}
	var absent []waitingMail
	starter := p.r.armed()
	if result == streams.Stored && starter != nil {
		absent = p.absentees(items)
	}
	late := result == streams.Stored && len(p.unknown) > 0
	if late {
		// Outcomes come in the order of numbers: what is below these and was
		// taken back (P5) is not told any more.
		maps.DeleteFunc(p.unknown, func(seq uint64, _ struct{}) bool { return seq < items[0].seq })
	}
	p.mu.Unlock()
	for i := range items {
		it := &items[i]
		if it.span != nil {
			it.span.End(failure(result))
		}
		if it.stored != nil && result == streams.Stored {
			it.stored()
		}
		if it.sender == nil || late && p.wasUnknown(it.seq) {
			continue
		}
		if it.tracked {
			p.r.outcomes.Confirm(outcome.Key{Partition: p.id, Seq: it.seq}, result)
		}
		a := answer{it.requestID, it.messageID, it.key.address, it.to}
		if it.noConsumers && result == streams.Stored && it.requestID != "" && !it.silent {
			it.sender.storedWithoutConsumers(a)
		} else {
			it.sender.settle(a, result, false, it.silent)
		}
		it.sender.answered()
	}
	for _, w := range repeats {
		w.sender.settle(w.answer, result, true, false)
		w.sender.answered()
	}
	if len(absent) > 0 {
		p.r.tellStarter(starter, absent)
	}
}

// failure is how a span calls an outcome.
func failure(o streams.Outcome) string {
	switch o {
	case streams.Stored:
		return ""
	case streams.NotStored:
		return string(wireerr.Unavailable)
	}
	return string(wireerr.PublishFailed)
}

func (p *partition) wasUnknown(seq uint64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, was := p.unknown[seq]
	delete(p.unknown, seq)
	return was
}
