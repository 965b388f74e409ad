package presence

import (
	"fmt"
	"strings"
)

// Notice is a message from one gateway to another.
type Notice struct {
	// From is the sender's [Instance].ID.
	From string
	// Kind selects the listener.
	Kind string
	// Payload must not be changed.
	Payload []byte
}

// KindGone is the kind of a notice that a gateway's own presence generates when another gateway has
// died. From is that gateway's id, and Payload its configured name. The notice follows the expiry
// of its leases by at most [Beat] plus the network latency.
const KindGone = "presence.gone"

// reserved is the prefix of the kinds that callers may not send.
const reserved = "presence."

// CheckNotice returns [ErrInvalid] if a notice cannot be sent.
func CheckNotice(kind string, payload []byte) error {
	switch {
	case kind == "" || len(kind) > MaxKind || strings.HasPrefix(kind, reserved):
		return fmt.Errorf("%w: notice kind %.64q", ErrInvalid, kind)
	case len(payload) > MaxNotice:
		return fmt.Errorf("%w: a notice of %d bytes; the limit is %d", ErrInvalid, len(payload), MaxNotice)
	}
	return nil
}

// Notices carry small messages between gateways, at most once. A notice can be lost when a
// connection breaks, the listener is slow, or the receiver is down. The notices of one sender
// arrive in order. A caller that needs reliability resends until it gets a response, or keeps the
// data elsewhere. Implementations are safe for concurrent use.
type Notices interface {
	// Send queues a notice for the gateway with that id, which may be this one, or for all others
	// if to is empty. It does not block. It returns [ErrOverflow] if the queue is full, and the
	// errors of [CheckNotice].
	Send(to, kind string, payload []byte) error
	// Listen calls f for each notice of a kind, until stop is called. All listeners share one
	// goroutine, so f must return quickly; notices beyond a bounded queue are dropped. A second
	// listener for a kind replaces the first.
	Listen(kind string, f func(Notice)) (stop func())
}
