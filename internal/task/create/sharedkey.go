package create

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strconv"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// An idempotency key names one task of its owner in a workspace, however that task ends. The store enforces that
// through [store.Task.SharedKey], which is a digest of these three.

// keyPrefix begins each result of [keyDigest]. It sorts after every result of [requestDigest].
const keyPrefix = "~"

// keyOwner returns the user, pool or service whose processes share the key of a drafted task. It returns "" if the key
// belongs to the caller's address, which is so if the caller has no other processes, or the task needs this one.
func (s *Service) keyOwner(c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task) string {
	if r.GetTargetIdentity() != "" || t.Mode == store.TaskSelf && t.Spec.Outlives == nil {
		return ""
	}
	return s.o.Access.Actor(c).KeyOwner()
}

// isFinal reports whether no gateway of the previous release can run. Such a gateway does not find a task by its key
// alone, and gives the conversation of a handler's call another owner.
func (s *Service) isFinal(ctx context.Context) (bool, *wireerr.Error) {
	err := s.o.Store.RequireFinal(ctx, store.VersionDeadLetters, "a new task")
	if _, notFinal := errors.AsType[*store.NotFinalError](err); notFinal {
		return false, nil
	}
	return err == nil, s.o.Errors.Rejection(err)
}

// shareKey gives a drafted task the shared key under which the store finds the earlier task with its idempotency key.
func (s *Service) shareKey(ctx context.Context, n *creation) *wireerr.Error {
	r, t := n.request, n.task
	if t.IsCall() || t.IdempotencyKey == "" || r.GetIdempotencyKeyDrawn() {
		return nil
	}
	final, err := s.isFinal(ctx)
	if err != nil {
		return err
	}
	var subject store.TaskGrant
	if r.GetAuthorization().GetGrantId() != "" && s.o.Grants != nil {
		if subject, err = s.o.Grants.SubjectOf(ctx, r.GetAuthorization()); err != nil {
			return err
		}
	}
	owner, spec := s.keyOwner(n.caller, r, t), &t.Spec
	if owner != "" && !concernsProcess(r) {
		spec.SharedKey, err = s.earlierDigest(ctx, final, func() string { return requestDigest(owner, t, spec, subject) })
		if err != nil {
			return err
		}
	}
	t.SharedKey = spec.SharedKey
	if final && t.SharedKey == "" {
		t.SharedKey = keyDigest(cmp.Or(owner, n.caller.Identity), t)
		spec.Fingerprint = fingerprintOf(traitsOf(t, spec, subject, t.Payload))
	}
	n.sharesKey = owner != "" && t.SharedKey != ""
	return nil
}

// keyDigest returns the shared key of a task. It is stored, so its form must never change.
func keyDigest(owner string, t *store.Task) string {
	sum := sha256.Sum256(appendQuoted(make([]byte, 0, 256), owner, t.Workspace, t.IdempotencyKey))
	return keyPrefix + base64.RawURLEncoding.EncodeToString(sum[:18])
}

// appendQuoted appends a list of texts as the verb %+q formats it, at a fraction of that verb's cost.
func appendQuoted(text []byte, list ...string) []byte {
	text = append(text, '[')
	for i, item := range list {
		if i > 0 {
			text = append(text, ' ')
		}
		text = strconv.AppendQuoteToASCII(text, item)
	}
	return append(text, ']')
}

func sortedSet(names []string) []string {
	sorted := slices.Clone(names)
	slices.Sort(sorted)
	return slices.Compact(sorted)
}

// completionText returns the same text for equal requests of a completion event. done may be nil.
func completionText(done *store.CompletionEvent) string {
	if done == nil {
		return ""
	}
	return fmt.Sprintf("%+q%d", done.Name, slices.Sorted(slices.Values(done.On)))
}

// joinCreators makes the caller a creator of the earlier task that its request has found. The caller may have missed
// that task's notices and the message about its end, so it gets them again.
func (s *Service) joinCreators(ctx context.Context, n *creation) *wireerr.Error {
	if !n.sharesKey {
		return nil
	}
	t, creator := &n.stored, n.caller.Identity
	switch {
	case t.OnlyKeyRemains():
		described := *n.task // the request is like the one that has created the task
		described.ID, described.State, described.EndedAt, described.ChangedAt = t.ID, t.State, t.EndedAt, t.EndedAt
		t = &described
	case t.Creator != creator && !machine.IsOtherCreator(t, creator):
		stored, err := s.addCreator(ctx, n.caller, t)
		if err != nil {
			return s.o.Errors.StoreError(err) // if the task has just expired, the client's retry finds its key or creates one
		}
		*t = stored
		s.o.Dispatcher.Refresh(ctx, &stored)
	}
	n.noticeFollows = s.o.Notices.NotifyRepeater(t, creator)
	if n.stored.Creator == creator {
		return nil
	}
	return s.o.Notices.SendEndTo(ctx, t, creator)
}

// addCreator adds one of this gateway's callers to a task at a time. Replicas that start together would otherwise use
// up each other's tries, and those of the task's worker.
func (s *Service) addCreator(ctx context.Context, c *access.Caller, t *store.Task) (store.Task, error) {
	resume := permit.Yield(ctx)
	unlock, err := s.o.Events.Lock(ctx, t.ID)
	resume()
	if err != nil {
		return store.Task{}, err
	}
	defer unlock()
	in := machine.AddCreator{By: s.o.Access.Actor(c), Offline: s.o.Access.Offline}
	if !t.State.Over() && t.Spec.Notify {
		in.Offline = func(string) bool { return false } // the message about the end waits for an offline creator
	}
	return s.o.Writer.Change(ctx, t.ID, in)
}
