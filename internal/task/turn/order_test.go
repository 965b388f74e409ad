package turn_test

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// journalWorker is [stage.replica] for an SDK with the ordered journal.
func (s *stage) journalWorker(implementation string) *tasktest.Session {
	return s.serving(s.a, implementation, &aetherv1.ServeCalls{Concurrency: 4, Resumable: true, Journal: true})
}

// orderedRun begins a call of Alice.
func (s *stage) orderedRun() *run {
	s.t.Helper()
	worker := s.journalWorker("bot")
	s.call(tasktest.Person("alice"), "bot", nil)
	return s.begin(worker)
}

// stepChange returns a change with a step that sets the key "k" of the state to its name.
func stepChange(name string) *aetherv1.JournalChange {
	return &aetherv1.JournalChange{
		Record: &aetherv1.JournalRecord{Entries: []*aetherv1.JournalEntry{{Kind: aetherv1.JournalEntry_KIND_RESULT, Id: "step:" + name}}},
		Steps:  []*aetherv1.CallStep{{Name: name}},
		State:  []*aetherv1.JournalChange_StateChange{{Key: "k", Value: []byte(name)}},
	}
}

func digestOf(seq uint64) []byte { return fmt.Appendf(nil, "%016d", seq) }

func (r *run) frameOf(seq uint64, change *aetherv1.JournalChange) *aetherv1.WriteJournal {
	encoded, _ := proto.Marshal(change)
	return &aetherv1.WriteJournal{TaskId: r.id, Turn: r.turn, Seq: seq, Digest: digestOf(seq), Change: encoded}
}

func (r *run) writeJournal(frame *aetherv1.WriteJournal, want wireerr.Code) {
	r.t.Helper()
	r.wantCode(r.x.Node.Tasks.Turns.WriteJournal(r.t.Context(), &r.x.Caller, frame), want)
}

func (r *run) openJournal(after uint64, digest []byte) *aetherv1.JournalPage {
	r.t.Helper()
	page, err := r.x.Node.Tasks.Turns.OpenJournal(r.t.Context(), &r.x.Caller, &aetherv1.OpenJournal{TaskId: r.id, Turn: r.turn, AfterSeq: after, Digest: digest})
	r.wantCode(err, "")
	return page
}

// wantStored checks that the call has as many records as steps, and the value of the key "k".
func (r *run) wantStored(records int, value string) {
	r.t.Helper()
	state, err := r.x.Node.Tasks.Turns.CallState(r.t.Context(), &r.x.Caller, &aetherv1.CallStateOperation{
		TaskId: r.id, Turn: r.turn, Op: aetherv1.CallStateOperation_OP_TYPE_GET, Key: "k",
	})
	r.wantCode(err, "")
	calls := []store.Task{r.wantState(r.id, store.TaskRunning)}
	r.wantCode(r.a.Tasks.Operator.CountSteps(r.t.Context(), calls), "")
	page, steps := r.openJournal(0, nil), int(calls[0].Replay.Steps)
	if len(page.GetRecords()) != records || steps != records || page.GetUnordered() || string(state.GetEntries()[0].GetValue()) != value {
		r.t.Fatalf("the call has %v, %d steps and %v; want %d records and %q", page, steps, state, records, value)
	}
}

func TestRecordsLeaveTheRowAloneAndCountOnce(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.orderedRun()
		r.writeJournal(r.frameOf(1, stepChange("a")), "")
		rev := s.wantState(r.id, store.TaskRunning).Rev
		r.writeJournal(r.frameOf(2, stepChange("b")), "")
		r.writeJournal(r.frameOf(1, stepChange("a")), "")
		r.wantStored(2, "b")
		if now := s.wantState(r.id, store.TaskRunning).Rev; now != rev {
			s.t.Errorf("the row went from revision %d to %d", rev, now)
		}
		if known, other := r.openJournal(1, digestOf(1)), r.openJournal(1, digestOf(7)); len(known.GetRecords()) != 1 || len(other.GetRecords()) != 2 {
			s.t.Errorf("a worker gets %v after the first record, and %v after another one", known, other)
		}
		r.step("outside the order", "x", true)
		if !r.openJournal(0, nil).GetUnordered() {
			s.t.Error("the call still has its order")
		}
	})
}

func TestBadJournalWriteStoresNothing(t *testing.T) {
	onStageWith(t, withFewSteps, func(s *stage) {
		r := s.orderedRun()
		r.writeJournal(r.frameOf(1, stepChange("a")), "")
		type change = aetherv1.JournalChange
		for code, edits := range map[wireerr.Code][]func(*change){
			wireerr.InvalidArgument: {
				func(c *change) { c.Record = nil },
				func(c *change) { c.Record.Entries[0].Kind = 99 },
				func(c *change) { c.Record.Entries[0].Id = "" },
				func(c *change) { c.Showing = "\x00" },
				func(c *change) { c.Steps[0].Name = "" },
				func(c *change) { c.Steps = append(c.Steps, c.GetSteps()[0]) },
				func(c *change) { c.State[0].Key = "" },
				func(c *change) { c.Record.Entries[0].Label = string(make([]byte, 5000)) },
				func(c *change) { c.Events[0].Kind = aetherv1.StoredEvent_KIND_INPUT },
				func(c *change) { c.Events = slices.Repeat(c.GetEvents(), 300) },
			},
			wireerr.PayloadTooLarge: {
				func(c *change) { c.Record.Entries = slices.Repeat(c.GetRecord().GetEntries(), 5000) },
				func(c *change) { c.Record.Entries[0].Result = &aetherv1.JournalResult{Data: make([]byte, 4<<20)} },
				func(c *change) { c.State[0].Value = make([]byte, 17<<20) },
			},
			wireerr.CallLimit: {func(c *change) {
				for i := range fewSteps {
					c.Steps = append(c.Steps, &aetherv1.CallStep{Name: fmt.Sprint("step ", i)})
				}
			}},
		} {
			for _, edit := range edits {
				c := writingChange("b")
				edit(c)
				r.writeJournal(r.frameOf(2, c), code)
			}
		}
		for _, edit := range []func(*aetherv1.WriteJournal){
			func(f *aetherv1.WriteJournal) { f.Seq = 0 },
			func(f *aetherv1.WriteJournal) { f.Seq = 1 },
			func(f *aetherv1.WriteJournal) { f.Digest = nil },
			func(f *aetherv1.WriteJournal) { f.End = r.questionFrame(2).GetEnd() },
			func(f *aetherv1.WriteJournal) { f.Change = bytes.Repeat([]byte{0xff}, 9) },
		} {
			frame := r.frameOf(2, stepChange("b"))
			edit(frame)
			r.writeJournal(frame, wireerr.InvalidArgument)
		}
		other := s.replica(s.a, "bot", true)
		s.wantCode(s.a.Tasks.Turns.WriteJournal(s.t.Context(), &other.Caller, r.frameOf(2, stepChange("b"))), wireerr.TurnEnded)
		_, err := s.a.Tasks.Turns.OpenJournal(s.t.Context(), tasktest.Person("alice"), &aetherv1.OpenJournal{TaskId: r.id, Turn: r.turn})
		s.wantCode(err, wireerr.TurnEnded)
		s.wantShown(r.id, "", 0)
		r.wantStored(1, "a")
	})
}

func TestOnlyItsLastPartCommitsAStagedWrite(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.orderedRun()
		r.writeJournal(r.frameOf(1, stepChange("a")), "")
		first, last := r.frameOf(2, stepChange("b")), r.frameOf(2, stepChange("b"))
		first.Change, first.More = first.GetChange()[:5], true
		last.Change, last.Part = last.GetChange()[5:], 1
		r.writeJournal(first, "")
		r.writeJournal(first, "")
		r.wantStored(1, "a")
		r.writeJournal(last, "")
		r.writeJournal(last, "")
		r.wantStored(2, "b")
	})
}

func TestJournalThatLacksConfirmedWritesEndsTheTurn(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.orderedRun()
		r.writeJournal(r.frameOf(1, stepChange("a")), "")
		for _, edit := range []func(*aetherv1.WriteJournal){
			func(f *aetherv1.WriteJournal) { f.Seq = 3 },
			func(f *aetherv1.WriteJournal) { f.Offset = 1 },
			func(f *aetherv1.WriteJournal) { f.Part = 1 },
		} {
			frame := r.frameOf(2, stepChange("b"))
			edit(frame)
			r.writeJournal(frame, wireerr.TurnEnded)
			r = s.begin(r.x)
			r.wantStored(1, "a")
		}
	})
}

func TestNextTurnGetsTheReplyToAWithdrawnQuestion(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.orderedRun()
		show := func(seq uint64, showing string) uint64 {
			change := stepChange(showing)
			change.Showing = showing
			r.writeJournal(r.frameOf(seq, change), "")
			r.wait("Go?", &aetherv1.WaitSpec{Key: showing, Ordered: true, Showing: showing, WakeAfterMs: 6000}, "")
			return s.read(r.id).question
		}
		wantReplies := func(closing, missed, missedShowing string) {
			s.t.Helper()
			page := r.openJournal(0, nil)
			if string(page.GetClosing().GetData()) != closing || string(page.GetMissedReply().GetData()) != missed || page.GetMissedShowing() != missedShowing {
				s.t.Fatalf("the page is %v; want the reply %q, and %q for %q", page, closing, missed, missedShowing)
			}
		}
		first := show(1, "first")
		time.Sleep(7 * time.Second)
		r = s.begin(r.x)
		s.operate(s.b, tasktest.Person("alice"), replyOp(r.id, first, "one"), "")
		wantReplies("one", "", "")

		s.operate(s.b, tasktest.Person("alice"), replyOp(r.id, show(2, "second"), "two"), "")
		r = s.begin(r.x)
		wantReplies("two", "one", "first")

		s.operate(s.b, tasktest.Person("alice"), replyOp(r.id, show(3, "third"), "three"), "")
		r = s.begin(r.x)
		wantReplies("three", "", "")
	})
}

func TestQuestionOfAWokenCallKeepsItsDeadline(t *testing.T) {
	onStage(t, func(s *stage) {
		r, change := s.orderedRun(), stepChange("a")
		change.Showing = "first"
		r.writeJournal(r.frameOf(1, change), "")
		spec := &aetherv1.WaitSpec{Key: "go", Ordered: true, Showing: "first", TimeoutMs: 10_000, WakeAfterMs: 6000}
		r.wait("Go?", spec, "")
		question := s.read(r.id).question
		time.Sleep(7 * time.Second)
		r = s.begin(r.x)
		r.wantJournal("a=") // a worker without the order must not take it for expired
		if closing := r.openJournal(0, nil).GetClosing(); closing != nil {
			s.t.Fatalf("the question has closed with %v", closing)
		}
		r.wait("Go?", spec, "")
		time.Sleep(4 * time.Second)
		r = s.begin(r.x)
		s.operate(s.b, tasktest.Person("alice"), replyOp(r.id, question, "late"), wireerr.InvalidArgument)
		if closing := r.openJournal(0, nil).GetClosing(); closing.GetKind() != aetherv1.StoredEvent_KIND_STATUS {
			s.t.Fatalf("the question has closed with %v", closing)
		}
	})
}

func TestSleepEndsOnTime(t *testing.T) {
	onStage(t, checkSleepsEndOnTime)
}

// A gateway that starts during an outage of the log is elected, but accepts no connections.
func TestSleepEndsOnTimeIfTheElectedGatewayAcceptsNoConnections(t *testing.T) {
	onStage(t, func(s *stage) {
		s.Configure = func(o *task.Options) { o.Accepting = func() bool { return false } }
		if starting := s.Start("0", 0); !starting.Maintenance.Elected() {
			s.t.Fatal("the gateway with the lowest id is not elected")
		}
		checkSleepsEndOnTime(s)
	})
}

// slowCommits is a store in which each group of writes takes 5 ms.
type slowCommits struct{ healthyStore }

func (s slowCommits) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	time.Sleep(5 * time.Millisecond)
	return s.healthyStore.SaveTasks(ctx, writes)
}

// The sweep reads 200 calls at a time.
func TestManySleepsEndTogether(t *testing.T) {
	onStage(t, func(s *stage) {
		calls := testtier.Size(220, 2000)
		worker := s.serving(s.b, "bot", &aetherv1.ServeCalls{Concurrency: 64, Resumable: true, Journal: true})
		wakeAt := time.Now().Add(5300 * time.Millisecond)
		for range calls {
			s.call(tasktest.Person("alice"), "bot", nil)
			r, sleep := s.begin(worker), tasktest.OrderedSleep("sleep")
			sleep.TimeoutMs = time.Until(wakeAt).Milliseconds()
			r.wait("", sleep, "")
		}
		s.Configure = func(o *task.Options) { o.Store = slowCommits{o.Store} }
		s.Start("0", 0) // the elected gateway
		wantAsleep := func(after time.Duration, want int) {
			time.Sleep(time.Until(wakeAt.Add(after)))
			asleep, err := s.Store.CountTasks(s.t.Context(), store.TaskFilter{States: []store.TaskState{store.TaskHibernated}}, calls)
			if err != nil || asleep != want {
				s.t.Fatalf("%d calls sleep %v after their time, want %d; error %v", asleep, after, want, err)
			}
		}
		wantAsleep(-time.Millisecond, calls)
		wantAsleep(time.Duration(calls)*time.Millisecond/2, 0)
		for range calls {
			r := s.begin(worker)
			if r.turn != 2 {
				s.t.Fatalf("call %s continues in turn %d", r.id, r.turn)
			}
			r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE}, "")
		}
		worker.WantNone(15 * time.Second)
	})
}

func checkSleepsEndOnTime(s *stage) {
	r := s.orderedRun()
	for _, length := range []time.Duration{200 * time.Millisecond, 1400 * time.Millisecond, 1550 * time.Millisecond, 7300 * time.Millisecond} {
		start, sleep := time.Now(), tasktest.OrderedSleep("sleep")
		sleep.TimeoutMs = length.Milliseconds()
		r.wait("", sleep, "")
		r = s.begin(r.x)
		if late := time.Since(start) - length; late < -time.Millisecond || late > 50*time.Millisecond {
			s.t.Errorf("a sleep of %v ended %v late", length, late)
		}
	}
}
