package scripts

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// The script runs in an empty checkout. There sleep returns at once, and each Go command waits for
// the end of its input and then fails.
func TestSilentStageIsReported(t *testing.T) {
	t.Parallel()
	const setUp = `mkdir scripts internal && cp "$0" scripts && cd scripts &&
		for name in deps.sh npm.sh sleep; do echo '#!/bin/sh' >$name; done &&
		printf '#!/bin/sh\ncat; exit 1\n' >go.sh && chmod +x * &&
		PATH=$PWD:$PATH exec ./test.sh short 2>&1`
	script, err := filepath.Abs("test.sh")
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-c", setUp, script)
	cmd.Dir, cmd.Env = t.TempDir(), []string{"PATH=" + os.Getenv("PATH")}
	input, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	guard := time.AfterFunc(testtier.HangGuard, func() { _ = input.Close() })
	defer guard.Stop()

	reported := false
	for lines := bufio.NewScanner(output); !reported && lines.Scan(); {
		reported = strings.HasSuffix(lines.Text(), "running: packages")
	}
	if !reported {
		t.Error("the script did not name its running stage")
	}
	_ = input.Close()
	rest, _ := io.ReadAll(output) // it ends only when the reporter has ended too
	if err := cmd.Wait(); err == nil || !strings.Contains(string(rest), "packages: FAILED") {
		t.Errorf("%v; want the stage's failure:\n%s", err, rest)
	}
}
