//go:build integration

package conformance

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// The SDKs, by the names of their drivers' directories.
const (
	golang     = "go"
	python     = "python"
	typescript = "typescript"
)

var sdks = []string{golang, python, typescript}

// program is the command line and the environment of a driver.
type program struct {
	sdk       string
	args, env []string
}

// buildDrivers returns the programs by SDK.
func buildDrivers(t *testing.T) map[string]program {
	root, err := filepath.Abs("../..")
	must(t, err)
	testservices.NeedNode(t)
	interpreter := testservices.NeedPython(t)
	bundle := filepath.Join(t.TempDir(), "driver.mjs")
	esbuild := exec.Command(filepath.Join(root, "node_modules/.bin/esbuild"), "drivers/typescript/driver.ts",
		"--bundle", "--format=esm", "--platform=node", "--conditions=source", "--log-level=warning", "--outfile="+bundle)
	out, err := esbuild.CombinedOutput()
	if err != nil {
		t.Fatalf("esbuild: %v\n%s", err, out)
	}
	return map[string]program{
		golang:     {golang, []string{testservices.Program(t, "test/conformance/drivers/go")}, nil},
		typescript: {typescript, []string{"node", bundle}, nil},
		python: {
			python,
			[]string{interpreter, filepath.Join(root, "test/conformance/drivers/python/driver.py")},
			[]string{"PYTHONPATH=" + filepath.Join(root, "sdk/python/src")},
		},
	}
}

// driver is a running driver program. Its methods are safe for concurrent use.
type driver struct {
	*testservices.Child
	program program

	writing sync.Mutex
	input   io.WriteCloser

	mu      sync.Mutex
	lastID  int
	results map[int]chan Frame
	peers   map[string]*peer
}

func (p program) start(t *testing.T) *driver {
	cmd := testservices.Command(t.TempDir(), p.env, p.args[0], p.args[1:]...)
	input, err := cmd.StdinPipe()
	must(t, err)
	output, childOutput, err := os.Pipe()
	must(t, err)
	defer childOutput.Close()
	cmd.Stdout = childOutput
	read := make(chan error, 1)
	d := &driver{program: p, input: input, results: map[int]chan Frame{}, peers: map[string]*peer{}}
	go func() { read <- d.read(output) }()
	t.Cleanup(func() {
		if err := <-read; !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
			t.Errorf("the output of the %s driver: %v", p.sdk, err)
		}
	})
	d.Child = testservices.Background(t, cmd)
	t.Cleanup(func() {
		d.Kill()
		t.Logf("the %s driver used %v of processor time", p.sdk, (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Round(time.Millisecond))
		if strings.Contains(d.Log(), "was never retrieved") { // asyncio says so of a lost exception
			t.Errorf("the %s driver logged a defect:\n%s", p.sdk, d.Log())
		}
	})
	return d
}

func (d *driver) read(output io.ReadCloser) error {
	defer output.Close()
	for in := json.NewDecoder(output); ; {
		var f Frame
		if err := in.Decode(&f); err != nil {
			return err
		}
		d.mu.Lock()
		result, p := d.results[f.ID], d.peers[f.Client]
		delete(d.results, f.ID)
		d.mu.Unlock()
		if f.Event != "" {
			driverEvents.Add(1)
			p.record(f)
		} else {
			f.ID = 0
			result <- f
		}
	}
}

// submit writes a command, and returns the channel of its result.
func (d *driver) submit(f Frame) <-chan Frame {
	result := make(chan Frame, 1)
	d.mu.Lock()
	d.lastID++
	f.ID, d.results[d.lastID] = d.lastID, result
	d.mu.Unlock()
	d.writing.Lock()
	defer d.writing.Unlock()
	_ = json.NewEncoder(d.input).Encode(f) // peer.wait reports a driver that has exited
	return result
}

// exit ends the driver's input, and waits until its process has ended.
func (d *driver) exit(t *testing.T) {
	t.Helper()
	must(t, d.input.Close())
	waits.Await(t, "the driver to exit", d.Ended)
}
