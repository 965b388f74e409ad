package session

import (
	"context"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Relay carries an upload of any size to the gateway that holds its session, which calls
// [Manager.Relayed]. It may repeat a request until it gets a response.
type Relay interface {
	// Call waits for the response until ctx ends. instance is the gateway's id in presence.
	Call(ctx context.Context, instance string, request []byte) ([]byte, error)
}

// relayTimeout bounds a relayed upload. It exceeds the time for which the other gateway collects
// the responses.
const relayTimeout = replyTimeout + 2*time.Second

// relay passes an upload to the gateway that holds the identity. This gateway has authenticated the
// sender, and the other one checks that the session has that identity.
func (m *Manager) relay(ctx context.Context, leaseName string, u Upload) ([]byte, error) {
	entry, held := m.o.Presence.Lookup(leaseName)
	switch {
	case m.o.Relay == nil, held && entry.Instance == m.o.Presence.Self().ID:
		return nil, errNoSession() // the local lookup would have found it
	case !held:
		return nil, unavailable(time.Second, "the session's location is temporarily unknown")
	}
	ctx, cancel := context.WithTimeout(ctx, relayTimeout)
	defer cancel()
	response, err := m.o.Relay.Call(ctx, entry.Instance, encodeRelayed(address.LeasedIdentity(leaseName), u))
	if err != nil {
		if ctx.Err() == context.Canceled {
			return nil, status.FromContextError(ctx.Err()).Err()
		}
		return nil, unavailable(time.Second, "the gateway that holds the session does not respond; resend the frame")
	}
	return decodeRelayedResponse(response)
}

// Relayed handles an upload for a local session, which another gateway has received and
// authenticated.
func (m *Manager) Relayed(ctx context.Context, request []byte) []byte {
	identity, u, ok := decodeRelayed(request)
	if !ok {
		return encodeRelayedResponse(nil, status.Error(codes.Internal, "malformed request from the other gateway"))
	}
	s := m.uploadSession(u.SessionID)
	if s == nil || s.identity != identity {
		return encodeRelayedResponse(nil, errNoSession())
	}
	return encodeRelayedResponse(s.upload(ctx, u))
}

// The field numbers of a relayed request and of its response.
const (
	relayedIdentity = 1
	relayedSession  = 2
	relayedSequence = 3
	relayedFrame    = 4

	relayedReply   = 1
	relayedCode    = 2
	relayedMessage = 3
)

func encodeRelayed(identity string, u Upload) []byte {
	b := make([]byte, 0, len(identity)+len(u.SessionID)+len(u.Frame)+32)
	b = protowire.AppendTag(b, relayedIdentity, protowire.BytesType)
	b = protowire.AppendString(b, identity)
	b = protowire.AppendTag(b, relayedSession, protowire.BytesType)
	b = protowire.AppendString(b, u.SessionID)
	b = protowire.AppendTag(b, relayedSequence, protowire.VarintType)
	b = protowire.AppendVarint(b, u.Sequence)
	b = protowire.AppendTag(b, relayedFrame, protowire.BytesType)
	return protowire.AppendBytes(b, u.Frame)
}

func decodeRelayed(b []byte) (identity string, u Upload, ok bool) {
	ok = eachField(b, func(num protowire.Number, value []byte, n uint64) {
		switch num {
		case relayedIdentity:
			identity = string(value)
		case relayedSession:
			u.SessionID = string(value)
		case relayedSequence:
			u.Sequence = n
		case relayedFrame:
			u.Frame = value
		}
	})
	return identity, u, ok
}

// encodeRelayedResponse encodes a reply, or the code and message of a status. It drops the status's
// retry delay.
func encodeRelayedResponse(reply []byte, err error) []byte {
	if err != nil {
		s := status.Convert(err)
		b := protowire.AppendTag(nil, relayedCode, protowire.VarintType)
		b = protowire.AppendVarint(b, uint64(s.Code()))
		b = protowire.AppendTag(b, relayedMessage, protowire.BytesType)
		return protowire.AppendString(b, s.Message())
	}
	b := protowire.AppendTag(nil, relayedReply, protowire.BytesType)
	return protowire.AppendBytes(b, reply)
}

func decodeRelayedResponse(b []byte) (reply []byte, err error) {
	var code codes.Code
	message := ""
	ok := eachField(b, func(num protowire.Number, value []byte, n uint64) {
		switch num {
		case relayedReply:
			reply = value
		case relayedCode:
			code = codes.Code(min(n, uint64(codes.Unauthenticated)))
		case relayedMessage:
			message = string(value)
		}
	})
	switch {
	case !ok:
		return nil, unavailable(time.Second, "malformed response from the gateway that holds the session; resend the frame")
	case code != codes.OK:
		return nil, status.Error(code, message)
	}
	return reply, nil
}

// eachField calls f for each bytes or varint field. It reports false if b is malformed.
func eachField(b []byte, f func(num protowire.Number, value []byte, n uint64)) bool {
	for len(b) > 0 {
		num, typ, n := protowire.ConsumeTag(b)
		if n < 0 {
			return false
		}
		b = b[n:]
		switch typ {
		case protowire.BytesType:
			value, n := protowire.ConsumeBytes(b)
			if n < 0 {
				return false
			}
			f(num, value, 0)
			b = b[n:]
		case protowire.VarintType:
			value, n := protowire.ConsumeVarint(b)
			if n < 0 {
				return false
			}
			f(num, nil, value)
			b = b[n:]
		default:
			n := protowire.ConsumeFieldValue(num, typ, b)
			if n < 0 {
				return false
			}
			b = b[n:]
		}
	}
	return true
}
