package deadletter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Republisher makes the send checks for a principal, publishes an envelope and waits until it is
// stored. duplicate reports that its message id was already stored. The envelope has the time of the earlier send.
type Republisher func(ctx context.Context, p *acl.Principal, to address.Address, e *envelope.Envelope) (duplicate bool, err error)

// Triggers passes an event to the trigger with a name, and returns the id of the call that the trigger makes.
type Triggers func(ctx context.Context, name string, event *envelope.View) (callID string, rejected *wireerr.Error)

// SetTriggers must precede the first [Queue.Replay].
func (q *Queue) SetTriggers(triggers Triggers) { q.triggers = triggers }

// Replay sends a dead letter to its address again in its sender's name, removes it, and returns the
// new message id. The new message has no time to live and is flagged as redelivered. Its id derives
// from the record, so concurrent replays store one message (delivery rule P6). A trigger's dead letter
// goes only to that trigger, and the id is that of its call.
//
// Replay fails with [ErrReplayed], [ErrNotFound], or a [wireerr.Error] if the message was denied or
// not stored. After any other error, the message may be both sent and still listed.
// It returns the ids of the replay and of the dead-lettered message.
func (q *Queue) Replay(ctx context.Context, position uint64) (messageID, originalID string, err error) {
	r, err := q.Get(ctx, position)
	if err != nil {
		return "", "", err
	}
	id := fmt.Sprintf("replay-%d-%s", position, strconv.FormatInt(r.At.UnixMilli(), 36))
	var duplicate bool
	if r.Reason == Trigger {
		id, err = q.retrigger(ctx, r.FailedBy, r.Message)
	} else {
		duplicate, err = q.resend(ctx, r.Message, id)
	}
	if err != nil {
		return "", "", err
	}
	err = q.remove(ctx, span{position, position, store.LetterReplayed})
	if err != nil {
		return "", "", err
	}
	if duplicate {
		return "", "", ErrReplayed // by another gateway, or by an earlier call that could not remove it
	}
	return id, r.Message.GetMessageId(), nil
}

func (q *Queue) retrigger(ctx context.Context, name string, m *aetherv1.MessageEnvelope) (callID string, err error) {
	raw, err := proto.Marshal(m)
	if err != nil {
		return "", err
	}
	var event envelope.View
	err = event.Parse(raw)
	if err != nil {
		return "", err
	}
	callID, rejected := q.triggers(ctx, name, &event)
	if rejected != nil {
		return "", rejected
	}
	return callID, nil
}

// resend republishes a message under a new id.
func (q *Queue) resend(ctx context.Context, m *aetherv1.MessageEnvelope, id string) (duplicate bool, err error) {
	to, err := address.Parse(m.GetTopic())
	if err != nil {
		return false, wireerr.New(wireerr.InvalidTopic, "%v", err)
	}
	sender, denied := q.senderOf(m, to)
	if denied != nil {
		return false, denied
	}
	e := envelope.Envelope{
		Source: m.GetSource(), Payload: m.GetPayload(), Type: int32(m.GetMessageType()), Metadata: m.GetMetadata(), MessageID: id,
		Workspace: m.GetWorkspace(), Subject: m.GetSubject(), AgentScoped: m.GetAgentScopedId(), Hops: m.GetHops(), TimestampMS: m.GetTimestampMs(),
		Roles: m.GetRoles(), OwnerScoped: m.GetOwnerScopedId(), FirstStoredMS: cmp.Or(m.GetFirstStoredMs(), m.GetTimestampMs()),
	}
	if m.GetOnBehalfSubject() != nil {
		e.OnBehalf, err = proto.Marshal(m.GetOnBehalfSubject())
		if err != nil {
			return false, err
		}
	}
	if e.Metadata == nil {
		e.Metadata = map[string]string{}
	}
	if e.Metadata[envelope.ReplayOf] == "" { // a second replay still names the first message
		e.Metadata[envelope.ReplayOf] = m.GetMessageId()
	}
	duplicate, err = q.o.Republish(ctx, sender, to, &e)
	if denied, ok := errors.AsType[*wireerr.Error](err); ok && denied.Code == wireerr.PermissionDenied {
		return false, wireerr.New(wireerr.PermissionDenied, "its sender is no longer allowed to send it%s: %s", forSubject(m), denied.Message)
	}
	return duplicate, err
}

// forSubject returns the words by which a denial names the subject of a message's grant, if it has one.
func forSubject(m *aetherv1.MessageEnvelope) string {
	subject := m.GetOnBehalfSubject()
	if subject == nil {
		return ""
	}
	return fmt.Sprintf(" on behalf of %s %q", subject.GetPrincipalType(), subject.GetPrincipalId())
}

// senderOf rebuilds the principal that sent a message. It makes the checks that a connect would make.
func (q *Queue) senderOf(m *aetherv1.MessageEnvelope, to address.Address) (*acl.Principal, *wireerr.Error) {
	generation, name, exists := q.o.Workspaces.Stamp(to, m.GetWorkspace())
	if !exists || name != "" && generation != m.GetWorkspaceEra() {
		return nil, wireerr.New(wireerr.NotFound, "workspace %q has been deleted", name)
	}
	// The envelope does not record which workspaces the credential covered. The first send checked that.
	p, err := policy.PrincipalOf(m.GetSource(), cmp.Or(m.GetWorkspace(), "*"))
	if err != nil {
		return nil, wireerr.New(wireerr.InvalidPrincipal, "its sender: %v", err)
	}
	if p.Kind == acl.Bridge { // the message's workspace would confine it, although its credential may not have
		p.Workspaces = acl.All()
	}
	if p.Kind == acl.User && q.o.Workspaces.Members().Barred(p.Address.UserID(), p.Workspace) {
		return nil, wireerr.New(wireerr.PermissionDenied, "its sender%s is no longer a member of workspace %q: an operator removed them", forSubject(m), p.Workspace)
	}
	p.Roles = acl.RolesIn(to.Workspace(), m.GetRoles())
	return p, nil
}
