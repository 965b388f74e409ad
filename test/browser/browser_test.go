//go:build integration

package browser

import (
	"bufio"
	"cmp"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const (
	// onlyVariable is a regular expression: the names of the scenarios to run.
	onlyVariable = "BROWSER_ONLY"
	// picturesVariable names a directory. If it is set, the run takes screenshots instead of
	// testing.
	picturesVariable = "BROWSER_PICTURES"
	// loadedVariable is dev or serve. Only scenarios/loaded.mjs runs, on an overloaded gateway in that mode.
	loadedVariable = "BROWSER_LOADED"
)

// outcome is one line of the reporter's output: the result of one scenario.
type outcome struct {
	Scenario string  `json:"scenario"`
	OK       bool    `json:"ok"`
	Skipped  bool    `json:"skipped"` // not selected
	Millis   float64 `json:"ms"`
	Error    string  `json:"error"`
}

func chromium() string { return cmp.Or(os.Getenv("CHROMIUM"), "/usr/bin/chromium-headless-shell") }

// TestScenarios runs scenarios in one browser, one after the other: all of them at full size, and otherwise those of core.mjs.
func TestScenarios(t *testing.T) {
	testservices.NeedServers(t)
	testservices.NeedNode(t)
	testservices.Need(t, chromium())
	authority := tlstest.New(t, "browser")
	c := &control{ca: &tls.Config{RootCAs: authority.Pool()}, gateways: map[string]*gateway{}, wanted: make(chan struct{})}
	serve := func(h http.Handler) string {
		s := httptest.NewServer(h)
		t.Cleanup(s.Close)
		return s.URL
	}
	pages := http.FileServer(http.Dir(bundle(t)))
	known, foreign := serve(pages), serve(pages)

	alone := newGateway(t, "alone", []string{"AETHER_DATA_DIR=" + t.TempDir()}, "dev")
	desk := newGateway(t, "desk", []string{
		"AETHER_DATA_DIR=" + t.TempDir(), "AETHER_SEARCH_ENABLED=true", "AETHER_HTTP_PUBLIC_URL=http://127.0.0.1/ai/desk",
	}, "dev")
	demo := newGateway(t, "demo", []string{"AETHER_DATA_DIR=" + t.TempDir()}, "dev", "--demo", "--demo-hold")
	operated := newGateway(t, "operated", []string{
		"AETHER_DATA_DIR=" + t.TempDir(), "AETHER_RETRY_MAX_ATTEMPTS=2", "AETHER_RETRY_INITIAL_DELAY=1ms",
		"AETHER_TRIGGERS=[{name: all, from: event::triggered, call: tb::triggered::clerk}, {name: paid, from: event::triggered, filter: paid, call: tb::triggered::clerk}]",
	}, "dev")
	if mode := os.Getenv(loadedVariable); mode != "" {
		operated = overloadedGateway(t, mode)
	}
	two := prepareTwo(t, authority, "AETHER_HTTP_CORS_ORIGINS="+known)
	for _, g := range append(two, alone, demo, desk, operated) {
		c.gateways[g.name] = g
	}
	t.Cleanup(alone.finish)
	t.Cleanup(operated.finish)
	t.Cleanup(desk.finish)
	t.Cleanup(c.stage.clear)
	t.Cleanup(demo.finish)
	check(t, alone.start())
	check(t, operated.start())
	check(t, desk.start())
	close(desk.begun)
	close(alone.begun)
	close(operated.begun)
	close(demo.begun) // its scenario starts it
	lines := scenarios(t, "CONTROL="+serve(c.handler()), "KNOWN="+known, "FOREIGN="+foreign)
	// The single-gateway scenarios are already running. A filtered run or a screenshot run may not
	// need the pair of gateways, so it starts them on demand.
	wanted := c.wanted
	if os.Getenv(onlyVariable) == "" && os.Getenv(picturesVariable) == "" && os.Getenv(loadedVariable) == "" {
		startTwo(t, two)
		wanted = nil
	}
	ran := 0
	for going := true; going; {
		select {
		case <-wanted:
			startTwo(t, two)
			wanted = nil
		case line, more := <-lines:
			going = more
			if more && tell(t, line) {
				ran++
			}
		}
	}
	c.stage.clear() // before their gateways stop
	if ran == 0 {
		t.Error("no scenario was run")
	}
}

// tell reports a scenario's outcome as a subtest, and returns whether the scenario ran.
func tell(t *testing.T, line string) bool {
	var o outcome
	if err := json.Unmarshal([]byte(line), &o); err != nil || o.Scenario == "" {
		t.Log(line) // a scenario's own output
		return false
	}
	if o.Skipped {
		return false
	}
	return t.Run(o.Scenario, func(t *testing.T) {
		t.Logf("%.1f s", o.Millis/1000)
		if !o.OK {
			t.Error(o.Error)
		}
	}) || !o.OK
}

// bundle builds the test pages and returns their directory.
func bundle(tb testing.TB) (dir string) {
	tb.Helper()
	dir = tb.TempDir()
	if out, err := exec.Command("node", "harness/bundle.mjs", dir).CombinedOutput(); err != nil {
		tb.Fatalf("the pages cannot be made: %v\n%s", err, out)
	}
	return dir
}

// scenarios is runScenarios for the file that the environment selects.
func scenarios(tb testing.TB, env ...string) (lines <-chan string) {
	tb.Helper()
	which := testtier.Size("scenarios/core.mjs", "scenarios/all.mjs")
	if os.Getenv(onlyVariable) != "" {
		which = "scenarios/all.mjs"
	}
	if pictures := os.Getenv(picturesVariable); pictures != "" {
		which, env = "scenarios/pictures.mjs", append(env, "PICTURES="+pictures)
	}
	if os.Getenv(loadedVariable) != "" {
		which = "scenarios/loaded.mjs"
	}
	return runScenarios(tb, which, env...)
}

// runScenarios starts `node --test` and returns the lines that it prints. It fails the
// test if the process does. Both end with the test.
func runScenarios(tb testing.TB, which string, env ...string) (lines <-chan string) {
	tb.Helper()
	only := os.Getenv(onlyVariable)
	if only == "" {
		only = "."
	}
	cmd := exec.Command("node", "--test", "--test-reporter=./harness/report.mjs", "--test-name-pattern="+only, which)
	cmd.Env = append(os.Environ(), append(env, "SHOTS="+shots(tb), fmt.Sprint("PATIENCE=", patience.Milliseconds()))...)
	stdout, writer, err := os.Pipe()
	check(tb, err)
	defer writer.Close()
	cmd.Stdout = writer
	node := testservices.Background(tb, cmd)
	said := make(chan string)
	go func() {
		defer close(said)
		defer stdout.Close()
		text := bufio.NewScanner(stdout)
		text.Buffer(nil, 1<<20)
		for text.Scan() {
			said <- text.Text()
		}
	}()
	tb.Cleanup(func() {
		_ = syscall.Kill(-node.PID(), syscall.SIGKILL) // also kills the browser; it may have exited already
		for range said {
		}
		if err := node.Wait(); err != nil && !tb.Failed() {
			tb.Errorf("node --test: %v", err)
		}
	})
	return said
}

// shots returns the directory for screenshots of failures.
func shots(tb testing.TB) string {
	dir := filepath.Join(os.TempDir(), "aether-browser-failures", strings.ReplaceAll(tb.Name(), "/", "-"))
	check(tb, os.MkdirAll(dir, 0o755))
	return dir
}
