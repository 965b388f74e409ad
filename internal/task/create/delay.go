package create

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// draftDelay validates the start time of a request, if it has one, and makes the creator the target of its own task. It
// treats a past time like any other, so that the result does not depend on the clocks.
func (s *Service) draftDelay(c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task, to address.Address) *wireerr.Error {
	if r.GetStartAtMs() == 0 {
		return nil
	}
	if t.Mode == store.TaskSelf {
		to = c.Principal.Address
		t.Mode, t.Target, t.Implementation = store.TaskTargeted, c.Identity, to.Implementation()
	}
	switch {
	case r.GetCall() != nil:
		return wireerr.New(wireerr.InvalidArgument, "start_at is only for tasks; use a schedule to make a call later")
	case r.GetTargetIdentity() != "":
		return wireerr.New(wireerr.InvalidArgument, "start_at and target_identity are mutually exclusive")
	case r.GetStartAtMs() > s.o.Now().Add(machine.MaxStartDelay).UnixMilli():
		return wireerr.New(wireerr.InvalidArgument, "start_at is more than a year ahead")
	case t.Mode == store.TaskTargeted && !receivesTasks(to):
		return wireerr.New(wireerr.InvalidArgument, "start_at: %s cannot receive tasks; name a target or a pool", t.Target)
	case to.Prefix() == address.PrefixTask, c.Replica && t.Target == c.Identity:
		return wireerr.New(wireerr.InvalidArgument, "start_at: the address %s ends with its process; name its pool %q instead", t.Target, t.Implementation)
	}
	return nil
}

// delay makes a drafted task wait for the start time of its request.
func (s *Service) delay(r *aetherv1.CreateTaskRequest, t *store.Task) *wireerr.Error {
	if r.GetStartAtMs() == 0 {
		return nil
	}
	t.State = store.TaskQueued
	err := s.o.Writer.ChangeUnstored(t, machine.Delay{})
	return s.o.Errors.Rejection(err)
}

// MaxDelayed limits a workspace's delayed tasks, so that they leave room for the work of today.
func MaxDelayed(maxOpen int) int { return max(maxOpen/2, 1) }

func (s *Service) maxDelayed() int { return MaxDelayed(s.o.MaxOpen) }

// checkDelayLimits rejects a delayed task for which its workspace or its user has no room.
func (s *Service) checkDelayLimits(ctx context.Context, c *access.Caller, t *store.Task) *wireerr.Error {
	if !t.Delayed() {
		return nil
	}
	if c.Principal.Kind == acl.User {
		limit := max(s.maxDelayed()/100, 1)
		own, err := s.o.Store.CountDelayed(ctx, t.Workspace, machine.OwnerOfUser(c.Principal.Address.UserID()), limit)
		if err != nil {
			return s.o.Errors.StoreError(err)
		}
		if own >= limit {
			return wireerr.New(wireerr.QuotaExceeded, "start_at: the user has reached her limit of %d delayed tasks, which is 0.5%% of tasks.max_open", limit)
		}
	}
	all, rejected := s.countDelayed(ctx, t.Workspace)
	if rejected == nil && all >= s.maxDelayed() {
		return wireerr.New(wireerr.QuotaExceeded, "start_at: the workspace has reached its limit of %d delayed tasks, which is half of tasks.max_open", s.maxDelayed())
	}
	return rejected
}

// countDelayed returns a workspace's number of delayed tasks. It reads the number again after countEvery or a few local
// changes, so each other gateway can add that few beyond the limit.
func (s *Service) countDelayed(ctx context.Context, workspace string) (int, *wireerr.Error) {
	_, err, _ := s.counting.Do(workspace+" delayed", func() (any, error) {
		cached := s.delayed.get(workspace)
		if cached.isRecent(s.o.Now()) && cached.changes-cached.changesAtRead < s.fewCalls() {
			return nil, nil
		}
		n, err := s.o.Store.CountDelayed(ctx, workspace, "", s.o.MaxOpen)
		if err == nil {
			s.delayed.set(workspace, openCount{n: n, at: s.o.Now(), changesAtRead: cached.changes})
		}
		return nil, err
	})
	return s.delayed.get(workspace).n, s.o.Errors.Rejection(err)
}

// CountDelay adjusts a workspace's count of delayed tasks for a stored change. before is nil for a new task.
func (s *Service) CountDelay(before, after *store.Task) {
	switch was := before != nil && before.Delayed(); {
	case was && !after.Delayed():
		s.delayed.drop(after.Workspace)
	case !was && after.Delayed():
		s.delayed.add(after.Workspace)
	}
}
