package turn_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// commitCounter counts the transactions in which a worker's requests can end.
type commitCounter struct {
	taskStore
	commits atomic.Int64
}

type taskStore = store.Tasks

func (c *commitCounter) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	c.commits.Add(1)
	return c.taskStore.SaveTasks(ctx, writes)
}

func (c *commitCounter) WriteJournals(ctx context.Context, writes []*store.JournalWrite) error {
	c.commits.Add(1)
	return c.taskStore.WriteJournals(ctx, writes)
}

func (c *commitCounter) AppendTaskEvents(ctx context.Context, batches [][]store.TaskEvent) ([]bool, error) {
	c.commits.Add(1)
	return c.taskStore.AppendTaskEvents(ctx, batches)
}

// writingChange is stepChange for a step that writes its name.
func writingChange(name string) *aetherv1.JournalChange {
	change := stepChange(name)
	change.Events = []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_TEXT, Step: name, Data: []byte(name)}}
	return change
}

// questionFrame returns a write that diverges, writes "?" and ends the turn with a question.
func (r *run) questionFrame(seq uint64) *aetherv1.WriteJournal {
	cut := &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_CUT, Label: "returns early"}
	frame := r.frameOf(seq, &aetherv1.JournalChange{Record: &aetherv1.JournalRecord{Entries: []*aetherv1.JournalEntry{cut}}})
	frame.End = &aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, TaskId: r.id, Turn: r.turn, OperationId: "end", Offset: r.offset,
		WaitSpec: &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT, Key: "go", Ordered: true, Showing: "first"},
		Events:   []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte("?")}},
	}
	return frame
}

func (r *run) wantDivergences(want int) {
	r.t.Helper()
	cuts, err := journal.Divergences(r.t.Context(), r.Store, r.id)
	if err != nil || len(cuts) != want {
		r.t.Fatalf("the divergences are %v, want %d: %v", cuts, want, err)
	}
}

func TestStepWithOutputAndStateIsOneCommitThatLeavesTheRow(t *testing.T) {
	onStage(t, func(s *stage) {
		counter := &commitCounter{}
		s.Configure = func(o *task.Options) { counter.taskStore, o.Store = o.Store, counter }
		s.a = s.Start("counted", 0)
		r := s.orderedRun()
		synctest.Wait()
		rev := s.wantState(r.id, store.TaskRunning).Rev
		writeTwice := func(frame *aetherv1.WriteJournal) {
			counter.commits.Store(0)
			r.writeJournal(frame, "")
			if n := counter.commits.Load(); n != 1 {
				s.t.Errorf("record %d took %d commits", frame.GetSeq(), n)
			}
			r.writeJournal(frame, "")
		}
		for _, name := range []string{"a", "b", "c"} {
			frame := r.frameOf(r.offset+1, writingChange(name))
			frame.Offset = r.offset
			writeTwice(frame)
			r.offset++
		}
		r.wantStored(3, "c")
		if now := s.wantState(r.id, store.TaskRunning).Rev; now != rev {
			s.t.Errorf("the row went from revision %d to %d", rev, now)
		}
		writeTwice(r.questionFrame(4))
		s.wantState(r.id, store.TaskWaitingInput)
		s.wantShown(r.id, "abc?", 0)
		r.wantDivergences(1)
	})
}

func TestRejectedEndStoresNothing(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.orderedRun()
		for _, edit := range []func(*aetherv1.WriteJournal){
			func(f *aetherv1.WriteJournal) { f.End.Op = aetherv1.TaskOperation_OP_TYPE_CANCEL },
			func(f *aetherv1.WriteJournal) { f.End.TaskId = "another" },
			func(f *aetherv1.WriteJournal) { f.End.Turn = 0 },
			func(f *aetherv1.WriteJournal) { f.End.OperationId = "" },
			func(f *aetherv1.WriteJournal) { f.End.WaitSpec = nil },
			func(f *aetherv1.WriteJournal) { f.More = true },
			func(f *aetherv1.WriteJournal) { f.Change = []byte{0xff} },
		} {
			frame := r.questionFrame(1)
			edit(frame)
			r.writeJournal(frame, wireerr.InvalidArgument)
		}
		s.wantCode(s.a.Tasks.Turns.WriteJournal(s.t.Context(), tasktest.Person("alice"), r.questionFrame(1)), wireerr.TurnEnded)
		s.wantState(r.id, store.TaskRunning)
		r.writeJournal(r.questionFrame(2), wireerr.TurnEnded) // the database lacks record 1
		s.wantShown(r.id, "", 0)
		r.wantDivergences(0)
	})
}

// leave ends the turn of a worker that stops serving.
func (r *run) leave() {
	r.t.Helper()
	r.wantCode(r.x.Node.Tasks.Turns.ServeCalls(&r.x.Caller, &aetherv1.ServeCalls{}), "")
	r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_REJECT}, "")
}

func TestCallKeepsTheFormInWhichItBegan(t *testing.T) {
	onStage(t, func(s *stage) {
		ordered := s.orderedRun()
		ordered.leave()
		released := s.replica(s.b, "bot", true)
		id := s.call(tasktest.Person("alice"), "bot", nil)
		old := s.begin(released)
		if old.id != id {
			s.t.Fatal("a worker without the journal has got a call with one")
		}
		time.Sleep(time.Minute)
		info, err := s.a.Tasks.Operator.Find(s.t.Context(), ordered.id)
		if !strings.Contains(info.GetQueueReason(), "reads its journal") {
			s.t.Fatalf("the call is %v: %v", info, err)
		}
		worker := s.journalWorker("bot")
		if seed := s.begin(worker).assignment.GetKeySeed(); seed != ordered.id {
			s.t.Errorf("the seed of a root is %q", seed)
		}
		old.leave()
		old = s.begin(worker)
		if old.assignment.GetKeySeed() != "" || !old.openJournal(0, nil).GetUnordered() {
			s.t.Errorf("a call of the old form continues with %v", old.assignment)
		}
	})
}

func TestSeedOfAChildCountsTheRepliesOfAPlainParent(t *testing.T) {
	onStage(t, func(s *stage) {
		plain, bank := s.replica(s.a, "bot", false), s.journalWorker("bank")
		id := s.call(tasktest.Person("alice"), "bot", nil)
		for _, replies := range []string{"0", "1", "2"} {
			r := s.begin(plain)
			r.child("bank")
			want := journal.DeriveSeed(id, "content", replies, "0", "", "bank", "", "", "request")
			if seed := s.begin(bank).assignment.GetKeySeed(); seed != want {
				s.t.Errorf("after %s replies the seed is %q, want %q", replies, seed, want)
			}
			r.wait("More?", &aetherv1.WaitSpec{}, "")
			s.operate(s.a, tasktest.Person("alice"), replyOp(id, 0, "yes"), "")
		}
	})
}
