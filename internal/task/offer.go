package task

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/store"
)

// What gateways ask each other.
const (
	kindWilling = "task.willing" // whom of a pool would take a task
	kindHand    = "task.hand"    // hand a task to a worker of yours
	kindRecall  = "task.recall"  // return a task to its worker, which is connected to you
)

const (
	// maxServed is how many queued tasks are handed out at a time; more follow.
	maxServed = 64
	// maxHanding is how many of them are handed to one worker concurrently.
	maxHanding = 8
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

// hand gives a queued task to a worker of this gateway, and reports whether it
// has it: of several who do so at once one wins.
func (s *Service) hand(ctx context.Context, t offer, w *Worker) bool {
	// The limit includes the tasks of the identity's earlier sessions.
	if !s.workers.adopted(w) && !s.adoptAll(ctx, []*Worker{w}) {
		return false
	}
	x := s.workers.reserve(w, t)
	if x == nil && t.New && t.Call { // it takes its turn in the queue
		s.chores.add(chore{kind: choreTarget, id: w.Identity, calls: true})
	}
	return x != nil && s.handReserved(ctx, t, w, x)
}

// handCalls gives a worker as many of its queued calls as it has room for. They
// share a statement. all means that the queue has no others. It reports whether it
// handed out any.
func (s *Service) handCalls(ctx context.Context, calls []store.Task, w *Worker, all bool) bool {
	var handed atomic.Bool
	var group errgroup.Group
	group.SetLimit(maxHanding)
	for i, x := range s.workers.reserveCalls(w, calls, all) {
		if x != nil {
			group.Go(func() error {
				if s.handReserved(ctx, offerOf(&calls[i]), w, x) {
					handed.Store(true)
				}
				return nil
			})
		}
	}
	_ = group.Wait()
	return handed.Load()
}

func (s *Service) handReserved(ctx context.Context, t offer, w *Worker, x *slot) bool {
	stored, err := s.changeWith(ctx, t.ID, t.row, func(t *store.Task) error { return s.assign(t, w) }, nil)
	s.troubled("assigning a task failed", err)
	delivered := err == nil && s.deliverOrRequeue(ctx, &stored, w)
	s.workers.finish(w, x, delivered)
	if overtaken(err) {
		s.workers.unused(w, x)
	}
	return delivered
}

// assign is the change that gives a queued task to a worker.
func (s *Service) assign(t *store.Task, w *Worker) error {
	if t.State != store.TaskQueued || !t.DueAt.IsZero() || t.Mode == store.TaskStart {
		return impossible(Assign, t.State)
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
		return Move(t, Back, "its worker could not be reached", s.o.Now())
	})
	s.troubled("requeuing a task failed", err)
	return false
}

// deliver sends a worker the assignment of a task, and reports whether it could.
func (s *Service) deliver(ctx context.Context, t *store.Task, w *Worker, inherited bool) bool {
	a := Assignment(t, t.Payload)
	var err error
	if t.Payload == nil { // only a task that was just created has it
		if a.Payload, err = s.o.Store.TaskPayload(ctx, t.ID); err != nil {
			s.troubled("the payload of a task could not be read", err)
			return false
		}
	}
	a.Inherited = inherited
	if a.Call, err = s.callAssignment(ctx, t); err != nil {
		s.troubled("reading the input of a call failed", err)
		return false
	}
	s.workers.sending(w, t.ID)
	return w.Deliver != nil && w.Deliver(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskAssignment{TaskAssignment: a}})
}

// Assignment is a task as its worker gets it. The token of a worker that is to
// be started is not in it.
func Assignment(t *store.Task, payload []byte) *aetherv1.TaskAssignment {
	a := &aetherv1.TaskAssignment{
		TaskId: t.ID, TaskType: t.Type, AssignedTo: t.AssignedTo, AssignedAt: seconds(t.ChangedAt), Profile: t.Profile,
		TargetImplementation: t.Implementation, Workspace: t.Workspace, Payload: payload, TaskClass: aetherv1.TaskClass(t.Class),
		Attempt: t.Attempt, Status: Status(t.State), Turn: uint64(t.Turn),
	}
	if spec, err := DecodeSpec(t.Spec); err == nil {
		a.Metadata = spec.Metadata
	}
	if w := decodeWait(t.Wait); w != nil { // it comes out of hibernation
		a.CheckpointKey, a.ResumeSessionId = w.CheckpointBy, w.Session
	}
	if to, ok := addressOf(t.Target); ok {
		a.Specifier = to.Specifier()
	}
	return a
}

// candidate is who of a gateway would take a task of a pool. Identity is empty if
// the gateway has workers of the pool, but none with room.
type candidate struct {
	Identity string `json:"identity"`
	Rank     int    `json:"rank"`
	instance string
}

type poolQuestion struct {
	Pool   store.Pool `json:"pool"`
	Missed []string   `json:"missed,omitempty"`
	Calls  bool       `json:"calls,omitempty"`
}

type handQuestion struct {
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

// answerWilling tells another gateway whom of a pool this one has.
func (s *Service) answerWilling(_ context.Context, question []byte) []byte {
	var q poolQuestion
	if json.Unmarshal(question, &q) != nil {
		return nil
	}
	switch w, rank, present := s.workers.willing(q.Pool, q.Calls, q.Missed); {
	case w != nil:
		return encode(candidate{Identity: w.Identity, Rank: rank})
	case present:
		return encode(candidate{})
	}
	return nil
}

// answerHand hands a task to a worker for another gateway.
func (s *Service) answerHand(ctx context.Context, question []byte) []byte {
	var q handQuestion
	if json.Unmarshal(question, &q) != nil {
		return nil
	}
	if w := s.workers.find(q.Identity); w != nil && s.hand(ctx, q.offer, w) {
		return []byte("ok")
	}
	return nil
}

// answerRecall returns a task to its worker for another gateway.
func (s *Service) answerRecall(ctx context.Context, question []byte) []byte {
	var q handQuestion
	if json.Unmarshal(question, &q) != nil {
		return nil
	}
	w := s.workers.find(q.Identity)
	if w == nil {
		return nil
	}
	s.adopt(ctx, q.ID, w)
	return []byte("ok")
}

// candidates are the best of each gateway, the best of all first. absent reports
// that the pool certainly has no worker.
func (s *Service) candidates(ctx context.Context, pool store.Pool, calls bool, missed []string) (all []candidate, absent bool) {
	self := s.o.Presence.Self().ID
	w, rank, present := s.workers.willing(pool, calls, missed)
	if w != nil {
		if rank == 0 { // nobody can be better
			return []candidate{{w.Identity, rank, self}}, false
		}
		all = append(all, candidate{w.Identity, rank, self})
	}
	list, certain := s.o.Presence.Instances()
	if len(list) > 1 {
		answers, _ := s.o.Peers.CallAll(ctx, kindWilling, encode(poolQuestion{pool, missed, calls}))
		for _, a := range answers {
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

// servePool hands queued tasks of a pool to workers, as long as there are both.
func (s *Service) servePool(ctx context.Context, pool store.Pool, calls bool) {
	all, absent := s.candidates(ctx, pool, calls, nil)
	if absent && calls {
		s.launchPool(ctx, pool)
	}
	if len(all) == 0 {
		return // no worker has room, so the queue is not read
	}
	tasks, err := s.o.Store.QueuedTasks(ctx, poolQueue(pool, calls), maxServed)
	if err != nil {
		s.troubled("the queue of a pool could not be read", err)
		return
	}
	handed := 0
	for i := range tasks {
		t := &tasks[i]
		missed := strings.Fields(t.Missed)
		if i > 0 || len(missed) > 0 {
			all, _ = s.candidates(ctx, pool, calls, missed)
		}
		if len(all) == 0 && len(missed) == 0 {
			return // nobody has room
		}
		for _, c := range all {
			if s.handTo(ctx, offerOf(t), c) {
				handed++
				break
			}
		}
	}
	if len(tasks) == maxServed && handed > 0 {
		s.chores.add(chore{kind: chorePool, pool: pool, calls: calls})
	}
}

// handTo hands a task to a worker at whatever gateway.
func (s *Service) handTo(ctx context.Context, t offer, c candidate) bool {
	if c.instance == s.o.Presence.Self().ID {
		w := s.workers.find(c.Identity)
		return w != nil && s.hand(ctx, t, w)
	}
	answer, err := s.o.Peers.Call(ctx, c.instance, kindHand, encode(handQuestion{t, c.Identity}))
	return err == nil && len(answer) > 0
}

// serveTarget hands queued tasks to the identity that they are for, or has it
// started.
func (s *Service) serveTarget(ctx context.Context, identity string, calls bool) {
	limit, w := maxServed, s.workers.find(identity)
	if w != nil {
		if limit = s.workers.wanted(w, calls); limit == 0 {
			return
		}
	} else if held, _ := s.o.Presence.Held(identity); !held {
		limit = 1 // the first task launches the identity
	}
	tasks, err := s.o.Store.QueuedTasks(ctx, store.TaskFilter{Target: identity, Modes: []store.TaskMode{store.TaskTargeted}, Calls: calls, NoCalls: !calls}, limit)
	if err != nil {
		s.troubled("the queue of an identity could not be read", err)
		return
	}
	var progress bool
	if w != nil && calls && (s.workers.adopted(w) || s.adoptAll(ctx, []*Worker{w})) {
		progress = s.handCalls(ctx, tasks, w, len(tasks) < limit)
	} else {
		progress = s.handInOrder(ctx, tasks)
	}
	if progress && len(tasks) == limit {
		s.chores.add(chore{kind: choreTarget, id: identity, calls: calls})
	}
}

// handInOrder hands out the tasks of one target. It reports false if the target has
// no room or must be launched first.
func (s *Service) handInOrder(ctx context.Context, tasks []store.Task) bool {
	for i := range tasks {
		if handed, held := s.handTarget(ctx, tasks[i].Target, offerOf(&tasks[i])); !handed {
			if !held {
				s.launch(ctx, &tasks[i])
			}
			return false
		}
	}
	return true
}

// handTarget hands a task to its identity; held says that it is connected, or
// may be.
func (s *Service) handTarget(ctx context.Context, target string, t offer) (handed, held bool) {
	if w := s.workers.find(target); w != nil {
		return s.hand(ctx, t, w), true
	}
	held, certain := s.o.Presence.Held(target)
	if !held {
		return false, !certain
	}
	entry, ok := s.o.Presence.Lookup(target)
	if !ok || entry.Instance == s.o.Presence.Self().ID {
		return false, true // it has just come: it will be welcomed
	}
	return s.handTo(ctx, t, candidate{Identity: target, instance: entry.Instance}), true
}

// launch launches the target of a queued task, if it is registered and no launch
// is active. The task itself becomes the launch unless it asks for a separate one.
func (s *Service) launch(ctx context.Context, t *store.Task) {
	if s.starter() == nil || !s.starter().Launchable(t.Workspace, t.Implementation) {
		return
	}
	if t.Launch != "" {
		s.starter().Launch(*t)
		return
	}
	if launchesSeparately(t) {
		s.troubled("launching the target of a task failed; retrying", s.starter().LaunchFor(ctx, *t))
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
		s.starter().Launch(stored)
	}
}

// strand fails the tasks that wait for an identity that cannot be started.
func (s *Service) strand(ctx context.Context, identity, why string) {
	queue := store.TaskFilter{Target: identity, Modes: []store.TaskMode{store.TaskTargeted}}
	if to, ok := addressOf(identity); ok && to.Prefix() == address.PrefixTaskBroadcast {
		pool := store.Pool{Workspace: to.Workspace(), Implementation: to.Implementation()}
		if _, absent := s.candidates(ctx, pool, true, nil); !absent {
			return
		}
		queue = poolQueue(pool, true)
	}
	tasks, err := s.o.Store.QueuedTasks(ctx, queue, maxServed)
	s.troubled("the queue of an identity could not be read", err)
	for i := range tasks {
		_, err := s.Change(ctx, tasks[i].ID, func(t *store.Task) error {
			if t.State != store.TaskQueued {
				return ErrUnchanged
			}
			return Move(t, Fail, cmpOr(why, "its worker could not be launched"), s.o.Now())
		})
		s.troubled("marking an unlaunchable task as failed did not succeed", err)
	}
	if len(tasks) == maxServed {
		s.chores.add(chore{kind: choreStranded, id: identity, why: why})
	}
}
