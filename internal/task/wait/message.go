package wait

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ErrNoMessages is the cause of the error for a message to a handler that has not declared that it reads any.
var ErrNoMessages = errors.New("task: the handler reads no messages")

// declarationDelay is the time that a new worker has to store its declaration. It gets calls before that write.
const declarationDelay = 500 * time.Millisecond

// SendToCall adds a message to one of the caller's calls. The cause of the error for an ended call is
// [store.ErrCallEnded].
func (s *Service) SendToCall(ctx context.Context, c *access.Caller, r *aetherv1.SendToCall) *wireerr.Error {
	err := s.sendToCall(ctx, c, r)
	if errors.Is(err, store.ErrCallEnded) {
		return wireerr.New(wireerr.InvalidArgument, "the call has ended, and takes no more messages").Because(err)
	}
	rejected := s.o.Errors.Rejection(err)
	if rejected != nil && !errors.Is(err, ErrNoMessages) {
		s.o.Errors.RecordRejection(c.Identity, "task message", r.GetTaskId(), rejected)
	}
	return rejected
}

func (s *Service) sendToCall(ctx context.Context, c *access.Caller, r *aetherv1.SendToCall) error {
	sent, sender := r.GetMessage(), s.o.Access.Actor(c)
	if sent.GetKind() != aetherv1.StoredEvent_KIND_INPUT || len(r.GetKey()) > machine.MaxText {
		return wireerr.New(wireerr.InvalidArgument, "a message is an INPUT event, with a key of at most %d bytes", machine.MaxText)
	}
	if invalid := taskevent.CheckContent(sent, s.o.MaxPayload()); invalid != nil {
		return invalid
	}
	t, rejected := s.o.Access.AnyCall(ctx, r.GetTaskId())
	if rejected != nil {
		return rejected
	}
	change, _, err := s.o.Writer.Decide(ctx, t, writer.Update{Input: writer.Always(machine.Message{By: sender})})
	if err != nil {
		return err
	}
	if change.Rejection != nil {
		return store.ErrCallEnded // its deadline or its parent is about to end it
	}
	// The retry of a stored message succeeds, even if a deploy has since dropped the declaration.
	unread := s.checkReadsMessages(ctx, t)
	if mayBeRetry := errors.Is(unread, ErrNoMessages) && t.MessageBytes > 0; unread != nil && !mayBeRetry {
		return unread
	}
	if err := s.o.Access.AttachFiles(ctx, sender, t, store.FileOfCall, sent); err != nil {
		return err
	}
	err = s.o.Inputs.Add(ctx, t, store.MessageList, cmp.Or(r.GetKey(), rand.Text()), &aetherv1.StoredEvent{
		Kind: sent.GetKind(), Name: sent.GetName(), MediaType: sent.GetMediaType(), Data: sent.GetData(),
		Files: file.Decode(file.Encode(sent.GetFiles()), t.ID), By: sender.Author(), AtMs: s.o.Now().UnixMilli(),
	}, cmp.Or(unread, s.o.Cascades.CheckDailyBudget(ctx, t)))
	if err != nil {
		return err
	}
	s.checkWait(ctx, t.ID) // the message is stored, so a failure is left to the call's own recheck
	return nil
}

// checkReadsMessages rejects a call whose handler would never get a message.
func (s *Service) checkReadsMessages(ctx context.Context, t *store.Task) error {
	unread := wireerr.New(wireerr.InvalidArgument, "the call's handler does not read messages; it declares that with the option messages of serve").Because(ErrNoMessages)
	if !t.StartedAt.IsZero() && !t.Replay.Journal {
		return unread
	}
	declared, err := s.o.Store.ReadsMessages(ctx, t)
	if left := declarationDelay - s.o.Now().Sub(t.ChangedAt); err == nil && !declared && left > 0 {
		delay.Sleep(ctx, min(left, declarationDelay))
		declared, err = s.o.Store.ReadsMessages(ctx, t)
	}
	if err == nil && !declared {
		return unread
	}
	return err
}

// FindMessage returns the [store.CallInput.SentSeq] of a call's first message that matches, or 0.
func (s *Service) FindMessage(ctx context.Context, t *store.Task, matches func(*aetherv1.StoredEvent) bool) (uint64, error) {
	if t.MessageBytes == 0 {
		return 0, nil
	}
	for message, err := range s.o.Inputs.All(ctx, t.ID, store.MessageList) {
		if err != nil || matches(message.Event) {
			return uint64(message.SentSeq), err
		}
	}
	return 0, nil
}
