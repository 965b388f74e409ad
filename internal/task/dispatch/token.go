package dispatch

import (
	"context"
	"maps"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Token names the attempt that a task token is valid for.
type Token struct {
	Task    string
	Attempt int32
}

// Admit registers a worker. If it has a [Worker.Token], Admit makes it the holder of that task and
// returns ConfigSnapshot.task_context. The error is [machine.ErrToken] or a store error.
// [Dispatcher.Join] follows if the session begins, and [Worker.Release] in any case.
func (d *Dispatcher) Admit(ctx context.Context, w *Worker) (map[string]string, error) {
	d.register(w)
	if w.Token.Task == "" {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	t, err := d.arrive(ctx, w.Token.Task, w)
	if machine.LostRace(err) {
		err = machine.ErrToken
	}
	if err != nil {
		return nil, err
	}
	d.workers.mu.Lock()
	d.workers.tokens[w] = struct{}{}
	d.workers.mu.Unlock()
	return d.taskContext(&t), nil
}

// Lineage is what a new task takes from its parent. It never changes.
type Lineage struct{ ID, RootID, Workspace string }

// LineageOf returns the lineage of a task.
func LineageOf(t *store.Task) Lineage {
	return Lineage{ID: t.ID, RootID: t.RootID, Workspace: t.Workspace}
}

// LineageOfToken returns that of the task of a worker's token, or the zero value if that task is gone. It reads the task
// once in a session, because a session's creations begin one after the other, and each would wait for its own read.
func (d *Dispatcher) LineageOfToken(ctx context.Context, w *Worker) (Lineage, error) {
	if known := w.tokenLineage.Load(); known != nil {
		return *known, nil
	}
	t, found, err := d.o.Store.Task(ctx, w.Token.Task)
	if err != nil || !found {
		return Lineage{}, err
	}
	lineage := LineageOf(&t)
	w.tokenLineage.Store(&lineage)
	return lineage, nil
}

// arrive makes a worker the holder of its launch. If the launch carries work, the worker gets its
// assignment.
func (d *Dispatcher) arrive(ctx context.Context, id string, w *Worker) (store.Task, error) {
	x, announced := d.workers.reclaim(w, id), false
	if x == nil {
		return store.Task{}, nil // the worker has left, or another goroutine gives it the task
	}
	defer func() { d.workers.endBusy(w, x, announced) }()
	t, err := d.takeOver(ctx, id, w, machine.Arrived{Worker: w.holder(), TokenAttempt: w.Token.Attempt})
	if err == nil && t.HolderSession == w.Session {
		d.o.Launches.Arrived.Add(1)
		announced = t.Mode == store.TaskStart || t.Launch != "" && d.deliverLaunching(ctx, &t, w) // otherwise adopt decides
	}
	return t, err
}

// taskContext returns what a launched worker learns of its task when it connects.
func (d *Dispatcher) taskContext(t *store.Task) map[string]string {
	c := map[string]string{}
	maps.Copy(c, t.Spec.Metadata)
	for k, v := range d.launchParams(t) {
		c["lp."+k] = v
	}
	c["task_id"], c["workspace"], c["implementation"], c["profile"] = t.ID, t.Workspace, t.Implementation, t.Profile
	if a, ok := addressOf(machine.LaunchedIdentity(t)); ok {
		c["specifier"] = a.Specifier()
	}
	if t.Grant.SubjectType == "user" {
		c["user"] = t.Grant.SubjectID
	} else if a, ok := addressOf(t.Creator); ok && a.Prefix() == address.PrefixUser {
		c["user"] = a.UserID()
	}
	if t.Grant.RootSubjectType == "user" {
		c["root_user"] = t.Grant.RootSubjectID
	}
	return c
}

// tokenPage is the number of tasks that one query of revokeTokens reads.
const tokenPage = 500

// revokeTokens ends the sessions whose tokens are no longer valid.
func (d *Dispatcher) revokeTokens(ctx context.Context) error {
	ws := &d.workers
	ws.mu.Lock()
	all := slices.Collect(maps.Keys(ws.tokens))
	ws.mu.Unlock()
	for page := range slices.Chunk(all, tokenPage) {
		ids := make([]string, len(page))
		for i, w := range page {
			ids[i] = w.Token.Task
		}
		attempts, err := d.o.Store.TokenAttempts(ctx, ids) // the end of an attempt clears its token
		if err != nil {
			return err
		}
		for _, w := range page {
			if attempt, ok := attempts[w.Token.Task]; ok && attempt == w.Token.Attempt || d.finishesOtherWork(ctx, w) {
				continue
			}
			ws.mu.Lock()
			delete(ws.tokens, w)
			ws.mu.Unlock()
			w.Revoke("the task has ended or moved to another attempt")
		}
	}
	return nil
}

// finishesOtherWork keeps further work from a worker whose token is no longer valid, and reports whether its session
// may stay. It may if the token's task carried work and has ended, because the other tasks and calls that the worker
// has taken must not fail for that. A further attempt needs the identity, and the end of a mere launch is an order to
// stop. A client without the tasks extension may learn of a cancellation only by the end of its session.
func (d *Dispatcher) finishesOtherWork(ctx context.Context, w *Worker) bool {
	if holdsWork := d.workers.retire(w); !holdsWork || w.Instance == "" {
		return false
	}
	t, found, err := d.o.Store.Task(ctx, w.Token.Task)
	d.o.LogFailure("reading the task of a token failed", err)
	return err != nil || found && t.Mode != store.TaskStart && t.State.Over()
}

// retire stops the assignment of work to a worker, and reports whether it still holds some. Its own tasks do not
// count, because it could create one after another.
func (ws *workers) retire(w *Worker) (holdsWork bool) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w.retired = true
	for _, x := range w.slots {
		if !x.own && x.id != w.Token.Task {
			return true
		}
	}
	return false
}
