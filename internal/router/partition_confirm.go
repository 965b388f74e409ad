package router

import (
	"maps"

	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// onOutcome is the writer's callback. It answers the senders of a batch. Stored may follow Unknown
// for the same send; the sender gets only the first.
func (p *partition) onOutcome(items []pending, result streams.Outcome) {
	var retries []waitingRetry
	p.mu.Lock()
	for i := range items {
		it := &items[i]
		switch result {
		case streams.Stored:
			p.storedSeq = max(p.storedSeq, it.seq)
		case streams.Unknown:
			if it.sender != nil {
				p.unknown[it.seq] = struct{}{}
			}
		}
		if it.byClient {
			if result != streams.Stored {
				p.rememberUnstored(it)
			}
			retries = append(retries, p.ids.Settle(it.id, it.seq, result)...)
		}
	}
	if result == streams.Stored {
		p.expectRead(items)
	} else {
		for i := range items {
			if it := &items[i]; it.sender != nil {
				it.sender.blockForOutage(it.order)
			}
		}
		for _, w := range retries {
			w.sender.blockForOutage(w.ref.order)
		}
		p.failFollowers(items)
	}
	var offline []offlineTarget
	launcher := p.r.activeLauncher()
	if result == streams.Stored && launcher != nil {
		offline = p.offlineTargets(items)
	}
	late := result == streams.Stored && len(p.unknown) > 0
	if late {
		// Outcomes arrive in order. An earlier send was dropped (delivery rule P5), and gets none.
		maps.DeleteFunc(p.unknown, func(seq uint64, _ struct{}) bool { return seq < items[0].seq })
	}
	p.mu.Unlock()
	for i := range items {
		it := &items[i]
		if it.span != nil {
			it.span.End(spanResult(result))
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
		if it.noConsumers && result == streams.Stored {
			p.r.warnOfDroppedJob(it)
		}
		a := receiptRef{it.requestID, it.messageID, it.key.address, it.to, it.order}
		if (it.noConsumers || it.callsOnly) && result == streams.Stored && !it.silent {
			it.sender.storedWithoutConsumers(a, it)
		} else {
			it.sender.settle(a, result, false, it.silent)
		}
		it.sender.finishSend()
	}
	for _, w := range retries {
		w.sender.settle(w.ref, result, true, false)
		w.sender.finishSend()
	}
	if len(offline) > 0 {
		p.r.notifyLauncher(launcher, offline)
	}
}

// spanResult returns the status of a publish span.
func spanResult(o streams.Outcome) string {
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
