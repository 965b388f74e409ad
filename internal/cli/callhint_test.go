//go:build integration

package cli

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyACallThatStaysQueuedGetsAHint(t *testing.T) {
	t.Parallel()
	for queued, want := range map[time.Duration]string{time.Second: "", 5 * time.Second: "offline\n", time.Minute: "offline\nlaunching\n"} {
		synctest.Test(t, func(t *testing.T) {
			var out strings.Builder
			begin := time.Now()
			started := hintWhileQueued(t.Context(), &out, func(context.Context) string {
				if time.Since(begin) < 10*time.Second {
					return "offline"
				}
				return "launching"
			})
			<-time.After(queued)
			started()
			<-time.After(time.Minute)
			started()
			if got := strings.ReplaceAll(out.String(), "gateway: the call is queued; ", ""); got != want {
				t.Errorf("after %s in the queue: %q", queued, out.String())
			}
		})
	}
}
