package task

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// The RPCs between gateways.
const (
	kindCandidate = "task.willing" // return your best worker of a pool
	kindAssign    = "task.hand"    // assign a task to one of your workers
	kindRecall    = "task.recall"  // return a task to its worker, which is connected to you
)

const (
	// assignPage is the number of queued tasks that one chore reads. Another chore continues.
	assignPage = 64
	// maxConcurrentAssigns bounds the concurrent assignments to one worker.
	maxConcurrentAssigns = 8
)

// offer is a queued task, as far as a worker's capacity depends on it.
type offer struct {
	ID   string         `json:"id"`
	Mode store.TaskMode `json:"mode,omitempty"`
	Call bool           `json:"call,omitempty"`
	// New reports that the task was just created, not taken from the head of its queue.
	New bool `json:"new,omitempty"`

	row *store.Task // a recent revision, or nil
}

func offerOf(t *store.Task) offer { return offer{ID: t.ID, Mode: t.Mode, Call: t.IsCall(), row: t} }

func poolQueue(pool store.Pool, calls bool) store.TaskFilter {
	return store.TaskFilter{
		Workspaces: []string{pool.Workspace}, Implementation: pool.Implementation, Modes: []store.TaskMode{store.TaskPool}, Calls: calls, NoCalls: !calls,
	}
}

// assignLocal assigns a queued task to a worker of this gateway and delivers it. It returns
// false if the worker is full, another assignment wins, or a step fails.
func (s *Service) assignLocal(ctx context.Context, t offer, w *Worker) bool {
	// The limit includes the tasks of the identity's earlier sessions.
	if !s.workers.adopted(w) && !s.adoptAll(ctx, []*Worker{w}) {
		return false
	}
	x := s.workers.reserve(w, t)
	if x == nil && t.New && t.Call { // the call waits in the queue, behind the older ones
		s.chores.add(chore{kind: choreTarget, id: w.Identity, calls: true})
	}
	return x != nil && s.assignReserved(ctx, t, w, x)
}

// assignCalls gives a worker as many of its queued calls as it has room for. The assignments
// run concurrently, so that they share a statement. all means that the queue has no other
// calls. It reports whether it assigned any.
func (s *Service) assignCalls(ctx context.Context, calls []store.Task, w *Worker, all bool) bool {
	var assigned atomic.Bool
	var group errgroup.Group
	group.SetLimit(maxConcurrentAssigns)
	for i, x := range s.workers.reserveCalls(w, calls, all) {
		if x != nil {
			group.Go(func() error {
				if s.assignReserved(ctx, offerOf(&calls[i]), w, x) {
					assigned.Store(true)
				}
				return nil
			})
		}
	}
	_ = group.Wait()
	return assigned.Load()
}

func (s *Service) assignReserved(ctx context.Context, t offer, w *Worker, x *slot) bool {
	stored, err := s.changeWith(ctx, t.ID, t.row, func(t *store.Task) error { return s.assign(t, w) }, nil)
	s.logFailure("assigning a task failed", err)
	delivered := err == nil && s.deliverOrRequeue(ctx, &stored, w)
	s.workers.finish(w, x, delivered)
	if lostRace(err) {
		s.workers.unused(w, x)
	}
	return delivered
}

// assign is the change that gives a queued task to a worker.
func (s *Service) assign(t *store.Task, w *Worker) error {
	if t.State != store.TaskQueued || !t.DueAt.IsZero() || t.Mode == store.TaskStart {
		return invalidTransition(Assign, t.State)
	}
	if err := Move(t, Assign, "", s.o.Now()); err != nil {
		return err
	}
	t.Launch, t.AssignedTo, t.HolderInstance = "", w.Identity, w.Instance
	w.allowAttempts(t)
	Adopt(t, w.Identity, w.Session, s.o.Presence.Self().ID, s.o.Now())
	return nil
}

// deliverOrRequeue sends a new assignment, or else returns the task to its queue.
func (s *Service) deliverOrRequeue(ctx context.Context, t *store.Task, w *Worker) bool {
	if s.deliver(ctx, t, w, false) {
		return true
	}
	_, err := s.Change(ctx, t.ID, func(t *store.Task) error {
		if t.HolderSession != w.Session || t.State != store.TaskAssigned {
			return ErrUnchanged
		}
		return Move(t, Requeue, "its worker could not be reached", s.o.Now())
	})
	s.logFailure("requeuing a task failed", err)
	return false
}

// deliver sends a worker the assignment of a task, and reports whether it could.
func (s *Service) deliver(ctx context.Context, t *store.Task, w *Worker, inherited bool) bool {
	a := Assignment(t, t.Payload)
	var err error
	if t.Payload == nil { // only a task that was just created has it
		a.Payload, err = s.o.Store.TaskPayload(ctx, t.ID)
		if err != nil {
			s.logFailure("reading a task's payload failed", err)
			return false
		}
	}
	a.Inherited = inherited
	a.Call, err = s.callAssignment(ctx, t)
	if err != nil {
		s.logFailure("reading the input of a call failed", err)
		return false
	}
	s.workers.markSent(w, t.ID)
	return w.Deliver != nil && w.Deliver(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskAssignment{TaskAssignment: a}})
}

// Assignment returns a task as its worker gets it. It contains no token.
func Assignment(t *store.Task, payload []byte) *aetherv1.TaskAssignment {
	a := &aetherv1.TaskAssignment{
		TaskId: t.ID, TaskType: t.Type, AssignedTo: t.AssignedTo, AssignedAt: seconds(t.ChangedAt), Profile: t.Profile,
		TargetImplementation: t.Implementation, Workspace: t.Workspace, Payload: payload, TaskClass: aetherv1.TaskClass(t.Class),
		Attempt: t.Attempt, Status: Status(t.State), Turn: uint64(t.Turn),
	}
	if spec, err := DecodeSpec(t.Spec); err == nil {
		a.Metadata = spec.Metadata
	}
	if w := decodeWait(t.Wait); w != nil { // the task resumes from hibernation
		a.CheckpointKey, a.ResumeSessionId = w.CheckpointBy, w.Session
	}
	if to, ok := addressOf(t.Target); ok {
		a.Specifier = to.Specifier()
	}
	return a
}

// candidate is a gateway's best worker for a pool task. Identity is empty if the gateway has
// workers of the pool, but none with room.
type candidate struct {
	Identity string `json:"identity"`
	Rank     int    `json:"rank"`
	instance string
}

type candidateRequest struct {
	Pool   store.Pool `json:"pool"`
	Missed []string   `json:"missed,omitempty"`
	Calls  bool       `json:"calls,omitempty"`
}

type assignRequest struct {
	offer
	Identity string `json:"identity"`
}

func encode(v any) []byte {
	b, err := json.Marshal(v)
	if err != nil {
		panic("task: a request cannot be encoded: " + err.Error())
	}
	return b
}

// handleCandidate returns this gateway's candidate. The response is empty if the pool has no
// worker here.
func (s *Service) handleCandidate(_ context.Context, request []byte) []byte {
	var q candidateRequest
	if json.Unmarshal(request, &q) != nil {
		return nil
	}
	switch w, rank, present := s.workers.bestOfPool(q.Pool, q.Calls, q.Missed); {
	case w != nil:
		return encode(candidate{Identity: w.Identity, Rank: rank})
	case present:
		return encode(candidate{})
	}
	return nil
}

// handleAssign assigns a task to a local worker for another gateway.
func (s *Service) handleAssign(ctx context.Context, request []byte) []byte {
	var q assignRequest
	if json.Unmarshal(request, &q) != nil {
		return nil
	}
	if w := s.workers.find(q.Identity); w != nil && s.assignLocal(ctx, q.offer, w) {
		return []byte("ok")
	}
	return nil
}

// handleRecall returns a task to its local worker for another gateway.
func (s *Service) handleRecall(ctx context.Context, request []byte) []byte {
	var q assignRequest
	if json.Unmarshal(request, &q) != nil {
		return nil
	}
	w := s.workers.find(q.Identity)
	if w == nil {
		return nil
	}
	s.adopt(ctx, q.ID, w)
	return []byte("ok")
}

// candidates returns each gateway's candidate, best first. absent reports that the pool
// certainly has no worker.
func (s *Service) candidates(ctx context.Context, pool store.Pool, calls bool, missed []string) (all []candidate, absent bool) {
	self := s.o.Presence.Self().ID
	w, rank, present := s.workers.bestOfPool(pool, calls, missed)
	if w != nil {
		if rank == 0 { // no other gateway can have a better one
			return []candidate{{w.Identity, rank, self}}, false
		}
		all = append(all, candidate{w.Identity, rank, self})
	}
	list, certain := s.o.Presence.Instances()
	if len(list) > 1 {
		responses, _ := s.o.Peers.CallAll(ctx, kindCandidate, encode(candidateRequest{pool, missed, calls}))
		for _, a := range responses {
			var c candidate
			present = present || a.Err != nil || len(a.Payload) > 0
			if a.Err == nil && a.From.ID != self && len(a.Payload) > 0 && json.Unmarshal(a.Payload, &c) == nil && c.Identity != "" {
				c.instance = a.From.ID
				all = append(all, c)
			}
		}
	}
	slices.SortFunc(all, func(a, b candidate) int {
		if a.Rank != b.Rank {
			return a.Rank - b.Rank
		}
		return strings.Compare(a.Identity, b.Identity)
	})
	return all, certain && !present
}

// servePool assigns a pool's queued tasks while its workers have room. For queued calls it
// launches a worker if the pool has none.
func (s *Service) servePool(ctx context.Context, pool store.Pool, calls bool) {
	all, absent := s.candidates(ctx, pool, calls, nil)
	if absent && calls {
		s.launchPool(ctx, pool)
	}
	if len(all) == 0 {
		return // no worker has room, so the queue is not read
	}
	tasks, err := s.o.Store.QueuedTasks(ctx, poolQueue(pool, calls), assignPage)
	if err != nil {
		s.logFailure("reading a pool's queue failed", err)
		return
	}
	assigned := 0
	for i := range tasks {
		t := &tasks[i]
		missed := strings.Fields(t.Missed)
		if i > 0 || len(missed) > 0 {
			all, _ = s.candidates(ctx, pool, calls, missed)
		}
		if len(all) == 0 && len(missed) == 0 {
			return // no worker has room
		}
		for _, c := range all {
			if s.assignTo(ctx, offerOf(t), c) {
				assigned++
				break
			}
		}
	}
	if len(tasks) == assignPage && assigned > 0 {
		s.chores.add(chore{kind: chorePool, pool: pool, calls: calls})
	}
}

// assignTo assigns a task to a worker on any gateway.
func (s *Service) assignTo(ctx context.Context, t offer, c candidate) bool {
	if c.instance == s.o.Presence.Self().ID {
		w := s.workers.find(c.Identity)
		return w != nil && s.assignLocal(ctx, t, w)
	}
	response, err := s.o.Peers.Call(ctx, c.instance, kindAssign, encode(assignRequest{t, c.Identity}))
	return err == nil && len(response) > 0
}

// serveTarget assigns the queued tasks of an identity, or launches the identity if it is
// offline.
func (s *Service) serveTarget(ctx context.Context, identity string, calls bool) {
	limit, w := assignPage, s.workers.find(identity)
	if w != nil {
		if limit = s.workers.wanted(w, calls); limit == 0 {
			return
		}
	} else if held, _ := s.o.Presence.Held(identity); !held {
		limit = 1 // the first task launches the identity
	}
	tasks, err := s.o.Store.QueuedTasks(ctx, store.TaskFilter{Target: identity, Modes: []store.TaskMode{store.TaskTargeted}, Calls: calls, NoCalls: !calls}, limit)
	if err != nil {
		s.logFailure("reading an identity's queue failed", err)
		return
	}
	var progress bool
	if w != nil && calls && (s.workers.adopted(w) || s.adoptAll(ctx, []*Worker{w})) {
		progress = s.assignCalls(ctx, tasks, w, len(tasks) < limit)
	} else {
		progress = s.assignInOrder(ctx, tasks)
	}
	if progress && len(tasks) == limit {
		s.chores.add(chore{kind: choreTarget, id: identity, calls: calls})
	}
}

// assignInOrder assigns the tasks of one target. It returns false if the target has no room or
// must be launched first.
func (s *Service) assignInOrder(ctx context.Context, tasks []store.Task) bool {
	for i := range tasks {
		if assigned, held := s.assignTarget(ctx, tasks[i].Target, offerOf(&tasks[i])); !assigned {
			if !held {
				s.launch(ctx, &tasks[i])
			}
			return false
		}
	}
	return true
}

// assignTarget assigns a task to its target. held reports that the target is or may be online.
func (s *Service) assignTarget(ctx context.Context, target string, t offer) (assigned, held bool) {
	if w := s.workers.find(target); w != nil {
		return s.assignLocal(ctx, t, w), true
	}
	held, certain := s.o.Presence.Held(target)
	if !held {
		return false, !certain
	}
	entry, ok := s.o.Presence.Lookup(target)
	if !ok || entry.Instance == s.o.Presence.Self().ID {
		return false, true // it is just connecting, and adoptNew will serve its queue
	}
	return s.assignTo(ctx, t, candidate{Identity: target, instance: entry.Instance}), true
}

// launch launches the target of a queued task, if it is registered and no launch
// is active. The task itself becomes the launch unless it asks for a separate one.
func (s *Service) launch(ctx context.Context, t *store.Task) {
	if s.launcher() == nil || !s.launcher().Launchable(t.Workspace, t.Implementation) {
		return
	}
	if t.Launch != "" {
		s.launcher().Launch(*t)
		return
	}
	if launchesSeparately(t) {
		s.logFailure("launching the target of a task failed; retrying", s.launcher().LaunchFor(ctx, *t))
		return
	}
	stored, err := s.Change(ctx, t.ID, func(t *store.Task) error {
		if t.State != store.TaskQueued || t.Launch != "" {
			return ErrUnchanged
		}
		t.Launch = t.Target
		return nil
	})
	if err == nil && stored.Launch != "" && stored.State == store.TaskQueued {
		s.launcher().Launch(stored)
	}
}

// failQueued fails the queued tasks of an identity whose launch has failed. For a pool it fails
// the queued calls, unless the pool has a worker.
func (s *Service) failQueued(ctx context.Context, identity, why string) {
	queue := store.TaskFilter{Target: identity, Modes: []store.TaskMode{store.TaskTargeted}}
	if to, ok := addressOf(identity); ok && to.Prefix() == address.PrefixTaskBroadcast {
		pool := store.Pool{Workspace: to.Workspace(), Implementation: to.Implementation()}
		if _, absent := s.candidates(ctx, pool, true, nil); !absent {
			return
		}
		queue = poolQueue(pool, true)
	}
	tasks, err := s.o.Store.QueuedTasks(ctx, queue, assignPage)
	s.logFailure("reading an identity's queue failed", err)
	for i := range tasks {
		_, err := s.Change(ctx, tasks[i].ID, func(t *store.Task) error {
			if t.State != store.TaskQueued {
				return ErrUnchanged
			}
			return Move(t, Fail, cmpOr(why, "its worker could not be launched"), s.o.Now())
		})
		s.logFailure("ending a task whose target cannot be launched failed", err)
	}
	if len(tasks) == assignPage {
		s.chores.add(chore{kind: choreFailQueued, id: identity, why: why})
	}
}
