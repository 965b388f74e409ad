package deadletter

import (
	"cmp"
	"encoding/binary"
	"hash/fnv"
	"math"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Failure describes why a message is dead-lettered.
type Failure struct {
	Reason string
	// Original is the message's position in its own partition.
	Original uint64
	// Attempts counts the failed deliveries.
	Attempts int
	// LastError is the reason of the last nack, and FailedBy the last consumer. Both may be empty.
	LastError, FailedBy string
}

// Record is a dead letter.
type Record struct {
	Failure
	// Position identifies it in the dead-letter queue.
	Position uint64
	// At is when it was dead-lettered.
	At time.Time
	// Message is the message as it was stored.
	Message *aetherv1.MessageEnvelope
}

// storable repairs a text that the store would reject, together with the other dead letters of its batch.
func storable(text string) string { return diagnostic.Clean(text, math.MaxInt) }

// letterOf returns the row for a message that became a dead letter at a time. It shares the bytes of v.
func letterOf(v *envelope.View, f Failure, atMS int64) store.DeadLetter {
	l := store.DeadLetter{
		Era: v.Era, MessageID: string(v.MessageID), Topic: storable(string(v.Topic)), Source: storable(string(v.Source)), SentMS: v.TimestampMS,
		Original: f.Original, Reason: storable(f.Reason), FailedBy: storable(f.FailedBy), LastError: storable(f.LastError), Attempts: f.Attempts,
		DeadMS: atMS, Envelope: v.Raw(),
	}
	to, _ := address.Parse(l.Topic) // the zero address has no workspace
	l.Workspace = cmp.Or(to.Workspace(), storable(string(v.Workspace)))
	l.Sender, l.Receiver = userOf(l.Source), userOf(l.Topic)
	if l.Source == l.Topic { // the erasure of an agent's state covers its messages to itself
		l.Sender = l.Source
	}
	l.Digest = digestOf(&l, v.Origin, v.Seq)
	return l
}

// userOf returns the id of the user whose window has an address, or "".
func userOf(name string) string {
	rest, isWindow := strings.CutPrefix(name, "us::")
	if !isWindow {
		return ""
	}
	user, _, _ := strings.Cut(rest, "::")
	return user
}

// digestOf identifies a message by its writer and its place in the log, so that a repeated write stores one dead
// letter. Each trigger has its own dead letter of an event. The result is stored data.
func digestOf(l *store.DeadLetter, origin, seq uint64) int64 {
	var text []byte
	for _, n := range [...]uint64{origin, seq, l.Original} {
		text = binary.BigEndian.AppendUint64(text, n)
	}
	text = append(text, l.Topic...)
	if l.Reason == Trigger {
		text = append(text, l.FailedBy...)
	}
	hash := fnv.New64a()
	_, _ = hash.Write(text)
	return int64(hash.Sum64())
}

// briefRecord returns a dead letter with those parts of its message that outlast a replay or a purge.
func briefRecord(l *store.DeadLetter) Record {
	return Record{
		Position: l.Position, At: time.UnixMilli(l.DeadMS),
		Failure: Failure{Reason: l.Reason, Original: l.Original, Attempts: l.Attempts, LastError: l.LastError, FailedBy: l.FailedBy},
		Message: &aetherv1.MessageEnvelope{MessageId: l.MessageID, Topic: l.Topic, Source: l.Source, TimestampMs: l.SentMS},
	}
}

// recordOf returns a dead letter with its whole message. If that is damaged, it returns the brief record and an error.
func recordOf(l *store.DeadLetter) (Record, error) {
	r, whole := briefRecord(l), new(aetherv1.MessageEnvelope)
	err := proto.Unmarshal(l.Envelope, whole)
	if err == nil {
		r.Message = whole
	}
	return r, err
}
