// Package envelope encodes and decodes the stored form of a message,
// aether.v1.MessageEnvelope, and converts it to the frame for a receiver.
//
// It does so by hand, because the generated code allocates and this path is hot: a tail parses
// every envelope of its partition, including those for other gateways. Tests compare it with
// the generated code. The package holds no routing logic.
package envelope

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math"

	"google.golang.org/protobuf/encoding/protowire"
)

// Kind is the type of an envelope.
type Kind uint8

// The kinds of aether.v1.MessageEnvelope.Kind.
const (
	Message    Kind = 0
	Progress   Kind = 1
	Marker     Kind = 2
	DeadLetter Kind = 3
	// DroppedRequest tells the session at its address that no reply will follow a request.
	DroppedRequest Kind = 4
)

// Field numbers of aether.v1.MessageEnvelope.
const (
	fieldSource      = 1
	fieldPayload     = 2
	fieldType        = 3
	fieldTimestamp   = 4
	fieldMetadata    = 5
	fieldWorkspace   = 6
	fieldOnBehalf    = 7
	fieldMessageID   = 100
	fieldSubject     = 101
	fieldTopic       = 102
	fieldOrigin      = 103
	fieldOriginSeq   = 104
	fieldExpiresAt   = 105
	fieldKind        = 106
	fieldDrawn       = 107
	fieldEra         = 108
	fieldTracking    = 109
	fieldUntil       = 110
	fieldRetention   = 111
	fieldNoConsumers = 112
	fieldAgentScoped = 270
	fieldHops        = 271
	fieldAwaitReply  = 272
	fieldRoles       = 390
	fieldOwnerScoped = 500
	fieldFirstStored = 620
	fieldAwaited     = 731
)

// ReplayOf is the metadata key that marks an operator's replay. Its value is the id of the
// original message. Clients cannot set it.
const ReplayOf = "aether-replay-of"

// replayEntry is the encoded prefix of the metadata entry for ReplayOf.
const replayEntry = "\x0a\x10" + ReplayOf

// ErrMalformed reports bytes that are not an envelope.
var ErrMalformed = errors.New("envelope: malformed")

// Envelope is a message to be stored. The gateway, never the client, sets the fields that
// receivers trust, such as Source.
type Envelope struct {
	Source      string
	Payload     []byte
	Type        int32
	TimestampMS int64
	Metadata    map[string]string
	Workspace   string
	// OnBehalf is the encoded PrincipalRef for which the source acts. It is empty if the
	// source acts for itself.
	OnBehalf  []byte
	MessageID string
	Subject   string
	Topic     string
	// Era is the generation of the message's workspace.
	Era uint32
	// Origin and Seq let a gateway recognise its own envelopes in the log (delivery rule P3).
	Origin, Seq uint64
	// ExpiresAtMS is 0 if the message does not expire.
	ExpiresAtMS int64
	Kind        Kind
	// Drawn means that the gateway generated the message id, so no sender can reuse it.
	Drawn bool
	// ByRetention means that ExpiresAtMS comes from the address's retention.
	ByRetention bool
	// NoConsumers marks a message for a pool that had no consumers; workers skip it.
	NoConsumers bool
	// AgentScoped means that the message id belongs to the source's agent; see [Envelope.IDOwner].
	AgentScoped bool
	// OwnerScoped extends AgentScoped to a source that is a service or a user. It is a mark of its own, so that the
	// messages which were stored without it keep their [View.Key].
	OwnerScoped bool
	// Hops counts the handlers in a row that have sent a message to cause this one.
	Hops uint32
	// AwaitsReply marks a request whose sender must learn that it was dropped.
	AwaitsReply bool
	// Tracking is the aether.v1.TrackingMode of a tracked send, or 0. UntilMS is its deadline.
	Tracking uint8
	UntilMS  int64
	// Roles are those of a sending user. None is empty.
	Roles []string
	// FirstStoredMS is set in the replay of a dead letter. It is the TimestampMS of the first message.
	FirstStoredMS int64
	// AwaitedWorkspaces marks a message to a user that only her grace has admitted. It waits until she is a member
	// of one of them. None is empty.
	AwaitedWorkspaces []string
}

// Append appends the encoded envelope to dst.
func (e *Envelope) Append(dst []byte) []byte {
	dst = appendBytes(dst, fieldSource, e.Source)
	dst = appendBytes(dst, fieldPayload, e.Payload)
	dst = appendVarint(dst, fieldType, uint64(int64(e.Type)))
	dst = appendVarint(dst, fieldTimestamp, uint64(e.TimestampMS))
	for k, v := range e.Metadata {
		dst = appendTag(dst, fieldMetadata, bytesType)
		dst = appendLength(dst, 2+sizeLength(len(k))+sizeLength(len(v)))
		dst = append(appendLength(appendTag(dst, 1, bytesType), len(k)), k...)
		dst = append(appendLength(appendTag(dst, 2, bytesType), len(v)), v...)
	}
	dst = appendBytes(dst, fieldWorkspace, e.Workspace)
	dst = appendBytes(dst, fieldOnBehalf, e.OnBehalf)
	dst = appendBytes(dst, fieldMessageID, e.MessageID)
	dst = appendBytes(dst, fieldSubject, e.Subject)
	dst = appendBytes(dst, fieldTopic, e.Topic)
	if e.Origin != 0 {
		dst = appendTag(dst, fieldOrigin, fixed64Type)
		dst = binary.LittleEndian.AppendUint64(dst, e.Origin)
	}
	dst = appendVarint(dst, fieldOriginSeq, e.Seq)
	dst = appendVarint(dst, fieldExpiresAt, uint64(e.ExpiresAtMS))
	dst = appendVarint(dst, fieldKind, uint64(e.Kind))
	if e.Drawn {
		dst = appendVarint(dst, fieldDrawn, 1)
	}
	dst = appendVarint(dst, fieldEra, uint64(e.Era))
	dst = appendVarint(dst, fieldTracking, uint64(e.Tracking))
	dst = appendVarint(dst, fieldUntil, uint64(e.UntilMS))
	if e.ByRetention {
		dst = appendVarint(dst, fieldRetention, 1)
	}
	if e.NoConsumers {
		dst = appendVarint(dst, fieldNoConsumers, 1)
	}
	if e.AgentScoped {
		dst = appendVarint(dst, fieldAgentScoped, 1)
	}
	dst = appendVarint(dst, fieldHops, uint64(e.Hops))
	if e.AwaitsReply {
		dst = appendVarint(dst, fieldAwaitReply, 1)
	}
	for _, role := range e.Roles {
		dst = appendBytes(dst, fieldRoles, role)
	}
	if e.OwnerScoped {
		dst = appendVarint(dst, fieldOwnerScoped, 1)
	}
	dst = appendVarint(dst, fieldFirstStored, uint64(e.FirstStoredMS))
	for _, workspace := range e.AwaitedWorkspaces {
		dst = appendBytes(dst, fieldAwaited, workspace)
	}
	return dst
}

// View is a decoded envelope. Its slices alias the parsed bytes.
type View struct {
	Source, Payload, Workspace, OnBehalf, MessageID, Subject, Topic []byte

	Type        int32
	TimestampMS int64
	Era         uint32
	Origin, Seq uint64
	ExpiresAtMS int64
	Kind        Kind
	Drawn       bool
	ByRetention bool
	NoConsumers bool
	AgentScoped bool
	OwnerScoped bool
	Hops        uint32
	AwaitsReply bool
	// AwaitsMembership reports that the envelope has [View.AwaitedWorkspaces].
	AwaitsMembership bool
	// Replayed marks an operator's replay of an earlier message.
	Replayed      bool
	Tracking      uint8
	UntilMS       int64
	FirstStoredMS int64

	raw          []byte
	metadataSize int // the size of the metadata in a frame
	hasMetadata  bool
	rolesSize    int32 // the size of the roles in a frame
}

// Raw returns the encoded envelope. The caller must not modify it.
func (v *View) Raw() []byte { return v.raw }

// Clone returns a view that owns a copy of the bytes.
func (v *View) Clone() (c View) {
	_ = c.Parse(bytes.Clone(v.raw)) // these bytes have parsed before
	return c
}

// Parse decodes an envelope into v, which it overwrites. It does not allocate.
func (v *View) Parse(b []byte) error {
	*v = View{raw: b}
	for len(b) > 0 {
		tag, n := uvarint(b)
		if n < 1 || tag < 1<<3 || tag > math.MaxUint32 {
			return ErrMalformed
		}
		b = b[n:]
		field := uint32(tag >> 3)
		switch uint32(tag & 7) {
		case bytesType:
			size, n := uvarint(b)
			if n < 1 || size > uint64(len(b)-n) {
				return ErrMalformed
			}
			end := n + int(size)
			v.setBytes(field, b[n:end])
			b = b[end:]
		case varintType:
			val, n := uvarint(b)
			if n < 1 {
				return ErrMalformed
			}
			v.setVarint(field, val)
			b = b[n:]
		case fixed64Type:
			if len(b) < 8 {
				return ErrMalformed
			}
			if field == fieldOrigin {
				v.Origin = binary.LittleEndian.Uint64(b)
			}
			b = b[8:]
		default:
			n := protowire.ConsumeFieldValue(protowire.Number(field), protowire.Type(tag&7), b)
			if n < 0 {
				return ErrMalformed
			}
			b = b[n:]
		}
	}
	return nil
}

func (v *View) setBytes(field uint32, val []byte) {
	switch field {
	case fieldSource:
		v.Source = val
	case fieldPayload:
		v.Payload = val
	case fieldMetadata:
		v.hasMetadata = true
		v.metadataSize += sizeTag(frameMetadata) + sizeLength(len(val))
		v.Replayed = v.Replayed || len(val) >= len(replayEntry) && string(val[:len(replayEntry)]) == replayEntry
	case fieldWorkspace:
		v.Workspace = val
	case fieldOnBehalf:
		v.OnBehalf = val
	case fieldMessageID:
		v.MessageID = val
	case fieldSubject:
		v.Subject = val
	case fieldTopic:
		v.Topic = val
	case fieldAwaited:
		v.AwaitsMembership = true
	case fieldRoles:
		v.rolesSize += int32(sizeTag(frameRoles) + sizeLength(len(val)))
	}
}

func (v *View) setVarint(field uint32, val uint64) {
	switch field {
	case fieldType:
		v.Type = int32(val)
	case fieldTimestamp:
		v.TimestampMS = int64(val)
	case fieldOriginSeq:
		v.Seq = val
	case fieldExpiresAt:
		v.ExpiresAtMS = int64(val)
	case fieldKind:
		v.Kind = Kind(val)
	case fieldDrawn:
		v.Drawn = val != 0
	case fieldEra:
		v.Era = uint32(val)
	case fieldTracking:
		v.Tracking = uint8(min(val, math.MaxUint8))
	case fieldRetention:
		v.ByRetention = val != 0
	case fieldNoConsumers:
		v.NoConsumers = val != 0
	case fieldAgentScoped:
		v.AgentScoped = val != 0
	case fieldOwnerScoped:
		v.OwnerScoped = val != 0
	case fieldHops:
		v.Hops = uint32(val)
	case fieldAwaitReply:
		v.AwaitsReply = val != 0
	case fieldUntil:
		v.UntilMS = int64(val)
	case fieldFirstStored:
		v.FirstStoredMS = int64(val)
	}
}

// Expired reports whether the message's expiry has passed.
func (v *View) Expired(nowMS int64) bool { return v.ExpiresAtMS != 0 && nowMS > v.ExpiresAtMS }

// AwaitedWorkspaces returns [Envelope.AwaitedWorkspaces].
func (v *View) AwaitedWorkspaces() (names []string) {
	if !v.AwaitsMembership {
		return nil
	}
	eachBytesField(v.raw, func(field protowire.Number, name []byte) {
		if field == fieldAwaited {
			names = append(names, string(name))
		}
	})
	return names
}
