package create

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// earlierChild returns the call that an earlier run of the parent's handler has made for the drafted
// child t. If there is none, it returns nil, and t has its seed and the key by which a later run finds it.
func (s *Service) earlierChild(ctx context.Context, r *aetherv1.CreateTaskRequest, parent, t *store.Task) (*store.Task, *wireerr.Error) {
	if err := s.seedChild(ctx, r, parent, t); err != nil {
		return nil, s.o.Errors.Rejection(err)
	}
	ownKey := t.IdempotencyKey != ""
	if !ownKey {
		var err error
		if t.IdempotencyKey, err = s.childKey(ctx, r.GetCall(), parent, t); err != nil {
			return nil, s.o.Errors.Rejection(err)
		}
	}
	for {
		found, ok, err := s.o.Store.ExistingTask(ctx, &store.Task{Owner: t.Owner, Creator: t.Creator, Workspace: t.Workspace, IdempotencyKey: t.IdempotencyKey})
		if err != nil || !ok {
			return nil, s.o.Errors.Rejection(err)
		}
		if ownKey {
			if err := s.sameCall(ctx, &found, t); err != nil {
				return nil, err
			}
		}
		if !found.IsChild() || found.ParentAttempt >= parent.Attempt {
			return &found, nil
		}
		child, err := s.o.Writer.Update(ctx, found.ID, writer.Update{Input: writer.Always(machine.CalledAgain{ParentAttempt: parent.Attempt}), Cached: &found})
		if !errors.Is(err, machine.ErrFinal) {
			return &child, s.o.Errors.Rejection(err)
		}
		t.IdempotencyKey = successorKey(found.ID)
		seedSuccessor(t, &found)
	}
}

// childKey returns the idempotency key of a child whose request has none. A handler that is not resumable
// works on the last reply, so each reply begins a new set of keys. The form of the key must never change.
func (s *Service) childKey(ctx context.Context, r *aetherv1.CallRequest, parent, t *store.Task) (string, error) {
	var replySeq int64
	if !parent.Replay.Resumable && parent.Turn > 1 {
		reply, err := s.o.Events.Reply(ctx, parent.ID)
		if err != nil {
			return "", err
		}
		if reply != nil {
			replySeq = reply.Seq
		}
	}
	h := sha256.New()
	fmt.Fprintf(h, "%s %d %d %q %q %q ", parent.ID, replySeq, r.GetParent().GetOrdinal(), t.Target, t.Implementation, r.GetMediaType())
	h.Write([]byte(file.Fingerprint(t.Spec.Files)))
	h.Write(t.Payload)
	return "child " + base64.RawURLEncoding.EncodeToString(h.Sum(nil)), nil
}
