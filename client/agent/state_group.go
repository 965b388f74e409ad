package agent

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// The tasks that an agent starts under one name are a group. The record has only its id and its size:
//
//  1. The outbox creates the tasks with Notify, and with keys that name the group and each task's position.
//  2. The agent stores each end in a key of its own, so the record is not rewritten.
//  3. After the last end, the handler runs, and its commit removes the group from the record. That is the join.
//  4. The outbox of that commit deletes the ends.

// group is a member of the record.
type group struct {
	ID   string `json:"id"`
	Size int    `json:"size"`
}

type groupRoute struct {
	pattern string
	filter  *subject.Filter
	handle  func(ends []endNotice) draftHandler
}

// groupRoute returns nil if no pattern matches.
func (config *stateConfig) groupRoute(name string) *groupRoute {
	for i := range config.groups {
		if route := &config.groups[i]; route.filter.Match([]byte(name)) {
			return route
		}
	}
	return nil
}

func errNoGroupHandler(name string) error {
	return invalid(`no handler takes the tasks named %q; in a pattern of OnTasksEnded, "*" is one segment between dots, and a final "#" is all the rest`, name)
}

// OnTasksEnded handles the groups of tasks whose name matches a pattern, which is as in [OnMessage]. The handler runs
// once all tasks of the name have ended. It gets their ends in the order in which they were started, and the name in
// [Tx.Tasks]. If it starts tasks under that name, they are a new group.
//
// A task that the gateway has denied ends as [client.TaskRejected]. If an end has expired unread together with its task,
// the handler gets it as [client.TaskFailed]. Neither has an ID.
//
// If the handler fails, it runs again like that of [State.OnTimer], and other messages continue meanwhile.
// [client.Drop] and [client.DeadLetter] discard the group.
func OnTasksEnded[T, R any](s *State[T], pattern string, handler func(context.Context, *Tx[T], []TaskEnd[R]) error) {
	config := &s.committers.config
	if slices.ContainsFunc(config.groups, func(other groupRoute) bool { return other.pattern == pattern }) {
		panic(fmt.Sprintf("agent: the tasks named %q already have a handler", pattern))
	}
	handle := func(notices []endNotice) draftHandler {
		return onDraft(func(ctx context.Context, tx *Tx[T]) error {
			ends := make([]TaskEnd[R], len(notices))
			for i, n := range notices {
				ends[i] = newTaskEnd[R](n.ID, n.Status, n.Reason, n.Result, n.resultError())
			}
			return handler(ctx, tx, ends)
		})
	}
	config.groups = append(config.groups, groupRoute{pattern, mustCompile(pattern), handle})
}

// StartTask creates a task with a JSON payload once the state is stored. The task joins the open group of that name, or
// begins one. The name needs a handler from [OnTasksEnded].
//
// The spec takes no Key or Payload, and implies Notify and SeparateLaunch. Without For and Pool, the agent runs the task
// itself. The payloads count against the size of the state until the tasks are created. As with [Tx.Send], the agent
// waits out temporary failures, and handles nothing else meanwhile.
func (tx *Tx[T]) StartTask(name string, spec client.TaskSpec, payload any) {
	StartTasks(tx, name, spec, []any{payload})
}

// StartTasks is [Tx.StartTask] for each payload. If the group stays empty, its handler runs without ends.
func StartTasks[T, P any](tx *Tx[T], name string, spec client.TaskSpec, payloads []P) {
	encoded := make([]json.RawMessage, len(payloads))
	for i, payload := range payloads {
		var err error
		encoded[i], err = encode("payload", payload)
		tx.draft.fail(err)
	}
	tx.draft.fail(tx.draft.startTasks(name, spec, encoded))
}

// CancelTasks cancels the open group of that name, if there is one, once the state is stored. Its handler does not run.
// A later start under the name begins another group.
func (tx *Tx[T]) CancelTasks(name string) {
	tx.draft.next.closeGroup(name, cancelTasks)
	tx.draft.needsCommit = true
}

// TaskCount returns how many tasks of the open group of that name have ended, and how many it has. Both are 0 if there
// is no such group, and in the group's own handler.
func (tx *Tx[T]) TaskCount(name string) (ended, total int) {
	g := tx.draft.next.Groups[name]
	if t := tx.draft.committer.tallies[g.ID]; t != nil {
		ended = t.ended()
	}
	return ended, g.Size
}

func (d *draft) startTasks(name string, spec client.TaskSpec, payloads []json.RawMessage) error {
	switch {
	case name == "" || len(name) > maxName || !utf8.ValidString(name):
		return invalid("the name of tasks must have 1 to %d bytes of UTF-8", maxName)
	case d.committer.config.groupRoute(name) == nil:
		return errNoGroupHandler(name)
	case spec.Key != "" || spec.Payload != nil:
		return invalid("the spec of the tasks named %q must have no Key and no Payload", name)
	}
	prepared, err := d.prepareTask(spec, payloads)
	if err != nil {
		return fmt.Errorf("the tasks named %q cannot be started: %w", name, err)
	}
	g := d.next.Groups[name]
	if g.ID == "" {
		g.ID = uuid.NewString()
	}
	if len(payloads) > 0 {
		order := d.next.orderFor(g, prepared)
		order.Payloads = append(order.Payloads, payloads...)
		delete(d.next.Timers, joinTimerPrefix+name) // the backoff of a failed join must not delay that of the larger group
	}
	g.Size += len(payloads)
	d.next.Groups[name], d.needsCommit, d.startsTasks = g, true, true
	return nil
}

// prepareTask validates a spec with the largest payload, and encodes it.
func (d *draft) prepareTask(spec client.TaskSpec, payloads []json.RawMessage) ([]byte, error) {
	c := d.committer.client
	if spec.Pool == "" {
		spec.For, spec.SeparateLaunch = cmp.Or(spec.For, c.Address()), true
	}
	spec.Notify = true
	for _, payload := range payloads {
		if len(payload) > len(spec.Payload) {
			spec.Payload = payload
		}
	}
	return c.PrepareTask(client.ContextWithTraceparent(context.Background(), d.traceparent), spec)
}

// orderFor returns the entry of the outbox that takes a group's next payloads. Starts with equal specs share one.
func (r *record) orderFor(g group, spec []byte) *taskOrder {
	for _, entry := range slices.Backward(r.Outbox) {
		if o := entry.Tasks; o != nil && o.Group == g.ID {
			if bytes.Equal(o.Spec, spec) {
				return o
			}
			break
		}
	}
	order := &taskOrder{Group: g.ID, First: g.Size, Spec: spec}
	r.Outbox = append(r.Outbox, &outgoing{Tasks: order})
	return order
}

// The last argument of closeGroup.
const cancelTasks, keepTasks = true, false

// closeGroup removes a group with the tasks that are not created yet. Its clean-up comes first in the outbox, because it
// frees the quota for which another entry may wait.
func (r *record) closeGroup(name string, cancel bool) {
	g, open := r.Groups[name]
	if !open {
		return
	}
	delete(r.Groups, name)
	delete(r.Timers, joinTimerPrefix+name)
	others := slices.DeleteFunc(r.Outbox, func(entry *outgoing) bool { return entry.Tasks != nil && entry.Tasks.Group == g.ID })
	r.Outbox = slices.Insert(others, 0, &outgoing{Tasks: &taskOrder{Group: g.ID, Cancel: cancel}})
}

// has reports whether a task belongs to an open group.
func (r *record) has(p position) bool {
	for _, g := range r.Groups {
		if g.ID == p.group {
			return p.index < g.Size
		}
	}
	return false
}

// groupsNotIn returns the ids of the groups that another record lacks.
func (r *record) groupsNotIn(other *record) (ids []string) {
	for name, g := range r.Groups {
		if other.Groups[name].ID != g.ID {
			ids = append(ids, g.ID)
		}
	}
	return ids
}

// checkGroupsAllowed fails a draft that starts tasks while a gateway of release 1.0.0 may run, because its message about
// an end names no group. The gateway then rejects the deletion of ends, so the agent tries that once in each session.
func (cm *committer) checkGroupsAllowed(ctx context.Context, d *draft) error {
	if !d.startsTasks || cm.groupsAllowedIn == cm.session {
		return nil
	}
	err := cm.persist(ctx, "preparing a group of tasks", func() error { return cm.keys.DeleteEnds(ctx, endsPrefix(uuid.Nil.String())) })
	switch client.CodeOf(err) {
	case client.CodeNotImplemented, client.CodeInvalidArgument:
		d.fail(fmt.Errorf("a state can start tasks only after all gateways are upgraded, and `gateway migrate finalize` has run: %w", err))
		return nil
	}
	if err == nil {
		cm.groupsAllowedIn = cm.session
	}
	return err
}
