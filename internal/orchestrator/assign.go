package orchestrator

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Limits and intervals of launch assignment.
const (
	// MaxProfiles is the number of profiles that an orchestrator may announce. MaxProfile is
	// the maximum length of one, in bytes.
	MaxProfiles = 64
	MaxProfile  = 128
	// maxInFlight is the number of launches that one orchestrator may hold. Further launches go
	// to another orchestrator or stay queued.
	maxInFlight = 256
	// claimPage is the number of queued launches that one query reads.
	claimPage = 256
	// claimInterval is the time between two polls of the queue. The poll covers lost notices.
	claimInterval = time.Second
	// missedPause is how long a requeued launch avoids the orchestrators that have failed it.
	missedPause = 2 * time.Second
	// notifyPause is the minimum time between two kindQueued notices.
	notifyPause = 50 * time.Millisecond
	// maxMissed bounds the orchestrators in [store.Task.Missed]. The oldest is dropped.
	maxMissed = 8
)

// kindQueued notifies other gateways that launches are queued.
const kindQueued = "orchestrator.queued"

// Orchestrator is an orchestrator's session on this gateway.
type Orchestrator struct {
	Session, Identity string
	// Profiles are the profiles that it can launch. [AnyProfile] matches all.
	Profiles []string
	// Covers reports whether its credential covers a workspace.
	Covers func(workspace string) bool
	// Assign sends it an assignment, which contains the worker's token. It must not block. It
	// returns false if the session has ended.
	Assign func(*aetherv1.TaskAssignment) bool
}

func (o *Orchestrator) announces(profile string) bool {
	return slices.Contains(o.Profiles, AnyProfile) || slices.Contains(o.Profiles, profile)
}

// orchestrators are the orchestrators that are connected to this gateway.
type orchestrators struct {
	wake chan struct{}

	mu   sync.Mutex
	list []*connected
	// unannounced is set if this gateway has queued a launch since its last kindQueued notice,
	// which it sent at announcedAt.
	unannounced bool
	announcedAt time.Time
}

// connected is an orchestrator with its launches. orchestrators.mu guards inFlight and gone.
type connected struct {
	Orchestrator
	inFlight map[string]bool // ids of the launches whose workers have not connected yet
	gone     bool
}

func (l *orchestrators) signal() { signal(l.wake) }

// queued wakes the assignment loop for a launch that this gateway has queued.
func (l *orchestrators) queued() {
	l.mu.Lock()
	l.unannounced = true
	l.mu.Unlock()
	l.signal()
}

func (l *orchestrators) empty() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.list) == 0
}

// Join registers an orchestrator before its session begins. The caller calls leave after the
// session has ended and its lease is free. final is false if the orchestrator may resume.
func (s *Service) Join(o Orchestrator) (leave func(final bool)) {
	c := &connected{Orchestrator: o, inFlight: map[string]bool{}}
	l := &s.orchestrators
	l.mu.Lock()
	l.list = append(l.list, c)
	l.mu.Unlock()
	s.spawn(func() { s.adoptLaunches(c) })
	l.signal()
	return func(final bool) { s.remove(c, final) }
}

// remove unregisters an orchestrator. Its launches are reassigned, after resumeWait if it may
// resume.
func (s *Service) remove(c *connected, final bool) {
	l := &s.orchestrators
	l.mu.Lock()
	c.gone = true
	l.list = slices.DeleteFunc(l.list, func(x *connected) bool { return x == c })
	had := len(c.inFlight) > 0
	l.mu.Unlock()
	if had {
		due := s.o.Now()
		if !final {
			due = due.Add(resumeWait)
		}
		s.orphans.add(c.Identity, due)
	}
}

// adoptLaunches moves the launches of a reconnected orchestrator to its new session.
func (s *Service) adoptLaunches(c *connected) {
	ctx, cancel := s.storeContext()
	defer cancel()
	list, err := s.o.Store.Tasks(ctx, store.TaskFilter{
		Holder: c.Identity, Launches: true, States: assignedStates, Active: true,
	}, store.TaskPage{}, maxInFlight)
	if err != nil {
		return // the start deadline recovers the launches
	}
	for _, t := range list {
		_, err := s.o.Tasks.Change(ctx, t.ID, func(t *store.Task) error {
			if t.Holder != c.Identity || !slices.Contains(assignedStates, t.State) || t.HolderSession == c.Session {
				return task.ErrUnchanged
			}
			t.HolderSession, t.HolderGateway = c.Session, s.o.Presence.Self().ID
			return nil
		})
		if err == nil && !s.orchestrators.track(c, t.ID) { // it has left again, before remove could see this launch
			s.orphans.add(c.Identity, s.o.Now().Add(resumeWait))
		}
	}
}

var (
	queuedOnly = []store.TaskState{store.TaskQueued}
	// assignedStates are the states of a launch that an orchestrator holds.
	assignedStates = []store.TaskState{store.TaskAssigned, store.TaskStarting}
)

// track counts a launch against an orchestrator. It returns false if the orchestrator has left.
func (l *orchestrators) track(c *connected, id string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !c.gone {
		c.inFlight[id] = true
	}
	return !c.gone
}

// untrack frees the slot of a launch, and wakes the assignment loop if its orchestrator was
// full.
func (l *orchestrators) untrack(id string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range l.list {
		if c.inFlight[id] {
			delete(c.inFlight, id)
			if len(c.inFlight) == maxInFlight-1 {
				l.signal()
			}
		}
	}
}

// choose returns the orchestrator with the fewest launches in flight, or nil. It prefers those
// that have not failed this launch, and skips the others during missedPause. waits reports that
// it returns nil only because of that pause.
func (l *orchestrators) choose(t *store.Task, profile string, now time.Time) (best *connected, waits bool) {
	missed := strings.Fields(t.Missed)
	paused := now.Sub(t.ChangedAt) < missedPause
	l.mu.Lock()
	defer l.mu.Unlock()
	bestMissed := false
	for _, c := range l.list {
		if !c.announces(profile) || !c.Covers(t.Workspace) || len(c.inFlight) >= maxInFlight {
			continue
		}
		m := slices.Contains(missed, c.Identity)
		if m && paused {
			waits = true
			continue
		}
		if best == nil || bestMissed && !m || m == bestMissed && len(c.inFlight) < len(best.inFlight) {
			best, bestMissed = c, m
		}
	}
	return best, waits && best == nil
}

// runAssignments assigns queued launches to this gateway's orchestrators until the service
// closes.
func (s *Service) runAssignments() {
	s.every(claimInterval, s.orchestrators.wake, func() {
		for s.ctx.Err() == nil && s.assignQueued() {
		}
	})
}

// assignQueued assigns one page of queued launches. It reports whether another page may follow.
func (s *Service) assignQueued() (more bool) {
	if !s.Enabled() {
		return false
	}
	if s.orchestrators.empty() {
		s.notifyPeers()
		return false
	}
	ctx, cancel := s.storeContext()
	defer cancel()
	list, err := s.o.Store.QueuedTasks(ctx, store.TaskFilter{Launches: true, States: queuedOnly}, claimPage)
	if err != nil {
		return false // the next tick retries
	}
	count, left := s.assignList(ctx, list)
	if count == 0 && len(list) == claimPage {
		// The page is full of launches that no local orchestrator can take. They must not block
		// the launches behind them.
		count, _ = s.assignByImplementation(ctx)
		left = true
	}
	if left {
		s.notifyPeers()
	}
	return count > 0 && len(list) == claimPage
}

// assignByImplementation reads the queue separately for each implementation that a local
// orchestrator can launch. Its results are those of assignList.
func (s *Service) assignByImplementation(ctx context.Context) (count int, left bool) {
	t := s.o.Registry.current.Load()
	for i := range t.list {
		e := &t.list[i]
		if !s.orchestrators.canLaunch(e.Profile) {
			continue
		}
		f := store.TaskFilter{Launches: true, States: queuedOnly, Implementation: e.Name}
		if e.Workspace != "" {
			f.Workspaces = []string{e.Workspace}
		}
		list, err := s.o.Store.QueuedTasks(ctx, f, claimPage)
		if err != nil {
			return count, left
		}
		n, l := s.assignList(ctx, list)
		count, left = count+n, left || l
	}
	return count, left
}

func (l *orchestrators) canLaunch(profile string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.list, func(c *connected) bool { return c.announces(profile) && len(c.inFlight) < maxInFlight })
}

// assignList assigns launches concurrently. It returns how many it assigned, and whether any
// found no local orchestrator.
func (s *Service) assignList(ctx context.Context, list []store.Task) (count int, left bool) {
	var mu sync.Mutex
	var all sync.WaitGroup
	slots := make(chan struct{}, parallelism)
	for i := range list {
		t := &list[i]
		now := s.o.Now()
		if !t.DueAt.IsZero() && now.Before(t.DueAt) {
			continue // its backoff has not ended
		}
		i, ok := s.o.Registry.Find(t.Implementation, t.Workspace)
		if !ok {
			continue // it stays queued until its implementation is registered again
		}
		c, _ := s.orchestrators.choose(t, i.Profile, now)
		if c == nil {
			left = true
			continue
		}
		s.orchestrators.track(c, t.ID)
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			if s.assignTo(ctx, c, t.ID, i) {
				mu.Lock()
				count++
				mu.Unlock()
			} else {
				s.orchestrators.untrack(t.ID)
			}
		})
	}
	all.Wait()
	return count, left
}

// assignTo assigns a launch to an orchestrator, with a new token for the worker. It returns
// false if another gateway was faster, the store failed or the orchestrator has left.
func (s *Service) assignTo(ctx context.Context, c *connected, id string, i *store.Implementation) bool {
	token, hash := auth.NewTaskToken()
	now := s.o.Now()
	t, err := s.o.Tasks.Change(ctx, id, func(t *store.Task) error {
		if t.State != store.TaskQueued || t.Launch == "" || !t.DueAt.IsZero() && now.Before(t.DueAt) {
			return errStale
		}
		if err := task.Move(t, task.Assign, "", now); err != nil {
			return err
		}
		t.AssignedTo, t.TokenHash, t.Profile = workerOf(t), hash, i.Profile
		t.Holder, t.HolderSession, t.HolderGateway = c.Identity, c.Session, s.o.Presence.Self().ID
		t.DueAt = now.Add(s.o.StartDeadline)
		return nil
	})
	if err != nil {
		return false
	}
	var payload []byte
	if t.Mode != store.TaskStart {
		if payload, err = s.o.Store.TaskPayload(ctx, id); err != nil {
			payload = nil // the worker gets the payload when it connects
		}
	}
	if !c.Assign(launchAssignment(&t, i, token, payload)) {
		// The orchestrator never saw the launch, so the requeue does not use up an attempt.
		_, _ = s.o.Tasks.Change(ctx, id, func(t *store.Task) error {
			if t.TokenHash != hash {
				return errStale
			}
			return task.Move(t, task.Requeue, "its orchestrator disconnected", s.o.Now())
		})
		return false
	}
	s.stats.Assigned.Add(1)
	s.o.Logger.Info("launch assigned", "task", t.ID, "identity", t.Launch, "attempt", t.Attempt, "orchestrator", c.Identity)
	return true
}

// launchAssignment builds the orchestrator's assignment. It contains the worker's token.
func launchAssignment(t *store.Task, i *store.Implementation, token string, payload []byte) *aetherv1.TaskAssignment {
	x := baseAssignment(t, payload)
	x.LaunchParams = launchParams(t, i)
	x.LaunchParams[AuthToken] = token
	return x
}

// launchParams merges the registry's launch parameters with the creator's overrides. i may be
// nil.
func launchParams(t *store.Task, i *store.Implementation) map[string]string {
	all := map[string]string{}
	if i != nil {
		maps.Copy(all, i.Params)
	}
	if spec, err := task.DecodeSpec(t.Spec); err == nil {
		maps.Copy(all, spec.Overrides)
	}
	delete(all, AuthToken)
	return all
}

// baseAssignment builds the part of an assignment that orchestrators and workers both get.
func baseAssignment(t *store.Task, payload []byte) *aetherv1.TaskAssignment {
	x := &aetherv1.TaskAssignment{
		TaskId: t.ID, TaskType: t.Type, AssignedTo: t.AssignedTo, AssignedAt: t.ChangedAt.Unix(), Profile: t.Profile,
		TargetImplementation: t.Implementation, Workspace: t.Workspace, TaskClass: aetherv1.TaskClass(t.Class),
		Payload: payload, Attempt: t.Attempt, Status: task.Status(t.State),
	}
	if a, err := address.Parse(t.Target); err == nil {
		x.Specifier = a.Specifier()
	}
	if spec, err := task.DecodeSpec(t.Spec); err == nil {
		x.Metadata = spec.Metadata
	}
	return x
}

// notifyPeers notifies the other gateways of launches that this gateway queued but cannot
// assign.
func (s *Service) notifyPeers() {
	l := &s.orchestrators
	now := time.Now()
	l.mu.Lock()
	notify := l.unannounced && now.Sub(l.announcedAt) >= notifyPause
	if notify {
		l.announcedAt, l.unannounced = now, false
	}
	l.mu.Unlock()
	if notify {
		_ = s.o.Presence.Send("", kindQueued, nil) // their poll covers a lost notice
	}
}
