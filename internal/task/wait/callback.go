package wait

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/wire/journalid"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// CallbackAddress signs the URL of a call's callback. It checks no permission.
func (s *Service) CallbackAddress(ctx context.Context, t *store.Task, r *aetherv1.OpenCallback) (*aetherv1.CallbackAddress, *wireerr.Error) {
	if s.o.CallbackBase == "" {
		return nil, wireerr.New(wireerr.NotImplemented, "a callback needs the URL at which other systems reach the gateway; an operator sets it with the key http.public_url")
	}
	token, err := s.callbacks.Sign(ctx, input.Callback{CallID: t.ID, List: input.ListOf(r.GetName()), Repeats: r.GetRepeats()})
	return &aetherv1.CallbackAddress{RequestId: r.GetRequestId(), Url: s.o.CallbackBase + input.Path + token, Repeats: r.GetRepeats()}, s.o.Errors.Rejection(err)
}

// VerifyCallback returns the callback of a token, or ERR_NOT_FOUND.
func (s *Service) VerifyCallback(ctx context.Context, token string) (input.Callback, *wireerr.Error) {
	callback, err := s.callbacks.Verify(ctx, token)
	return callback, s.o.Errors.Rejection(err)
}

// PostCallback stores a body for a verified callback, and wakes the call if it waits for that. It is
// ERR_TURN_ENDED if the call is deleted, or has ended without that body.
func (s *Service) PostCallback(ctx context.Context, to input.Callback, mediaType string, body []byte) *wireerr.Error {
	err := s.postCallback(ctx, to, &aetherv1.StoredEvent{
		Kind: aetherv1.StoredEvent_KIND_INPUT, MediaType: mediaType, Data: body, AtMs: s.o.Now().UnixMilli(),
	})
	if errors.Is(err, store.ErrCallEnded) || errors.Is(err, store.ErrNotFound) {
		return wireerr.New(wireerr.TurnEnded, "the call of this callback has ended")
	}
	return s.o.Errors.Rejection(err)
}

// RecordRejectedPost audits why a verified callback has not taken a body. Otherwise only the sender would know.
func (s *Service) RecordRejectedPost(to input.Callback, rejected *wireerr.Error) {
	s.o.Errors.RecordRejection("", "post callback", to.CallID, rejected)
}

func (s *Service) postCallback(ctx context.Context, to input.Callback, body *aetherv1.StoredEvent) error {
	t, err := s.o.Writer.Read(ctx, to.CallID)
	if err != nil {
		return err
	}
	if !s.o.Exists(t.Workspace) {
		return store.ErrCallEnded
	}
	key := "" // equal bodies are one
	if to.Repeats {
		key = rand.Text()
	}
	if err := s.o.Inputs.Add(ctx, &t, to.List, key, body, nil); err != nil {
		return err
	}
	// This also follows a repeated body, because the gateway of the first request may have died here. A wait
	// that begins later finds the body by its own check.
	_, err = s.endWait(ctx, t.ID)
	return err
}

// UnreadBodies counts the bodies of an ended call that no worker has read, by the name of their callback. Only the
// journal has the names. If it lacks one or is unavailable, the list stands for the name, as in the URL.
func (s *Service) UnreadBodies(ctx context.Context, id string) (map[string]int64, error) {
	if call, err := s.o.Writer.Read(ctx, id); err != nil || !call.State.Over() {
		return nil, err
	}
	lists, err := s.o.Store.CountUnreadBodies(ctx, id)
	if err != nil {
		return nil, err
	}
	names, unread := map[string]string{}, map[string]int64{}
	err = journal.EachEntry(ctx, s.o.Store, id, func(e *aetherv1.JournalEntry) {
		if name := journalid.CallbackName(e.GetId()); journalid.IsCallback(e.GetId()) {
			names[input.ListOf(name)] = name
		}
	})
	for list, count := range lists {
		unread[cmp.Or(names[list], list)] = count
	}
	return unread, err
}
