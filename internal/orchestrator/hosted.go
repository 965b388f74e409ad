package orchestrator

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// hosted reports whether hosts run an identity. A launcher that serves it takes precedence.
func (s *Service) hosted(identity string) bool {
	_, entry, ok := s.launchable(identity)
	if !ok || !entry.Hosted {
		return false
	}
	_, supervised := s.Supervised(identity)
	return !supervised
}

// checkHosted is [Service.runCheck] for an offline identity of a hosted implementation.
func (s *Service) checkHosted(ctx context.Context, k check, a address.Address, found backlogs) time.Duration {
	mayHaveMessages := found.unread[k.identity] || found.unknown[k.identity]
	switch {
	case !s.hosted(k.identity):
		return 0
	case k.fresh:
	case found.err != nil:
		return backoff(k.tries)
	case !mayHaveMessages && !slices.Contains(found.queued, k.identity):
		return 0
	}
	n, err := s.needOfCheck(ctx, k, a)
	if err == nil && n.awaitsHost != nil && k.outranks(n.awaitsHost) {
		_, err = s.o.Writer.Change(ctx, n.awaitsHost.ID, machine.YieldLaunch{Outranked: true})
		if err == nil {
			n, err = s.needOfCheck(ctx, k, a)
		}
	}
	switch {
	case err != nil:
		return backoff(k.tries)
	case !n.vacant:
		return 0 // the end of its launch triggers another check
	case n.work == "" && found.unknown[k.identity] && k.tries >= maxUnknown:
		// The backlog cannot be counted, and a surplus launch is harmless.
	case n.work == "" && mayHaveMessages:
		return backoff(k.tries)
	case n.work == "":
		return 0
	case n.wait > 0:
		return n.wait
	}
	n.sender = cmp.Or(k.sender, n.sender)
	return s.retryDelay(k, s.createHostedLaunch(ctx, k, n))
}

// needOfCheck is [Service.needOf], but looks up only the backoff for a new message or HTTP call. If the identity has an
// active launch, the store rejects the second one.
func (s *Service) needOfCheck(ctx context.Context, k check, a address.Address) (need, error) {
	if !k.fresh {
		return s.needOf(ctx, k.identity)
	}
	now := s.o.Now()
	n := need{address: a, hosted: true, work: fmt.Sprint("new at ", now.UnixNano())}
	recent, err := s.recentLaunches(ctx, k.identity, backoffLaunches)
	n.vacant = len(recent) == 0 || recent[0].State.Over()
	if !n.vacant && recent[0].State == store.TaskQueued {
		n.awaitsHost = &recent[0]
	}
	n.backOff(recent, now)
	return n, err
}

// createHostedLaunch stores a launch for the hosts. The sender does not become its creator, who could cancel it.
func (s *Service) createHostedLaunch(ctx context.Context, k check, n need) error {
	n.sender = s.firstSender(ctx, n)
	w, priority := waiterOf(k.identity, n.sender), k.priority
	if n.delayed {
		priority = priorityDelayed
	} else if k.sender == "" {
		priority = s.senders.count(w, s.o.Now())
	}
	budgets := s.budgetsOf(n)
	if len(budgets) > 0 { // the counts miss the launches in flight, so those must stay few
		ctx = permit.WithoutYield(ctx)
	}
	if err := s.checkHostedBudgets(ctx, n.address, budgets); err != nil {
		return err
	}
	if priority < priorityLive {
		if err := s.checkRoomInQueue(ctx, n.address); err != nil {
			return err
		}
	}
	suspicion, err := s.suspicionOf(ctx, n)
	if err != nil {
		return err
	}
	spec := store.Spec{For: n.work, Suspicion: suspicion}
	launch := store.Task{Type: machine.TypeReplica, Spec: spec, CorrelationID: w.correlationID(), Priority: priority}
	if isProgram(n.sender) {
		launch.Class = classOfPrograms
	}
	if suspicion != nil {
		launch.Priority = suspectPriority(suspicion)
	}
	_, err = s.storeLaunch(ctx, n.address, launch)
	return err
}

// reportHost is [Service.Report] for a host. It applies the report even if the implementation is not registered, so
// that a running host resumes when it is registered again.
func (s *Service) reportHost(ctx context.Context, c *access.Caller, r *aetherv1.LauncherReport) (*aetherv1.LauncherStatus, *wireerr.Error) {
	if c.Principal.Kind != acl.Orchestrator {
		return nil, wireerr.New(wireerr.PermissionDenied, "a host needs an orchestrator's credential")
	}
	if len(c.Worker.Profiles) == 0 {
		return nil, wireerr.New(wireerr.InvalidArgument, "a host must announce a profile, or it gets no assignments")
	}
	if rejected := checkIDs(r); rejected != nil {
		return nil, rejected
	}
	c.Worker.ReportHost(dispatch.HostCapacity{Free: int(r.GetHost().GetFree()), Idle: int(r.GetHost().GetIdle())}, reportedIDs(r))
	err := s.applyHostExits(ctx, c, r.GetExits())
	if err == nil && !s.hasHostedEntry(c) {
		err = s.o.Registry.load(ctx) // another gateway may have registered it a moment ago
	}
	switch {
	case err != nil:
		return nil, wireerr.New(wireerr.Unavailable, "the launches of %s cannot be read or stored now", c.Implementation).Because(err)
	case !s.hasHostedEntry(c):
		return nil, wireerr.New(wireerr.NotFound, "implementation %[1]s is not registered as hosted in the workspaces of this credential; "+
			"register it with `gateway impl register --impl %[1]s --hosted`", c.Implementation)
	}
	return &aetherv1.LauncherStatus{RequestId: r.GetRequestId()}, nil
}

func (s *Service) hasHostedEntry(c *access.Caller) bool {
	return slices.ContainsFunc(s.Implementations(), func(i store.Implementation) bool {
		return i.Hosted && i.Name == c.Implementation && (i.Workspace == "" || c.Worker.Covers(i.Workspace))
	})
}

// applyHostExits ends the launches of a host's agents that have ended without a clean close. It ignores the ids of
// other hosts.
func (s *Service) applyHostExits(ctx context.Context, c *access.Caller, exits []*aetherv1.LauncherReport_Exit) error {
	if len(exits) == 0 {
		return nil
	}
	failures, f := map[string]string{}, store.TaskFilter{Active: true}
	for _, exit := range exits {
		failures[exit.GetId()] = diagnostic.Clean(exit.GetFailure(), maxFailure)
		f.IDs = append(f.IDs, exit.GetId())
	}
	found, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, len(exits))
	for i := 0; i < len(found) && err == nil; i++ {
		if t := &found[i]; machine.IsHosted(t) && machine.LauncherOf(t) == c.Identity && c.Worker.Covers(t.Workspace) {
			err = s.o.Dispatcher.EndReplica(ctx, t, failures[t.ID])
		}
	}
	return err
}
