package taskevent

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

// ask ends the turn of "a" with a question, and begins the next turn with its reply.
func (c *cluster) ask(question, reply string) {
	c.t.Helper()
	c.move("a", store.TaskWaitingInput, question)
	c.input(reply)
	c.move("a", store.TaskRunning, "")
}

// restart checks the output and the open question that a new attempt of "a" keeps, and starts it.
func (c *cluster) restart(want ...string) {
	c.t.Helper()
	turns, err := c.here.Turns(c.t.Context(), "a")
	if err != nil {
		c.t.Fatal(err)
	}
	r := store.TaskWrite{Task: c.task("a"), Restart: &store.TaskRestart{Repeated: turns.Output}}
	r.Task.State, r.Task.Reason = store.TaskRunning, ""
	r.Task.Attempt++
	r.Task.Turn++
	var got []string
	for _, e := range turns.Output {
		got = append(got, string(e.Data))
	}
	if q := turns.Question; q != nil {
		r.Task.State, r.Task.Reason = store.TaskWaitingInput, string(q.Data)
		got = append(got, r.Task.Reason)
	}
	if _, done, err := storetest.Save(c.t.Context(), c.db, r); !done || err != nil || !slices.Equal(got, want) {
		c.t.Fatalf("the attempt keeps %q, want %q: %v, %v", got, want, done, err)
	}
}

func (c *cluster) wantFolded(maxBytes int, truncated bool, want ...string) {
	c.t.Helper()
	f, err := Fold(c.here.Source(c.t.Context(), "a"), new(c.task("a")), math.MaxInt64, maxBytes)
	if err != nil {
		c.t.Fatal(err)
	}
	var got []string
	for _, e := range f.Events {
		got = append(got, describe(e))
	}
	if !slices.Equal(got, want) || f.Truncated != truncated {
		c.t.Errorf("folded into %q, want %q; truncated: %v", got, want, f.Truncated)
	}
}

func TestNewAttemptsKeepTheFinishedTurns(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.write(0, "fir", "st")
		c.ask("which?", "this")
		c.write(0, "void")
		c.restart("first")
		c.write(0, "void")
		c.restart("first")
		c.write(0, "second")
		c.move("a", store.TaskWaitingInput, "sure?")
		c.move("a", store.TaskFailed, "expired")
		c.restart("first", "second", "sure?")
		c.wantFolded(1000, false, "first", "which?", "this", "second", "sure?")
		c.wantFolded(2*store.TaskEventOverhead+30, true, "which?", "this")
	})
}

func TestRetryReadsNoVoidOutput(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		void := slices.Repeat([]string{strings.Repeat("x", pageBytes/2)}, 10)
		wantRead := func(most int64) {
			t.Helper()
			if n := c.db.eventsRead.Swap(0); n > most {
				t.Errorf("%d events were read, want at most %d", n, most)
			}
		}
		c.write(0, void...)
		c.restart()
		wantRead(0)
		c.write(0, "kept")
		c.ask("which?", "this")
		c.write(0, void...)
		c.restart("kept")
		wantRead(8) // one page
	})
}

func TestOnlyAnInputAfterAQuestionIsAReply(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		wantReply := func(want string) {
			t.Helper()
			e, err := c.here.Reply(t.Context(), "a")
			got := ""
			if e != nil {
				got = string(e.Data)
			}
			if err != nil || got != want {
				t.Errorf("the reply is %q, want %q: %v", got, want, err)
			}
		}
		c.input("hurry")
		wantReply("")
		c.ask("which?", "this")
		wantReply("this")
		c.input("hurry")
		wantReply("this")
		c.move("a", store.TaskWaitingInput, "sure?")
		wantReply("")
	})
}
