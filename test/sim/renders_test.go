//go:build integration

package sim

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	// renderPool is also the name of the workload.
	renderPool    = "renders"
	producerAgent = "ag::w::producer::1"
	renderViewer  = "vera"
	// renderFrames is the number of seconds that a task takes.
	renderFrames = 5
	// badScene is the reason of a task that must fail.
	badScene = "the scene has no camera"
	// endLimit is the calm time within which the creator and the viewer learn a task's end. It covers a sweep.
	endLimit = 30 * time.Second
)

// taskOutcome is how a task has ended.
type taskOutcome struct {
	Status client.TaskStatus
	Reason string
}

// learnedEnd records that a process has learned the end of a task.
type learnedEnd struct {
	taskOutcome
	by string
	at time.Time
}

// render is the ledger of one order. renders.mu guards it.
type render struct {
	ordered time.Time
	sent    bool
	// id is its task, and creator the process that has created it.
	id, creator string
}

// renders is the workload of tasks with a handler, a viewer and notify. Their creator is launched on demand.
type renders struct {
	*run

	mu  sync.Mutex
	all []render
	// The rest is by task id.
	attempts        map[string][]int
	handled, viewed map[string][]learnedEnd
}

func newRenders(r *run) workload {
	return &renders{run: r, attempts: map[string][]int{}, handled: map[string][]learnedEnd{}, viewed: map[string][]learnedEnd{}}
}

// outcomeOfRender returns how the task of the nth order must end.
func outcomeOfRender(n int) taskOutcome {
	if n%5 == 4 {
		return taskOutcome{client.TaskFailed, badScene}
	}
	return taskOutcome{Status: client.TaskCompleted}
}

func (l *renders) start() {
	l.launchOnDemand("producer", func(p *process) client.Options {
		return client.Options{Handler: func(ctx context.Context, m *client.Message) error { return l.produce(ctx, p, m) }}
	})
	for i := range 2 {
		l.supervise(program{name: fmt.Sprint("renderer", i), scope: renderPool, recovery: graceRecovery, pause: 10 * time.Second, options: func(p *process) client.Options {
			return client.Options{
				Identity:    client.Task("w", renderPool),
				TaskHandler: func(ctx context.Context, task *client.TaskRun) error { return l.render(ctx, p, task) },
			}
		}})
	}
	l.supervise(program{
		name: renderViewer, scope: renderViewer, pause: 10 * time.Second,
		options: func(p *process) client.Options {
			return client.Options{Identity: client.User(renderViewer, "1"), OnNotice: func(n client.Notice) {
				if change, ok := n.(client.TaskChanged); ok {
					l.learn(p, l.viewed, change.ID, taskOutcome{change.Status, change.Reason})
					if change.Status.Over() { // a session has a limit of subscriptions
						p.spawn(func() { _ = p.client.UnfollowTask(p.Context(), change.ID, change.Subscription) })
					}
				}
			}}
		},
		main: func(p *process) {
			p.spawn(func() { l.follow(p) })
			l.order(p)
		},
	})
}

// order sends numbered orders to the creator, and repeats each until it has a receipt.
func (l *renders) order(p *process) {
	d := l.dice(p.Name)
	for world.Sleep(p.Context(), upTo(d, 5*time.Second)) {
		l.mu.Lock()
		if l.work.Err() == nil && (len(l.all) == 0 || l.all[len(l.all)-1].sent) {
			l.all = append(l.all, render{ordered: time.Now()})
		}
		n := slices.IndexFunc(l.all, func(r render) bool { return !r.sent })
		l.mu.Unlock()
		if n < 0 {
			return
		}
		_, err := p.client.Send(p.Context(), producerAgent, fmt.Append(nil, n), client.WithSubject("order"))
		p.note("orders render %d: error %v", n, err)
		l.mu.Lock()
		l.all[n].sent = l.all[n].sent || err == nil
		l.mu.Unlock()
	}
}

// follow subscribes to each task whose end the viewer does not know. A process reads a task only once, in case
// it has already ended.
func (l *renders) follow(p *process) {
	const descendants = false
	followed := map[string]bool{}
	for world.Sleep(p.Context(), time.Second) {
		l.mu.Lock()
		open := slices.DeleteFunc(slices.Clone(l.all), func(r render) bool { return r.id == "" || followed[r.id] || len(l.viewed[r.id]) > 0 })
		l.mu.Unlock()
		for _, r := range open {
			followed[r.id] = true
			_, followErr := p.client.FollowTask(p.Context(), r.id, descendants)
			task, err := p.client.Task(p.Context(), r.id)
			p.note("follows %s: error %v", r.id, errors.Join(followErr, err))
			if err == nil {
				l.learn(p, l.viewed, r.id, taskOutcome{task.Status, task.Reason})
			}
		}
	}
}

// produce is the creator's message handler.
func (l *renders) produce(ctx context.Context, p *process, m *client.Message) error {
	if m.Source == producerAgent {
		var end struct {
			ID string `json:"task_id"`
			taskOutcome
		}
		err := json.Unmarshal(m.Payload, &end)
		l.learn(p, l.handled, end.ID, end.taskOutcome)
		return err
	}
	if m.Subject != "order" {
		return nil
	}
	select {
	case <-p.connected:
	case <-ctx.Done():
		return ctx.Err()
	}
	n, err := strconv.Atoi(string(m.Payload))
	if err != nil {
		return err
	}
	id, err := p.client.CreateTask(ctx, client.TaskSpec{
		Pool: renderPool, Key: string(m.Payload), Payload: m.Payload, Attempts: manyAttempts, Viewer: renderViewer, Notify: true,
	})
	p.note("creates render %d: %s, error %v", n, id, err)
	l.mu.Lock()
	defer l.mu.Unlock()
	if err == nil && l.all[n].id == "" {
		l.all[n].id, l.all[n].creator = id, p.Name
	}
	return err
}

// render is the workers' task handler.
func (l *renders) render(ctx context.Context, p *process, task *client.TaskRun) error {
	p.note("runs %s, attempt %d", task.ID, task.Attempt)
	l.mu.Lock()
	l.attempts[task.ID] = append(l.attempts[task.ID], task.Attempt)
	l.mu.Unlock()
	for frame := 1; frame <= renderFrames; frame++ {
		if !world.Sleep(ctx, time.Second) {
			return ctx.Err()
		}
		p.AwaitThaw()
		err := task.Report(ctx, client.Progress{Completion: float64(frame) / renderFrames})
		if err != nil {
			return err
		}
	}
	n, err := strconv.Atoi(string(task.Payload))
	if outcomeOfRender(n).Status == client.TaskFailed {
		return client.Drop(errors.New(badScene))
	}
	return err
}

// learn records a task's state, if that is an end.
func (l *renders) learn(p *process, ends map[string][]learnedEnd, id string, outcome taskOutcome) {
	if !outcome.Status.Over() || !p.Alive() {
		return
	}
	p.note("learns the end of %s: %v", id, outcome)
	l.mu.Lock()
	defer l.mu.Unlock()
	ends[id] = append(ends[id], learnedEnd{outcome, p.Name, time.Now()})
}

func (l *renders) finished() bool {
	open := false
	l.judge(func(string, string, ...any) { open = true })
	return !open
}

func (l *renders) check() {
	l.judge(l.violate)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.tally.add("renders", len(l.all))
	for _, r := range l.all {
		if ends := l.handled[r.id]; len(ends) > 0 && ends[0].by != r.creator {
			l.tally.add("renders whose creator was stopped before the end", 1)
		}
	}
}

// judge reports each promise that has not been kept so far.
func (l *renders) judge(violate func(promise, format string, args ...any)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, t := range l.openTasks(func(t store.Task) bool { return t.Implementation == renderPool }) {
		violate("no task is stranded", "%s is %s", t.ID, t.State)
	}
	closesOnly := !slices.Contains(l.plan.faults, clientFaults) && !slices.Contains(l.plan.faults, clientFreezes)
	for n, r := range l.all {
		if r.id == "" {
			if !l.timeline.lostData(r.ordered, time.Now()) {
				violate("a launched agent creates each task", "render %d", n)
			}
			continue
		}
		stored, _ := l.storedTask(r.id)
		ended, want := stored.EndedAt, outcomeOfRender(n)
		if ended.IsZero() {
			ended = time.Now()
		}
		if l.timeline.rolledBack(r.ordered, ended) {
			continue
		}
		switch attempts := slices.Sorted(slices.Values(l.attempts[r.id])); {
		case string(stored.State) != string(want.Status):
			violate("a task ends as its handler decides", "%s is %q: %s", r.id, stored.State, stored.Reason)
		case len(slices.Compact(attempts)) != len(attempts):
			violate("an attempt runs once", "%s ran in the attempts %v", r.id, l.attempts[r.id])
		case stored.Attempt > 1 && closesOnly && l.timeline.calm(r.ordered, ended):
			violate("a worker's restart costs no attempt", "%s ended in attempt %d", r.id, stored.Attempt)
		}
		judgeEnds := func(promise string, ends []learnedEnd, due time.Time) {
			switch {
			case len(ends) == 0 || slices.ContainsFunc(ends, func(e learnedEnd) bool { return e.taskOutcome != want }):
				violate(promise, "%s ended at %s as %v, but its ends are %v", r.id, clock(ended), want, ends)
			case ends[0].at.After(due):
				violate(promise, "%s ended at %s, was due at %s and arrived at %s", r.id, clock(ended), clock(due), clock(ends[0].at))
			}
		}
		// The viewer has the task's id from the creator.
		judgeEnds("the viewer learns each end in time", l.viewed[r.id], l.timeline.deadline(ended, endLimit, renderViewer, producerAgent))
		sent := l.timeline.deadline(ended, endLimit)
		mayBeLost := slices.ContainsFunc(l.timeline.logLossesSince(ended), func(loss dataLoss) bool { return loss.from.Before(sent) })
		if !mayBeLost {
			judgeEnds("the creator handles each end in time", l.handled[r.id], l.timeline.deadline(ended, endLimit, producerAgent))
		}
	}
}
