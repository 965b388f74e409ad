package router

import (
	"bytes"

	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// inbox is a session's place in the log of one exclusive address, or, for the
// workflow engine, of all event addresses of a partition.
type inbox struct {
	*delivery.Inbox
	cursor
	p      *partition
	sub    *Subscription
	topic  string
	hash   uint64 // of topic
	target target

	retries retries
	fetcher history.Fetcher // of the subscription's queue of retries

	replies *Replies // nil until the first request; under the partition's lock

	fence   uint64 // the last origin_seq given when it joined (S2); under the partition's lock
	holding bool   // is in the partition's list; under its lock

	origin origin // as the store had it
	marked int64  // up to where the lease's record says it was given messages; of the router's clock

	// gap is the partition's gap that needs no more report. Under the partition's lock.
	gap store.IndexGap
	// Whether it may be fed (C2).
	begun, suspected, recreated bool
	// The committed position is to fall to lowerTo: it belongs to a log that is
	// gone. Under the partition's lock.
	lowered bool
	lowerTo int64
}

var _ reading = (*inbox)(nil)

func (in *inbox) at() int64 { return in.At() }

func (in *inbox) wants(topic []byte) bool {
	if in.topic == address.AllEvents {
		return bytes.HasPrefix(topic, eventPrefixBytes)
	}
	return string(topic) == in.topic
}

func (in *inbox) take(v *envelope.View, position uint64, own bool) bool {
	return in.Stored(v, position, own)
}

func (in *inbox) advance(position int64)         { in.Advance(position) }
func (in *inbox) starve(position int64)          { in.Starve(position) }
func (in *inbox) claim(who delivery.Feeder) bool { return in.Feed(who) }

func (in *inbox) join() { in.fence = in.p.seq }

func (in *inbox) tellDamaged(offset uint64) {
	in.sub.gap(Gap{Topic: in.Address, Reason: GapDamaged, FirstMissing: uint64(streams.At(offset, 0)), HasFirst: true})
}

// copied is passOver for an inbox, when it is known what is special about the
// message.
func (in *inbox) copied(v *envelope.View, position int64, own bool, found dedup.Verdict) bool {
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

func (in *inbox) skims() (hash uint64, ok bool) { return in.hash, in.topic != address.AllEvents }
