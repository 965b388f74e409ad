package deadletter

import (
	"strconv"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// The metadata of a dead letter in the stream. Clients cannot set keys with this prefix.
const (
	metaReason   = "aether-dead-reason"
	metaPosition = "aether-dead-position"
	metaAttempts = "aether-dead-attempts"
	metaAt       = "aether-dead-at"
	metaError    = "aether-dead-error"
	metaBy       = "aether-dead-by"
)

// The metadata of a tombstone.
const (
	metaPurgeFrom = "aether-purge-from"
	metaPurgeTo   = "aether-purge-to"
	metaPurgeWhy  = "aether-purge-why"
	whyReplayed   = "replayed"
)

// encodeLetter returns the stream's record of a dead letter.
func encodeLetter(l *store.DeadLetter) (*aetherv1.MessageEnvelope, error) {
	e := new(aetherv1.MessageEnvelope)
	err := proto.Unmarshal(l.Envelope, e)
	if err != nil {
		return nil, err
	}
	if e.Metadata == nil {
		e.Metadata = map[string]string{}
	}
	e.Kind = aetherv1.MessageEnvelope_KIND_DEAD_LETTER
	e.Metadata[metaReason], e.Metadata[metaError], e.Metadata[metaBy] = l.Reason, l.LastError, l.FailedBy
	e.Metadata[metaPosition] = strconv.FormatUint(l.Original, 10)
	e.Metadata[metaAttempts] = strconv.Itoa(l.Attempts)
	e.Metadata[metaAt] = strconv.FormatInt(l.DeadMS, 10)
	return e, nil
}

// decodeLetter returns the dead letter of a record of the stream. It changes e. ok is false for any other record.
func decodeLetter(e *aetherv1.MessageEnvelope) (l store.DeadLetter, ok bool) {
	if e.GetKind() != aetherv1.MessageEnvelope_KIND_DEAD_LETTER {
		return l, false
	}
	text := func(key string) string {
		defer delete(e.Metadata, key)
		return e.Metadata[key]
	}
	number := func(key string) int64 {
		n, _ := strconv.ParseInt(text(key), 10, 64)
		return n
	}
	atMS, f := number(metaAt), Failure{
		Reason: text(metaReason), Original: uint64(number(metaPosition)), Attempts: int(number(metaAttempts)),
		LastError: text(metaError), FailedBy: text(metaBy),
	}
	e.Kind = aetherv1.MessageEnvelope_Kind(envelope.Message)
	// Both steps succeed for a message that has been decoded.
	raw, _ := proto.Marshal(e)
	var v envelope.View
	_ = v.Parse(raw)
	return letterOf(&v, f, atMS), true
}

// span is an inclusive range of removed dead letters, with their new state.
type span struct {
	first, last uint64
	state       store.LetterState
}

func (s span) metadata() map[string]string {
	m := map[string]string{metaPurgeFrom: strconv.FormatUint(s.first, 10), metaPurgeTo: strconv.FormatUint(s.last, 10)}
	if s.state == store.LetterReplayed {
		m[metaPurgeWhy] = whyReplayed
	}
	return m
}

// decodeTombstone returns the span of the tombstone at a position. A tombstone hides only earlier records. ok is false
// for any other record.
func decodeTombstone(position uint64, e *aetherv1.MessageEnvelope) (s span, ok bool) {
	first, errFirst := strconv.ParseUint(e.GetMetadata()[metaPurgeFrom], 10, 64)
	last, errLast := strconv.ParseUint(e.GetMetadata()[metaPurgeTo], 10, 64)
	if e.GetKind() != aetherv1.MessageEnvelope_KIND_MARKER || errFirst != nil || errLast != nil || first >= position {
		return s, false
	}
	s = span{first, min(last, position-1), store.LetterPurged}
	if e.GetMetadata()[metaPurgeWhy] == whyReplayed {
		s.state = store.LetterReplayed
	}
	return s, true
}
