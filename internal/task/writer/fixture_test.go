package writer_test

import (
	"context"
	"errors"
	"log/slog"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/control"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/notify"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskstats"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// id names the task of a test that needs only one.
const id = "task"

var (
	worker = machine.Actor{
		Holder:    machine.Holder{Identity: "ag::w::echo::1", Session: "session", Gateway: "gateway"},
		Principal: &acl.Principal{Kind: acl.Agent, Workspace: "w"},
	}

	cancel      = machine.Command{Event: machine.Cancel}
	complete    = machine.Command{Event: machine.Complete}
	retry       = machine.Command{Event: machine.Retry}
	nextAttempt = machine.Command{Event: machine.NextAttempt}
	// progress changes a call that runs in turn 1, and leaves its state.
	progress = machine.Record{By: worker, Turn: 1}

	errQuota = wireerr.New(wireerr.QuotaExceeded, "the workspace is full")
)

// A fixture is a writer with the real state machine, events and controls, on a database in memory.
type fixture struct {
	*writer.Service
	t        *testing.T
	ctx      context.Context
	db       *database
	events   *taskevent.Service
	controls *control.Controls
	slots    slots
	stats    taskstats.Stats
	log      strings.Builder

	// permit is [writer.Options.Permit], or nil. quota is the answer to each request for room.
	permit func(*machine.Change) error
	quota  error

	mu sync.Mutex
	// effects lists the changes whose effects have run, as "ID STATE".
	effects []string
}

// withWriter runs a test in virtual time.
func withWriter(t *testing.T, test func(*fixture)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		f := &fixture{t: t, ctx: t.Context(), db: &database{rows: map[string]row{}}, slots: slots{}}
		gateway, logger := &onlyGateway{}, slog.New(slog.NewTextHandler(&f.log, nil))
		f.events = taskevent.New(taskevent.Options{
			Store: f.db, Presence: gateway, Logger: logger, Now: time.Now,
			Reserve: func(context.Context, string, int64, int64) (func(), error) { return func() {}, f.quota },
		})
		defer f.events.Close()
		f.controls = control.New(control.Options{Store: f.db, Peers: gateway, Logger: logger, Now: time.Now})
		f.controls.Open(func(store.Pool) {})
		f.Service = writer.New(t.Context(), writer.Options{
			Machine: &machine.Machine{
				Random: func() float64 { return 0 },
				Decide: func(*acl.Principal, address.Address) acl.Decision { return acl.Decision{Allowed: true} },
			},
			Notices: notify.New(notify.Options{Presence: gateway}), Dispatcher: f.slots, Events: f.events, Controls: f.controls,
			Stats: &f.stats, Store: f.db, Logger: logger, Now: time.Now, Permit: f.checkPermit, RunEffects: f.runEffects,
		})
		defer f.Close()
		test(f)
	})
}

// subtest is withWriter for a case of a table.
func subtest(t *testing.T, name string, test func(*fixture)) {
	t.Helper()
	t.Run(name, func(t *testing.T) { withWriter(t, test) })
}

func (f *fixture) checkPermit(_ context.Context, c *machine.Change) error {
	if f.permit == nil {
		return nil
	}
	return f.permit(c)
}

func (f *fixture) runEffects(_ *machine.Change, w *store.TaskWrite) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.effects = append(f.effects, w.Task.ID+" "+string(w.Task.State))
}

// failEachCall runs a scenario once without a failure, and once for each of its calls of the store. That call fails,
// the action must report it, and a second try must succeed. verify then checks the result.
func failEachCall(t *testing.T, scenario func(*fixture) (action func() error, verify func())) {
	t.Helper()
	for _, withResults := range []bool{false, true} {
		for failing, reached := 1, true; reached && !t.Failed(); failing++ {
			withWriter(t, func(f *fixture) {
				action, verify := scenario(f)
				f.db.resultsWithErrors = withResults
				reached = f.runWithFailure(failing, action)
				verify()
			})
		}
	}
}

// runWithFailure fails one call of an action, counted from 1, and then repeats the action. It reports false if the
// action has succeeded with fewer calls.
func (f *fixture) runWithFailure(failing int, action func() error) (reached bool) {
	f.t.Helper()
	calls := 0
	f.db.setIntercept(func(string) error {
		if calls++; calls == failing {
			return errDown
		}
		return nil
	})
	err := action()
	f.db.setIntercept(nil)
	if reached = calls >= failing; reached {
		f.wantError(err, errDown)
		err = action()
	}
	f.must(err)
	return reached
}

// slots is a dispatcher with the last revisions of the assigned tasks. Like the real one, it ignores older ones.
type slots map[string]*store.Task

func (s slots) Assigned(id string) *store.Task { return s[id] }

func (s slots) Observe(t *store.Task) {
	if known := s[t.ID]; known != nil && t.Rev >= known.Rev && t.AssignedTo == "" {
		delete(s, t.ID)
	}
}

// onlyGateway is the presence and the peers of a gateway that runs alone.
type onlyGateway struct {
	taskevent.Presence
	handler rpc.Handler
}

func (*onlyGateway) Self() presence.Instance { return presence.Instance{ID: worker.Gateway} }

func (g *onlyGateway) Instances() ([]presence.Instance, bool) {
	return []presence.Instance{g.Self()}, true
}

func (*onlyGateway) Listen(string, func(presence.Notice)) (stop func()) { return func() {} }

func (g *onlyGateway) Handle(_ string, handler rpc.Handler) { g.handler = handler }

func (g *onlyGateway) CallAll(ctx context.Context, _ string, request []byte) ([]rpc.Response, bool) {
	g.handler(ctx, request)
	return nil, true
}

// A trait changes a new task, which is otherwise a call that the worker runs in turn 1.
type trait = func(*store.Task)

func resumable(t *store.Task) { t.Replay.Resumable, t.Replay.Required = true, true }

func journaled(t *store.Task) {
	resumable(t)
	t.Replay.Journal = true
}

func noCall(t *store.Task) { t.Owner = "" }

func queued(t *store.Task) {
	t.State, t.Turn = store.TaskQueued, 0
	t.AssignedTo, t.Holder, t.HolderSession, t.HolderGateway = "", "", "", ""
}

func failed(t *store.Task) {
	queued(t)
	t.State, t.Turn, t.EndedAt = store.TaskFailed, 1, time.Now()
}

func overdue(t *store.Task) { t.DeadlineAt = time.Now() }

func newTask(id string, traits ...trait) store.Task {
	t := store.Task{
		ID: id, Workspace: "w", Owner: "us::ann::", Creator: "us::ann::1", Mode: store.TaskTargeted, Target: worker.Identity,
		State: store.TaskRunning, Attempt: 1, MaxAttempts: 3, Turn: 1, ChangedAt: time.Now(), StartedAt: time.Now(),
		AssignedTo: worker.Identity, Holder: worker.Identity, HolderSession: worker.Session, HolderGateway: worker.Gateway,
	}
	for _, apply := range traits {
		apply(&t)
	}
	return t
}

// create stores a task, of which the writer learns nothing.
func (f *fixture) create(id string, traits ...trait) *store.Task {
	f.t.Helper()
	w := &store.TaskWrite{Task: newTask(id, traits...), Create: true}
	f.must(store.SaveAlone(f.ctx, f.db, w))
	return &w.Task
}

func (f *fixture) stored(id string) *store.Task { return new(f.db.row(id).task) }

// touch gives a task a new revision, as a concurrent change would.
func (f *fixture) touch(id string) { f.db.edit(id, func(r *row) { r.task.Rev++ }) }

// change applies inputs, each a moment after the one before.
func (f *fixture) change(id string, inputs ...machine.Input) {
	f.t.Helper()
	for _, in := range inputs {
		time.Sleep(time.Millisecond)
		_, err := f.Change(f.ctx, id, in)
		f.must(err)
	}
}

// nextTurn lets the worker begin the next turn of a queued resumable call.
func (f *fixture) nextTurn(id string) {
	f.t.Helper()
	f.change(id, machine.AssignWorker{To: worker.Holder, Resumable: true, Journal: true}, machine.Command{Event: machine.Run})
}

// appendText stores a worker's text after a number of events of its turn. step may be empty.
func (f *fixture) appendText(turn, offset int64, step, text string) (seq int64, err error) {
	w := taskevent.Write{Turn: uint64(turn), Offset: uint64(offset)}
	w.Events = []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_TEXT, Step: step, Data: []byte(text)}}
	return f.events.Append(f.ctx, id, worker.Session, w, func(t *store.Task) error {
		return new(machine.Machine).MayWrite(worker, t, w.Turn)
	})
}

// output stores texts of the current turn, and returns the turn's number of events and the last seq.
func (f *fixture) output(step string, texts ...string) (written, seq int64) {
	f.t.Helper()
	r := f.db.row(id)
	if r.last().Turn == r.task.Turn {
		written = r.last().Written
	}
	for _, text := range texts {
		var err error
		seq, err = f.appendText(r.task.Turn, written, step, text)
		f.must(err)
		written++
	}
	return written, seq
}

// lastText returns the Events of an update that stores a text. step may be empty.
func (f *fixture) lastText(step, text string) func(*store.Task) ([]store.TaskEvent, error) {
	return func(t *store.Task) ([]store.TaskEvent, error) {
		r := f.db.row(t.ID)
		r.add(store.TaskEvent{Kind: store.EventText, Data: []byte(text), Detail: store.EventDetail{Step: step}})
		return []store.TaskEvent{*r.last()}, nil
	}
}

func (f *fixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) wantError(got, want error) {
	f.t.Helper()
	if !errors.Is(got, want) {
		f.t.Fatalf("the error is %v, want %v", got, want)
	}
}

func (f *fixture) wantCode(got error, want wireerr.Code) {
	f.t.Helper()
	if got == nil || wireerr.From(got).Code != want {
		f.t.Fatalf("the error is %v, want %s", got, want)
	}
}

func (f *fixture) wantState(id string, want store.TaskState) {
	f.t.Helper()
	if got := f.stored(id).State; got != want {
		f.t.Errorf("%s is %s, want %s", id, got, want)
	}
}

// wantHistory checks the events of the task. A status appears as its name, and a text in quotes.
func (f *fixture) wantHistory(want string) {
	f.t.Helper()
	var words []string
	for _, e := range f.db.row(id).events {
		switch e.Kind {
		case store.EventStatus:
			words = append(words, e.Name)
		case store.EventText:
			words = append(words, strconv.Quote(string(e.Data)))
		default:
			words = append(words, string(e.Kind))
		}
	}
	if got := strings.Join(words, " "); got != want {
		f.t.Errorf("the history is\n\t%s, want\n\t%s", got, want)
	}
}

func (f *fixture) wantEffects(want string) {
	f.t.Helper()
	if got := strings.Join(f.effects, ", "); got != want {
		f.t.Errorf("the effects have run for [%s], want [%s]", got, want)
	}
}

// wantCalls checks the store's methods that an action calls.
func (f *fixture) wantCalls(want string, action func()) {
	f.t.Helper()
	if got := strings.Join(f.db.callsOf(action), " "); got != want {
		f.t.Errorf("the calls of the store are [%s], want [%s]", got, want)
	}
}
