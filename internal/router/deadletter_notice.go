package router

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// kindDeadLetter carries a dead-letter notice to the sender's gateway. Its payload is
	// the sender's identity with a length prefix, then the frame.
	kindDeadLetter = "deadletter.notice"
	// maxUnreadNotices is the size of a mailbox's receipt lane at which notices are dropped, so
	// that they never end a session.
	maxUnreadNotices = 2 << 20
)

// notifySender reports a dead letter to its sender, if the sender is connected and has not left the message's workspace.
func (r *Router) notifySender(f *deadletter.Failure, v *envelope.View, chosen bool) {
	if r.Members().HasLeft(string(v.Source), string(v.Workspace)) {
		return
	}
	lastError := f.LastError
	if lastError != "" && !chosen && r.outcomes.HidesErrors(v) {
		lastError = outcome.HiddenReason
	}
	frame, err := proto.Marshal(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_DeadLetter{DeadLetter: &aetherv1.DeadLetterNotice{
		MessageId: string(v.MessageID), Topic: string(v.Topic), Reason: f.Reason, Attempts: uint32(f.Attempts), Error: lastError, FailedBy: f.FailedBy,
	}}})
	sender := string(v.Source)
	if r.presence != nil {
		sender = address.LeaseNameIn(sender, string(v.Workspace), func(name string) string {
			e, _ := r.presence.Lookup(name)
			return e.SessionID
		})
	}
	if err != nil || sender == "" || r.subs.notify(sender, frame) || r.presence == nil {
		return
	}
	if e, held := r.presence.Lookup(sender); held {
		_ = r.presence.Send(e.Instance, kindDeadLetter, encodeDeadLetterNotice(sender, frame)) // notices are best effort
	}
}

func (r *Router) onDeadLetterNotice(n presence.Notice) {
	if sender, frame, ok := decodeDeadLetterNotice(n.Payload); ok {
		r.subs.notify(sender, frame)
	}
}

func encodeDeadLetterNotice(sender string, frame []byte) []byte {
	return append(protowire.AppendString(nil, sender), frame...)
}

func decodeDeadLetterNotice(payload []byte) (sender string, frame []byte, ok bool) {
	sender, size := protowire.ConsumeString(payload)
	return sender, payload[max(size, 0):], size > 0
}
