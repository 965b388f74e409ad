package turn_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func (s *stage) strictWorker(n *tasktest.Node) *tasktest.Session {
	return s.serving(n, "bot", &aetherv1.ServeCalls{Concurrency: 4, Resumable: true, Journal: true, Messages: true, HandlerId: uuid.NewString()})
}

// strictRun begins a call of version 3, whose journal shows the question "q".
func (s *stage) strictRun(worker *tasktest.Session) *run {
	s.t.Helper()
	s.call(tasktest.Person("alice"), "bot", nil)
	r := s.begin(worker)
	entry := &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_RESULT, Id: "version:3#0", Result: &aetherv1.JournalResult{}}
	r.writeJournal(r.frameOf(1, &aetherv1.JournalChange{Record: &aetherv1.JournalRecord{Entries: []*aetherv1.JournalEntry{entry}}, Showing: "q"}), "")
	return r
}

func (r *run) hold() {
	r.t.Helper()
	spec := tasktest.OrderedSleep("held")
	spec.Hold = &aetherv1.HoldReport{Description: "a secret", Traceback: "line 1", Version: 2, Missing: []string{"step:charge#0"}}
	r.wait("a secret", spec, "")
}

func (s *stage) wantHeld(count int) {
	s.t.Helper()
	page, err := s.a.Tasks.Queries.Page(s.t.Context(), store.TaskFilter{Calls: true, Held: true}, "", 0, 100)
	if err != nil || len(page.Rows) != count {
		s.t.Fatalf("%d calls are held (%v), want %d", len(page.Rows), err, count)
	}
}

func TestHeldCallGoesToEachHandlerOnce(t *testing.T) {
	onStage(t, func(s *stage) {
		first := s.strictRun(s.strictWorker(s.a))
		second := s.strictWorker(s.a)
		start := time.Now()
		first.hold()
		notice := s.read(first.id).last
		if shown := taskevent.Wire(&notice); !shown.GetHeld() || string(shown.GetData()) != machine.HeldReason {
			s.t.Errorf("the caller reads %v", shown)
		}
		s.begin(second).hold()
		if time.Since(start) >= time.Second {
			s.t.Errorf("the other handler got the call after %v", time.Since(start))
		}
		first.x.WantNone(3 * time.Second)
		second.WantNone(time.Second)

		start = time.Now()
		fitting := s.begin(s.strictWorker(s.b))
		s.wantHeld(1)
		if last := s.read(first.id).last; last.Seq != notice.Seq || time.Since(start) > 2*time.Second {
			s.t.Errorf("a new handler got the call after %v and %d further events", time.Since(start), last.Seq-notice.Seq)
		}
		fitting.writeJournal(fitting.frameOf(2, stepChange("ship")), "")
		s.wantHeld(0)
		if last := s.read(first.id).last; last.Name != "running" || last.Attempt != 1 {
			s.t.Errorf("the caller then reads %q in attempt %d", last.Name, last.Attempt)
		}
	})
}

func TestHoldEndsWithAnyProgress(t *testing.T) {
	for name, progress := range map[string]func(*run){
		"output": func(r *run) { r.write("", "text") },
		"sleep":  func(r *run) { r.wait("", tasktest.OrderedSleep("sleep"), "") },
		"end":    func(r *run) { r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE}, "") },
		"Stop": func(r *run) {
			r.hold()
			r.operate(r.b, tasktest.Person("alice"), &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: r.id}, "")
		},
	} {
		t.Run(name, func(t *testing.T) {
			onStage(t, func(s *stage) {
				r := s.strictRun(s.strictWorker(s.a))
				r.hold()
				progress(s.begin(r.x))
				s.wantHeld(0)
				if taskevent.Wire(new(s.read(r.id).last)).GetHeld() {
					s.t.Error("the caller still sees the hold")
				}
			})
		})
	}
}

// confirm is the empty append with which every SDK asks whether it still has a turn that has lasted a second.
func (r *run) confirm() *wireerr.Error {
	_, err := r.x.Node.Tasks.Turns.Append(r.t.Context(), &r.x.Caller, &aetherv1.AppendTaskEvents{TaskId: r.id, Turn: r.turn})
	return err
}

func TestSlowHandlersDoNotEndAHold(t *testing.T) {
	onStage(t, func(s *stage) {
		first := s.strictRun(s.strictWorker(s.a))
		first.hold()
		notice, second := s.read(first.id).last, s.strictWorker(s.a)
		tries := 0
		for end := time.Now().Add(10 * time.Minute); time.Now().Before(end); time.Sleep(time.Second) {
			call, _, err := s.Store.Task(s.t.Context(), first.id)
			if err != nil || call.State != store.TaskAssigned {
				continue
			}
			r := s.begin(map[string]*tasktest.Session{first.x.Identity: first.x, second.Identity: second}[call.AssignedTo])
			r.openJournal(0, nil)
			time.Sleep(1100 * time.Millisecond)
			s.wantCode(r.confirm(), "")
			r.hold()
			tries++
		}
		// The new handler tries at once, and then one follows each backoff of 10 to 160 s.
		if added := s.read(first.id).last.Seq - notice.Seq; tries != 6 || added != 0 {
			s.t.Errorf("ten minutes had %d tries and %d events, want 6 and none", tries, added)
		}
	})
}

func TestContinueTakesTheCallFromAHandlerThatTriesIt(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.strictRun(s.strictWorker(s.a))
		r.hold()
		trying := s.begin(r.x)
		trying.openJournal(0, nil)
		s.wantCode(trying.confirm(), "")
		s.wantCode(s.b.Tasks.Operator.Continue(s.t.Context(), r.id, []string{"step:charge#0"}, 2), "")
		next := s.begin(r.x)
		s.wantCode(trying.confirm(), wireerr.TurnEnded)
		trying.writeJournal(trying.frameOf(2, stepChange("ship")), wireerr.TurnEnded)
		if records := next.openJournal(1, digestOf(1)).GetRecords(); len(records) != 1 || s.wantState(r.id, store.TaskRunning).Attempt != 1 {
			s.t.Errorf("the next turn reads %v, or has cost an attempt", records)
		}
	})
}

func TestSameHandlerGetsAHeldCallAfterABackoff(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.strictRun(s.strictWorker(s.a))
		for _, seconds := range []time.Duration{5, 10, 20, 40, 80, 160, 320, 600, 600} {
			r.hold()
			if left := time.Until(s.wantState(r.id, store.TaskHibernated).DueAt).Round(time.Second); left != seconds*time.Second {
				s.t.Fatalf("the backoff is %v, want %d s", left, seconds)
			}
			if seconds > 20 {
				_, _ = s.a.Tasks.Writer.Change(s.t.Context(), r.id, machine.Offer{Holds: *s.wantState(r.id, store.TaskHibernated).Holds})
			} else {
				r.x.WantNone((seconds - 1) * time.Second)
			}
			r = s.begin(r.x)
		}
	})
}

func TestHeldCallsLeaveSlotsForOtherCalls(t *testing.T) {
	onStage(t, func(s *stage) {
		const held = 12
		old := s.strictWorker(s.a)
		for range held {
			s.strictRun(old).hold()
		}
		old.End(true)
		next := s.strictWorker(s.b)
		runs := []*run{s.begin(next), s.begin(next)}
		next.WantNone(7 * time.Second) // some backoffs end meanwhile
		if id := s.call(tasktest.Person("bob"), "bot", nil); s.begin(next).id != id {
			s.t.Fatal("a held call has taken the slot of a new one")
		}
		start := time.Now()
		for i := range held {
			runs[i].do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE}, "")
			if len(runs) < held {
				runs = append(runs, s.begin(next))
			}
		}
		s.wantHeld(0)
		if time.Since(start) >= time.Second {
			s.t.Errorf("the calls took %v to end", time.Since(start))
		}
	})
}

func TestHeldCallWaitsForABusyHandlerThatHasNotTriedIt(t *testing.T) {
	onStage(t, func(s *stage) {
		busy := s.strictWorker(s.b)
		var other *run
		for range 4 {
			other = s.strictRun(busy)
		}
		r := s.strictRun(s.strictWorker(s.a))
		r.hold()
		r.x.WantNone(20 * time.Second)
		s.strictRun(r.x) // a new call passes it
		other.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE}, "")
		if s.begin(busy).id != r.id {
			s.t.Error("the free slot went to another call")
		}
	})
}

func TestHeldCallTakesTheReplyToItsQuestion(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.strictRun(s.strictWorker(s.a))
		r.wait("Pay?", &aetherv1.WaitSpec{Key: "pay", Ordered: true, Showing: "q", WakeAfterMs: 1}, "")
		question := s.read(r.id).question
		s.begin(r.x).hold()
		s.operate(s.b, tasktest.Person("alice"), replyOp(r.id, question, "yes"), "")
		s.operate(s.b, tasktest.Person("alice"), replyOp(r.id, question, "no"), wireerr.InvalidArgument)
		s.wantState(r.id, store.TaskHibernated)
		s.begin(r.x).hold()
		if page := s.begin(s.strictWorker(s.b)).openJournal(0, nil); string(page.GetClosing().GetData()) != "yes" || page.GetUnordered() {
			s.t.Errorf("the fitting handler reads %v", page)
		}
	})
}

func TestContinueForgivesOnlyWhatTheOperatorHasSeen(t *testing.T) {
	onStage(t, func(s *stage) {
		r, seen := s.strictRun(s.strictWorker(s.a)), []string{"step:charge#0"}
		wantVersion := func(want uint32) {
			if got, err := journal.Versions(s.t.Context(), s.Store, []string{r.id}); err != nil || got[r.id] != want {
				s.t.Errorf("the version is %v (%v), want %d", got, err, want)
			}
		}
		s.wantCode(s.b.Tasks.Operator.Continue(s.t.Context(), r.id, seen, 2), wireerr.InvalidArgument)
		r.hold()
		s.wantCode(s.b.Tasks.Operator.Continue(s.t.Context(), r.id, []string{"step:ship#0"}, 2), wireerr.InvalidArgument)
		wantVersion(3)
		s.wantCode(s.b.Tasks.Operator.Continue(s.t.Context(), r.id, seen, 2), "")
		wantVersion(2)
		records := s.begin(r.x).openJournal(1, digestOf(1)).GetRecords()
		if len(records) != 1 || records[0].GetEntries()[1].GetLabel() != seen[0] {
			s.t.Errorf("the handler reads %v", records)
		}
	})
}

func TestBadHoldIsRejected(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.strictRun(s.strictWorker(s.a))
		for _, edit := range []func(*aetherv1.WaitSpec){
			func(w *aetherv1.WaitSpec) { w.Key = "sleep" },
			func(w *aetherv1.WaitSpec) { w.Hold.Version = 0 },
			func(w *aetherv1.WaitSpec) { w.Hold.Missing = []string{string(make([]byte, 513))} },
		} {
			spec := tasktest.OrderedSleep("held")
			spec.Hold = &aetherv1.HoldReport{Version: 1}
			edit(spec)
			r.wait("", spec, wireerr.InvalidArgument)
		}
	})
}

func TestCallWithOverAThousandStepsWakesForAMessage(t *testing.T) {
	onStage(t, func(s *stage) {
		r, many, forMessages := s.strictRun(s.strictWorker(s.a)), stepChange("a"), tasktest.OrderedSleep("callback")
		for range 1000 {
			many.Steps = append(many.Steps, &aetherv1.CallStep{Name: uuid.NewString()})
		}
		forMessages.Callbacks = map[string]uint32{"": 0}
		r.writeJournal(r.frameOf(2, many), "")
		r.wait("", forMessages, "")
		synctest.Wait()
		s.wantState(r.id, store.TaskHibernated)
		sent := time.Now()
		s.wantCode(s.b.Tasks.Waits.SendToCall(s.t.Context(), tasktest.Person("alice"), &aetherv1.SendToCall{TaskId: r.id, Message: replyOp("", 0, "hello").GetEvents()[0]}), "")
		if got := s.begin(r.x).assignment; got.GetMaxSteps() != 10_000 || !got.GetWakesForMessages() || time.Since(sent) > time.Second {
			s.t.Errorf("after %v, the worker got %v", time.Since(sent), got)
		}
	})
}

func TestOnlyADeadlineLimitsTheWaitForARetry(t *testing.T) {
	onStage(t, func(s *stage) {
		worker, janitor := s.strictWorker(s.a), s.replica(s.b, "janitor", true)
		_, err := s.a.Tasks.Creation.CreateFor(s.t.Context(), tasktest.Person("alice"), &aetherv1.CreateTaskRequest{
			AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "bot", Call: &aetherv1.CallRequest{DeadlineMs: 30_000},
		})
		s.wantCode(err, "")
		r, spec := s.begin(worker), tasktest.OrderedSleep("held")
		r.cleanup()
		spec.Hold = &aetherv1.HoldReport{Version: 1, UntilRetry: true}
		r.wait("", spec, "")
		s.strictWorker(s.b).WantNone(29 * time.Second)
		s.wantState(r.id, store.TaskHibernated)
		if got := s.begin(janitor).assignment.GetParentStatus(); got != aetherv1.TaskStatus_TASK_STATUS_FAILED {
			s.t.Errorf("the clean-up reads %v", got)
		}
	})
}
