package cli

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyACallThatStaysQueuedGetsAHint(t *testing.T) {
	t.Parallel()
	for queued, want := range map[time.Duration]int{time.Second: 0, time.Minute: 1} {
		synctest.Test(t, func(t *testing.T) {
			var out strings.Builder
			started := hintWhileQueued(&out)
			<-time.After(queued)
			started()
			<-time.After(time.Minute)
			started()
			if got := strings.Count(out.String(), "the call is queued"); got != want {
				t.Errorf("after %s in the queue: %q", queued, out.String())
			}
		})
	}
}
