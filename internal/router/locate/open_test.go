package locate

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/inspect"
)

// The store has no retry while a worker has the job, so only the open delivery knows the failed attempts.
func TestOperatorLearnsTheFailedAttemptsOfAJobInFlight(t *testing.T) {
	t.Parallel()
	f, s := &Finder{now: time.Now}, Status{Found: inspect.Found{Topic: "tb::w::importer"}}
	f.addDetails(&s, &inspect.Open{Topic: s.Topic, Consumer: "ta::w::importer::1", Nacks: 2, Crashes: 1, LastError: "the disk is full"})
	for _, want := range []string{"nacks: 2, crashes: 1", "the worker ta::w::importer::1 has it", "the last error: the disk is full"} {
		if !strings.Contains(s.Reason, want) {
			t.Errorf("the reason %q lacks %q", s.Reason, want)
		}
	}
}
