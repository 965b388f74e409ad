package retry

import "github.com/aether-gateway/gateway/internal/store"

// The values of [store.Retry].Suspicion and Loss. They are stored.
const (
	none    uint8 = iota
	watched       // a client without the jobs extension lost one session while it held the message
	suspect       // the message may crash its consumer, so it is delivered alone
	crashed       // only in Loss: the message was a suspect, and the lost session held no other
)

// End is the way in which a consumer's session ended.
type End uint8

const (
	// Interrupted means that the gateway ended the session, or that its loss does not
	// count. The client may reconnect.
	Interrupted End = iota
	// Closed means that the client half-closed its stream.
	Closed
	// Lost means that the client disappeared. It may have crashed.
	Lost
)

// Client identifies the consumer of a session.
type Client struct {
	Identity string
	// Instance is the same in all sessions of one client process. It is empty for a
	// client that did not negotiate the jobs extension.
	Instance string
}

// Lose records that a client's session was lost while it held the messages in open.
// The loss takes effect with [Resolve], when it is known whether the client
// reconnected.
//
// A client without the jobs extension cannot show that it has reconnected. Its messages therefore become suspects
// only if the oldest of them was also open in an earlier loss.
func Lose(open []*store.Retry, c Client) {
	if len(open) == 0 {
		return
	}
	oldest := open[0]
	for _, r := range open {
		if r.Position < oldest.Position {
			oldest = r
		}
	}
	loss := watched
	switch {
	case len(open) == 1 && Suspect(oldest):
		loss = crashed
	case c.Instance != "" || oldest.Suspicion != none:
		loss = suspect
	}
	for _, r := range open {
		r.Loss, r.Holder, r.Consumer = loss, c.Instance, c.Identity
	}
}

// Resolve applies a recorded loss before the next delivery. The loss costs nothing if
// the same client resumed.
func Resolve(r *store.Retry, resumed bool) {
	switch {
	case resumed:
	case r.Loss == crashed:
		r.Crashes++
	default:
		r.Suspicion = max(r.Suspicion, r.Loss)
	}
	r.Loss, r.Holder = none, ""
}

// Suspect reports whether the message must be delivered alone.
func Suspect(r *store.Retry) bool { return r.Suspicion >= suspect }

// Losses returns the number of consumers that a suspect has lost, counting a loss that is not resolved yet. The
// first one has made it a suspect, and each further one is a crash. It is 0 for a message that is no suspect.
func Losses(r *store.Retry) int {
	resolved := *r
	Resolve(&resolved, false)
	if !Suspect(&resolved) {
		return 0
	}
	return 1 + resolved.Crashes
}
