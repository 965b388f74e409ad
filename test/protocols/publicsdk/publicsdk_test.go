//go:build release

package publicsdk

import (
	"fmt"
	"os"
	"os/exec"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func TestPublicSDK(t *testing.T) {
	python, gateway := testservices.Python(t, "../../../.cache", "requirements.txt"), testservices.Gateway(t)
	for _, scenario := range []string{
		"rejected_fields", "separate_keys", "shared_keys", "snapshot", "service_sends",
		"launch_and_answer", "launch_and_idle", "launch_and_leave", "hibernation", "hibernation_of_a_launch",
	} {
		t.Run(scenario, func(t *testing.T) {
			t.Parallel()
			addr := fmt.Sprint("127.0.0.1:", testservices.FreePort(t))
			if out, err := exec.CommandContext(t.Context(), python, "scenarios.py", scenario, gateway, t.TempDir(), addr).CombinedOutput(); err != nil {
				t.Errorf("%v\n%s", err, out)
			}
		})
	}
}
