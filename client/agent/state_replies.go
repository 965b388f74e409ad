package agent

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// A record keeps the replies to its latest requests with a key; see [client.WithRequestKey]. The archive has older ones.
const (
	replyLifetime = 24 * time.Hour
	// Without their payloads, maxReplies fit beside the digests into the room that maxContent leaves.
	maxReplies = 256
	// maxReplyBytes bounds their payloads, because each commit writes them again.
	maxReplyBytes = 64 << 10
	// replyKeySize is too large for a sender to find a key that gives another sender's digest.
	replyKeySize = 16
)

var errReplyGone = errors.New("a request with this key has been handled, but the agent had no room to keep its reply")

type savedReply struct {
	Key []byte `json:"key"`
	At  int64  `json:"at"`
	// Payload is nil if the record has no room for it. The key stays, so that a repeat still runs no handler.
	Payload json.RawMessage `json:"payload,omitempty"`
}

// replyKeyOf returns nil for a message without a request key.
func replyKeyOf(m *client.Message) []byte {
	key := m.Metadata[client.RequestKey]
	if key == "" {
		return nil
	}
	sum := sha256.Sum256(assemble([]string{requesterOf(m.Source), m.OnBehalfOf.Type, m.OnBehalfOf.ID, m.Subject, key}))
	return sum[:replyKeySize]
}

// requesterOf returns a name that all windows of a user share, as do all processes of a pool or a service. Each ag or
// tu address has its own, because it may act for another customer.
func requesterOf(source string) string {
	switch a := ParseAddress(source); a.Kind {
	case "us":
		return "us::" + a.User
	case "ta":
		return "tb::" + a.Workspace + "::" + a.Implementation
	case "sv":
		return "sv::" + a.Implementation
	}
	return source
}

// findReply returns nil unless one of the replies has the key.
func findReply(replies []savedReply, key []byte) *savedReply {
	i := slices.IndexFunc(replies, func(saved savedReply) bool { return bytes.Equal(saved.Key, key) && !saved.expired() })
	if i < 0 {
		return nil
	}
	return &replies[i]
}

func (saved *savedReply) expired() bool { return time.Since(time.UnixMilli(saved.At)) >= replyLifetime }

// saveReply keeps a handler's result for the repeats of its request.
func (d *draft) saveReply(key []byte, result any) {
	payload, err := encode("reply", result)
	d.fail(err)
	d.next.Replies = append(d.next.Replies, savedReply{Key: key, At: time.Now().UnixMilli(), Payload: payload})
}

// trimReplies makes the saved replies fit their limits, and the room that the rest of the record leaves. The newest
// ones have priority.
func (r *record) trimReplies() {
	r.Replies = slices.DeleteFunc(r.Replies, func(saved savedReply) bool { return saved.expired() })
	r.Replies = r.Replies[max(len(r.Replies)-maxReplies, 0):]
	room := min(maxReplyBytes, maxContent-r.contentSize())
	for i, saved := range slices.Backward(r.Replies) {
		if len(saved.Payload) > room {
			r.Replies[i].Payload = nil
		} else {
			room -= len(saved.Payload)
		}
	}
}

// repeat takes the place of the handler for a request that has been handled. It stores nothing.
func (saved *savedReply) repeat(_ context.Context, d *draft) error {
	d.readOnly = true
	if !isRequest(d.message) {
		return nil
	}
	if saved.Payload == nil {
		return client.Drop(errReplyGone)
	}
	d.addReply(saved.Payload)
	return nil
}

func isRequest(m *client.Message) bool { return m.Metadata[client.ReplyTo] != "" }
