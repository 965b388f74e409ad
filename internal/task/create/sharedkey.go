package create

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// belongsToProcess reports whether the outcome of a request for a task depends on the process that sends it.
func belongsToProcess(r *aetherv1.CreateTaskRequest) bool {
	return r.GetAssignmentMode() == aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_SELF_ASSIGN || r.GetTargetIdentity() != "" || r.GetNotify()
}

// shareKey makes a drafted task's idempotency key hold for the equal requests of all processes of its user, pool or
// service.
func (s *Service) shareKey(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task) *wireerr.Error {
	owner := s.o.Access.Actor(c).KeyOwner()
	if owner == "" || t.IsCall() || t.IdempotencyKey == "" || r.GetIdempotencyKeyDrawn() || belongsToProcess(r) {
		return nil
	}
	var subject store.TaskGrant
	if r.GetAuthorization().GetGrantId() != "" && s.o.Grants != nil {
		var err *wireerr.Error
		if subject, err = s.o.Grants.SubjectOf(ctx, r.GetAuthorization()); err != nil {
			return err
		}
	}
	spec := machine.SpecOf(t)
	spec.SharedKey = sharedKeyOf(owner, t, spec, subject)
	t.SharedKey, t.Spec = spec.SharedKey, spec.Encode()
	return nil
}

// sharedKeyOf returns the digest of the fields in which requests must be equal to merge. It leaves out the start time,
// which a program often computes from its clock. The digest is stored, so its form must never change.
func sharedKeyOf(owner string, t *store.Task, spec *machine.Spec, subject store.TaskGrant) string {
	h := sha256.New()
	fmt.Fprintf(h, "%+q", []string{
		owner, t.Workspace, t.IdempotencyKey, t.Type, t.Target, t.Implementation, t.ContextID, spec.Viewer, subject.SubjectType, subject.SubjectID,
	})
	fmt.Fprintf(h, "%+q", sortedSet(spec.Watchers))
	for _, m := range []map[string]string{spec.Metadata, spec.Overrides} {
		for _, name := range slices.Sorted(maps.Keys(m)) {
			fmt.Fprintf(h, "%+q%+q", name, m[name])
		}
		fmt.Fprint(h, ";")
	}
	if done := spec.Done; done != nil {
		fmt.Fprintf(h, "%+q%d", done.Name, slices.Sorted(slices.Values(done.On)))
	}
	fmt.Fprint(h, ";")
	h.Write(t.Payload)
	return base64.RawURLEncoding.EncodeToString(h.Sum(nil)[:18])
}

func sortedSet(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }

// joinCreators makes the caller a creator of the earlier task that its request has found. The caller may have missed
// that task's notices, so it gets the present state.
func (s *Service) joinCreators(ctx context.Context, n *creation) *wireerr.Error {
	if n.task.SharedKey == "" {
		return nil
	}
	if n.stored.Creator != n.caller.Identity && !machine.IsOtherCreator(&n.stored, n.caller.Identity) {
		stored, err := s.addCreator(ctx, n.caller, n.stored.ID)
		if err != nil {
			return s.o.Errors.StoreError(err) // if the task has just expired, the client's retry creates one
		}
		n.stored = stored
		s.o.Dispatcher.Refresh(ctx, &stored)
	}
	n.noticeFollows = s.o.Notices.NotifyRepeater(&n.stored, n.caller.Identity)
	return nil
}

// addCreator adds one of this gateway's callers to a task at a time. Replicas that start together would otherwise use
// up each other's tries, and those of the task's worker.
func (s *Service) addCreator(ctx context.Context, c *access.Caller, id string) (store.Task, error) {
	resume := permit.Yield(ctx)
	unlock, err := s.o.Events.Lock(ctx, id)
	resume()
	if err != nil {
		return store.Task{}, err
	}
	defer unlock()
	return s.o.Writer.Change(ctx, id, machine.AddCreator{By: s.o.Access.Actor(c), Offline: s.o.Access.Offline})
}
