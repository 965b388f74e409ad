package orchestrator

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// MaxReplicas bounds the replicas of one launcher, and maxAllReplicas those of one address.
	MaxReplicas    = 256
	maxAllReplicas = 4096
	// maxFailure bounds the text of a failure, in bytes.
	maxFailure = 4 << 10
	// maxReported is where the counts of a status stop.
	maxReported = 1000
	// maxOffline bounds the offline launchers that a status names.
	maxOffline = 8
	// headStart is how long other launchers wait for a replica that is starting.
	headStart = 10 * time.Second
)

// Report applies a launcher's report, and returns the demand of its scope. It can be repeated. Unless wake is nil, the
// service calls it when work arrives. wake must not block.
func (s *Service) Report(ctx context.Context, c *access.Caller, r *aetherv1.LauncherReport, wake func()) (*aetherv1.LauncherStatus, *wireerr.Error) {
	if r.GetHost() != nil {
		return s.reportHost(ctx, c, r)
	}
	scope, rejected := s.checkReport(c, r)
	if rejected != nil {
		return nil, rejected
	}
	status, err := s.report(ctx, c, scope, r, wake)
	if rejected, ok := errors.AsType[*wireerr.Error](err); ok || err == nil {
		return status, rejected
	}
	return nil, wireerr.New(wireerr.Unavailable, "the replicas of %s cannot be read or stored now", scope).Because(err)
}

func (s *Service) checkReport(c *access.Caller, r *aetherv1.LauncherReport) (Scope, *wireerr.Error) {
	a, err := ParseScope(r.GetAddress())
	switch {
	case err != nil:
		return a, wireerr.New(wireerr.InvalidArgument, "%v", err)
	case c.Principal.Kind != acl.Orchestrator || c.Implementation != a.Implementation() || !c.Worker.Covers(a.Workspace()):
		return a, wireerr.New(wireerr.PermissionDenied, "a launcher of %s needs an orchestrator's credential for that implementation and workspace", a)
	case !s.o.Exists(a.Workspace()):
		return a, wireerr.New(wireerr.NotFound, "workspace %q does not exist", a.Workspace())
	}
	return a, checkIDs(r)
}

func checkIDs(r *aetherv1.LauncherReport) *wireerr.Error {
	switch ids := reportedIDs(r); {
	case len(ids) > 2*MaxReplicas || r.GetStart() && len(r.GetRunning()) >= MaxReplicas:
		return wireerr.New(wireerr.InvalidArgument, "a launcher can have at most %d replicas", MaxReplicas)
	case slices.ContainsFunc(ids, func(id string) bool { return uuid.Validate(id) != nil }):
		return wireerr.New(wireerr.InvalidArgument, "the id of a replica is not a UUID")
	}
	return nil
}

func reportedIDs(r *aetherv1.LauncherReport) []string {
	ids := slices.Clone(r.GetRunning())
	for _, exit := range r.GetExits() {
		ids = append(ids, exit.GetId())
	}
	return ids
}

func (s *Service) report(ctx context.Context, c *access.Caller, scope Scope, r *aetherv1.LauncherReport, wake func()) (*aetherv1.LauncherStatus, error) {
	own, err := s.applyExits(ctx, c, scope, r)
	if err != nil {
		return nil, err
	}
	activities := s.o.Dispatcher.Activities(ctx, own)
	status := &aetherv1.LauncherStatus{RequestId: r.GetRequestId(), Replicas: s.describeReplicas(scope, r.GetRunning(), own, activities)}
	l := Launcher{
		Identity: c.Identity, Address: scope.String(), Min: r.GetMinReplicas(), Max: r.GetMaxReplicas(), Replicas: uint32(len(r.GetRunning())),
		Failure: diagnostic.Clean(r.GetFailure(), maxFailure),
	}
	for _, replica := range status.GetReplicas() {
		if replica.GetOnline() {
			l.Online++
		}
	}
	if scope.IsPattern() && fullyBusy(r, status) && s.patterns.reported(l.Address, s.o.Now()).identities() > 0 {
		l.Blocking = markBlocking(status, own, activities)
	}
	// An announcement is due every few seconds, and a restarted launcher's first report makes one.
	review := s.announce(l)
	s.launchers.setWake(c.Identity, wake) // before the demand is read, so that no work falls between the two
	if scope.IsPattern() {
		err = s.reportPattern(ctx, c, scope, r, status, own, review)
		if status.GetStart() != nil { // the reasons of the waiting identities depend on the room
			l.Replicas++
			s.announce(l)
			s.launchers.setWake(c.Identity, wake)
			next, waits := s.patterns.reported(l.Address, s.o.Now()).first()
			if waits && l.Replicas < l.Max {
				s.launchers.wake(c.Identity)
			} else if waits {
				s.wakeForWaiter(next)
			}
		}
		return status, err
	}
	return status, s.reportAddress(ctx, c, scope, r, status, review)
}

// reportAddress completes the status for the launcher of a pool or an identity. review asks for
// [Service.reviewLaunches] although no work waits.
func (s *Service) reportAddress(ctx context.Context, c *access.Caller, scope Scope, r *aetherv1.LauncherReport, status *aetherv1.LauncherStatus, review bool) error {
	a := scope.member
	if err := s.o.Messages.Keep(ctx, a); err != nil {
		return err
	}
	d, err := s.queued(ctx, a, maxReported)
	if err != nil {
		return err
	}
	status.QueuedTasks, status.QueuedMessages, status.Workers = uint32(d.QueuedCalls+d.QueuedTasks), uint32(min(d.QueuedJobs, maxReported)), uint32(d.Workers)
	if s.launchers.wanted(c.Identity, s.o.Now()) {
		status.QueuedTasks++
	}
	if !review && !r.GetStart() && status.GetQueuedTasks()+status.GetQueuedMessages() == 0 {
		return nil
	}
	active, err := s.reviewLaunches(ctx, c, scope, r, status)
	if err != nil || !r.GetStart() || active >= maxAllReplicas || scope.IsIdentity() && d.Workers+active > 0 {
		return err
	}
	if err := s.checkBudgets(ctx, s.o.Budgets, a, ""); err != nil { // the replica serves all senders
		return s.deferStart(err)
	}
	status.Start, err = s.startReplica(ctx, c, a, store.Spec{}, "")
	return err
}

// applyExits ends the replicas that have exited, and returns the others of the report. It ignores the ids of
// other launchers.
func (s *Service) applyExits(ctx context.Context, c *access.Caller, scope Scope, r *aetherv1.LauncherReport) (own []store.Task, err error) {
	ids := reportedIDs(r)
	if len(ids) == 0 {
		return nil, nil
	}
	found, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: ids}, store.TaskPage{}, len(ids))
	for i := 0; i < len(found) && err == nil; i++ {
		t := &found[i]
		switch exit := slices.IndexFunc(r.GetExits(), func(e *aetherv1.LauncherReport_Exit) bool { return e.GetId() == t.ID }); {
		case !machine.IsReplica(t) || t.Creator != c.Identity || !scope.covers(t.Target):
		case exit < 0:
			own = append(own, *t)
		default:
			err = s.o.Dispatcher.EndReplica(ctx, t, diagnostic.Clean(r.GetExits()[exit].GetFailure(), maxFailure))
			if scope.IsPattern() {
				s.CheckBacklog(t.Target)
			}
		}
	}
	return own, err
}

func (s *Service) describeReplicas(scope Scope, ids []string, own []store.Task, activities map[string]dispatch.Activity) (list []*aetherv1.LauncherStatus_Replica) {
	for _, id := range ids {
		replica := &aetherv1.LauncherStatus_Replica{Id: id, Ended: true, Failure: "the gateway has no record of the replica"}
		if i := slices.IndexFunc(own, func(t store.Task) bool { return t.ID == id }); i >= 0 {
			t := &own[i]
			activity, online := activities[t.HolderSession]
			replica.Arrived, replica.Ended, replica.Failure = !t.StartedAt.IsZero(), t.TokenHash == "", machine.PublicReason(t)
			if machine.ClosedWhileRetrying(t) {
				replica.Failure = "" // that reason is no failure
			}
			replica.Online, replica.Load, replica.Activity = online, uint32(activity.Load), activity.Total
			if activity.Hung { // the launcher stops the process, and then reports its exit
				replica.Ended, replica.Failure = true, "it stopped responding; a handler may have blocked its event loop"
			}
			if scope.IsPattern() && s.hasOwnLauncher(t.Target) { // it makes room for that launcher
				replica.Ended = true
			}
		}
		list = append(list, replica)
	}
	return list
}

// reviewLaunches ends the launches of a scope that will start no process, and counts the others.
func (s *Service) reviewLaunches(ctx context.Context, c *access.Caller, scope Scope, r *aetherv1.LauncherReport, status *aetherv1.LauncherStatus) (active int64, err error) {
	f := store.TaskFilter{Target: scope.String(), Launches: true, Active: true}
	if scope.IsPattern() {
		f = store.TaskFilter{Launch: prefixOf(scope.String()), Active: true}
	}
	launches, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, maxAllReplicas)
	for i := 0; i < len(launches) && err == nil; i++ {
		switch t := &launches[i]; {
		case t.State == store.TaskQueued:
			_, err = s.o.Writer.Change(ctx, t.ID, machine.YieldLaunch{})
		case t.Creator == c.Identity && machine.IsReplica(t) && !slices.Contains(r.GetRunning(), t.ID):
			err = s.o.Dispatcher.EndReplica(ctx, t, "") // the response with its token was lost, or the launcher has restarted
		default:
			active++
			if t.Creator != c.Identity && machine.Launching(t) && s.o.Now().Sub(t.ChangedAt) < headStart {
				status.StartingElsewhere = true
			}
			s.noteOfflineLauncher(status, t)
		}
	}
	return active, err
}

// noteOfflineLauncher names the launcher of a replica in a status, if both are offline.
func (s *Service) noteOfflineLauncher(status *aetherv1.LauncherStatus, t *store.Task) {
	offline := func(identity string) bool {
		held, certain := s.o.Presence.Held(identity)
		return !held && certain
	}
	named, launcher := status.GetOfflineLaunchers(), machine.LauncherOf(t)
	if !machine.IsReplica(t) || launcher == "" || len(named) == maxOffline || slices.Contains(named, launcher) {
		return
	}
	if offline(launcher) && offline(t.Launch) {
		status.OfflineLaunchers = append(named, launcher)
	}
}

// deferStart converts an error of [Service.checkBudgets]. An exceeded budget is none: the launcher asks again.
func (s *Service) deferStart(err error) error {
	if !errors.Is(err, errBudget) {
		return err
	}
	s.stats.OverBudget.Add(1)
	return nil
}

// startReplica returns nil if the identity has another launch.
func (s *Service) startReplica(ctx context.Context, c *access.Caller, a address.Address, spec store.Spec, correlationID string) (start *aetherv1.LauncherStatus_Start, err error) {
	t, token, err := s.o.Creation.StartReplica(ctx, c, a, spec, correlationID)
	if token != "" {
		s.stats.Started.Add(1)
		start = &aetherv1.LauncherStatus_Start{Id: t.ID, Identity: t.Launch, Token: token, Url: s.o.PublicURL()}
	}
	return start, err
}
