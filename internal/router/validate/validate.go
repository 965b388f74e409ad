// Package validate checks the fields of a client's sends and progress reports. It has no state,
// and knows neither permissions nor rates.
package validate

import (
	"strconv"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// MaxMessageID bounds a message id, in bytes.
	MaxMessageID = 64
	// MaxMetadataBytes bounds the keys and values of the metadata together.
	MaxMetadataBytes = 16 << 10

	maxRequestID       = 128
	maxMetadataKeys    = 64
	maxSubject         = 256
	maxSubjectSegments = 20
	// maxTTLMillis is a hundred years. It keeps expiry times from overflowing.
	maxTTLMillis = 100 * 365 * 24 * 3600 * 1000

	// reservedMetadata begins the metadata keys that only the gateway sets.
	reservedMetadata = "aether-"
)

// Sizes checks the payload, the ids, the subject and the metadata of a send.
func Sizes(msg *aetherv1.SendMessage, maxPayload int) *wireerr.Error {
	if n := len(msg.GetPayload()); n > maxPayload {
		return wireerr.New(wireerr.PayloadTooLarge, "the payload has %d bytes; the limit is %d", n, maxPayload).
			With("size", strconv.Itoa(n)).With("limit", strconv.Itoa(maxPayload))
	}
	if n := len(msg.GetMessageId()); n > MaxMessageID {
		return wireerr.New(wireerr.InvalidArgument, "message_id has %d bytes; the limit is %d", n, MaxMessageID)
	}
	if msg.GetAgentScopedId() && msg.GetMessageId() == "" {
		return wireerr.New(wireerr.InvalidArgument, "agent_scoped_id needs a message_id")
	}
	if n := len(msg.GetRequestId()); n > maxRequestID {
		return wireerr.New(wireerr.InvalidArgument, "request_id has %d bytes; the limit is %d", n, maxRequestID)
	}
	if err := checkSubject(msg.GetSubject()); err != nil {
		return err
	}
	return checkMetadata(msg.GetMetadata())
}

// onlyType lists the prefixes that accept one message type.
var onlyType = map[address.Prefix]aetherv1.MessageType{
	address.PrefixEvent:  aetherv1.MessageType_MESSAGE_TYPE_EVENT,
	address.PrefixMetric: aetherv1.MessageType_MESSAGE_TYPE_METRIC,
}

// Contents checks the type, the time to live and any metric of a send, and completes its envelope.
func Contents(msg *aetherv1.SendMessage, to address.Address, e *envelope.Envelope, maxPayload int) *wireerr.Error {
	if e.Type == int32(aetherv1.MessageType_MESSAGE_TYPE_UNSPECIFIED) {
		e.Type = int32(aetherv1.MessageType_MESSAGE_TYPE_OPAQUE)
	}
	if _, known := aetherv1.MessageType_name[e.Type]; !known {
		return wireerr.New(wireerr.InvalidArgument, "message_type %d is unknown", e.Type)
	}
	if ttl := msg.GetTtlMs(); ttl < 0 {
		return wireerr.New(wireerr.InvalidArgument, "ttl_ms is negative")
	} else if ttl > 0 {
		e.ExpiresAtMS = e.TimestampMS + min(ttl, maxTTLMillis)
	}
	if want, ok := onlyType[to.Prefix()]; ok && e.Type != int32(want) {
		return wireerr.New(wireerr.InvalidArgument, "an address of kind %s accepts only messages of type %s", to.Prefix(), want)
	}
	if to.Prefix() != address.PrefixMetric {
		return nil
	}
	payload, err := stampMetric(e.Payload, e.Workspace)
	if err != nil {
		return err
	}
	if len(payload) > maxPayload {
		return wireerr.New(wireerr.PayloadTooLarge, "the metric with its workspace has %d bytes; the limit is %d", len(payload), maxPayload)
	}
	e.Payload, e.Topic = payload, address.MetricReceiver().String()
	return nil
}

func checkMetadata(m map[string]string) *wireerr.Error {
	if len(m) > maxMetadataKeys {
		return wireerr.New(wireerr.InvalidArgument, "metadata has %d keys; the limit is %d", len(m), maxMetadataKeys)
	}
	size := 0
	for k, v := range m {
		size += len(k) + len(v)
		if len(k) >= len(reservedMetadata) && k[:len(reservedMetadata)] == reservedMetadata {
			return wireerr.New(wireerr.InvalidArgument, "metadata keys that begin with %q are reserved", reservedMetadata)
		}
	}
	if size > MaxMetadataBytes {
		return wireerr.New(wireerr.InvalidArgument, "metadata has %d bytes; the limit is %d", size, MaxMetadataBytes)
	}
	return nil
}

// checkSubject checks the dotted subject: 1 to 20 segments, none empty.
func checkSubject(subject string) *wireerr.Error {
	if subject == "" {
		return nil
	}
	if len(subject) > maxSubject {
		return wireerr.New(wireerr.InvalidTopic, "the subject has %d bytes; the limit is %d", len(subject), maxSubject)
	}
	segments, length := 1, 0
	for i := range len(subject) {
		if subject[i] != '.' {
			length++
			continue
		}
		if length == 0 {
			return wireerr.New(wireerr.InvalidTopic, "the subject has an empty segment")
		}
		segments, length = segments+1, 0
	}
	if length == 0 {
		return wireerr.New(wireerr.InvalidTopic, "the subject has an empty segment")
	}
	if segments > maxSubjectSegments {
		return wireerr.New(wireerr.InvalidTopic, "the subject has %d segments; the limit is %d", segments, maxSubjectSegments)
	}
	return nil
}
