//go:build integration

package compat

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const (
	// python has Debian's packages, which are the oldest that the SDK supports.
	python       = "/usr/bin/python3"
	pythonSource = "sdk/python/src"
)

func pythonEnv(t *testing.T, v version) []string {
	t.Helper()
	return []string{pythonPath(t, v)}
}

func pythonPath(t *testing.T, v version) string {
	t.Helper()
	return "PYTHONPATH=" + try(filepath.Abs(filepath.Join(try(v.tree()).or(t), pythonSource))).or(t)
}

// runPythonClient runs testdata/client.py with a version's SDK. Its arguments are the tokens of the
// agent "py-boss" and of the pool "py-pool".
func (g *gateway) runPythonClient(t *testing.T, v version) {
	t.Helper()
	output, err := command(t, python, append(pythonEnv(t, v), "AETHER_ADDR="+g.grpc), try(filepath.Abs("testdata/client.py")).or(t),
		g.token(t, agentClaims("py-boss")), g.token(t, workerClaims("py-pool")))
	check(t, err)
	equal(t, "output", output, "ok\n")
}

func TestPythonSDKWorksWithTheReleasedGateway(t *testing.T) {
	slow(t)
	startDev(t, try(newest().gateway()).or(t), t.TempDir()).runPythonClient(t, current)
}

// pythonNames returns the facts that testdata/python_names.py describes.
func pythonNames(t *testing.T, v version, wanted []string) []string {
	cmd := exec.CommandContext(t.Context(), python, "testdata/python_names.py")
	cmd.Env, cmd.Stdin = pythonEnv(t, v), strings.NewReader(strings.Join(wanted, "\n"))
	return lines(try(run(cmd)).or(t))
}

// adapterNames is pythonNames for the adapters and aether.testing, which import other packages.
func adapterNames(t *testing.T, v version, wanted []string) []string {
	cmd := exec.CommandContext(t.Context(), try(frameworkPython()).or(t), "testdata/python_names.py",
		"aether.langgraph", "aether.openai_agents", "aether.pydantic_ai", "aether.testing")
	cmd.Env, cmd.Stdin = []string{pythonPath(t, v)}, strings.NewReader(strings.Join(wanted, "\n"))
	return lines(try(run(cmd)).or(t))
}

func TestPythonGuardReportsBreaksAndAllowsAdditions(t *testing.T) {
	slow(t)
	r, dir := newest(), t.TempDir()
	check(t, copyPaths(dir, try(r.tree()).or(t), pythonSource))
	for _, edit := range [][3]string{
		{"__init__.py", `    "Checkpoint",` + "\n", ""},
		{"_client.py", "async def submit(", "async def enqueue("},
		{"_client.py", "def conversation(\n        self, context_id: str,", "def conversation(\n        self, context: str,"},
		{"_client.py", "self, to: str, method: str, path: str,", "self, to: str, path: str, method: str,"},
		{"_client.py", "call_id: str, *, after: int = 0,", "call_id: str, *,"},
		{"_client.py", "async def config(self)", "async def config(self, *, key: str)"},
		{"_client.py", "self.grants = ", "self._grants = "},
		{"_messages/outgoing.py", "    subject: str\n", ""},
		// These break nothing.
		{"_client.py", "async def receive(self)", "async def added(self) -> None: ...\n\n    async def receive(self, wait: float = 0, *, peek: bool = False)"},
		{"_client.py", "async def switch_workspace(self, workspace: str)", `async def switch_workspace(self, workspace: str = "")`},
	} {
		replaceInFile(t, filepath.Join(dir, pythonSource, "aether", edit[0]), edit[1], edit[2])
	}
	wanted := r.names(t, "python")
	var breaks []string
	for _, name := range missing(wanted, pythonNames(t, version{tree: func() (string, error) { return dir, nil }}, wanted)) {
		// The blocking client repeats the breaks, and a removed name takes its details with it.
		if !strings.HasPrefix(name, "aether.blocking.") && !strings.Contains(name, "Client.submit ") &&
			!strings.HasPrefix(name, "aether.Checkpoint ") && !strings.HasPrefix(name, "aether.Checkpoint.") {
			breaks = append(breaks, strings.TrimPrefix(name, "aether."))
		}
	}
	equal(t, "breaks", breaks, []string{
		"Checkpoint",
		"Client.attach keyword after",
		"Client.config needs only ()",
		"Client.conversation argument 1 context_id", "Client.conversation keyword context_id", "Client.conversation needs only (context_id)",
		"Client.grants",
		"Client.http_request argument 2 method", "Client.http_request argument 3 path",
		"Client.post keyword subject", "Client.request keyword subject", "Client.send keyword subject",
		"Client.send_metric keyword subject", "Client.submit",
		"SendOptions.subject",
	})
}
