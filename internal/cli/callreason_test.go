//go:build integration

package cli

import (
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

func TestARunningCallShowsThatItsWorkerHasDisconnected(t *testing.T) {
	t.Parallel()
	const lost = "its worker disconnected at 1970-01-01T00:00:07Z"
	for _, c := range []struct {
		status       string
		disconnected int64
		stored, want string
	}{
		{"running", 0, "", ""},
		{"running", 7, "", lost},
		{"running", 7, "retried", "retried; " + lost},
		{"failed", 7, "broken", "broken"},
	} {
		call := callReason(&adminv1.Call{Status: c.status, DisconnectedAtMs: c.disconnected * 1000, Reason: c.stored})
		task := reasonOf(&adminv1.Task{Status: c.status, DisconnectedAt: c.disconnected, Error: c.stored})
		if call != c.want || task != c.want {
			t.Errorf("%+v: the call has the reason %q, and its task %q", c, call, task)
		}
	}
}
