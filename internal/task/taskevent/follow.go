package taskevent

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// MaxFollowed bounds the tasks of one follower; it does not follow further descendants.
	MaxFollowed = 1000
	// maxFollowers bounds the followers of a session; further ones are rejected.
	maxFollowers = 64
)

// follower is a subscription of the base protocol. It reports assignments and new children, which
// store no event, so it gets each [Transition] and has no cursor.
type follower struct {
	session, id, task string
	recursive         bool
	send              func(*aetherv1.TaskEvent)
	sight             Sight
	known             map[string]revision     // by task id: its task and, if it is recursive, the descendants
	reported          map[string]progressMark // by task id: the last report that it got
}

// Sight decides which descendants of its task a follower sees.
type Sight struct {
	// Allowed reports whether it sees a guarded task, which is one with a checked link or a viewer. It must not block.
	Allowed func(*store.Task) bool
	// OnlyGuarded hides all other tasks. It is set for a viewer, a sibling and a watcher.
	OnlyGuarded bool
	// Watched is the follower's task if the follower is only its watcher, and otherwise nil.
	Watched *store.Task
}

// Shows reports whether the follower sees a descendant.
func (s Sight) Shows(t *store.Task) bool {
	if guarded(t) {
		return s.Allowed(t)
	}
	return !s.OnlyGuarded
}

// revision is the latest revision of a task that a follower knows.
type revision struct {
	rev   int64
	state store.TaskState
}

// followers holds the followers of a gateway. Only their callbacks take locks below its lock.
type followers struct {
	mu       sync.Mutex
	sessions index[string, *follower]   // by session and subscription id
	tasks    index[*follower, struct{}] // by task id
}

// Follow sends the later transitions of a task, and returns the subscription's id. tasks are that
// task and the descendants to follow. The follower gets the task's last report at once, and then its state
// if that has changed at or after op's start time.
// send must not block.
func (s *Service) Follow(session string, op *aetherv1.TaskSubscriptionOperation, tasks []store.Task, sight Sight, send func(*aetherv1.TaskEvent)) (string, *wireerr.Error) {
	fs, id := &s.followers, cmp.Or(op.GetSubscriptionId(), uuid.NewString())
	fs.mu.Lock()
	defer fs.mu.Unlock()
	switch own := fs.sessions[session]; {
	case own[id] != nil:
		return "", wireerr.New(wireerr.InvalidArgument, "a subscription with that id already exists")
	case len(own) >= maxFollowers:
		return "", wireerr.New(wireerr.RateLimited, "a session may have %d subscriptions", maxFollowers)
	}
	f := &follower{
		session: session, id: id, task: tasks[0].ID, recursive: op.GetRecursive(), send: send, sight: sight,
		known: map[string]revision{}, reported: map[string]progressMark{},
	}
	fs.sessions.put(session, id, f)
	for i := range tasks {
		fs.add(f, tasks[i].ID, revision{tasks[i].Rev, tasks[i].State})
	}
	if p := DecodeProgress(tasks[0].LastReport, s.o.Now()); p != nil {
		f.sendProgress(f.task, tasks[0].Workspace, p)
	}
	if c, start := transitionTo(&tasks[0]), op.GetStartTimestampUnixMs(); start > 0 && c.AtMS >= start {
		f.sendStatus(c, "")
	}
	return id, nil
}

// Unfollow ends the follower that op names or, without an id, all of the session's followers of
// op's task.
func (s *Service) Unfollow(session string, op *aetherv1.TaskSubscriptionOperation) *wireerr.Error {
	id := op.GetSubscriptionId()
	if !s.followers.remove(session, func(f *follower) bool { return f.id == id || id == "" && f.task == op.GetTaskId() }) {
		return wireerr.New(wireerr.NotFound, "there is no such subscription")
	}
	return nil
}

// Unwatch ends those followers of a session that are only watchers, and whose task matches. match must not block.
func (s *Service) Unwatch(session string, match func(*store.Task) bool) {
	s.followers.remove(session, func(f *follower) bool { return f.sight.Watched != nil && match(f.sight.Watched) })
}

// add makes a follower follow a task, unless it does so or is full. The caller holds fs.mu.
func (fs *followers) add(f *follower, task string, at revision) {
	if _, ok := f.known[task]; !ok && len(f.known) < MaxFollowed {
		f.known[task] = at
		fs.tasks.put(task, f, struct{}{})
	}
}

// remove ends those followers of a session that match, and reports whether there was one.
func (fs *followers) remove(session string, match func(*follower) bool) (found bool) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	for _, f := range fs.sessions[session] {
		if match(f) {
			found = true
			fs.sessions.remove(session, f.id)
			for task := range f.known {
				fs.tasks.remove(task, f)
			}
		}
	}
	return found
}

// followed returns the ids of the followed tasks.
func (fs *followers) followed() []string {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	return slices.Collect(maps.Keys(fs.tasks))
}

// dispatch sends a transition to the followers of the task and of its parent.
func (fs *followers) dispatch(c *Transition) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	for f := range fs.tasks[c.Parent] {
		switch {
		case !f.sees(c):
		case f.recursive:
			fs.add(f, c.ID, revision{})
		default:
			f.sendChild(c)
		}
	}
	for f := range fs.tasks[c.ID] {
		f.advance(c)
	}
}

// catchUp sends the stored state of a task to the followers that have missed its notice.
func (fs *followers) catchUp(t *store.Task) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	for f := range fs.tasks[t.ID] {
		if known := f.known[t.ID]; known.state == t.State {
			f.known[t.ID] = revision{max(known.rev, t.Rev), t.State}
		} else {
			f.advance(transitionTo(t))
		}
	}
}

// advance sends a transition that the follower does not know. It starts at the state that the follower
// knows, so that a lost notice leaves no gap.
func (f *follower) advance(c *Transition) {
	if known := f.known[c.ID]; c.Rev > known.rev && f.sees(c) {
		f.known[c.ID] = revision{c.Rev, c.To}
		f.sendStatus(c, cmp.Or(known.state, c.From))
	}
}

// sees reports whether the follower may learn of a transition.
func (f *follower) sees(c *Transition) bool {
	switch {
	case c.Access == nil:
		return c.ID == f.task || !f.sight.OnlyGuarded
	case c.ID == f.task && c.Access.Link == "": // a worker must learn that it has lost the task
		return true
	}
	return f.sight.Allowed(c.task())
}

func (f *follower) sendStatus(c *Transition, from store.TaskState) {
	f.send(&aetherv1.TaskEvent{
		TaskId: c.ID, EmittedAtUnixMs: c.AtMS, Workspace: c.Workspace, ParentTaskId: c.Parent, SubscriptionId: f.id,
		Event: &aetherv1.TaskEvent_StatusChanged{StatusChanged: &aetherv1.TaskStatusChangedEvent{
			FromStatus: wireStatus(from), ToStatus: wireStatus(c.To), Reason: c.Reason,
		}},
	})
}

// sendChild sends the transition of a child as an event of its parent.
func (f *follower) sendChild(c *Transition) {
	lifecycle := string(c.To)
	if c.From == "" {
		lifecycle = "created"
	}
	f.send(&aetherv1.TaskEvent{
		TaskId: c.Parent, EmittedAtUnixMs: c.AtMS, Workspace: c.Workspace, SubscriptionId: f.id,
		Event: &aetherv1.TaskEvent_ChildLifecycle{ChildLifecycle: &aetherv1.TaskChildLifecycleEvent{
			ChildTaskId: c.ID, ChildStatus: wireStatus(c.To), Lifecycle: lifecycle,
		}},
	})
}
