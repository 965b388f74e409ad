package client

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
)

func TestAWorkerTellsItsLauncherWhichProcessUsesTheTaskToken(t *testing.T) {
	t.Setenv("AETHER_TASK_TOKEN", "issued")
	for token, want := range map[string]string{"issued": fmt.Sprintf("1\n%d\n", os.Getpid()), "another": "1\n"} {
		file := filepath.Join(t.TempDir(), "pids")
		if err := os.WriteFile(file, []byte("1\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		t.Setenv("AETHER_PID_FILE", file)
		synctest.Test(t, func(t *testing.T) { // bubble is parallel, which excludes Setenv
			g := newGateway(t)
			defer g.stop()
			o := g.options()
			o.Token, o.TaskToken = "", token
			g.close(g.connect(o, g.welcomePatiently))
		})
		if got, err := os.ReadFile(file); err != nil || string(got) != want {
			t.Errorf("with the token %q, the file has %q, want %q: %v", token, got, want, err)
		}
	}
}
