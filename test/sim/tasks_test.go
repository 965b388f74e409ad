//go:build integration

package sim

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine/machinetest"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	taskPool = "tasks"
	// graceRecovery is the grace window of a lost worker, which may start again after an outage,
	// and the backoff before the next attempt.
	graceRecovery = 45 * time.Second
	// taskLimit is the calm time within which a task or call ends. It covers a grace window.
	taskLimit = 60 * time.Second
	// manyAttempts is more than the faults of a run can use up.
	manyAttempts = 50
)

// plainTask is the ledger of one task. tasks.mu guards it.
type plainTask struct {
	key, id  string
	created  time.Time
	failures int // the number of attempts that the workers fail
	// completions lists the workers whose CompleteTask succeeded, and completed is the first time.
	completions []string
	completed   time.Time
}

// tasks is the workload of tasks for a pool.
type tasks struct {
	*run

	mu  sync.Mutex
	all []*plainTask
}

func newTasks(r *run) workload { return &tasks{run: r} }

func (l *tasks) start() {
	l.supervise(program{
		name: "creator", scope: "creator", pause: 3 * time.Second, main: l.create,
		options: func(*process) client.Options { return client.Options{Identity: client.Agent("w", "creator", "1")} },
	})
	for i := range 2 {
		l.supervise(program{name: fmt.Sprint("tasker", i), scope: taskPool, recovery: graceRecovery, pause: 10 * time.Second, options: func(p *process) client.Options {
			return client.Options{Identity: client.Task("w", taskPool), OnNotice: func(n client.Notice) {
				if assigned, ok := n.(client.TaskAssigned); ok {
					p.spawn(func() { l.attempt(p, assigned) })
				}
			}}
		}})
	}
}

// create is the main function of the creator. A new process repeats the last key.
func (l *tasks) create(p *process) {
	d := l.dice(p.Name)
	l.mu.Lock()
	n := max(len(l.all)-1, 0)
	l.mu.Unlock()
	for ; p.Alive(); n++ {
		l.mu.Lock()
		if n == len(l.all) {
			if l.work.Err() != nil {
				l.mu.Unlock()
				return
			}
			l.all = append(l.all, &plainTask{key: fmt.Sprint("t", n), created: time.Now(), failures: oneOf(d, 0, 0, 0, 1)})
		}
		t := l.all[n]
		l.mu.Unlock()
		id, err := p.client.CreateTask(p.Context(), client.TaskSpec{Pool: taskPool, Key: t.key, Payload: []byte(t.key), Attempts: manyAttempts})
		if !p.Alive() || errors.Is(err, client.ErrClosed) {
			return
		}
		p.note("creates %s: %s, error %v", t.key, id, err)
		l.mu.Lock()
		if err != nil || t.id != "" && t.id != id && !l.timeline.rolledBack(t.created, time.Now()) {
			l.violate("one key makes one task", "%s is %q and %q, error %v", t.key, t.id, id, err)
		}
		t.id = id
		l.mu.Unlock()
		world.Sleep(p.Context(), upTo(d, 3*time.Second))
	}
}

// attempt claims and ends one assignment.
func (l *tasks) attempt(p *process, a client.TaskAssigned) {
	select {
	case <-p.connected:
	case <-p.Context().Done():
		return
	}
	l.mu.Lock()
	i := slices.IndexFunc(l.all, func(t *plainTask) bool { return t.key == string(a.Payload) })
	if i < 0 {
		l.mu.Unlock()
		l.violate("a worker gets the creator's payload", "%s got %q for %s", p.Name, a.Payload, a.ID)
		return
	}
	t := l.all[i]
	l.mu.Unlock()
	info, err := p.client.ClaimTask(p.Context(), a.ID)
	p.note("claims %s, attempt %d: error %v", t.key, a.Attempt, err)
	if err != nil || info.Status != client.TaskRunning || !world.Sleep(p.Context(), upTo(l.dice(fmt.Sprint(t.key, a.Attempt)), 4*time.Second)) {
		return
	}
	if info.Attempt <= t.failures {
		_, err = p.client.FailTask(p.Context(), a.ID, "the worker fails this attempt")
		p.note("fails %s: error %v", t.key, err)
		return
	}
	_, err = p.client.CompleteTask(p.Context(), a.ID)
	p.note("completes %s: error %v", t.key, err)
	l.mu.Lock()
	defer l.mu.Unlock()
	if err == nil && p.Alive() && !slices.Contains(t.completions, p.Name) {
		t.completions = append(t.completions, p.Name)
		if t.completed.IsZero() {
			t.completed = time.Now()
		}
	}
}

func (l *tasks) finished() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.openTasks(func(t store.Task) bool { return t.Implementation == taskPool })) == 0
}

func (l *tasks) check() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.tally.add("tasks", len(l.all))
	for _, t := range l.openTasks(func(t store.Task) bool { return t.Implementation == taskPool }) {
		l.violate("no task is stranded", "%v", machinetest.Stranded{Task: t, Why: string(t.Payload)})
	}
	for _, t := range l.all {
		stored, found := l.storedTask(t.id)
		ended := time.Now()
		if found && !stored.EndedAt.IsZero() {
			ended = stored.EndedAt
		}
		switch due := l.timeline.deadline(t.created, taskLimit, taskPool, "creator"); {
		case l.timeline.rolledBack(t.created, ended):
		case !found || stored.State != store.TaskCompleted:
			l.violate("a task with attempts left is completed", "%s (%s) is %q: %s", t.key, t.id, stored.State, stored.Reason)
		case len(t.completions) > 1:
			l.violate("one worker completes a task", "%s by %v", t.key, t.completions)
		case ended.After(due):
			l.violate("a task ends in time after a fault", "%s was created at %s, due at %s and ended at %s", t.key, clock(t.created), clock(due), clock(ended))
		}
	}
}

// openTasks returns those of the stored tasks that have not ended.
func (r *run) openTasks(among func(store.Task) bool) []store.Task {
	open, err := r.w.Database.Store().Tasks(r.ctx, store.TaskFilter{Active: true}, store.TaskPage{}, taskwire.MaxPage)
	if err != nil {
		r.t.Fatal(err)
	}
	return slices.DeleteFunc(open, func(t store.Task) bool { return !among(t) })
}

// openCalls returns a page of the calls to an implementation that have not ended.
func (r *run) openCalls(implementation string) []store.Task {
	filter := store.TaskFilter{Active: true, Implementation: implementation}
	open, err := r.w.Database.Store().Tasks(context.Background(), filter, store.TaskPage{}, taskwire.MaxPage)
	if err != nil {
		r.t.Error(err)
	}
	return open
}

func (r *run) storedTask(id string) (t store.Task, found bool) {
	t, found, err := r.w.Database.Store().Task(r.ctx, id)
	if err != nil {
		r.t.Fatal(err)
	}
	return t, found
}
