package client

import (
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// PrepareSend validates a send and encodes it with its options and its message id, but sends nothing. Store the
// result in an outbox, together with the change that causes the message. [ParseSend] reads it, also in later releases.
// The gateway checks permissions and quotas only when the message is sent.
//
// A prepared send cannot be tracked, and ignores [WithFailFast].
func (c *Client) PrepareSend(to string, payload []byte, opts ...SendOption) ([]byte, error) {
	msg := &aetherv1.SendMessage{TargetTopic: to, Payload: payload}
	if e := c.applySendOptions(msg, opts); e != nil {
		return nil, e.at(msg)
	}
	if _, e := c.checkSend(msg, payload); e != nil {
		return nil, e.at(msg)
	}
	if _, err := address.Parse(to); err != nil {
		return nil, refused(CodeInvalidTopic, "%v", err).at(msg)
	}
	if msg.GetTracking() != nil {
		return nil, refused(CodeInvalidArgument, "a send through an outbox cannot track an outcome").at(msg)
	}
	encoded, err := proto.Marshal(msg)
	if err != nil {
		return nil, refused(CodeInvalidArgument, "the message cannot be encoded: %v", err).at(msg)
	}
	return encoded, nil
}

// PreparedSend has the arguments of a [Client.Send]. The gateway deduplicates its repetitions, as [WithMessageID] describes.
type PreparedSend struct {
	To      string
	Payload []byte
	// Option sets the message id, and all options that were given to [Client.PrepareSend].
	Option SendOption
}

// ParseSend decodes the result of [Client.PrepareSend].
func ParseSend(encoded []byte) (PreparedSend, error) {
	msg := &aetherv1.SendMessage{}
	if err := proto.Unmarshal(encoded, msg); err != nil {
		return PreparedSend{}, refused(CodeInvalidArgument, "the prepared send cannot be decoded: %v", err)
	}
	send := PreparedSend{To: msg.GetTargetTopic(), Payload: msg.GetPayload()}
	msg.Payload = nil
	send.Option = func(s *aetherv1.SendMessage) { proto.Merge(s, msg) }
	return send, nil
}
