package testgateway

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// scripted returns a deployment whose program is a shell script.
func scripted(t *testing.T, script string) Deployment {
	d := Deployment{Program: "/bin/sh", Dir: t.TempDir()}
	must(t, os.WriteFile(filepath.Join(d.Dir, "serve"), []byte(script), 0o600))
	return d
}

const listens = `echo "ready grpc=$2 http=$4"; exec /bin/sleep 600`

// recorder keeps the errors of a test.
type recorder struct {
	testing.TB
	errors string
}

func (r *recorder) Error(args ...any) { r.errors += fmt.Sprint(args...) }

func TestPanicOfAnEarlierProcessFailsTheTest(t *testing.T) {
	t.Parallel()
	r := &recorder{}
	t.Run("restarts", func(t *testing.T) {
		r.TB = t
		g := scripted(t, `echo "$LOG" >&2; `+listens).NewGateway(r, "serve")
		for _, log := range []string{"panic: first", "", "", "panic: fourth", ""} {
			g.Env = []string{"LOG=" + log}
			must(t, g.Start())
			must(t, g.Stop(syscall.SIGKILL))
		}
	})
	if !strings.Contains(r.errors, "panic: first") || !strings.Contains(r.errors, "panic: fourth") {
		t.Errorf("the test failed with %q; want both panics", r.errors)
	}
}

func TestUnexpectedStatesAreErrors(t *testing.T) {
	t.Parallel()
	fails := func(err error, want string) {
		t.Helper()
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v; want %q", err, want)
		}
	}
	g := scripted(t, listens).NewGateway(t, "serve")
	fails(g.Stop(syscall.SIGKILL), "has not been started")
	must(t, g.Start())
	fails(g.Launch(), "already runs")
	fails(g.Stop(syscall.SIGTERM), "signal: terminated")
	fails(g.Stop(syscall.SIGKILL), "has already ended")
	fails(scripted(t, "echo ready grpc=a http=b").NewGateway(t, "serve").Start(), "reports the addresses a and b")
}
