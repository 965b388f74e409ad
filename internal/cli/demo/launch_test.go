package demo

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// The notice of a task's end may overtake its reports.
func TestEveryPageIsShownBeforeTheEndOfItsTask(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		reports := make(chan client.Progress, 3)
		reports <- client.Progress{TaskID: "task", Kind: client.TaskProgress, State: "completed"}
		reports <- client.Progress{TaskID: "task", Completion: 0.5, Summary: "first page"}
		reports <- client.Progress{TaskID: "task", Completion: 1, Summary: "last page"}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		var out strings.Builder
		s := &stage{o: Options{Out: &out}, user: &actor{name: "alice", reports: reports}}
		err := s.followTask(ctx)
		before, _, ended := strings.Cut(out.String(), "the task has completed")
		if err != nil || !ended || !strings.Contains(before, "first page") || !strings.Contains(before, "last page") {
			t.Errorf("the error is %v, and the output:\n%s", err, &out)
		}
	})
}
