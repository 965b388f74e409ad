//go:build integration && unix

package a2a

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// TestDemonstration runs the script of docs/integrate/join.md, with free ports and built programs.
func TestDemonstration(t *testing.T) {
	t.Parallel()
	testservices.Need(t, "curl")
	page, err := os.ReadFile("../../../docs/integrate/join.md")
	must(t, err)
	blocks := regexp.MustCompile("(?s)```sh\nmake build && scripts/go.sh build -o bin/ ./examples/a2a-poet\n(.*?)```.*?```text\n(.*?)```").FindStringSubmatch(string(page))
	if blocks == nil {
		t.Fatal("the page has no demonstration")
	}
	dir, http, server := t.TempDir(), testservices.FreeAddr(t), testservices.FreeAddr(t)
	must(t, os.Mkdir(filepath.Join(dir, "bin"), 0o700))
	must(t, os.Symlink(testservices.Gateway(t), filepath.Join(dir, "bin", "gateway")))
	must(t, os.Symlink(testservices.Program(t, "./examples/a2a-poet"), filepath.Join(dir, "bin", "a2a-poet")))
	script := strings.NewReplacer("127.0.0.1:8080", http, "127.0.0.1:9000", server, "-- bin/a2a-poet", "-- bin/a2a-poet "+server).Replace(blocks[1])

	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()
	cmd := command(ctx, []string{"AETHER_HTTP_ADDR=" + http, "AETHER_GRPC_ADDR=" + testservices.FreeAddr(t)}, "sh", "-c", script+"wait")
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		_ = cmd.Cancel()
		t.Fatalf("%v\n%s", err, out)
	}
	for line := range strings.Lines(blocks[2]) {
		if !strings.Contains(string(out), strings.TrimSpace(line)) {
			t.Errorf("the script did not print %q:\n%s", line, out)
		}
	}
}
