//go:build release

package infra

import (
	"crypto/tls"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// crashingReplica kills its first process, and answers with a file's text and its environment.
const crashingReplica = `
import asyncio, os, aether

async def main():
    async with aether.connect() as client:
        @client.serve(resumable=True)
        async def handle(call):
            if await call.step("first", os.getpid) == os.getpid():
                os.kill(os.getpid(), 9)
            await call.write(f"{await call.files[0].read()} {os.environ}")
        await client.run()

asyncio.run(main())
`

// installPython returns an interpreter that has the SDK's dependencies.
func installPython(t *testing.T) string {
	install := exec.CommandContext(t.Context(), "../../scripts/python.sh", "install")
	install.Stderr = t.Output()
	python, err := install.Output()
	must(t, err)
	return strings.TrimSpace(string(python))
}

func TestLauncherWithTLSAndAnAPIKey(t *testing.T) {
	t.Parallel()
	python := installPython(t)
	sdk, err := filepath.Abs("../../sdk/python/src")
	must(t, err)
	certs, pool := newCertificates(t), "tb::"+workspace+"::planner"
	d := deploy(t, "AETHER_REDIS_URL="+testservices.Redis(t).URL(), "AETHER_FILES_URL="+t.TempDir(), "AETHER_TASKS_GRACE_WINDOW=1h",
		"AETHER_TLS_CERT_FILE="+certs.serverCert, "AETHER_TLS_KEY_FILE="+certs.serverKey)
	a, b := d.pair()
	roots, err := input.ReadCertPool(certs.ca)
	must(t, err)
	o := d.agentOptions("caller", b.GRPC)
	o.TLS = &tls.Config{RootCAs: roots}
	caller, operator := d.connect(o), d.operator(a).with("AETHER_CA="+certs.ca)
	key := operator.createKey("launcher", "--kind", "orchestrator", "--impl", "planner", "--spec", "*")
	wantText(t, "a launcher of another implementation", operator.with("AETHER_TOKEN="+key).run(1, "run", "--as", pool+"2", "--", "/bin/true"), "creates a launcher's credential")

	launcher := testservices.StartDaemon(t, testservices.DaemonOptions{
		Program: testservices.Gateway(t), Env: []string{"AETHER_TOKEN=" + key, "PYTHONPATH=" + sdk},
		Args: []string{"run", "--addr", a.GRPC, "--ca", certs.ca, "--timeout", "1m", "--as", pool, "--", python, "-c", crashingReplica},
	})
	notes, err := caller.Upload(bounded(t), client.Upload{Content: strings.NewReader("the notes")})
	must(t, err)
	answer, err := caller.Call(bounded(t), pool, "work", client.WithFiles(notes))
	must(t, err)
	text, err := answer.Text(bounded(t))
	must(t, err)
	wantText(t, "the answer", text, "the notes", "https://"+a.HTTP)
	if strings.Contains(text+launcher.Output(), key) {
		t.Error("the replica or the log has the launcher's key")
	}

	operator.run(0, "key", "revoke", "launcher")
	testwait.Eventually(t, "the launcher to exit", func() bool { ended, _ := launcher.Ended(); return ended })
	wantText(t, "the launcher's output", launcher.Output(), "signal: killed", "revoked")
	testwait.Eventually(t, "the replica to disconnect", func() bool { return !strings.Contains(operator.run(0, "sessions", "list"), "planner") })
}
