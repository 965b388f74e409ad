package router

import (
	"fmt"
	"strconv"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// Progress is stored for pg::{workspace} as an encoded
// ProgressUpdate in an envelope of a kind of its own. What is addressed to one
// recipient is given to that one alone, on whatever gateway it is, also to one
// that does not listen to the workspace's progress.

// Notify publishes an update that the gateway itself makes, in the workspace
// that it names, for its recipient alone if it names one: an identity, or
// us::{user} for all windows of that user. It does not wait until the update is
// stored, of which stored tells, if it is not nil; an error says that it surely is
// not, and nothing says that it was lost on its way. Time and message id are set if
// they are empty. Nobody is taken for its reporter: the recipient gets it,
// whatever its source says.
func (r *Router) Notify(u *aetherv1.ProgressUpdate, stored func()) error {
	to, err := address.Progress(u.GetWorkspace())
	if err != nil {
		return fmt.Errorf("router: a notice: %w", err)
	}
	u = proto.CloneOf(u)
	if u.TimestampMs == 0 {
		u.TimestampMs = r.nowMS()
	}
	if u.MessageId == "" {
		u.MessageId = newID(u.TimestampMs)
	}
	e, refused := r.progress(to, u)
	if refused != nil {
		return refused
	}
	p := r.partitionOf(e.Topic)
	p.mu.Lock()
	defer p.mu.Unlock()
	e.Seq = p.seq + 1
	p.scratch = e.Append(p.scratch[:0])
	if err := p.writer.Append(p.scratch, pending{seq: e.Seq, stored: stored}); err != nil {
		return refusal(err)
	}
	p.seq = e.Seq
	r.stats.Notices.Add(1)
	return nil
}

// progress makes the envelope of an update, all but its number.
func (r *Router) progress(to address.Address, u *aetherv1.ProgressUpdate) (*envelope.Envelope, *wireerr.Error) {
	e := &envelope.Envelope{
		TimestampMS: u.GetTimestampMs(), Workspace: u.GetWorkspace(), MessageID: u.GetMessageId(), Drawn: true,
		Topic: to.String(), Origin: r.origin, Kind: envelope.Progress,
	}
	if err := r.stampGeneration(to, e); err != nil {
		return nil, err
	}
	payload, err := proto.Marshal(u)
	if err != nil {
		return nil, wireerr.New(wireerr.InvalidArgument, "the progress cannot be encoded").Because(err)
	}
	if n := len(payload); n > r.maxPayload {
		return nil, wireerr.New(wireerr.PayloadTooLarge, "the progress has %d bytes; the limit is %d", n, r.maxPayload).
			With("size", strconv.Itoa(n)).With("limit", strconv.Itoa(r.maxPayload))
	}
	e.Payload = payload
	return e, nil
}
