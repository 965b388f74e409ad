package task

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// This file connects the service with its dispatcher, which owns the workers.

// dispatchedTasks is the service as its dispatcher uses it.
type dispatchedTasks struct{ s *Service }

var _ dispatch.Tasks = dispatchedTasks{}

func (x dispatchedTasks) Read(ctx context.Context, id string) (store.Task, error) {
	return x.s.read(ctx, id)
}

func (x dispatchedTasks) Create(ctx context.Context, t store.Task) (store.Task, bool, error) {
	return x.s.Create(ctx, t)
}

func (x dispatchedTasks) Change(ctx context.Context, id string, in machine.Input) (store.Task, error) {
	return x.s.Change(ctx, id, in)
}

func (x dispatchedTasks) ChangeUnstored(t *store.Task, in machine.Input) error {
	return x.s.changeUnstored(t, in)
}

func (x dispatchedTasks) Update(ctx context.Context, id string, cached *store.Task, input func(*store.Task) machine.Input) (store.Task, error) {
	return x.s.update(ctx, id, update{cached: cached, input: func(t *store.Task) (machine.Input, error) { return input(t), nil }})
}

func (x dispatchedTasks) Assignment(ctx context.Context, t *store.Task) (*aetherv1.TaskAssignment, error) {
	return x.s.assignmentOf(ctx, t)
}

func (x dispatchedTasks) Version(ctx context.Context, t *store.Task) (int32, error) {
	return x.s.journals.Version(ctx, t)
}

func (x dispatchedTasks) EraseTree(ctx context.Context, id string) error {
	return x.s.eraseTrees(ctx, []string{id}, eraseCleanups)
}

// Dispatcher returns the part of the service that knows this gateway's workers and launches.
func (s *Service) Dispatcher() *dispatch.Dispatcher { return s.dispatcher }

// ServeCalls sets how many calls a worker takes at once. It does not block, except as [Service.checkWhenBusy] does.
func (s *Service) ServeCalls(c *Caller, r *aetherv1.ServeCalls) *wireerr.Error {
	if kind := c.Principal.Kind; c.Worker == nil || kind != acl.Agent && kind != acl.UniqueTask && kind != acl.Task {
		return wireerr.New(wireerr.InvalidPrincipal, "only agents and tasks can serve calls")
	}
	if err := s.checkWhenBusy(s.ctx, r.GetWhenBusy()); err != nil {
		return err
	}
	return c.Worker.ServeCalls(r)
}

// StartReplica stores the launch of a replica that the caller starts itself. The caller must be allowed to.
// The token is empty if the identity has another launch.
func (s *Service) StartReplica(ctx context.Context, c *Caller, a address.Address) (t store.Task, token string, err error) {
	t = store.Task{
		Type: machine.TypeReplica, Mode: store.TaskStart, Workspace: a.Workspace(), Implementation: a.Implementation(),
		Creator: c.Identity, Target: a.String(), Launch: a.String(), Spec: new(machine.Spec).Encode(),
	}
	if err := s.initialise(&t); err != nil {
		return t, "", err
	}
	if machine.LaunchedIdentity(&t) == "" {
		return t, "", wireerr.New(wireerr.InvalidArgument, "the address of a worker of %s would be too long", a)
	}
	token, hash := s.o.NewToken()
	if err := s.changeUnstored(&t, machine.StartReplica{Launcher: s.actor(c).Holder, TokenHash: hash}); err != nil {
		return t, "", err
	}
	t, created, err := s.Create(ctx, t)
	if err != nil || !created {
		return t, "", err
	}
	s.recordStart(c, &t, a)
	return t, token, nil
}
