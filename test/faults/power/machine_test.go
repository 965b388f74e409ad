//go:build release && linux

package power

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// machine is a disk, and the servers that lose their power with it.
type machine struct {
	t       *testing.T
	logs    string // a directory that outlives the servers
	started int
	image   string
	disk    string // the image's mount point
	device  string // the loop device's directory in /sys
	servers []*testservices.Child
}

func newMachine(t *testing.T) *machine {
	testservices.Need(t, "mkfs.ext4", "findmnt")
	dir := t.TempDir()
	run(t, "chmod", "a+rx", filepath.Dir(dir), dir) // for the user postgres
	m := &machine{t: t, logs: dir, image: filepath.Join(dir, "image"), disk: filepath.Join(dir, "disk")}
	must(t, os.Mkdir(m.disk, 0o755))
	// The file is sparse. The broker needs 2 GB of free space.
	run(t, "mkfs.ext4", "-q", "-E", "lazy_itable_init=0", m.image, "4G")
	m.mount()
	t.Cleanup(func() {
		m.kill()
		m.unmount()
	})
	return m
}

func (m *machine) mount() {
	run(m.t, "mount", "-o", "loop", m.image, m.disk)
	m.device = "/sys/block/" + filepath.Base(run(m.t, "findmnt", "--noheadings", "--output", "SOURCE", m.disk))
}

// unmount returns when the kernel has released the loop device, which it does after the last server has ended.
func (m *machine) unmount() {
	run(m.t, "umount", "--lazy", m.disk)
	patience.Await(m.t, "the release of the loop device", func() bool {
		file, err := os.ReadFile(m.device + "/loop/backing_file")
		return err != nil || strings.TrimSpace(string(file)) != m.image
	})
}

// start runs a server in its own process namespace, so that all its processes end with it, as in a container.
func (m *machine) start(server *exec.Cmd) *testservices.Child {
	cmd := exec.Command("unshare", append([]string{"--pid", "--ipc", "--kill-child", "--mount-proc"}, server.Args...)...)
	cmd.Dir, cmd.Env = server.Dir, server.Env
	m.started++
	child, err := testservices.StartChild(cmd, fmt.Sprintf("%s/%d.log", m.logs, m.started))
	must(m.t, err)
	m.servers = append(m.servers, child)
	return child
}

// await waits for a condition, and fails early if a server ends.
func (m *machine) await(what string, holds func() bool) {
	m.t.Helper()
	patience.Await(m.t, what, func() bool {
		for _, server := range m.servers {
			if server.Ended() {
				m.t.Fatalf("a server ended before %s:\n%s", what, server.Tail())
			}
		}
		return holds()
	})
}

func (m *machine) kill() {
	for _, server := range m.servers {
		server.Signal(syscall.SIGKILL)
	}
	for _, server := range m.servers {
		server.Finish(m.t)
	}
	m.servers = nil
}

// cut ends the servers, and discards all writes that have not reached the disk. As a control, it checks
// that a file without a sync is lost.
func (m *machine) cut() {
	t := m.t
	m.kill()
	const text = "not synced"
	control, copied := filepath.Join(m.disk, "control"), m.image+".copy"
	// The kernel can write at any time, and a copy that overlaps a write is no state that the disk ever had.
	patience.Await(t, "a copy of the idle disk", func() bool {
		must(t, os.RemoveAll(control))
		must(t, os.WriteFile(control, []byte(text), 0o600))
		before := readFile(t, m.device+"/stat")
		run(t, "cp", "--sparse=always", m.image, copied)
		const requestsInFlight = 8 // the field's index
		return strings.Fields(before)[requestsInFlight] == "0" && readFile(t, m.device+"/stat") == before
	})
	m.unmount()
	must(t, os.Rename(copied, m.image))
	m.mount()
	if kept, _ := os.ReadFile(control); string(kept) == text {
		t.Fatal("a file without a sync has survived the cut, so the cut shows nothing")
	}
}
