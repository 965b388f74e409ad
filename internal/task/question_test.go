package task

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// dialog is a call, with its worker and its caller.
type dialog struct {
	t      *testing.T
	s      *Service
	x      *session
	router *fakeRouter
	id     string
	turn   uint64
}

// newDialog returns a call that has written "plan" and asks "team?".
func newDialog(t *testing.T, attempts int32) *dialog {
	t.Helper()
	s, router := newService(t)
	d := &dialog{t: t, s: s, router: router, id: queueCall(t, s, attempts), x: join(s, "s1", "process")}
	d.x.serve(t, 1)
	d.run("")
	d.ask("team?", "pl", "an")
	return d
}

// atSecondQuestion returns a call that got the reply "approve", has written "sent" and asks "all?".
func atSecondQuestion(t *testing.T, attempts int32) *dialog {
	t.Helper()
	d := newDialog(t, attempts)
	d.reply(d.question("team?"), "approve", "")
	d.run("approve")
	d.ask("all?", "sent")
	return d
}

// run claims the next turn, which must have that input.
func (d *dialog) run(input string) {
	d.t.Helper()
	a := <-d.x.got
	if got := string(a.GetCall().GetInput().GetData()); got != input {
		d.t.Fatalf("the handler gets the input %q, want %q", got, input)
	}
	d.turn = a.GetTurn()
	d.work(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM})
}

func (d *dialog) work(op *aetherv1.TaskOperation) {
	d.t.Helper()
	op.TaskId, op.Turn = d.id, d.turn
	wantOp(d.t, d.x.do(op), "")
}

func (d *dialog) wait(spec *aetherv1.WaitSpec, question string, output ...string) {
	d.t.Helper()
	d.work(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, Reason: question, Events: textEvents(output...), WaitSpec: spec})
}

func (d *dialog) ask(question string, output ...string) {
	d.t.Helper()
	d.wait(&aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT}, question, output...)
}

func (d *dialog) do(op aetherv1.TaskOperation_OpType, code wireerr.Code) {
	d.t.Helper()
	wantOp(d.t, d.s.Turns.Operate(context.Background(), boss, &aetherv1.TaskOperation{Op: op, TaskId: d.id}), code)
}

func replyOp(id string, question uint64, text string) *aetherv1.TaskOperation {
	return &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: id, Question: question, Events: eventsOfKind(aetherv1.StoredEvent_KIND_INPUT, text)}
}

func (d *dialog) reply(question uint64, text string, code wireerr.Code) {
	d.t.Helper()
	wantOp(d.t, d.s.Turns.Operate(context.Background(), boss, replyOp(d.id, question, text)), code)
}

func (d *dialog) row() store.Task {
	d.t.Helper()
	row, _, err := d.s.o.Store.Task(context.Background(), d.id)
	if err != nil {
		d.t.Fatal(err)
	}
	return row
}

// expire passes the call's deadline: a backoff, a grace window or that of a wait.
func (d *dialog) expire() {
	d.t.Helper()
	row, s := d.row(), d.s
	inAnHour := writer.New(d.t.Context(), writer.Options{
		Notices: s.Notices, Machine: &s.machine, Dispatcher: s.dispatcher, Events: s.events, Controls: s.controls, Stats: &s.stats,
		Store: s.o.Store, Permit: s.permitChange, RunEffects: s.runEffects, Now: func() time.Time { return time.Now().Add(time.Hour) },
	})
	defer inAnHour.Close()
	changed, err := inAnHour.Update(d.t.Context(), d.id, writer.Update{Input: writer.Always(machine.Deadline{Rev: row.Rev})})
	if err != nil || changed.Rev != row.Rev+1 {
		d.t.Fatal(changed, err)
	}
}

// question returns the id of the open question, which must have that text.
func (d *dialog) question(text string) uint64 {
	d.t.Helper()
	last, err := d.s.events.Last(context.Background(), d.id)
	if row := d.row(); err != nil || row.Phase() != store.PhaseAsking || row.Reason != text || string(last.Data) != text {
		d.t.Fatalf("the call is %s with %q, and its last event has %q, %v; want the question %q", row.State, row.Reason, last.Data, err, text)
	}
	return uint64(last.Seq)
}

// want checks the text of a reader for which a reset voids everything, and the folded history.
func (d *dialog) want(text string, history ...string) {
	d.t.Helper()
	page, _ := d.s.Operator.Events(context.Background(), d.id, 0)
	read := ""
	for _, e := range page.Events {
		if e.Kind == store.EventReset {
			read = ""
		} else if e.Kind == store.EventText {
			read += string(e.Data)
		}
	}
	r, err := d.s.Queries.Conversation(context.Background(), boss, &aetherv1.ConversationQuery{TaskId: d.id})
	if err != nil {
		d.t.Fatal(err)
	}
	var folded []string
	for _, e := range r.GetEntries()[0].GetEvents() {
		folded = append(folded, string(e.GetData()))
	}
	if read != text || !slices.Equal(folded, history) {
		d.t.Errorf("the text is %q and the history %q, want %q and %q", read, folded, text, history)
	}
}

func TestReplyReachesOnlyTheQuestionThatItNames(t *testing.T) {
	t.Parallel()
	d := newDialog(t, 1)
	first := d.question("team?")
	resent := replyOp(d.id, first, "approve")
	resent.OperationId = "once"
	wantOp(t, d.s.Turns.Operate(t.Context(), boss, resent), "")
	d.run("approve")
	late := replyOp(d.id, first, "late")
	late.Interject = true
	wantOp(t, d.s.Turns.Operate(t.Context(), boss, late), wireerr.InvalidArgument)
	d.ask("all?")
	d.reply(first, "yes", wireerr.StaleQuestion)
	d.reply(d.question("all?")+1, "yes", wireerr.StaleQuestion)
	wantOp(t, d.s.Turns.Operate(t.Context(), boss, resent), "")
	wantOp(t, d.s.Turns.Operate(t.Context(), boss, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: d.id, Question: first}), wireerr.InvalidArgument)
	d.reply(0, "no", "")
	d.run("no")
	d.want("plan", "plan", "team?", "approve", "all?", "no")
}

func TestCallThatEndedAtAQuestionAsksItAgain(t *testing.T) {
	t.Parallel()
	const cancel, fail, retry = aetherv1.TaskOperation_OP_TYPE_CANCEL, aetherv1.TaskOperation_OP_TYPE_FAIL, aetherv1.TaskOperation_OP_TYPE_RETRY
	for name, c := range map[string]struct {
		attempts int32
		restart  func(*dialog)
	}{
		"cancelled": {1, func(d *dialog) { d.do(cancel, ""); d.do(retry, "") }},
		"twice":     {1, func(d *dialog) { d.do(cancel, ""); d.do(retry, ""); d.do(fail, ""); d.do(retry, "") }},
		"by an operator": {1, func(d *dialog) {
			d.do(cancel, "")
			_, err := d.s.Operator.Command(context.Background(), d.id, machine.Command{Event: machine.Retry})
			wantError(d.t, "the retry", err, "")
		}},
		"failed with attempts left": {2, func(d *dialog) { d.do(fail, "") }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := atSecondQuestion(t, c.attempts)
			stopped := d.question("all?")
			c.restart(d)
			d.reply(stopped, "yes", wireerr.StaleQuestion)
			byTurn := replyOp(d.id, 0, "yes")
			byTurn.Turn = d.turn
			wantOp(t, d.s.Turns.Operate(t.Context(), boss, byTurn), wireerr.TurnEnded)
			d.reply(d.question("all?"), "no", "")
			d.run("no")
			d.want("plansent", "plan", "team?", "approve", "sent", "all?", "no")
		})
	}
}

func TestWaitThatEndsWithoutAReplyGivesNoOlderOne(t *testing.T) {
	t.Parallel()
	d := atSecondQuestion(t, 2)
	open := d.question("all?")
	d.do(aetherv1.TaskOperation_OP_TYPE_RESUME, "")
	d.do(aetherv1.TaskOperation_OP_TYPE_PAUSE, wireerr.InvalidArgument)
	d.reply(open, "no", "")
	d.run("no")

	d.wait(&aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT, TimeoutMs: 60_000}, "in time?")
	d.expire()
	if d.question("in time?"); d.row().DueAt.IsZero() {
		t.Error("the repeated question has no timeout")
	}
	d.reply(0, "yes", "")
	d.run("yes")

	d.wait(&aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT, ScheduledWakeUnixMs: time.Now().Add(time.Minute).UnixMilli()}, "woken?")
	d.expire()
	d.run("")
}

func TestRetryVoidsOnlyTheTurnThatRunsAgain(t *testing.T) {
	t.Parallel()
	d := atSecondQuestion(t, 3)
	d.reply(0, "go", "")
	d.run("go")
	d.work(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Events: textEvents("void")})
	d.want("plansent", "plan", "team?", "approve", "sent", "all?", "go")
	d.expire()
	d.run("go")
	wantError(t, "a write", write(d.s, &d.x.Caller, d.id, d.turn, 0, textEvents("lost")), "")
	d.expire() // its worker has not reconnected
	d.expire()
	d.run("go")
	d.work(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE, Events: textEvents("done")})
	d.want("plansentdone", "plan", "team?", "approve", "sent", "all?", "go", "done")
}

func TestCallWhoseOutputCannotBeRepeatedFails(t *testing.T) {
	t.Parallel()
	d := newDialog(t, 2)
	d.reply(0, "go", "")
	d.run("go")
	d.ask("more?", slices.Repeat([]string{strings.Repeat("x", 1<<20)}, 9)...)
	d.reply(0, "go", "")
	d.run("go")
	d.work(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Reason: "broken"})
	if row := d.row(); row.State != store.TaskFailed || !strings.HasPrefix(row.Reason, fmt.Sprint("broken; the call cannot be retried: ", wireerr.OutputTooLarge)) {
		t.Errorf("the call is %s: %s", row.State, row.Reason)
	}
	d.do(aetherv1.TaskOperation_OP_TYPE_RETRY, wireerr.OutputTooLarge)
}
