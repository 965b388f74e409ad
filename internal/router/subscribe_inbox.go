package router

import (
	"bytes"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// inbox follows one exclusive address for a session. For a workflow engine, it may follow all event
// addresses of a partition.
type inbox struct {
	*delivery.Inbox
	feed   atomic.Pointer[feed] // changes under the partition's lock
	p      *partition
	sub    *Subscription
	topic  string
	hash   uint64 // of topic
	target target

	retries   retries
	postponed postponed
	pruning   pruning
	fetcher   history.Fetcher // owned by the subscription's retryQueue

	lastStamped atomic.Pointer[stampedMessage] // see timestampAt

	replies *Replies // nil until the first request; under the partition's lock

	liveAfter uint64 // the partition's seq when it joined the tail (delivery rule S2); under its lock
	holding   bool   // it is in the partition's holding list; under its lock

	start          startPoint
	savedDelivered int64 // the last delivery in the saved watermark; owned by commitAll

	// gap is the partition's gap that needs no more report. Under the partition's lock.
	gap store.IndexGap
	// An inbox is fed once it has begun and is not suspected (delivery rule C2).
	begun, suspected, recreated bool
	// lowered reports that the committed position belongs to another log. Under the partition's lock.
	lowered bool
	// intact is the last position that has kept its meaning since start was read.
	intact atomic.Int64
}

func (in *inbox) at() int64 { return in.At() }

func (in *inbox) wants(topic []byte) bool {
	if in.topic == address.AllEvents {
		return bytes.HasPrefix(topic, eventPrefixBytes)
	}
	return string(topic) == in.topic
}

func (in *inbox) reportDamage(offset uint64) {
	in.ReportGap(store.GapDamaged, int64(streams.At(offset, 0)))
}

// applyVerdict reports whether the inbox skips a message as a duplicate or as the twin of a live
// delivery.
func (in *inbox) applyVerdict(v *envelope.View, position int64, own bool, found dedup.Verdict) bool {
	switch {
	case found.Duplicate:
		if own {
			in.Again(v.Seq, position)
		}
		return true
	case found.Twin != 0:
		return in.Twin(found.Twin, position)
	}
	return false
}

func (in *inbox) addressHash() (hash uint64, ok bool) { return in.hash, in.topic != address.AllEvents }
