package conformance

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
	"time"
)

// process is a driver, which has pipes for its input and output. The end of its test kills it.
type process struct {
	cmd    *exec.Cmd
	exited chan struct{}
	log    string // the file with its standard error
}

// command prepares a program that gets none of a developer's settings.
func command(t *testing.T, env []string, args ...string) *exec.Cmd {
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir = t.TempDir()
	cmd.Env = append([]string{"PATH=" + os.Getenv("PATH"), "HOME=" + cmd.Dir}, env...)
	return cmd
}

func start(t *testing.T, name string, cmd *exec.Cmd) *process {
	t.Helper()
	p := &process{cmd: cmd, exited: make(chan struct{}), log: filepath.Join(cmd.Dir, "log")}
	log, err := os.Create(p.log)
	must(t, err)
	defer log.Close()
	cmd.Stderr, cmd.SysProcAttr = log, &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	started := make(chan error, 1)
	go func() {
		// Pdeathsig fires when the starting thread ends, so keep the thread.
		runtime.LockOSThread()
		defer close(p.exited)
		err := cmd.Start()
		if started <- err; err == nil {
			_ = cmd.Wait() // ProcessState has the exit code
		}
	}()
	must(t, <-started)
	t.Cleanup(func() {
		p.kill()
		t.Logf("%s used %v of processor time", name, (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Round(time.Millisecond))
		log, _ := os.ReadFile(p.log)
		for _, sign := range []string{"panic: ", `"panic":`, "fatal error: ", "DATA RACE", "was never retrieved"} {
			if at := bytes.Index(log, []byte(sign)); at >= 0 {
				t.Errorf("%s logged a defect:\n%s", name, log[at:min(at+4<<10, len(log))])
			}
		}
		if t.Failed() && len(log) > 0 {
			t.Logf("end of the log of %s:\n%s", name, log[max(0, len(log)-3<<10):])
		}
	})
	return p
}

func (p *process) running() bool {
	select {
	case <-p.exited:
		return false
	default:
		return true
	}
}

// kill sends SIGKILL, and waits until the process has ended.
func (p *process) kill() {
	_ = p.cmd.Process.Kill() // it may have ended
	<-p.exited
}
