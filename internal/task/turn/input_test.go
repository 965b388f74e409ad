package turn_test

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

func TestEndWithUnreadBodiesIsLogged(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		const name = "payment #1"
		var log strings.Builder
		c, logger := tasktest.NewCluster(t), slog.New(slog.NewTextHandler(&log, nil))
		c.Configure = func(o *task.Options) { o.Logger = logger }
		s := &stage{c, t, c.Start("a", 0), c.Start("b", 0)}
		worker := s.strictWorker(s.a)
		for reads, warnings := range []int{1, 1, 0} {
			r := s.strictRun(worker)
			opened := &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_BEGIN, Id: "callback:" + name + "#0"}
			r.writeJournal(r.frameOf(2, &aetherv1.JournalChange{Record: &aetherv1.JournalRecord{Entries: []*aetherv1.JournalEntry{opened}}}), "")
			for _, body := range []string{"open", "paid"} {
				s.wantCode(s.b.Tasks.Waits.PostCallback(t.Context(), input.Callback{CallID: r.id, List: input.ListOf(name)}, "", []byte(body)), "")
			}
			for after := range uint32(reads) {
				_, err := s.a.Tasks.Turns.ReadInput(t.Context(), &r.x.Caller, &aetherv1.ReadInput{TaskId: r.id, Turn: r.turn, Callback: name, After: after})
				s.wantCode(err, "")
			}
			if reads == 0 {
				r.byCaller(aetherv1.TaskOperation_OP_TYPE_CANCEL)
			} else {
				r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE}, "")
			}
			time.Sleep(time.Second)
			synctest.Wait()
			got, want := log.String(), fmt.Sprintf("task=%s callback=%q unread=%d", r.id, name, 2-reads)
			if strings.Count(got, r.id+" callback=") != warnings || strings.Count(got, want) != warnings {
				t.Errorf("after %d reads, want %d warnings with %s, got %q", reads, warnings, want, got)
			}
		}
	})
}
