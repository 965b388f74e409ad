package task

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// The RPCs between gateways.
const (
	kindCandidate = "task.willing" // return your best worker of a pool
	kindAssign    = "task.hand"    // assign a task to one of your workers
	kindRecall    = "task.recall"  // return a task to its worker, which is connected to you
)

// assignPage is the number of queued tasks that one chore reads. Another chore continues.
const assignPage = 64

// offer has the fields of a queued task that decide whether a worker has room for it.
type offer struct {
	ID   string         `json:"id"`
	Mode store.TaskMode `json:"mode,omitempty"`
	Call bool           `json:"call,omitempty"`
	// New reports that the task was just created, not taken from the head of its queue.
	New bool `json:"new,omitempty"`

	row     *store.Task // a recent revision, or nil
	profile string      // set if the task is offered to an orchestrator as a launch
}

func (o offer) lane() lane {
	if o.profile != "" {
		return laneLaunches
	}
	return laneOf(o.Call)
}

func offerOf(t *store.Task) offer { return offer{ID: t.ID, Mode: t.Mode, Call: t.IsCall(), row: t} }

func poolQueue(pool store.Pool, calls bool) store.TaskFilter {
	return store.TaskFilter{
		Workspaces: []string{pool.Workspace}, Implementation: pool.Implementation, Modes: []store.TaskMode{store.TaskPool}, Calls: calls, NoCalls: !calls,
	}
}

// candidate is a gateway's best worker for a pool task. Identity is empty if the gateway has
// workers of the pool, but none with room.
type candidate struct {
	Identity string `json:"identity"`
	Rank     int    `json:"rank"`
	gateway  string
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

// candidates returns each gateway's candidate, best first. It skips the identities in missed, which
// have rejected the task. absent reports that the pool certainly has no worker.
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
				c.gateway = a.From.ID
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
	if c.gateway == s.o.Presence.Self().ID {
		w := s.workers.find(c.Identity)
		return w != nil && s.assignLocal(ctx, t, w)
	}
	response, err := s.o.Peers.Call(ctx, c.gateway, kindAssign, encode(assignRequest{t, c.Identity}))
	return err == nil && len(response) > 0
}

// serveTarget assigns the queued tasks of an identity, or launches the identity if it is
// offline.
func (s *Service) serveTarget(ctx context.Context, identity string, calls bool) {
	limit, w := assignPage, s.workers.find(identity)
	if w != nil {
		if limit = s.workers.queueReadLimit(w, calls); limit == 0 {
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
		progress = s.assignAll(ctx, s.workers.reserveCalls(w, tasks, len(tasks) < limit)) > 0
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
				s.launchTarget(ctx, &tasks[i])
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
	return s.assignTo(ctx, t, candidate{Identity: target, gateway: entry.Instance}), true
}
