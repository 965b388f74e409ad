package turn_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func (s *stage) planned() *run {
	s.t.Helper()
	x := s.replica(s.a, "planner", true)
	s.call(tasktest.Person("alice"), "planner", nil)
	return s.begin(x)
}

// crash loses the worker, and returns the next turn, in a process on the other gateway.
func (r *run) crash() *run {
	r.t.Helper()
	r.x.End(false)
	other := r.a
	if r.x.Node == r.a {
		other = r.b
	}
	return r.begin(r.replica(other, "planner", true))
}

// retry fails the call, and returns the first turn of its next attempt.
func (r *run) retry() *run {
	r.t.Helper()
	r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL}, "")
	r.operate(r.b, tasktest.Person("alice"), &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RETRY, TaskId: r.id}, "")
	return r.begin(r.x)
}

func TestLostWorkerKeepsStepsAndVoidsTheUnfinishedOne(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.planned()
		r.write("", "Plan: ")
		r.step("one", "A", false)
		r.write("two", "half")
		r.write("", "+")
		next := r.crash()
		next.wantJournal("one=A skip:7")
		s.wantShown(r.id, "Plan: A+", 1)
		if got := s.wantState(r.id, store.TaskRunning); got.Attempt != 1 {
			t.Errorf("the loss cost an attempt: %d", got.Attempt)
		}
		s.wantCode(r.save(&aetherv1.CallStep{Name: "two"}), wireerr.TurnEnded)

		next.step("two", "B", false)
		next.crash().wantJournal("one=A two=B skip:7")
		s.wantShown(r.id, "Plan: A+B", 1)
	})
}

func TestCallFailsAfterFiveLossesWithoutANewStep(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.planned()
		for range 4 {
			r = r.crash()
		}
		r.step("progress", "", false)
		for range 4 {
			r = r.crash()
		}
		r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_REJECT}, "") // a deploy is no loss
		s.begin(r.x).x.End(false)
		time.Sleep(time.Minute)
		if got := s.wantState(r.id, store.TaskFailed); !strings.Contains(got.Reason, "5 workers") {
			t.Errorf("the reason is %q", got.Reason)
		}
	})
}

func TestFailedStepVoidsItsOutputWithinTheTurn(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.planned()
		r.step("one", "A", false)
		r.step("two", "oops", true)
		s.wantShown(r.id, "A", 1)
		r.write("three", "cancelled")
		r.write("", "C") // the turn's offset has not changed
		for _, step := range []string{"three", "three", "one"} {
			r.void(&aetherv1.VoidOutput{Step: step})
		}
		s.wantShown(r.id, "AC", 2)
		s.wantCode(r.save(&aetherv1.CallStep{Name: "two", Data: []byte("late")}), "")
		r.crash().wantJournal("one=A two!oops skip:1")

		page, err := s.a.Tasks.Queries.Conversation(context.Background(), tasktest.Person("alice"), &aetherv1.ConversationQuery{TaskId: r.id})
		s.wantCode(err, "")
		if events := page.GetEntries()[0].GetEvents(); len(events) != 1 || string(events[0].GetData()) != "AC" || events[0].GetStep() != "" {
			t.Errorf("the conversation has %v", events)
		}
	})
}

func TestNewAttemptRunsFailedStepsAgainAndKeepsTheOthers(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.planned()
		r.write("", "Plan: ")
		r.step("one", "A", false)
		r.step("two", "oops", true)
		r.write("", "sorry")
		r.step("three", "C", false)
		r = r.retry()
		r.wantJournal("one=A three=C skip:11")
		s.wantShown(r.id, "Plan: AsorryC", 2)

		r.step("two", "B", false)
		r.write("", "a text that the next attempt may not write")
		r.retry().wantJournal("one=A three=C two=B skip:11")
		s.wantShown(r.id, "Plan: AsorryCB", 3)
	})
}

func TestRelayedOutputContinuesAndCanBeWithdrawn(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.planned()
		r.write("", ">")
		for seq := range uint64(2) {
			s.wantCode(r.append(&aetherv1.StoredEvent{ChildId: "child", ChildSeq: 3 + seq, Data: []byte("x")}), "")
		}
		r = r.crash()
		r.wantJournal("skip:1 child:4")
		s.wantShown(r.id, ">xx", 0)
		r.void(&aetherv1.VoidOutput{ChildId: "child"})
		r.crash().wantJournal("skip:1")
		s.wantShown(r.id, ">", 1)
	})
}

func TestRelayedOutputKeepsItsPlaceBeforeAQuestion(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.planned()
		relay := func(seq, origin uint64, text string) {
			s.wantCode(r.append(&aetherv1.StoredEvent{ChildId: "child", ChildSeq: seq, OriginSeq: origin, Data: []byte(text)}), "")
		}
		r.write("", "<")
		relay(4, 0, "ab") // the child's events 3 and 4
		s.operate(s.a, tasktest.Person("alice"), replyOp(r.id, r.ask("sure?", nil), "yes"), "")
		r = s.begin(r.x)
		relay(8, 0, "c")
		relay(9, 0, "void")
		for _, reset := range []uint64{10, 20} {
			r.void(&aetherv1.VoidOutput{ChildId: "child"})
			relay(reset+1, 3, "a")
			relay(reset+2, 4, "b")
			relay(reset+3, 8, "c")
		}
		r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE}, "")
		s.wantShown(r.id, "<abc", 2)

		page, err := s.a.Tasks.Queries.Conversation(s.t.Context(), tasktest.Person("alice"), &aetherv1.ConversationQuery{TaskId: r.id})
		s.wantCode(err, "")
		got := ""
		for _, e := range page.GetEntries()[0].GetEvents() {
			got += string(e.GetData()) + "|"
		}
		if want := "<ab|sure?|yes|c|"; got != want {
			s.t.Errorf("the conversation has %q, want %q", got, want)
		}
	})
}

func TestPlainHandlerDoesNotKeepRepeatedOutputOfItsUnfinishedTurn(t *testing.T) {
	onStage(t, func(s *stage) {
		x := s.replica(s.a, "planner", false)
		id := s.call(tasktest.Person("alice"), "planner", nil)
		r := s.begin(x)
		s.wantCode(r.save(&aetherv1.CallStep{Name: "step"}), wireerr.InvalidArgument)
		r.write("", "first ")
		r.wait("more?", &aetherv1.WaitSpec{}, "")
		s.operate(s.a, tasktest.Person("alice"), replyOp(id, 0, "yes"), "")
		x.End(true)

		r = s.begin(s.replica(s.a, "planner", true))
		if r.assignment.GetResumable() || string(r.assignment.GetInput().GetData()) != "yes" {
			t.Fatalf("a call that began in a plain handler continues as %v", r.assignment)
		}
		r.write("", "second")
		s.wantCode(r.append(&aetherv1.StoredEvent{ChildId: "child", Data: []byte("x")}), "")
		r.void(&aetherv1.VoidOutput{ChildId: "child"})
		s.wantShown(id, "first second", 1)
		r.retry()
		s.wantShown(id, "first ", 2)
	})
}

func TestRepeatedOutputDoesNotCountAgainstTheLimit(t *testing.T) {
	onStage(t, func(s *stage) {
		r, megabyte := s.planned(), strings.Repeat("x", 1<<20)
		for i := range 6 {
			r.step(fmt.Sprint(i), megabyte, false)
		}
		r.step("fails", "oops", true)
		r = r.retry()
		if n := len(r.journal.GetSteps()); n != 6 || r.pages < 3 {
			t.Fatalf("the journal has %d steps in %d pages", n, r.pages)
		}
		for range 9 {
			r.write("", megabyte)
		}
		s.wantCode(r.append(&aetherv1.StoredEvent{Data: []byte(megabyte)}), wireerr.OutputTooLarge)
	})
}

func TestStepsAreBoundedAndPrivate(t *testing.T) {
	onStageWith(t, withFewSteps, func(s *stage) {
		r := s.planned()
		var wg sync.WaitGroup
		for i := range fewSteps {
			wg.Go(func() {
				if err := r.save(&aetherv1.CallStep{Name: fmt.Sprint(i)}); err != nil {
					t.Error(err)
				}
			})
		}
		wg.Wait()
		s.wantCode(r.save(&aetherv1.CallStep{Name: "one more"}), wireerr.CallLimit)
		s.wantCode(r.save(&aetherv1.CallStep{Name: "0"}), "")
		s.wantCode(r.save(&aetherv1.CallStep{}), wireerr.InvalidArgument)
		s.wantCode(r.save(&aetherv1.CallStep{Name: "json", MediaType: "application/json", Data: []byte("{")}), wireerr.InvalidArgument)
		s.wantCode(r.save(&aetherv1.CallStep{Name: "large", Data: make([]byte, 1<<20+1)}), wireerr.PayloadTooLarge)
		_, err := s.a.Tasks.Turns.ReadJournal(context.Background(), tasktest.Person("alice"), &aetherv1.ReadJournal{TaskId: r.id, Turn: r.turn})
		s.wantCode(err, wireerr.TurnEnded)
		_, err = s.a.Tasks.Turns.ReadJournal(context.Background(), &r.x.Caller, &aetherv1.ReadJournal{TaskId: r.id, Turn: r.turn, PageToken: "-1"})
		s.wantCode(err, wireerr.InvalidArgument)
	})
}

func TestOnlyItsTimeEndsASleep(t *testing.T) {
	onStage(t, func(s *stage) {
		r, began := s.planned(), time.Now()
		r.write("", "zz")
		r.wait("", &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, Key: "10m", TimeoutMs: 600_000}, "")
		s.operate(s.b, tasktest.Person("alice"), &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: r.id}, "")
		input := replyOp(r.id, 0, "wake up")
		s.operate(s.b, tasktest.Person("alice"), input, wireerr.InvalidArgument)
		input.Interject = true
		s.operate(s.b, tasktest.Person("alice"), input, "")
		_, err := s.b.Tasks.Operator.Command(context.Background(), r.id, machine.Command{Event: machine.Resume})
		s.wantCode(err, wireerr.InvalidArgument)
		r.x.WantNone(599 * time.Second)
		s.begin(r.x).wantJournal("10m>@ skip:2")
		if slept := time.Since(began); slept > 602*time.Second {
			t.Errorf("the call slept for %v", slept)
		}
		s.wantShown(r.id, "zz", 0)
	})
}

func TestPlainHandlerCannotTakeAResumableCall(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.planned()
		r.step("one", "A", false)
		r.x.End(false)
		plain := s.replica(s.b, "planner", false)
		plain.WantNone(2 * time.Minute)
		s.operate(s.b, &plain.Caller, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: r.id}, wireerr.InvalidArgument)
		s.begin(s.replica(s.b, "planner", true)).wantJournal("one=A")
	})
}
