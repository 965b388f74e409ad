package writer_test

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

var (
	errDown     = errors.New("the store is down")
	errNotAlone = errors.New("the write must not share a transaction")
)

// database is the part of the task store that the writer reaches, in memory. Unlike SQLite, it can lose its last
// commits while the writer runs. It is safe for concurrent use.
type database struct {
	unusedMethods

	mu       sync.Mutex
	rows     map[string]row
	controls []store.AgentControl
	// intercept runs before each call. Its error fails that call.
	intercept func(method string) error
	// resultsWithErrors makes a failed read return its results too, as a query does that fails after some rows.
	resultsWithErrors bool
	// methods lists the calls so far.
	methods []string
}

type unusedMethods = store.Tasks

// row is all that the database has of a task. Its slices are replaced, and never modified.
type row struct {
	task     store.Task
	events   []store.TaskEvent
	steps    []store.CallStep
	records  []store.JournalRecord
	failures []store.CallFailure
}

func (r *row) last() *store.TaskEvent { return &r.events[len(r.events)-1] }

// add numbers events and appends them.
func (r *row) add(events ...store.TaskEvent) {
	for _, e := range events {
		e.Follow(r.last())
		r.events = append(slices.Clip(r.events), e)
	}
}

// call runs f under the lock, unless the test fails the call.
func (db *database) call(ctx context.Context, method string, f func() error) error {
	db.mu.Lock()
	db.methods = append(db.methods, method)
	intercept := db.intercept
	db.mu.Unlock()
	if intercept != nil {
		if err := intercept(method); err != nil {
			return err
		}
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	db.mu.Lock()
	defer db.mu.Unlock()
	return f()
}

// read is call for a method that only the test can fail.
func (db *database) read(ctx context.Context, method string, f func()) error {
	err := db.call(ctx, method, func() error { return nil })
	db.mu.Lock()
	defer db.mu.Unlock()
	if err == nil || db.resultsWithErrors {
		f()
	}
	return err
}

func (db *database) setIntercept(intercept func(method string) error) {
	db.mu.Lock()
	defer db.mu.Unlock()
	db.intercept = intercept
}

// beforeNext runs f once, before the next call of a method. Its error fails that call.
func (db *database) beforeNext(method string, f func() error) {
	db.setIntercept(func(called string) error {
		if called != method {
			return nil
		}
		db.setIntercept(nil)
		return f()
	})
}

// callsOf returns the methods that f calls.
func (db *database) callsOf(f func()) []string {
	db.mu.Lock()
	db.methods = nil
	db.mu.Unlock()
	f()
	db.mu.Lock()
	defer db.mu.Unlock()
	return db.methods
}

// backup returns a function that loses all later commits.
func (db *database) backup() (restore func()) {
	db.mu.Lock()
	defer db.mu.Unlock()
	rows := maps.Clone(db.rows)
	return func() {
		db.mu.Lock()
		defer db.mu.Unlock()
		db.rows = rows
	}
}

func (db *database) row(id string) row {
	db.mu.Lock()
	defer db.mu.Unlock()
	return db.rows[id]
}

// edit changes a row as another gateway would.
func (db *database) edit(id string, change func(*row)) {
	db.mu.Lock()
	defer db.mu.Unlock()
	r := db.rows[id]
	change(&r)
	db.rows[id] = r
}

func (db *database) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	return db.call(ctx, "SaveTasks", func() error {
		for _, w := range writes {
			if err := db.save(w); err != nil {
				return err
			}
		}
		return nil
	})
}

func (db *database) save(w *store.TaskWrite) error {
	w.Done, w.Err = false, nil
	t := &w.Task
	r := db.rows[t.ID]
	_, conflicts := db.existing(t, !w.Create)
	switch {
	case !w.Alone && (t.Launch != "" && !machine.IsHosted(t) || w.Restart != nil || w.Admission != nil || w.Joins()):
		return errNotAlone
	case w.Admission != nil && slices.ContainsFunc(db.controls, func(c store.AgentControl) bool { return c.Paused }):
		return store.ErrHeldBack
	case conflicts, !w.Create && !r.accepts(w):
		return nil
	case w.Restart != nil && w.Restart.JournalLength != nil && *w.Restart.JournalLength < int64(len(r.records)):
		return store.ErrJournalGrew
	}
	known := len(r.events)
	if w.Create {
		r.events = t.FirstEvents()
	} else {
		r.update(w)
	}
	t.Rev++
	t.MarkStored()
	w.Done, w.Events, r.task = true, r.events[known:], *t
	db.rows[t.ID] = r
	return nil
}

// accepts reports whether an update has the revision and the events that it expects.
func (r *row) accepts(w *store.TaskWrite) bool {
	switch {
	case r.task.Rev != w.Task.Rev:
		return false
	case len(w.Output) > 0:
		return w.Output[0].Seq == r.last().Seq+1
	}
	return w.Written == 0 || r.last().Turn == r.task.Turn && r.last().Written >= w.Written
}

func (r *row) update(w *store.TaskWrite) {
	r.events = slices.Concat(r.events, w.Output)
	if w.Step != nil {
		r.steps = append(slices.Clip(r.steps), *w.Step)
	}
	if w.Record != nil {
		r.records = append(slices.Clip(r.records), *w.Record)
	}
	if w.Failure != nil {
		r.failures = append(slices.Clip(r.failures), *w.Failure)
	}
	t := w.Task
	if w.Restart != nil {
		queued := t
		queued.State = store.TaskQueued
		r.add(queued.TransitionEvents()...)
		r.add(w.Restart.Repeated...)
		t.StoredStatus, t.StoredAttempt = queued.Status(), t.Attempt
		if w.Restart.Empty {
			r.steps, r.records = nil, nil
		}
	}
	r.add(t.TransitionEvents()...)
}

// existing returns the task with the id, the shared key or the active launch of t.
func (db *database) existing(t *store.Task, onlyOthers bool) (store.Task, bool) {
	if r, ok := db.rows[t.ID]; ok && !onlyOthers {
		return r.task, true
	}
	if t.SharedKey == "" && !t.IsActiveLaunch() {
		return store.Task{}, false
	}
	for id, r := range db.rows {
		sameKey := t.SharedKey != "" && r.task.SharedKey == t.SharedKey
		sameLaunch := r.task.IsActiveLaunch() && r.task.Launch == t.Launch
		if id != t.ID && (sameKey || sameLaunch) {
			return r.task, true
		}
	}
	return store.Task{}, false
}

func (db *database) ExistingTask(ctx context.Context, t *store.Task) (found store.Task, ok bool, err error) {
	err = db.call(ctx, "ExistingTask", func() error {
		found, ok = db.existing(t, false)
		return nil
	})
	return found, ok, err
}

func (db *database) Task(ctx context.Context, id string) (t store.Task, ok bool, err error) {
	err = db.read(ctx, "Task", func() { t = db.rows[id].task })
	return t, t.ID != "", err
}

// Tasks lists by id. Of a filter, it knows only IDs.
func (db *database) Tasks(ctx context.Context, f store.TaskFilter, after store.TaskPage, limit int) (tasks []store.Task, err error) {
	err = db.read(ctx, "Tasks", func() {
		ids := f.IDs
		if ids == nil {
			ids = slices.Sorted(maps.Keys(db.rows))
		}
		for _, id := range ids {
			if r, ok := db.rows[id]; ok && id > after.ID && len(tasks) < limit {
				tasks = append(tasks, r.task)
			}
		}
	})
	return tasks, err
}

// CountTasks knows only the filter ChildrenOf.
func (db *database) CountTasks(ctx context.Context, f store.TaskFilter, most int) (count int, err error) {
	err = db.read(ctx, "CountTasks", func() {
		for _, r := range db.rows {
			if slices.Contains(f.ChildrenOf, r.task.ParentID) {
				count++
			}
		}
	})
	return min(count, most), err
}

func (db *database) AppendTaskEvents(ctx context.Context, batches [][]store.TaskEvent) (stored []bool, err error) {
	stored = make([]bool, len(batches))
	return stored, db.read(ctx, "AppendTaskEvents", func() {
		for i, events := range batches {
			r := db.rows[events[0].TaskID]
			if stored[i] = events[0].Seq == r.last().Seq+1; stored[i] {
				r.events = slices.Concat(r.events, events)
				db.rows[r.task.ID] = r
			}
		}
	})
}

func (db *database) LastTaskEvent(ctx context.Context, id string, kind store.TaskEventKind) (last store.TaskEvent, ok bool, err error) {
	err = db.read(ctx, "LastTaskEvent", func() {
		for _, e := range db.rows[id].events {
			if e.Kind == cmp.Or(kind, e.Kind) {
				last, ok = e, true
			}
		}
	})
	return last, ok, err
}

func (db *database) LastTransitions(ctx context.Context, id string) (events []store.TaskEvent, err error) {
	err = db.read(ctx, "LastTransitions", func() {
		last := map[string]store.TaskEvent{}
		for _, e := range db.rows[id].events {
			if e.Kind == store.EventStatus || e.Kind == store.EventReset {
				last[e.Name] = e
			}
		}
		events = slices.Collect(maps.Values(last))
	})
	return events, err
}

func (db *database) ReadTaskEvents(ctx context.Context, cursors []store.TaskCursor, _, _ int) (pages []store.TaskEventPage, err error) {
	err = db.read(ctx, "ReadTaskEvents", func() {
		for _, c := range cursors {
			events := db.rows[c.TaskID].events
			pages = append(pages, store.TaskEventPage{Events: slices.Clone(events[min(int(c.After), len(events)):])})
		}
	})
	return pages, err
}

func (db *database) CallSteps(ctx context.Context, q store.StepQuery) (steps []store.CallStep, err error) {
	err = db.read(ctx, "CallSteps", func() { steps = slices.Clone(db.rows[q.TaskID].steps) })
	return steps, err
}

func (db *database) LastJournalRecord(ctx context.Context, id string, upTo int64) (last store.JournalRecord, err error) {
	err = db.read(ctx, "LastJournalRecord", func() {
		for _, record := range db.rows[id].records {
			if record.Seq <= upTo {
				last = record
			}
		}
	})
	return last, err
}

func (db *database) JournalRecords(ctx context.Context, id string, after store.JournalRecord, _ int64) (records []store.JournalRecord, err error) {
	err = db.read(ctx, "JournalRecords", func() { records = db.rows[id].records[after.Seq:] })
	return records, err
}

func (db *database) AgentControls(ctx context.Context) (controls []store.AgentControl, err error) {
	err = db.read(ctx, "AgentControls", func() { controls = db.controls })
	return controls, err
}

func (db *database) ChangeAgentControl(ctx context.Context, pool store.Pool, target string, change func(*store.AgentControl)) (store.AgentControl, error) {
	control := store.AgentControl{Pool: pool, Target: target}
	change(&control)
	return control, db.read(ctx, "ChangeAgentControl", func() { db.controls = []store.AgentControl{control} })
}
