// Package dedup recognises messages that a sender sends twice under one message id (delivery
// rule P6).
//
// A [Table] remembers the ids of one partition: those of this gateway's sends and those that the
// tail reads. A retry of a known id is answered from the table. If the log has a message twice
// anyway, the first one counts and readers skip the duplicate.
package dedup

import (
	"hash/maphash"
	"math/bits"

	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Key identifies a message by its sender, address, message id and workspace generation. It holds
// hashes, so that the table has no pointers for the garbage collector to scan.
type Key struct{ pair, id uint64 }

// seed differs in each process, so that no client can search for collisions.
var seed = maphash.MakeSeed()

// KeyOf returns the key of a message that is being sent.
func KeyOf(e *envelope.Envelope) Key {
	owner := e.IDOwner()
	return newKey(maphash.String(seed, owner), maphash.String(seed, e.Topic), maphash.String(seed, e.MessageID), e.Era)
}

func keyOfView(v *envelope.View) Key {
	owner := v.IDOwner()
	return newKey(maphash.Bytes(seed, owner), maphash.Bytes(seed, v.Topic), maphash.Bytes(seed, v.MessageID), v.Era)
}

// newKey includes the workspace's generation, so that a recreated workspace may reuse ids.
func newKey(source, address, id uint64, generation uint32) Key {
	return Key{source ^ bits.RotateLeft64(address*0x9e3779b97f4a7c15, 29), id + uint64(generation)}
}

// anyContents is the digest of every message with an agent-scoped id. The process that repeats such
// a send computes the payload again, and may get another one. The first message counts.
const anyContents = 0

// DigestOf returns a hash of a message's contents. It is valid only in this process.
func DigestOf(e *envelope.Envelope) uint64 {
	if e.AgentScoped {
		return anyContents
	}
	return digest(e.Payload, e.Type, []byte(e.Subject), e.OnBehalf)
}

func digestOfView(v *envelope.View) uint64 {
	if v.AgentScoped {
		return anyContents
	}
	return digest(v.Payload, v.Type, v.Subject, v.OnBehalf)
}

func digest(payload []byte, kind int32, subject, onBehalf []byte) uint64 {
	sum := maphash.Bytes(seed, payload) ^ maphash.Bytes(seed, subject)*3 ^ uint64(kind)*0x9e3779b97f4a7c15
	if len(onBehalf) > 0 {
		sum ^= maphash.Bytes(seed, onBehalf) * 5
	}
	return sum
}

// Applies reports whether the sender may have chosen a message's id. A stored envelope may lack
// the mark Drawn although the gateway generated its id.
func Applies(v *envelope.View) bool { return !v.Drawn && len(v.MessageID) > 0 }
