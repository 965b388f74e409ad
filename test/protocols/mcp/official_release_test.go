//go:build release

package mcp

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestOfficialSoftware(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS("testdata")))
	server := filepath.Join(dir, "everything-server")
	for _, command := range [][]string{
		{"npm", "ci", "--prefix", dir, "--silent", "--no-audit", "--no-fund"},
		{"go", "build", "-ldflags=-w", "-o", server, "github.com/modelcontextprotocol/go-sdk/conformance/everything-server"},
	} {
		if out, err := exec.CommandContext(t.Context(), command[0], command[1:]...).CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", command, err, out)
		}
	}
	t.Run("JavaScript client", func(t *testing.T) { testJavaScriptClient(t, nodeProject(dir)) })
	t.Run("tool calls", func(t *testing.T) { testStockTools(t, nodeProject(dir)) })
	for revision, stateless := range map[string]string{legacy: "false", modern: "true"} {
		t.Run("conformance "+revision, func(t *testing.T) {
			t.Parallel()
			// The suite sends no credential.
			g, addr := startGateway(t, "AETHER_AUTH_ANONYMOUS=true"), testservices.FreeAddr(t)
			start(t, nil, server, "-http", addr, "-stateless="+stateless)
			g.awaitURL("http://" + addr)
			joined, _ := g.join("everything", "--mcp", "http://"+addr)
			direct := conformance(t, nodeProject(dir), "http://"+addr, revision)
			if diff := cmp.Diff(direct, conformance(t, nodeProject(dir), joined, revision)); diff != "" {
				t.Errorf("the results differ (-direct +joined):\n%s", diff)
			}
			stdio, _ := g.join("stdio", "--mcp-stdio", "--per-caller", "--", server)
			if diff := cmp.Diff(direct, conformance(t, nodeProject(dir), stdio, revision)); diff != "" {
				t.Errorf("the results differ (-direct +stdio):\n%s", diff)
			}
		})
	}
}
