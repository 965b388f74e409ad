//go:build integration

package packages

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// systemctl stands in for that command, with the units that the guide has installed.
func (r *reader) systemctl(t *testing.T, args []string) {
	for _, name := range slices.DeleteFunc(args[1:], func(arg string) bool { return arg == "--now" }) {
		switch args[0] {
		case "enable":
			r.units[name] = &unit{text: r.here(read(t, r.here("/etc/systemd/system/"+name+".service"))), env: r.ports}
			r.units[name].start(t)
			if name == "app-desks" { // the guide's lookup follows at once, and a pool without a launcher keeps no request
				r.units[name].awaitLaunchers(t)
			}
		case "start":
			r.units[name].start(t)
		case "stop":
			r.units[name].stop(t)
		default:
			t.Fatalf("the test does not know systemctl %s", args[0])
		}
	}
}

// unit runs the command of a systemd unit, with the unit's directory, variables and credential.
type unit struct {
	*testservices.Child
	text string
	env  []string
}

func (u *unit) values(key string) (values []string) {
	for _, match := range regexp.MustCompile("(?m)^"+key+"=(.*)$").FindAllStringSubmatch(u.text, -1) {
		values = append(values, match[1])
	}
	return values
}

func (u *unit) start(t *testing.T) {
	env, credentials := slices.Clone(u.env), t.TempDir()
	for _, credential := range u.values("LoadCredential") {
		name, file, _ := strings.Cut(credential, ":")
		must(t, os.WriteFile(filepath.Join(credentials, name), []byte(read(t, file)), 0o400))
	}
	for _, variable := range u.values("Environment") {
		env = append(env, strings.ReplaceAll(variable, "%d", credentials))
	}
	for _, file := range u.values("EnvironmentFile") {
		if !strings.HasPrefix(file, "-") { // the guide writes no optional file
			env = append(env, strings.Fields(read(t, file))...)
		}
	}
	args := strings.Fields(u.values("ExecStart")[0])
	dir := append(u.values("WorkingDirectory"), t.TempDir())[0]
	u.Child = testservices.Background(t, testservices.Command(dir, env, strings.TrimPrefix(args[0], "/usr/bin/"), args[1:]...))
}

// awaitLaunchers waits until the gateway has accepted the unit's launchers of both workspaces.
func (u *unit) awaitLaunchers(t *testing.T) {
	must(t, u.Await("both launchers", func() bool { return len(launcherIsReady.FindAllString(u.Stdout(), -1)) == 2 }))
}

// stop sends SIGTERM to the unit's main process, and waits for its end.
func (u *unit) stop(t *testing.T) {
	u.Signal(syscall.SIGTERM)
	must(t, u.Await("the end", u.Ended))
}

// testDrain stops the workers during an import as systemd does, which kills what remains when make has exited.
func testDrain(t *testing.T, workers *unit, backend, addr string) {
	const launchersStopTimeout = 35 * time.Second
	timeout, err := time.ParseDuration(workers.values("TimeoutStopSec")[0] + "s")
	if err != nil || timeout <= launchersStopTimeout || !slices.Equal(workers.values("KillMode"), []string{"mixed"}) {
		t.Errorf("systemd would cut a drain short (%v):\n%s", err, workers.text)
	}
	ctx, carol, id := startAnImport(t, backend, addr, 12)
	task, err := carol.await(ctx, id, client.TaskRunning)
	for task != nil && task.Status == client.TaskCompleted { // a stalled test can miss the three seconds of the run
		id, err = carol.order(ctx, "after "+id, 12)
		must(t, err)
		task, err = carol.await(ctx, id, client.TaskRunning)
	}
	must(t, err)
	workers.stop(t)
	task, err = carol.Task(ctx, id)
	must(t, err)
	if task.Status != client.TaskCompleted {
		t.Errorf("make has exited while the task is %s", task.Status)
	}
}

func testDeathOfALauncher(t *testing.T, workers *unit) {
	workers.start(t)
	workers.awaitLaunchers(t)
	group := strconv.Itoa(workers.PID())
	launchers, _ := run(t, root, nil, "pgrep", "-x", "-g", group, "gateway")
	pid, err := strconv.Atoi(strings.Fields(launchers)[0])
	must(t, err)
	must(t, syscall.Kill(pid, syscall.SIGKILL))

	must(t, workers.Await("the end", workers.Ended))
	if workers.Wait() == nil {
		t.Error("make has succeeded, so a supervisor may not restart it")
	}
	if left, _ := command(t.Context(), root, nil, "pgrep", "-l", "-g", group).Output(); len(left) > 0 {
		t.Errorf("these processes still run:\n%s", left)
	}
}
